import type { ServicePort } from '../../api/generated/core-v1'
import type { Endpoint, EndpointSlice } from '../../api/generated/discovery-v1'
import type { Family } from '../../api/networking/address-range'
import { addToGroup } from '../../std/group-by'

export interface ServiceBackend {
  readonly ip: string
  readonly port: number
  readonly endpoint: Endpoint
}

/** A node's name and zone, which topology-aware routing selects endpoints by. */
export interface NodeTopology {
  readonly node: string
  readonly zone?: string
}

type Groups = ReadonlyMap<string, readonly ServiceBackend[]>

/**
 * The endpoints of one Service port, shared by all nodes. Each node selects a subset by its
 * topology, as in kube-proxy's `CategorizeEndpoints`. The subsets are computed lazily.
 */
export class PortEndpoints {
  readonly ready: readonly ServiceBackend[]
  /**
   * The endpoints that are terminating but still serving. They get traffic only if no endpoint is
   * ready.
   */
  readonly terminating: readonly ServiceBackend[]
  #addresses: string | undefined
  #byNode: Groups | undefined
  #hints: { readonly nodes: Groups | undefined; readonly zones: Groups | undefined } | undefined

  constructor(port: ServicePort, all: readonly EndpointSlice[], family: Family = 'IPv4') {
    const slices = all.filter(({ addressType = 'IPv4' }) => addressType === family)
    this.ready = collect(port, slices, ({ conditions }) => conditions?.ready !== false)
    this.terminating = collect(port, slices, ({ conditions }) => {
      if (conditions?.ready !== false) return false
      return conditions.terminating === true && conditions.serving !== false
    })
  }

  /** The addresses of the ready endpoints as one string, for a cheap comparison on every node. */
  get readyAddresses(): string {
    this.#addresses ??= this.ready.map(({ ip, port }) => `${ip}:${port}`).join()
    return this.#addresses
  }

  get hasEndpoints(): boolean {
    return this.ready.length > 0 || this.terminating.length > 0
  }

  /**
   * Returns a node's endpoints under the `Cluster` traffic policy: those hinted for the node, else
   * those hinted for its zone, else all.
   */
  clusterEndpoints({ node, zone = '' }: NodeTopology): readonly ServiceBackend[] {
    if (this.ready.length === 0) return this.terminating
    this.#hints ??= {
      nodes: groupByHint(this.ready, ({ hints }) => hints?.forNodes),
      zones: groupByHint(this.ready, ({ hints }) => hints?.forZones),
    }
    return this.#hints.nodes?.get(node) ?? this.#hints.zones?.get(zone) ?? this.ready
  }

  /** Returns a node's endpoints under the `Local` traffic policy: those that run on the node. */
  localEndpoints(node: string): readonly ServiceBackend[] {
    this.#byNode ??= groupByNode(this.ready, this.terminating)
    return this.#byNode.get(node) ?? none
  }
}

const none: readonly ServiceBackend[] = []

function collect(
  port: ServicePort,
  slices: readonly EndpointSlice[],
  accepts: (endpoint: Endpoint) => boolean,
): readonly ServiceBackend[] {
  const found: ServiceBackend[] = []
  const seen = new Set<string>()
  const { name = '', protocol = 'TCP' } = port
  for (const slice of slices) {
    const target = slice.ports?.find(
      (port) => (port.name ?? '') === name && (port.protocol ?? 'TCP') === protocol,
    )?.port
    if (target === undefined) continue
    for (const endpoint of slice.endpoints ?? []) {
      const ip = endpoint.addresses[0]
      if (ip === undefined || !accepts(endpoint) || seen.has(`${ip}:${target}`)) continue
      seen.add(`${ip}:${target}`)
      found.push({ ip, port: target, endpoint })
    }
  }
  if (found.length === 0) return none
  return found.sort((a, b) => (a.ip < b.ip ? -1 : a.ip > b.ip ? 1 : a.port - b.port))
}

/**
 * Groups backends by their topology hints. Undefined unless every backend has a hint, because
 * partial hints are ignored.
 */
function groupByHint(
  backends: readonly ServiceBackend[],
  hintsOf: (endpoint: Endpoint) => readonly { readonly name: string }[] | undefined,
): Groups | undefined {
  const groups = new Map<string, ServiceBackend[]>()
  for (const backend of backends) {
    const hints = hintsOf(backend.endpoint) ?? []
    if (hints.length === 0) return undefined
    for (const { name } of hints) addToGroup(groups, name, backend)
  }
  return groups
}

/**
 * Groups backends by node. A node gets its terminating backends only if it has no ready backends.
 */
function groupByNode(
  ready: readonly ServiceBackend[],
  terminating: readonly ServiceBackend[],
): Groups {
  const groups = new Map<string, ServiceBackend[]>()
  for (const backend of ready) addToGroup(groups, backend.endpoint.nodeName ?? '', backend)
  const fallbacks = new Map<string, ServiceBackend[]>()
  for (const backend of terminating) addToGroup(fallbacks, backend.endpoint.nodeName ?? '', backend)
  for (const [node, backends] of fallbacks) if (!groups.has(node)) groups.set(node, backends)
  return groups
}
