// Publishes the controller's addresses in the status of its Ingresses. ingress-nginx's
// `statusSync`.
import type { Node, Pod, Service } from '../../../api/generated/core-v1'
import type { Ingress } from '../../../api/generated/networking-v1'
import { isReady } from '../../../api/machinery/conditions'
import { INGRESSES, NODES, PODS, SERVICES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import type { Flags } from '../../../std/pflag/flags'

interface IngressAddress {
  readonly ip?: string
  readonly hostname?: string
}

export interface StatusDeps {
  readonly client: ApiClient
  readonly flags: Flags
  /** The controller's own pod. */
  readonly pod: Pod
  print(source: string, text: string): void
}

const isAddress = (text: string) => /^[\d.]+$/.test(text) || text.includes(':')
const toIngressAddress = (text: string): IngressAddress =>
  isAddress(text) ? { ip: text } : { hostname: text }

/**
 * Returns the addresses at which the controller's pods are reached, like ingress-nginx's
 * `runningAddresses`. Undefined if an API request fails.
 */
export function* runningAddresses(deps: StatusDeps): Task<readonly IngressAddress[] | undefined> {
  const { client, flags, pod } = deps
  const fixed = flags.text('publish-status-address')
  if (fixed !== '') return fixed.split(/,\s*/).map(toIngressAddress)
  const [namespace = '', name = ''] = flags.text('publish-service').split('/')
  if (name !== '') {
    const service = yield* client.get<Service>(SERVICES, { namespace, name })
    return service.ok ? addressesOf(service.value) : undefined
  }
  const selector = Object.entries(pod.metadata.labels ?? {}).map(
    ([key, value]) => `${key}=${value}`,
  )
  const listed = yield* client.list<Pod>(PODS, {
    namespace: pod.metadata.namespace ?? '',
    labelSelector: selector.join(','),
  })
  if (!listed.ok) return undefined
  const found = new Set<string>()
  for (const pod of listed.value.items) {
    const { spec, status } = pod
    if (status?.phase !== 'Running' || !isReady(pod) || !spec.nodeName) continue
    const node = yield* client.get<Node>(NODES, { name: spec.nodeName })
    const address = node.ok && nodeAddress(node.value, flags.is('report-node-internal-ip-address'))
    if (address) found.add(address)
  }
  return [...found].sort().map(toIngressAddress)
}

function nodeAddress({ status }: Node, isInternal: boolean): string | undefined {
  const of = (type: string) => status.addresses?.find((address) => address.type === type)?.address
  return (isInternal ? undefined : of('ExternalIP')) ?? of('InternalIP')
}

function addressesOf({ spec = {}, status }: Service): readonly IngressAddress[] {
  const { type, clusterIP = '', externalIPs = [], externalName = '' } = spec
  if (type === 'ExternalName') return [{ hostname: externalName }]
  if (type === 'LoadBalancer') {
    const assigned = (status?.loadBalancer?.ingress ?? []).map(
      ({ ip, hostname }): IngressAddress => {
        return { ...(ip ? { ip } : {}), ...(hostname ? { hostname } : {}) }
      },
    )
    const others = externalIPs.filter((ip) => !assigned.some((address) => address.ip === ip))
    return [...assigned, ...others.map(toIngressAddress)]
  }
  return type === 'NodePort' && externalIPs.length > 0
    ? externalIPs.map(toIngressAddress)
    : [{ ip: clusterIP }]
}

const comparisonKey = (list: readonly IngressAddress[]) =>
  list
    .map(({ ip = '', hostname = '' }) => `${hostname}/${ip}`)
    .sort()
    .join()

/** Writes the addresses to the status of each Ingress whose status differs. */
export function* publishAddresses(
  deps: StatusDeps,
  ingresses: readonly Ingress[],
  desired: readonly IngressAddress[],
): Task<void> {
  for (const { metadata, status } of ingresses) {
    if (comparisonKey(status?.loadBalancer?.ingress ?? []) === comparisonKey(desired)) continue
    const { namespace = '', name } = metadata
    const found = yield* deps.client.get<Ingress>(INGRESSES, { namespace, name })
    if (!found.ok) continue
    const current = found.value.status?.loadBalancer?.ingress
    const [before, after] = [current ?? null, desired].map((value) => JSON.stringify(value))
    const details = `namespace="${namespace}" ingress="${name}" currentValue=${before} newValue=${after}`
    deps.print('status.go:311', `"updating Ingress status" ${details}`)
    const loadBalancer = desired.length > 0 ? { ingress: desired } : {}
    const next = { ...found.value, status: { ...found.value.status, loadBalancer } }
    yield* deps.client.updateStatus(INGRESSES, next)
  }
}
