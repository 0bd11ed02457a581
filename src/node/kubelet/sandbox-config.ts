import type { Pod } from '../../api/generated/core-v1'
import { readInstalledFile } from '../../userland/files/machine-files'
import type { HostPort, SandboxConfig } from '../runtime/cri'
import type { PodContext } from './pod-context'
import { containersOf } from './pod-view'
import { resolverText } from './resolver'

const hostnameMax = 63
/** Linux takes no longer one. */
const fullNameMax = 64

/** Names are valid; only one that is cut may end badly. */
function hostnameOf(name: string): string {
  return name.length > hostnameMax ? name.slice(0, hostnameMax).replace(/[-.]+$/, '') : name
}

/** What follows the hostname of a pod with a subdomain. */
export const domainOf = ({ metadata, spec }: Pod): string | undefined =>
  spec.subdomain && `${spec.subdomain}.${metadata.namespace}.svc.cluster.local`

/** The name that the pod's own machine gives itself. */
function ownName(pod: Pod, nodeName: string): string {
  const { hostname, hostnameOverride, hostNetwork, setHostnameAsFQDN } = pod.spec
  if (hostNetwork) return nodeName
  const short = hostnameOf(hostnameOverride ?? hostname ?? pod.metadata.name)
  const domain = setHostnameAsFQDN && domainOf(pod)
  return domain ? `${short}.${domain}` : short
}

/** Why the kernel would not take the pod's name. */
export function hostnameProblem(pod: Pod): string | undefined {
  const name = pod.spec.setHostnameAsFQDN ? ownName(pod, '') : ''
  if (name.length <= fullNameMax) return undefined
  const sizes = `${fullNameMax} characters is the max, ${name.length} characters requested`
  return `failed to construct FQDN from pod hostname and cluster domain, FQDN ${name} is too long (${sizes})`
}

export function sandboxConfig(
  pod: Pod,
  attempt: number,
  { env, options: { nodeName, clusterDns } }: PodContext,
  handler: string,
): SandboxConfig {
  const { uid = '', name, namespace = '', labels } = pod.metadata
  const { hostNetwork = false, shareProcessNamespace } = pod.spec
  // One literal with all fields: every pod keeps it, and engines make it at once.
  return {
    uid,
    name,
    namespace,
    labels,
    attempt,
    hostname: ownName(pod, nodeName),
    hostNetwork,
    handler,
    resolver: resolverText(pod, () => readInstalledFile(env, '/etc/resolv.conf'), clusterDns),
    sharesProcesses: shareProcessNamespace,
    hostPorts: hostNetwork ? noPorts : hostPortsOf(pod),
  }
}

const noPorts: readonly HostPort[] = []

function hostPortsOf(pod: Pod): readonly HostPort[] {
  let hostPorts: HostPort[] | undefined
  for (const container of containersOf(pod)) {
    for (const { hostPort, containerPort, hostIP, protocol } of container.ports ?? []) {
      if (!hostPort) continue
      const isOne = hostIP && hostIP !== '0.0.0.0'
      hostPorts ??= []
      hostPorts.push({
        hostPort,
        containerPort,
        ...(isOne ? { hostIp: hostIP } : {}),
        ...(protocol === 'UDP' ? { protocol: 'udp' } : {}),
        ...(protocol === 'SCTP' ? { protocol: 'sctp' } : {}),
      })
    }
  }
  return hostPorts ?? noPorts
}
