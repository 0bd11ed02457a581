import type { Node, Service } from '../../../api/generated/core-v1'
import type { Endpoint, EndpointSlice } from '../../../api/generated/discovery-v1'
import { isReady } from '../../../api/machinery/conditions'
import { mustQuantity, quantityMilliValue } from '../../../api/machinery/quantity'
import type { Family } from '../../../api/networking/address-range'
import { familiesOf } from '../pod-endpoints'
import type { PodEndpoint } from './pod-endpoint'

export const zoneLabel = 'topology.kubernetes.io/zone'
const annotation = 'service.kubernetes.io/topology-mode'
const deprecatedAnnotation = 'service.kubernetes.io/topology-aware-hints'
/**
 * The fraction by which an endpoint's expected load may exceed an even share. Upstream's
 * `overloadThreshold`.
 */
const overloadMax = 0.2

const disabled = 'TopologyAwareHintsDisabled'
const noNodes =
  'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes'
const noZone = 'One or more endpoints do not have a zone specified'
const tooFew = 'Insufficient number of endpoints'
const uneven =
  'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold'

/** For each zone, its fraction of the allocatable CPU of all ready workers. */
type ZoneShares = ReadonlyMap<string, number>

export interface TopologyEvent {
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  readonly message: string
}

/** Whether the Service enables topology-aware hints with the annotation `topology-mode: Auto`. */
export function hasTopologyAwareHints({ metadata: { annotations } }: Service): boolean {
  const mode = annotations?.[deprecatedAnnotation] ?? annotations?.[annotation]
  return mode === 'Auto' || mode === 'auto'
}

/**
 * Allocates the endpoints of Services with `topology-mode: Auto` to zones, in proportion to each
 * zone's CPU. Sets no hints if that would overload an endpoint. Upstream's `TopologyCache`.
 */
export class TopologyHints {
  readonly #nodes: () => Iterable<Node>
  #shares: ZoneShares | undefined
  #areSharesValid = false
  /**
   * The Services that have topology-aware hints enabled, each with the IP families that currently
   * have hints.
   */
  readonly #services = new Map<string, Set<Family>>()

  constructor(nodes: () => Iterable<Node>) {
    this.#nodes = nodes
  }

  /**
   * Whether any Service uses topology-aware hints. If none does, the controller can ignore node
   * updates.
   */
  get isUsed(): boolean {
    return this.#services.size > 0
  }

  /**
   * Invalidates the cached share of CPU per zone after a node was added or deleted, or its topology
   * changed. Returns the keys of the Services to sync.
   */
  nodesChanged(): Iterable<string> {
    this.#areSharesValid = false
    return this.#services.keys()
  }

  forget(key: string): void {
    this.#services.delete(key)
  }

