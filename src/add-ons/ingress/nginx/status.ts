// Publishes the controller's addresses in the status of its Ingresses. ingress-nginx's
// `statusSync`.
import type { Node, Pod, Service } from '../../../api/generated/core-v1'
import type { Ingress } from '../../../api/generated/networking-v1'
import { isReady } from '../../../api/machinery/conditions'
import { INGRESSES, NODES, PODS, SERVICES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import type { Flags } from './controller-flags'

interface Place {
  readonly ip?: string
  readonly hostname?: string
}

export interface StatusPlace {
  readonly client: ApiClient
  readonly flags: Flags
  /** The controller's own pod. */
  readonly pod: Pod
  print(source: string, text: string): void
}

const isAddress = (text: string) => /^[\d.]+$/.test(text) || text.includes(':')
const placeOf = (text: string): Place => (isAddress(text) ? { ip: text } : { hostname: text })

/**
 * Returns the addresses at which the controller's pods are reached, like ingress-nginx's
 * `runningAddresses`. Undefined if an API request fails.
 */
export function* addresses(place: StatusPlace): Task<readonly Place[] | undefined> {
  const { client, flags, pod } = place
  const fixed = flags.text('publish-status-address')
  if (fixed !== '') return fixed.split(/,\s*/).map(placeOf)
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
  return [...found].sort().map(placeOf)
}

function nodeAddress({ status }: Node, isInternal: boolean): string | undefined {
  const of = (type: string) => status.addresses?.find((one) => one.type === type)?.address
  return (isInternal ? undefined : of('ExternalIP')) ?? of('InternalIP')
}

function addressesOf({ spec = {}, status }: Service): readonly Place[] {
  const { type, clusterIP = '', externalIPs = [], externalName = '' } = spec
  if (type === 'ExternalName') return [{ hostname: externalName }]
  if (type === 'LoadBalancer') {
    const given = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }): Place => {
      return { ...(ip ? { ip } : {}), ...(hostname ? { hostname } : {}) }
    })
    const others = externalIPs.filter((ip) => !given.some((one) => one.ip === ip))
    return [...given, ...others.map(placeOf)]
  }
  return type === 'NodePort' && externalIPs.length > 0
    ? externalIPs.map(placeOf)
    : [{ ip: clusterIP }]
}

const textOf = (places: readonly Place[]) =>
  places
    .map(({ ip = '', hostname = '' }) => `${hostname}/${ip}`)
    .sort()
    .join()

/** Writes the addresses to the status of each Ingress whose status differs. */
export function* publish(
  place: StatusPlace,
  ingresses: readonly Ingress[],
  wanted: readonly Place[],
): Task<void> {
  for (const { metadata, status } of ingresses) {
    if (textOf(status?.loadBalancer?.ingress ?? []) === textOf(wanted)) continue
    const { namespace = '', name } = metadata
    const found = yield* place.client.get<Ingress>(INGRESSES, { namespace, name })
    if (!found.ok) continue
    const present = found.value.status?.loadBalancer?.ingress
    const [before, after] = [present ?? null, wanted].map((value) => JSON.stringify(value))
    const about = `namespace="${namespace}" ingress="${name}" currentValue=${before} newValue=${after}`
    place.print('status.go:311', `"updating Ingress status" ${about}`)
    const loadBalancer = wanted.length > 0 ? { ingress: wanted } : {}
    const next = { ...found.value, status: { ...found.value.status, loadBalancer } }
    yield* place.client.updateStatus(INGRESSES, next)
  }
}
