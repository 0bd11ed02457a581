// What the browser's foot adds to a page. It reads etcd directly, which doesn't affect the run.
import type { ControllerRevision } from '../../api/generated/apps-v1'
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject, type ResourceRef, splitKey } from '../../api/object'
import { CONTROLLERREVISIONS, PODS, REPLICASETS } from '../../api/resources'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { Responder } from '../../lab/traffic/browser'
import { suggestFix } from '../../lab/traffic/hop-fix'
import { hopText, respondingPod } from '../../lab/traffic/hop-text'
import { brokenHopOf, type Hop } from '../../lab/traffic/hops'
import type { LostForward } from '../../lab/traffic/port-forward'
import { isLoopbackHost } from '../../node/network/request-trace'
import { newestMember } from '../etcd-members'
import type { LabHost } from '../lab-program/lab-program'
import type { BrowserDeps, BrowserExchange } from './web-client'

const localPortAdvice: { readonly [installer: string]: string } = {
  minikube: ' An Ingress or a LoadBalancer Service needs minikube tunnel.',
  kind: " A node's port needs extraPortMappings in kind's configuration.",
}

/** Whether a request stayed on the user's computer, and didn't reach a node's port or a tunnel. */
function isLocal({ publicAddresses }: LabHost, { url, hops }: BrowserExchange): boolean {
  return (
    isLoopbackHost(publicAddresses.resolve(url.host) ?? url.host) &&
    !publicAddresses.localPorts.has(url.port) &&
    !hops.some(({ type }) => type === 'service')
  )
}

/** Undefined unless the load failed because kubectl gave up the forward of its port. */
export function lostForwardOf(
  deps: BrowserDeps,
  exchange: BrowserExchange,
): LostForward | undefined {
  const isLost = /CONNECTION|TIMED_OUT/.test(`${exchange.result}`) && isLocal(deps.lab, exchange)
  return isLost ? deps.lostForwards.get(exchange.url.port) : undefined
}

/** Returns the connection test's cause and advice. Undefined unless the load failed. */
export function causeOf(lab: LabHost, exchange: BrowserExchange): string | undefined {
  const { url, result, hops } = exchange
  const status = typeof result === 'string' ? 0 : result.status
  if (status > 0 && status < 400) return undefined
  // A real handshake would have ended before the later hops.
  if (result === 'ERR_CERT_AUTHORITY_INVALID') {
    const hop = hops.find((one) => one.type === 'certificate' && one.fault)
    return hop && hopText(hop)
  }
  if (result === 'ERR_CONNECTION_REFUSED' && isLocal(lab, exchange))
    return `Nothing listens on port ${url.port} of this computer. Keep kubectl port-forward or kubectl proxy running.${localPortAdvice[lab.spec.installer ?? ''] ?? ''}`
  const response = { status, body: '', latencyMicros: 0, hops, mend: suggestFix(hops, status) }
  const diagnosed = lab.trafficDeps.diagnose(response, url.text)
  const broken = brokenHopOf(diagnosed.hops ?? [])
  // After a response, the unknown name is one that the server called.
  if (status === 0 && broken?.type === 'name' && !broken.gate && !broken.service)
    return `No Ingress or Gateway has the host ${url.host}, and this browser can't reach the real internet.`
  return broken && `${hopText(broken)} ${diagnosed.mend ?? ''}`.trim()
}

/** Undefined unless a pod responded. */
export function responderOf({ sim, spec }: LabHost, hops: readonly Hop[]): Responder | undefined {
  const key = respondingPod({ hops })
  if (key === undefined) return undefined
  const { namespace, name } = splitKey(key)
  const read = <T extends KubeObject>({ group, resource }: ResourceRef<T>, objectName: string) =>
    newestMember(sim, spec)
      ?.peek(`${storagePrefix(group, resource)}${namespace}/${objectName}`)
      .map(({ value }) => value as T)
      .find(({ metadata }) => metadata.name === objectName)
  const pod = read<Pod>(PODS, name)
  const owner = pod && controllerOf(pod)
  const responder = { pod: key, node: pod?.spec.nodeName, workload: owner?.name ?? name }
  if (!owner) return responder
  const set = owner.kind === 'ReplicaSet' ? read(REPLICASETS, owner.name) : undefined
  if (set) {
    const revision = Number(set.metadata.annotations?.['deployment.kubernetes.io/revision'])
    const workload = (controllerOf(set) ?? owner).name
    return { ...responder, workload, revision: revision || undefined }
  }
  const hash = pod.metadata.labels?.['controller-revision-hash'] ?? ''
  const revisionName = owner.kind === 'StatefulSet' ? hash : `${owner.name}-${hash}`
  const { revision } = read<ControllerRevision>(CONTROLLERREVISIONS, revisionName) ?? {}
  return { ...responder, revision }
}
