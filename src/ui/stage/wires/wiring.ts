// Creates the wires between the stops of a request (the cards and pods that it passes) in the Machines view.

import { splitKey } from '#engine/api/object'
import type { RequestOutcome, RequestRoute } from '#engine/lab/traffic/requests'
import { viewsOf } from '../../kinds/cluster/views'
import type { ServiceEndpoint } from '../../kinds/service/endpoints'
import { type HueMap, huesOf } from '../../kinds/workloads/hues'
import type { Session } from '../../session/owners/session'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { type Subject, sameSubject } from '../../session/subject'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { uiStore } from '../../session/view/ui-state'
import { VISITORS } from '../layout/service-row'
import type { StageLayout } from '../layout/stage-layout'
import { trafficWire, type WireEnd } from '../layout/traffic-wires'
import type { Cells } from '../pods/cell-allocator'
import { requestCounts, tracedLegs } from '../requests/flow-context'
import { isProxyNamespace } from '../rows/row'
import { rowWire } from '../rows/row-wire'
import { cellsOf, type StageContextValue } from '../stage-context'
import { serviceRowSubject } from '../stage-model'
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
  /** The stop ids (`pod:namespace/name`) of the pods whose outgoing calls are drawn. Undefined if all calls are. */
  readonly callers?: readonly string[] | undefined
  readonly endpoints: ReadonlyMap<string, readonly ServiceEndpoint[]>
}

/** A wire between two stops (cards or pods) of a request. Pods that are drawn or wired as a group share one stop. */
export interface TrafficEdge extends StageEdge {
  readonly from: string
  readonly to: string
}

type Stop = WireEnd & { readonly id: string }

const subjectOfStop = ({ id }: Stop): Subject =>
  id.startsWith(podStop(''))
    ? { kind: 'pod', key: id.slice(podStop('').length) }
    : serviceRowSubject(id)

/** Whether a stop is a pod of the controller of an Ingress or Gateway. */
export const isProxyStop = (stop: string): boolean =>
  stop.startsWith(podStop('')) &&
  isProxyNamespace(splitKey(stop.slice(podStop('').length)).namespace)

/** The wires for one placement of the cards and pods. Each is routed on first use. */
export class Wiring {
  readonly input: WiringInput
  readonly #edges = new Map<string, TrafficEdge>()

  constructor(input: WiringInput) {
    this.input = input
  }

  /** Returns the wires along some stops, and skips the stops that the stage doesn't show. */
  along(keys: readonly string[]): readonly TrafficEdge[] {
    const { endpoints, layout, callers } = this.input
    const isBundled =
      !layout.rows && keys.some((key) => (endpoints.get(key)?.length ?? 0) > SINGLE_WIRES_MAX)
    const [origin = ''] = keys
    const isCall = origin.startsWith(podStop('')) && !isProxyStop(origin)
    const hidesCall = callers && isCall && !callers.includes(origin)
    const stops = keys.slice(hidesCall ? 1 : 0).flatMap((key) => this.#stopOf(key, isBundled) ?? [])
    return stops.flatMap((to, index) => {
      const from = stops[index - 1]
      return from && from.id !== to.id ? this.#edgeOf(from, to) : []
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
    // In the row layout, no wire leads to a master or to a pod whose row is out of view.
    if (layout.rows && (machine.y < layout.workersTop || (!cell && location !== key)))
      return undefined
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

  #edgeOf(from: Stop, to: Stop): TrafficEdge {
    const id = `${from.id}>${to.id}`
    let edge = this.#edges.get(id)
    if (!edge) {
      const { layout, services, hues, cells } = this.input
      const index = Math.max(...[from.id, to.id].map((key) => services.indexOf(key)))
      // A wire without a Service runs between the tracks of the Services.
      const track = { index: index < 0 ? -0.4 : index, count: services.length }
      const hue = hues[from.id] ?? hues[to.id] ?? cells.podIndex.pod(subjectOfStop(to).key)?.hue
      const route = layout.rows
        ? { points: rowWire(layout, from, to), crowded: { ends: [from, to].map(subjectOfStop) } }
        : trafficWire(layout, [from, to], track)
      edge = { id, from: from.id, to: to.id, hue, ...route }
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

const CALLING_WORKLOADS_MAX = 3

/** Derives the pods whose calls get wires: in a large app, only the selected workload's and a connection test's. */
function shownCallers(session: Session, { views, layout }: StageContextValue) {
  const [ui, traced] = [uiStore(session.page.run), tracedLegs(session)]
  return derive([views.chains, ui, traced, views.podIndex], () => {
    const workloads = views.chains.get().filter(({ root }) => root.replicas)
    if (workloads.length <= CALLING_WORKLOADS_MAX || layout.tiers) return undefined
    const { selection } = ui.getState()
    const chain = views.chains.get().find(({ root }) => sameSubject(selection, root.subject))
    const owner =
      selection?.kind === 'pod' ? views.podIndex.get().pod(selection.key)?.owner : chain?.root.key
    const pods = owner
      ? [...views.podIndex.get().locations.values()].flatMap(({ pods }) => pods)
      : []
    return [
      ...pods.filter((pod) => pod.owner === owner).map(({ key }) => podStop(key)),
      ...traced.get().map(({ caller }) => caller.replace('pod/', podStop(''))),
    ]
  })
}

/** Derives a stage's wiring, and the wires that recent requests and the connection test used. */
function wiringSources(session: Session, stage: StageContextValue) {
  const { lab } = session
  const { endpoints, entryPoints } = viewsOf(session)
  const [hues, counts] = [huesOf(session), requestCounts(session)]
  const balancers = derive([lab], () => lab.get()?.provider?.balancers ?? [])
  const callers = shownCallers(session, stage)
  const wiring = deriveAsIs(
    [stage.views.podIndex, stage.views.disks, endpoints, entryPoints, hues, balancers, callers],
    () =>
      new Wiring({
        layout: stage.layout,
        cells: cellsOf(stage),
        services: stage.model.services,
        diskNodes: stage.views.disks.get().flatMap(({ node }) => node ?? []),
        callers: callers.get(),
        dns: stage.model.dns,
        hasCell: (pod) => !!cellsOf(stage).of(pod),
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
