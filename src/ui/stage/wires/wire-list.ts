// Chooses which request wires to draw between Visitors, load balancers, Ingresses, Services and pods.

import type { Entrance } from '#engine/lab/entrances/entrances'
import type { EntryPoint } from '#engine/lab/entrances/entry-points'
import type { ServiceEndpoint } from '../../kinds/service/endpoints'
import type { Subject } from '../../session/subject'
import { balancerKey, VISITORS } from '../layout/service-row'
import { hasAddress, podStop } from './route-stops'
import { isProxyStop, SINGLE_WIRES_MAX, type TrafficEdge, type Wiring } from './wiring'

export interface TrafficWire {
  readonly edge: TrafficEdge
  /** `call` and `detour` exist only because requests used them. A call starts at a pod or machine. */
  readonly kind: 'entry' | 'gate' | 'endpoint' | 'call' | 'detour'
  /** Whether the API lists the far end as ready. */
  readonly isReady: boolean
  /** The pod at the end of a Service's wire. If pods share the wire, the selected one, or else a ready one. */
  readonly pod?: string
  /** True if the pod's machine is off. */
  readonly isOff?: boolean
  readonly isFilteredOut?: boolean
  /** True if visitors reach the Service at a node port of any worker. */
  readonly isAtAnyWorker?: boolean
  /** The Ingress or Gateway rule that selects this wire, such as `/api`. Undefined if there is only one backend. */
  readonly rule?: string
}

interface Options {
  readonly entrances: readonly Entrance[]
  /** The keys of the Services, Ingresses and Gateways that get a wire from the Visitors card. Undefined if all do. */
  readonly visited?: readonly string[] | undefined
  readonly used: Iterable<TrafficEdge>
  readonly selection: Subject | undefined
  isInView(machine: string): boolean
}

export function listWires(wiring: Wiring, options: Options): readonly TrafficWire[] {
  const { entryPoints, balancers } = wiring.input
  const wires = endpointWires(wiring, options)
  const add = (edges: readonly TrafficEdge[], kind: TrafficWire['kind'], isReady = true) => {
    for (const edge of edges) if (!wires.has(edge.id)) wires.set(edge.id, { edge, kind, isReady })
  }
  for (const { key, isBalanced } of options.entrances) {
    const address = entryPoints.find(({ path }) => path === key)?.address
    const balancer = balancers.find((one) => one.service === key || hasAddress(one, address))
    const origin = options.visited?.includes(key) === false ? [] : [VISITORS]
    add(
      wiring.along([...origin, ...(balancer ? [balancerKey(balancer.service)] : []), key]),
      'entry',
    )
    const direct = isBalanced && wires.get(wiring.along([VISITORS, key])[0]?.id ?? '')
    if (direct) wires.set(direct.edge.id, { ...direct, isAtAnyWorker: true })
  }
  for (const { path, backends, serviceByUrl } of entryPoints) {
    for (const { service, open } of backends) {
      const edges = wiring.along([path, service])
      add(edges, 'gate', open)
      const wire = backends.length > 1 && wires.get(edges[0]?.id ?? '')
      if (wire) wires.set(wire.edge.id, { ...wire, rule: ruleText(serviceByUrl, service) })
    }
  }
  for (const edge of options.used) {
    const isVisit = wiring.input.layout.trafficCards.has(edge.from) || isProxyStop(edge.from)
    add([edge], isVisit ? 'detour' : 'call')
  }
  return [...wires.values()]
}

/** Returns the label of an Ingress's wire to a Service: its first path, with the host if there are several hosts. */
function ruleText(serviceByUrl: EntryPoint['serviceByUrl'], service: string): string {
  const urls = Object.keys(serviceByUrl)
  const hostOf = (url: string) => url.split('/')[0] ?? ''
  const [first = '', ...others] = urls.filter((url) => serviceByUrl[url] === service)
  const hasOneHost = urls.every((url) => hostOf(url) === hostOf(first))
  const text = hasOneHost ? first.slice(hostOf(first).length) || '/' : first
  return others.length > 0 ? `${text} +${others.length}` : text
}

const WEIGHED_SERVICES_MIN = 7

/** With many Services, highlights the wires of failing ones and fades the rest. `failing` has the ids of wires. */
export function weighWires(
  wires: readonly TrafficWire[],
  { services, down, failing }: Record<'services' | 'down' | 'failing', readonly string[]>,
): (wire: TrafficWire) => 'lit' | 'faint' | undefined {
  if (services.length < WEIGHED_SERVICES_MIN) return () => undefined
  const serviceOf = ({ kind, edge }: TrafficWire) => (kind === 'endpoint' ? edge.from : edge.to)
  const broken = wires.filter((one) => (one.isOff && one.isReady) || failing.includes(one.edge.id))
  const strong = new Set([...down, ...broken.map(serviceOf)])
  return (wire) => (strong.has(serviceOf(wire)) ? 'lit' : 'faint')
}

/** With more Services and more wires than this, only the selected Service or pod gets idle wires. */
const WIRED_SERVICES_MAX = 8
const ALL_WIRES_MAX = 250

function endpointWires(wiring: Wiring, { selection, isInView }: Options): Map<string, TrafficWire> {
  const { layout, endpoints, cells } = wiring.input
  const lists = [...layout.services.keys()].map((key) => [key, endpoints.get(key) ?? []] as const)
  const total = lists.reduce(
    (sum, [, { length }]) =>
      sum + (length > SINGLE_WIRES_MAX ? Math.min(length, layout.machines.size) : length),
    0,
  )
  const isCrowded = lists.length > WIRED_SERVICES_MAX && total > ALL_WIRES_MAX
  const wires = new Map<string, TrafficWire>()
  for (const [service, list] of lists) {
    if (isCrowded && !concernsService(selection, service, list)) continue
    for (const { pod, node = '', ready } of list) {
      if (!isInView(node)) continue
      const [edge] = wiring.along([service, podStop(pod)])
      if (!edge) continue
      const other = wires.get(edge.id)
      const { view, matchesFilter } = cells.podIndex.pod(pod)!
      const keepsPod = other?.isReady || other?.pod === selection?.key
      wires.set(edge.id, {
        edge,
        kind: 'endpoint',
        isReady: ready || other?.isReady === true,
        pod: other && keepsPod && pod !== selection?.key ? other.pod : pod,
        isOff: view.state === 'off',
        isFilteredOut: !matchesFilter && other?.isFilteredOut !== false,
      })
    }
  }
  return wires
}

/** Whether a subject is a Service, one of its endpoints' pods, or one of its wires. */
function concernsService(
  subject: Subject | undefined,
  service: string,
  endpoints: readonly ServiceEndpoint[],
): boolean {
  if (subject?.kind === 'pod') return endpoints.some(({ pod }) => pod === subject.key)
  if (subject?.kind === 'wire') return subject.key.startsWith(`endpoint:${service}>`)
  return subject?.kind === 'service' && subject.key === service
}
