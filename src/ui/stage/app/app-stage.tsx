import './app.css'
import { useCallback, useMemo } from 'react'
import { PODS } from '../../../api/resources'
import { isEmbedded } from '../../base/embedded'
import { useTypeScale } from '../../base/presenter-mode'
import { useGap } from '../../kinds/cluster/visibility'
import { graphOf } from '../../kinds/graph/source'
import { huesOf } from '../../kinds/hues'
import { derive } from '../../session/derive'
import { useDirection } from '../../session/direction-state'
import { isFiltering, useFilter } from '../../session/filter-state'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { type Subject, sameSubject } from '../../session/ui-state'
import { Surface, SurfaceFrame } from '../surface/surface'
import type { FrameSize } from '../surface/surface-geometry'
import { appFlow } from './app-flow'
import { appGeometry, type Scene, stageEdges } from './app-geometry'
import type { DrawnMap } from './app-map'
import { useOpenGroups } from './groups'
import { clamp } from './layout/columns'
import { placeCards, shrinkCards } from './layout/place-cards'
import { layOutRows } from './layout/pod-rows'
import { routeWires } from './layout/route-wires'
import { STALE_NOTE_HEIGHT, StaleNote } from './stale-note'
import { useAppMap } from './use-app-map'
import { useGlide } from './use-glide'

/** A small map is enlarged in a frame that exceeds this size. */
const COMFORTABLE = { width: 1060, height: 660 }
const FOCUSED = { width: 730, height: 290, cardsMax: 5, rowHeight: 190 }
const ENLARGED_CARDS_MAX = 24
const SCALE_MAX = 1.5

/** The App arrangement: what the user deployed and how it is connected, from the entry to the data. */
export default function AppStage() {
  const isSilent = useValue(useSession().api).state === 'silent'
  const footerHeight = useTypeScale() * (isSilent ? STALE_NOTE_HEIGHT : 0)
  return (
    <SurfaceFrame label="Stage: app" footerHeight={footerHeight}>
      {(frameSize) => <App frameSize={frameSize} />}
    </SurfaceFrame>
  )
}

function App({ frameSize }: { readonly frameSize: FrameSize }) {
  const source = graphOf(useSession())
  const { map, groups } = useAppMap()
  const hasFocus = useDirection(({ shown }) => shown.focus.length > 0)
  const { named } = useValue(source.focused)
  const scene = useScene(map, frameSize, hasFocus)
  const { geometry, flow, home } = useMemo(() => {
    const edges = stageEdges(scene)
    const geometry = appGeometry(scene, edges, source)
    const [home = ''] = geometry.rects().keys()
    return {
      geometry,
      flow: appFlow(scene, edges, { groups, framed: hasFocus ? named : [] }),
      home,
    }
  }, [scene, source, groups, hasFocus, named])
  const expandTo = useCallback(
    (subject: Subject) => {
      const workload = subject.kind === 'pod' && source.workloadOfPod(subject.key)
      const group = groups.find(({ nodes }) =>
        nodes.some((node) => node.id === workload || sameSubject(node.subject, subject)),
      )
      if (group && !useOpenGroups.getState()[group.id]) useOpenGroups.setState({ [group.id]: true })
      return group !== undefined
    },
    [source, groups],
  )
  const { shelf } = scene.layout
  return (
    <Surface
      arrangement="app"
      frameSize={frameSize}
      geometry={geometry}
      flow={flow}
      home={home}
      scrolls
      expandTo={expandTo}
      overlay={map.cards.length === 0 ? <EmptyState hasFocus={hasFocus} /> : <StaleNote />}
    >
      {shelf && (
        <p
          className="app-shelf"
          style={{ left: shelf.x, top: shelf.y, width: shelf.width, height: shelf.height }}
        >
          Other objects
        </p>
      )}
    </Surface>
  )
}

function useScene(
  map: DrawnMap,
  { width, height, typeScale }: FrameSize,
  hasFocus: boolean,
): Scene {
  const session = useSession()
  const comfortable = hasFocus && map.cards.length <= FOCUSED.cardsMax ? FOCUSED : COMFORTABLE
  const fitting = Math.min(width / comfortable.width, height / comfortable.height)
  const scale = clamp(fitting, typeScale, map.cards.length > ENLARGED_CARDS_MAX ? 1 : SCALE_MAX)
  const slots = useMemo(() => {
    const frame = { width: Math.floor(width / scale), height: Math.floor(height / scale) }
    // One workload grows downward with its pods, so it is centered at a typical height.
    const isOneRow = fitting >= 1 && map.cards.filter(({ podShare }) => podShare).length === 1
    const margin =
      comfortable === FOCUSED && isOneRow ? Math.floor((frame.height - FOCUSED.rowHeight) / 2) : 0
    return placeCards(map, margin > 0 ? { ...frame, margin } : frame)
  }, [map, width, height, scale, fitting, comfortable])
  const heightSource = useMemo(() => {
    const { rows } = graphOf(session)
    const heightOf = (id: string) => layOutRows(rows.get()[id] ?? [], slots.cards.get(id)!).height
    const workloads = map.cards.filter(({ podShare }) => podShare !== undefined)
    return derive([rows], () => Object.fromEntries(workloads.map(({ id }) => [id, heightOf(id)])))
  }, [session, map, slots])
  const heights = useValue(heightSource)
  const layout = useGlide(
    useMemo(() => routeWires(shrinkCards(slots, heights), map.links), [map, slots, heights]),
  )
  const hues = useValue(huesOf(session))
  return useMemo(() => ({ map, slots, layout, hues, scale }), [map, slots, layout, hues, scale])
}

function EmptyState({ hasFocus }: { readonly hasFocus: boolean }) {
  const hasFilter = useFilter(isFiltering)
  const gap = useGap(PODS)
  const text = gap
    ? `No visible workloads. ${gap}`
    : hasFocus
      ? "This step's objects don't exist now."
      : isEmbedded
        ? 'No app yet.'
        : 'No app yet. Apply a manifest to see how its Services, workloads and configuration connect.'
  return (
    <p className="app-empty enlarged">{hasFilter ? 'No matches. Remove a filter above.' : text}</p>
  )
}
