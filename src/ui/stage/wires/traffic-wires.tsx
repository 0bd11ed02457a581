import './wires.css'
import { memo, type ReactNode, Suspense, useEffect, useRef, useSyncExternalStore } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import { servicesDownOf, useVisitors } from '../../kinds/traffic/visitors'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { isInteracting, subscribeInteracting } from '../../session/sources/refresh-rate'
import { shareStructure } from '../../session/sources/structural-sharing'
import type { Subject } from '../../session/subject'
import { sameSubject } from '../../session/subject'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { uiStore } from '../../session/view/ui-state'
import { AfterEntryCards } from '../cards/lazy-entry-cards'
import type { MountedParts } from '../cards/mounted-parts'
import { edgePortsInUseOf } from '../edge/edge-ports-in-use'
import { isOutside } from '../layout/edge'
import { roundedPath } from '../layout/polyline'
import { VISITORS } from '../layout/service-row'
import type { StageLayout } from '../layout/stage-layout'
import { MOVING_PODS_MAX } from '../pods/pod-index'
import { tracedLegs, useFlows } from '../requests/flow-context'
import { FlowWire } from '../requests/flow-wire'
import { useStageContext } from '../stage-context'
import { WireHit } from '../surface/wire'
import { podStop } from './route-stops'
import { listWires, type TrafficWire, weighWires } from './wire-list'
import { wiringOf } from './wiring'

const TrafficEdgePorts = lazyComponent(() => import('../edge/traffic-edge-ports'))

/**
 * Draws the wires from the visitors up to the pods. They share one SVG instead of using React Flow's
 * edges, which each cost several nested elements.
 */
export function TrafficWires({ mounted }: { readonly mounted: MountedParts }) {
  const session = useSession()
  const { lab } = session
  const isStreaming = useSyncExternalStore(lab.subscribe, () => !!lab.get()?.traffic?.length)
  const stage = useStageContext()
  const sources = wiringOf(session, stage)
  const down = useValue(servicesDownOf(session)) ?? []
  const wiring = useValue(sources.wiring)
  const { layout, cells } = wiring.input
  const used = useValue(sources.used).values()
  const entrances = useVisitors()?.entrances ?? []
  const edgePorts = useValue(edgePortsInUseOf(session))
  // Visitors get wires only to entrances on their route. Others would cross the cluster's outline at the wrong port.
  const inside = entrances.flatMap(({ key, from }) => (from === 'internet' ? [] : key))
  const visited = layout.edge && (stage.model.areVisitorsOutside ? edgePorts.entrances : inside)
  const selection = uiStore.use((state) => state.selection)
  const failing = useFlows((flows) =>
    Object.keys(flows)
      .filter((id) => flows[id]!.failure)
      .sort()
      .join(' '),
  ).split(' ')
  const hidesTrace = spoilersStore.use(hidesExplanations)
  const isTracing = useValue(tracedLegs(session)).length > 0 && !hidesTrace
  const isInView = (machine: string) => mounted.has(machine)
  // Working wires are drawn last, so that a shared segment is red only where no working wire runs.
  const layerOf = ({ edge, kind, isReady, isOff }: TrafficWire) =>
    failing.includes(edge.id) ? 1 : isReady && !isOff && kind !== 'call' ? 2 : 0
  const withFocus = (wires: readonly TrafficWire[]) => {
    const weightOf = weighWires(wires, { services: stage.model.services, down, failing })
    return wires.map((wire) => ({
      ...wire,
      focus: isTracing ? 'dim' : (focusOf(wire, selection) ?? weightOf(wire)),
    }))
  }
  const hasEdgePorts = [...layout.trafficCards.values()].some((card) => isOutside(layout, card))
  const draw = (wires: readonly TrafficWire[]) => (
    <>
      <Suspense>{hasEdgePorts && <TrafficEdgePorts wires={wires} />}</Suspense>
      <svg
        className="placed wires"
        width={layout.width}
        height={layout.height}
        data-busy={isStreaming && !wiring.input.callers}
        aria-hidden
      >
        {withFocus(wires)
          .toSorted((a, b) => layerOf(a) - layerOf(b))
          .map((wire) => {
            const { id, from } = wire.edge
            const drawn = <Wire key={id} {...wire} />
            if (from !== VISITORS) return drawn
            return (
              <Suspense key={id}>
                <AfterEntryCards>{drawn}</AfterEntryCards>
              </Suspense>
            )
          })}
      </svg>
    </>
  )
  const render = () => draw(listWires(wiring, { entrances, visited, used, selection, isInView }))
  return useFrozenWhileMoving(render, layout, cells.podIndex.count > MOVING_PODS_MAX)
}

/**
 * Freezes the wires while the user pans or zooms a stage with many pods. One wire can cross half
 * the stage, and changing it would make the browser repaint that whole area.
 */
function useFrozenWhileMoving(
  render: () => ReactNode,
  layout: StageLayout,
  many: boolean,
): ReactNode {
  const moving = useSyncExternalStore(subscribeInteracting, isInteracting)
  const before = useRef<{ wires: ReactNode; layout: StageLayout }>(undefined)
  const wires =
    many && moving && before.current?.layout === layout ? before.current.wires : render()
  useEffect(() => {
    before.current = { wires, layout }
  })
  return wires
}

/** Returns what a click on a wire selects. Undefined if the inspector has nothing on it. */
function subjectOf({ kind, edge, pod }: TrafficWire): Subject | undefined {
  const isSingle = kind === 'gate' || (pod !== undefined && edge.to === podStop(pod))
  return isSingle ? { kind: 'wire', key: `${kind}:${edge.from}>${pod ?? edge.to}` } : undefined
}

function focusOf(wire: TrafficWire, selection: Subject | undefined): 'lit' | 'dim' | undefined {
  if (selection && sameSubject(selection, subjectOf(wire))) return 'lit'
  if (selection?.kind !== 'service' && selection?.kind !== 'pod') {
    return wire.isFilteredOut ? 'dim' : undefined
  }
  const stop = selection.kind === 'pod' ? podStop(selection.key) : selection.key
  return [wire.edge.from, wire.edge.to, podStop(wire.pod ?? '')].includes(stop) ? 'lit' : 'dim'
}

/** Compares its props deeply, because some pod changes in almost every frame but affects few wires. */
const Wire = memo(
  function Wire(wire: TrafficWire & { readonly focus: string | undefined }) {
    const { edge, kind, isReady, pod } = wire
    const subject = subjectOf(wire)
    return (
      <FlowWire
        edge={edge}
        className="traffic-wire"
        data-testid="wire"
        data-kind={kind}
        data-ready={isReady}
        data-off={wire.isOff || undefined}
        data-focus={wire.focus}
        data-pod={pod}
        data-service={pod && edge.from}
      >
        {wire.rule && (
          <text
            {...edge.points.at(-1)}
            dx={-6}
            dy={5}
            textAnchor="end"
            className="wire-label wire-note"
          >
            {wire.rule}
          </text>
        )}
        {subject && (
          <WireHit
            path={roundedPath(edge.points)}
            subject={subject}
            title={`${pod ?? edge.to}: ${isReady ? 'ready' : 'not ready'}. Click for details.`}
          />
        )}
      </FlowWire>
    )
  },
  (before, after) => shareStructure(before, after) === before,
)