  /**
   * Returns the pods with zone hints added to their endpoints, and the events to record on the
   * Service.
   */
  addHints(
    key: string,
    service: Service,
    pods: readonly PodEndpoint[],
    existing: readonly EndpointSlice[],
  ): { readonly pods: readonly PodEndpoint[]; readonly events: readonly TopologyEvent[] } {
    const hinted = this.#services.get(key)
    if (!hasTopologyAwareHints(service)) {
      this.#services.delete(key)
      const events = [...(hinted ?? [])].map((family) =>
        warning('Topology Aware Hints has been disabled', family),
      )
      return { pods, events }
    }
    const hintedFamilies = hinted ?? new Set()
    this.#services.set(key, hintedFamilies)
    const events: TopologyEvent[] = []
    const zones = familiesOf(service).map((family, i) => {
      const ready = pods
        .map((pod) => (i > 0 ? pod.secondary : pod.endpoint))
        .filter((endpoint) => endpoint?.conditions?.ready === true) as readonly Endpoint[]
      const slices = existing.filter(({ addressType }) => addressType === family)
      const found = allocate(ready, this.#currentShares(), existingHints(slices))
      if (typeof found === 'string') {
        hintedFamilies.delete(family)
        events.push(warning(found, family))
        return undefined
      }
      if (hintedFamilies.size === 0) {
        const message = `Topology Aware Hints has been enabled, addressType: ${family}`
        events.push({ type: 'Normal', reason: 'TopologyAwareHintsEnabled', message })
      }
      hintedFamilies.add(family)
      return found
    })
    const withHint = (endpoint: Endpoint | undefined, i: number): Endpoint | undefined => {
      if (!endpoint) return undefined
      const zone = zones[i]?.get(endpoint)
      return zone === undefined ? endpoint : { ...endpoint, hints: { forZones: [{ name: zone }] } }
    }
    const withHints = pods.map((pod): PodEndpoint => {
      const [endpoint, secondary] = [withHint(pod.endpoint, 0), withHint(pod.secondary, 1)]
      return { ...pod, ...(endpoint && { endpoint }), ...(secondary && { secondary }) }
    })
    return { pods: withHints, events }
  }

  #currentShares(): ZoneShares | undefined {
    if (!this.#areSharesValid) this.#shares = sharesOf(this.#nodes())
    this.#areSharesValid = true
    return this.#shares
  }
}

const warning = (text: string, family: Family): TopologyEvent => ({
  type: 'Warning',
  reason: disabled,
  message: `${text}, addressType: ${family}`,
})

/**
 * Returns a string that changes whenever a node field that affects topology hints changes:
 * readiness, zone or allocatable CPU.
 */
export function topologyOf(node: Node): string {
  const { labels } = node.metadata
  return `${isReady(node)} ${labels?.[zoneLabel]} ${node.status?.allocatable?.cpu}`
}

/**
 * Computes each zone's share of the CPU. Undefined if a ready worker has no zone or no allocatable
 * CPU, or if there are fewer than two zones.
 */
function sharesOf(nodes: Iterable<Node>): ZoneShares | undefined {
  const byZone = new Map<string, number>()
  let total = 0
  for (const node of nodes) {
    const { labels = {} } = node.metadata
    if (labels['node-role.kubernetes.io/control-plane'] !== undefined || !isReady(node)) continue
    const zone = labels[zoneLabel]
    const cpu = quantityMilliValue(mustQuantity(node.status?.allocatable?.cpu ?? '0'))
    if (!zone || cpu === 0) return undefined
    byZone.set(zone, (byZone.get(zone) ?? 0) + cpu)
    total += cpu
  }
  if (byZone.size < 2) return undefined
  return new Map([...byZone].sort().map(([zone, cpu]) => [zone, cpu / total]))
}

const nameOf = ({ targetRef, addresses }: Endpoint): string => targetRef?.name ?? addresses[0] ?? ''

/** Returns the zone hint that each endpoint has in the existing slices, by pod name. */
function existingHints(slices: readonly EndpointSlice[]): ReadonlyMap<string, string | undefined> {
  const all = slices.flatMap(({ endpoints }) => endpoints ?? [])
  return new Map(all.map((endpoint) => [nameOf(endpoint), endpoint.hints?.forZones?.[0]?.name]))
}

/**
 * Allocates each endpoint to a zone, keeping the existing hints if they are still balanced. Returns
 * a message with the reason if allocation is impossible.
 */
function allocate(
  endpoints: readonly Endpoint[],
  shares: ZoneShares | undefined,
  existing: ReadonlyMap<string, string | undefined>,
): ReadonlyMap<Endpoint, string> | string {
  const count = endpoints.length
  if (!shares) return noNodes
  const numbers = `(${count} endpoints, ${shares.size} zones)`
  if (shares.size > count) return `${tooFew} ${numbers}`
  const minEndpoints = (share: number) => Math.ceil((share * count) / (1 + overloadMax))
  const spare = count - [...shares.values()].reduce((sum, share) => sum + minEndpoints(share), 0)
  if (spare < 0) return `${uneven} ${numbers}`
  const previous = endpoints.map((endpoint) => [endpoint, existing.get(nameOf(endpoint))] as const)
  const areAllHinted = previous.every(([, zone]) => zone !== undefined && shares.has(zone))
  if (areAllHinted) {
    const counts = countByZone(previous.map(([, zone]) => zone as string))
    const isBalanced = [...shares].every(
      ([zone, share]) => (counts.get(zone) ?? 0) <= minEndpoints(share) + spare,
    )
    if (isBalanced) return new Map(previous as readonly (readonly [Endpoint, string])[])
  }
  if (endpoints.some(({ zone }) => !zone)) return noZone
  return redistribute(
    endpoints,
    (zone) => {
      const share = shares.get(zone)
      return share === undefined ? undefined : Math.max(share * count, minEndpoints(share))
    },
    [...shares.keys()],
  )
}

function countByZone(zones: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const zone of zones) counts.set(zone, (counts.get(zone) ?? 0) + 1)
  return counts
}

/**
 * Chooses each endpoint's zone hint: its own zone, unless that zone has a surplus of endpoints and
 * another zone has too few.
 */
function redistribute(
  endpoints: readonly Endpoint[],
  desiredIn: (zone: string) => number | undefined,
  zones: readonly string[],
): ReadonlyMap<Endpoint, string> {
  const counts = countByZone(endpoints.map(({ zone = '' }) => zone))
  const surplus = new Map(
    zones.map((zone) => [zone, (counts.get(zone) ?? 0) - (desiredIn(zone) ?? 0)]),
  )
  const most = (sign: 1 | -1) =>
    [...surplus].reduce((best, each) => (sign * each[1] > sign * best[1] ? each : best))
  const moves: { readonly from: string; readonly to: string }[] = []
  for (;;) {
    const [[from, more], [to, missing]] = [most(1), most(-1)]
    if (more < 0.5 || -missing < 0.5 || (more < 1 && -missing < 1)) break
    moves.push({ from, to })
    surplus.set(from, more - 1)
    surplus.set(to, missing + 1)
  }
  return new Map(
    endpoints.map((endpoint) => {
      const { zone = '' } = endpoint
      const index = moves.findIndex(({ from }) => from === zone)
      const [move] = index < 0 ? [] : moves.splice(index, 1)
      return [endpoint, move?.to ?? zone]
    }),
  )
}
