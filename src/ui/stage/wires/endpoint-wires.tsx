import './wires.css'
import { memo, type ReactNode, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import type { Rect } from '../../base/rect'
import { viewsOf } from '../../kinds/cluster/views'
import type { ServiceEndpoint } from '../../kinds/service/endpoints'
import { useValue } from '../../session/hooks'
import { isInteracting, subscribeInteracting } from '../../session/refresh-rate'
import { useSession } from '../../session/session'
import { type Subject, sameSubject, useUi } from '../../session/ui-state'
import { type MountedParts, podsPartId, useMountProgress } from '../cards/mounted-parts'
import type { StageLayout } from '../layout/stage-layout'
import { bundleWire, endpointWire, roundedPath } from '../layout/wires'
import type { Cell, Cells } from '../pods/cell-allocator'
import { MOVING_PODS_MAX } from '../pods/pod-index'
import { useCells, useStageContext } from '../stage-context'
import { WireHit } from '../surface/wire'

/**
 * Draws the wires between Services and their endpoint pods. They share one SVG instead of using
 * React Flow's edges, which each cost several nested elements. Wires are memoized, because some pod
 * changes in almost every frame but affects few wires.
 */
export function EndpointWires({ shown: mounted }: { readonly shown: MountedParts }) {
  const { model, layout } = useStageContext()
  const cells = useCells()
  const views = viewsOf(useSession())
  const endpoints = useValue(views.endpoints)
  const services = [...layout.services.keys()]
  const counts = services.map((service) => endpoints.get(service)?.length ?? 0)
  const isCrowded = areWiresCrowded(counts, model.workers.length)
  const selection = useUi((state) => (isCrowded ? state.selection : undefined))
  const isDrawn = (service: string) =>
    !isCrowded || concernsService(selection, service, endpoints.get(service) ?? NO_ENDPOINTS)
  const wires = (
    <svg className="wires" width={layout.width} height={layout.height} aria-hidden>
      {services.map(
        (service, lane) =>
          isDrawn(service) && (
            <ServiceWires
              key={service}
              service={service}
              lane={lane}
              cells={cells}
              shown={mounted}
              endpoints={endpoints.get(service) ?? NO_ENDPOINTS}
            />
          ),
      )}
    </svg>
  )
  return useFrozenWhileMoving(wires, layout, cells.podIndex.count > MOVING_PODS_MAX)
}

/** With more Services and more wires than this, only the selected Service or pod gets wires. */
const WIRED_SERVICES_MAX = 8
const ALL_WIRES_MAX = 250

/** `counts` has each Service's number of endpoints. Bundling leaves at most one wire per worker. */
function areWiresCrowded(counts: readonly number[], workers: number): boolean {
  const wires = counts.map((count) => (count > SINGLE_WIRES_MAX ? Math.min(count, workers) : count))
  return counts.length > WIRED_SERVICES_MAX && wires.reduce((a, b) => a + b) > ALL_WIRES_MAX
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

/**
 * Freezes the wires while the user pans or zooms a stage with many pods. One wire can cross half
 * the stage, and changing it would make the browser repaint that whole area.
 */
function useFrozenWhileMoving(wires: ReactNode, layout: StageLayout, many: boolean): ReactNode {
  const moving = useSyncExternalStore(subscribeInteracting, isInteracting)
  const before = useRef({ wires, layout })
  const isFrozen = many && moving && before.current.layout === layout
  useEffect(() => {
    if (!isFrozen) before.current = { wires, layout }
  })
  return isFrozen ? before.current.wires : wires
}

const NO_ENDPOINTS: readonly ServiceEndpoint[] = []
/** With more endpoints in view than this, a Service's wires are bundled into one per machine. */
const SINGLE_WIRES_MAX = 30
/**
 * Bundled wires separate again at this number of endpoints. The gap to SINGLE_WIRES_MAX keeps them
 * from toggling with every pod.
 */
const UNBUNDLE_AT = 24

interface ServiceProps {
  readonly service: string
  readonly endpoints: readonly ServiceEndpoint[]
  readonly lane: number
  readonly cells: Cells
  readonly shown: MountedParts
}

function ServiceWires({ service, endpoints, lane, cells, shown: mounted }: ServiceProps) {
  const { layout } = useStageContext()
  const selection = useUi((state) => state.selection)
  const inView = endpoints.filter(({ node }) => mounted.has(podsPartId(node ?? '')))
  const isBundled = useIsBundled(inView.length)
  const pill = layout.services.get(service)
  if (!pill) return null
  const selected =
    selection?.kind === 'service' || selection?.kind === 'pod' ? selection : undefined
  const focusOf = (pod: string) => {
    if (!selected) return podMatchesFilter(cells, pod) ? '' : 'wire-dim'
    return selected.key === (selected.kind === 'pod' ? pod : service) ? 'wire-lit' : 'wire-dim'
  }
  const single = isBundled ? endpoints.filter(({ pod }) => focusOf(pod) === 'wire-lit') : inView
  const wires = single.slice(0, WIRES_MAX).map(({ pod, ready }) => {
    const from = cells.of(pod)?.rect
    if (!from) return null
    const wire = { service, lane, pill, pod, ready, from, focus: focusOf(pod) }
    return <EndpointWire key={pod} {...wire} />
  })
  return (
    <>
      {isBundled && (
        <Bundles
          service={service}
          lane={lane}
          cells={cells}
          pill={pill}
          inView={inView}
          dim={selected !== undefined}
        />
      )}
      {wires}
    </>
  )
}

/**
 * Returns whether to bundle a Service's wires. The decision waits until all visible cards are
 * mounted, since the endpoint count is too low before then.
 */
function useIsBundled(endpoints: number): boolean {
  const complete = useMountProgress((state) => state.complete)
  const [isBundled, setBundled] = useState(true)
  const limit = isBundled ? UNBUNDLE_AT : SINGLE_WIRES_MAX
  const next = complete ? endpoints > limit : isBundled
  if (next !== isBundled) setBundled(next)
  return next
}

interface BundlesProps extends Omit<ServiceProps, 'shown' | 'endpoints'> {
  readonly pill: Rect
  readonly inView: readonly ServiceEndpoint[]
  readonly dim: boolean
}

/** Draws one wire per machine for all of a Service's endpoints on it that are in view. */
function Bundles({ service, lane, cells, pill, inView, dim }: BundlesProps) {
  return bundles(inView, cells).map(({ node, ready, count, matchesFilter, from }) => (
    <BundleWire
      key={node}
      service={service}
      lane={lane}
      pill={pill}
      node={node}
      ready={ready}
      count={count}
      dim={dim || !matchesFilter}
      from={from?.rect}
    />
  ))
}

/** Returns whether a pod matches the user's filter. */
function podMatchesFilter({ podIndex }: Cells, pod: string): boolean {
  return podIndex.pod(pod)?.matchesFilter !== false
}

/** The maximum number of individual wires per Service, even if the Service is selected. */
const WIRES_MAX = 300

interface Bundle {
  readonly node: string
  count: number
  ready: number
  /** True if at least one of the bundle's pods matches the user's filter. */
  matchesFilter: boolean
  /** The cell that contains all of the bundle's pods. Undefined if they are in different cells. */
  from?: Cell
}

function bundles(endpoints: readonly ServiceEndpoint[], cells: Cells): readonly Bundle[] {
  const byNode = new Map<string, Bundle>()
  for (const { node, ready, pod } of endpoints) {
    if (!node) continue
    const cell = cells.of(pod)
    let bundle = byNode.get(node)
    if (!bundle) {
      bundle = { node, count: 0, ready: 0, matchesFilter: false, from: cell }
      byNode.set(node, bundle)
    }
    bundle.count += 1
    if (ready) bundle.ready += 1
    if (podMatchesFilter(cells, pod)) bundle.matchesFilter = true
    if (bundle.from !== cell) bundle.from = undefined
  }
  return [...byNode.values()]
}

interface BundleProps {
  readonly service: string
  readonly lane: number
  readonly pill: Rect
  readonly dim: boolean
  readonly node: string
  readonly ready: number
  readonly count: number
  readonly from?: Rect
}

const BundleWire = memo(function BundleWire(props: BundleProps) {
  const { service, lane, pill, dim, node, ready, count, from } = props
  const { layout } = useStageContext()
  const card = layout.machines.get(node)
  if (!card) return null
  const points = from
    ? endpointWire(layout, from, pill, lane)
    : bundleWire(layout, card, pill, lane)
  const stateClass = ready > 0 ? 'wire-ready' : 'wire-not-ready'
  return (
    <path
      d={roundedPath(points)}
      className={`wire wire-bundle ${stateClass} ${dim ? 'wire-dim' : ''}`}
      data-testid="wire-bundle"
      data-service={service}
      data-machine={node}
      data-count={count}
      data-ready={ready}
    />
  )
})

interface WireProps {
  readonly service: string
  readonly lane: number
  readonly pill: Rect
  readonly pod: string
  readonly ready: boolean
  readonly from: Rect
  readonly focus: string
}

const EndpointWire = memo(function EndpointWire(props: WireProps) {
  const { service, lane, pill, pod, ready, from, focus } = props
  const { layout } = useStageContext()
  const path = roundedPath(endpointWire(layout, from, pill, lane))
  const subject = { kind: 'wire', key: `endpoint:${service}>${pod}` } as const
  const isSelected = useUi((state) => sameSubject(state.selection, subject))
  return (
    <>
      <path
        d={path}
        className={`wire ${ready ? 'wire-ready' : 'wire-not-ready'} ${isSelected ? 'wire-lit' : focus}`}
        data-testid="wire"
        data-kind="endpoint"
        data-ready={ready}
        data-pod={pod}
        data-service={service}
      />
      <WireHit
        path={path}
        subject={subject}
        title={`${service} → ${pod}: ${ready ? 'ready' : 'not ready'}. Click for details.`}
      />
    </>
  )
})
