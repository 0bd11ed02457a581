// Joins the stops of requests with wires, in the machines arrangement.
import type { RequestOutcome, RequestRoute } from '../../../lab/traffic/requests'
import { viewsOf } from '../../kinds/cluster/views'
import type { ServiceEndpoint } from '../../kinds/service/endpoints'
import { type HueMap, huesOf } from '../../kinds/workloads/hues'
import type { Session } from '../../session/owners/session'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { FOLDED_SERVICES, VISITORS } from '../layout/service-row'
import type { StageLayout } from '../layout/stage-layout'
import { trafficWire, type WireEnd } from '../layout/traffic-wires'
import type { Cells } from '../pods/cell-allocator'
import { requestCounts, tracedLegs } from '../requests/flow-context'
import { cellsOf, type StageContextValue } from '../stage-context'
import type { StageEdge } from '../surface/surface-geometry'
import { machineStop, podStop, type StopContext, stopsOfRoute } from './route-stops'

/** A Service with more endpoints than this gets one wire per machine, instead of one per cell. */
export const SINGLE_WIRES_MAX = 30
/** The maximum number of wires that are drawn because requests use them. */
const USED_WIRES_MAX = 250

interface WiringInput extends StopContext {
  readonly layout: StageLayout
  readonly cells: Cells
  readonly services: readonly string[]
  /** The machines that have disks below them. */
  readonly diskNodes: readonly string[]
  readonly hues: HueMap
  readonly endpoints: ReadonlyMap<string, readonly ServiceEndpoint[]>
}

/** A wire between two stops. The pods of a stack or of a bundle share one stop. */
export interface TrafficEdge extends StageEdge {
  readonly from: string
  readonly to: string
}

type Stop = WireEnd & { readonly id: string }

/** The wires for one placement of the cards and pods. Each is routed on first use. */
export class Wiring {
  readonly input: WiringInput
  readonly #edges = new Map<string, TrafficEdge>()

  constructor(input: WiringInput) {
    this.input = input
  }

  /** Returns the wires along some stops, and skips the stops that the stage doesn't show. */
  along(keys: readonly string[]): readonly TrafficEdge[] {
    const { endpoints, services, layout } = this.input
    const isBundled = keys.some((key) => (endpoints.get(key)?.length ?? 0) > SINGLE_WIRES_MAX)
    const service = keys.find((key) => services.includes(key))
    // A request that ends at a folded Service ends at the card that stands for it.
    const endsFolded = service && keys.at(-1) === service && !layout.services.has(service)
    const shown = endsFolded ? [...keys, FOLDED_SERVICES] : keys
    const stops = shown.flatMap((key) => this.#stopOf(key, isBundled) ?? [])
    return stops.flatMap((to, index) => {
      const from = stops[index - 1]
      return from && from.id !== to.id ? this.#edgeOf(from, to, service) : []
    })
  }

  ofRoute(route: RequestRoute, outcome?: RequestOutcome): readonly TrafficEdge[] {
    return this.along(stopsOfRoute(route, outcome, this.input))
  }

  #stopOf(id: string, isBundled: boolean): Stop | undefined {
    const { layout, cells, diskNodes } = this.input
    const card = layout.trafficCards.get(id)
    if (card) return { id, rect: card }
    const key = id.slice(id.indexOf(':') + 1)
    const location = id === podStop(key) ? (cells.podIndex.pod(key)?.location ?? '') : key
    const machine = layout.machines.get(location)
    if (!machine) return undefined
    const hasDisks = diskNodes.includes(location)
    const cell = isBundled ? undefined : cells.of(key)
    if (!cell) return { id: machineStop(location), rect: machine, machine, hasDisks }
    const bottoms = cells.locations.get(location)!.cells.map(({ rect }) => rect.y + rect.height)
    return {
      id: podStop(cell.id),
      rect: cell.rect,
      machine,
      hasDisks,
      podsBottom: Math.max(...bottoms),
    }
  }

  /** A wire that skips a folded Service has the hue and the track of that Service. */
  #edgeOf(from: Stop, to: Stop, service = ''): TrafficEdge {
    const id = `${from.id}>${to.id}`
    let edge = this.#edges.get(id)
    if (!edge) {
      const { layout, services, hues } = this.input
      const folded = layout.services.has(service) ? '' : service
      const index = Math.max(...[from.id, to.id, folded].map((key) => services.indexOf(key)))
      // A wire without a Service runs between the tracks of the Services.
      const track = { index: index < 0 ? -0.4 : index, count: services.length }
      const hue = hues[from.id] ?? hues[to.id] ?? hues[folded]
      edge = { id, from: from.id, to: to.id, hue, ...trafficWire(layout, [from, to], track) }
      this.#edges.set(id, edge)
    }
    return edge
  }
}

const sourcesByStage = new WeakMap<StageContextValue, ReturnType<typeof wiringSources>>()

/** Returns the sources that a stage's wires and its request layer share. */
export function wiringOf(session: Session, stage: StageContextValue) {
  const sources = sourcesByStage.get(stage) ?? wiringSources(session, stage)
  sourcesByStage.set(stage, sources)
  return sources
}

/** Derives a stage's wiring, and the wires that recent requests and the connection test used. */
function wiringSources(session: Session, stage: StageContextValue) {
  const { lab } = session
  const { endpoints, entryPoints } = viewsOf(session)
  const [hues, counts] = [huesOf(session), requestCounts(session)]
  const balancers = derive([lab], () => lab.get()?.provider?.balancers ?? [])
  const wiring = deriveAsIs(
    [stage.views.podIndex, stage.views.disks, endpoints, entryPoints, hues, balancers],
    () =>
      new Wiring({
        layout: stage.layout,
        cells: cellsOf(stage),
        services: stage.model.services,
        diskNodes: stage.views.disks.get().flatMap(({ node }) => node ?? []),
        dns: stage.model.dns,
        hues: hues.get().services,
        endpoints: endpoints.get(),
        entryPoints: [...entryPoints.get().values()],
        balancers: balancers.get(),
      }),
  )
  const legs = derive([counts, spoilersStore(session.page)], () =>
    counts.get().map(({ route, outcome }) => ({
      route,
      outcome: hidesExplanations(spoilersOf(session.page)) ? undefined : outcome,
    })),
  )
  const used = deriveAsIs([wiring, legs, tracedLegs(session)], () => {
    const traced = tracedLegs(session)
      .get()
      .flatMap((route) => wiring.get().ofRoute(route))
    const edges = new Map(traced.map((edge) => [edge.id, edge]))
    for (const { route, outcome } of legs.get()) {
      if (edges.size >= USED_WIRES_MAX) break
      for (const edge of wiring.get().ofRoute(route, outcome)) edges.set(edge.id, edge)
    }
    return edges
  })
  const edgesOf = (route: RequestRoute, outcome?: RequestOutcome) =>
    wiring
      .get()
      .ofRoute(route, outcome)
      .map(({ id }) => id)
  const visitors = stage.layout.trafficCards.get(VISITORS)
  return { wiring, used, geometry: { visitors, edges: used.get, edgesOf, edgeSources: [used] } }
}
