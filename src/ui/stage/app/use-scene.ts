import { useMemo } from 'react'
import { graphOf } from '../../kinds/graph/source'
import { huesOf } from '../../kinds/workloads/hues'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import type { FrameSize } from '../surface/surface-geometry'
import type { MapScene } from './app-geometry'
import type { DrawnMap } from './app-map'
import { roomFor, TITLE_FONT_SIZE } from './card-parts'
import { needsCompact } from './compact/detail'
import { foldMap } from './compact/fold'
import { layOutCompact } from './compact/place'
import { clamp } from './layout/columns'
import type { AppLayout, AppMap, Size } from './layout/map'
import { hasPods, placeCards, shrinkCards } from './layout/place-cards'
import { layOutRows } from './layout/pod-rows'
import { routeWires } from './layout/route-wires'
import { useGlide } from './use-glide'

/** A small map is enlarged in a frame that exceeds this size. */
const COMFORTABLE = { width: 1060, height: 660 }
const FOCUSED = { width: 730, height: 290, cardsMax: 5, rowHeight: 190 }
const COMPACT = { width: 960, height: 520 }
const ENLARGED_CARDS_MAX = 24
const SCALE_MAX = 1.5

const titleWidth = (title: string) => roomFor(title, 600, TITLE_FONT_SIZE)

/** Lays out the map. `named` has the ids of the objects that a lesson focuses on, and is undefined without a focus. */
export function useScene(
  whole: DrawnMap,
  frameSize: FrameSize,
  named: readonly string[] | undefined,
): MapScene {
  const session = useSession()
  const { map, slots, scale, compact } = useMemo(
    () => arrange(whole, frameSize, named),
    [whole, frameSize, named],
  )
  const heightSource = useMemo(() => {
    const { rows } = graphOf(session)
    const heightOf = (id: string) => layOutRows(rows.get()[id] ?? [], slots.cards.get(id)!).height
    const growing = map.isCompact ? [] : map.cards.filter(hasPods)
    return derive([rows], () => Object.fromEntries(growing.map(({ id }) => [id, heightOf(id)])))
  }, [session, map, slots])
  const heights = useValue(heightSource)
  const layout = useGlide(
    useMemo(
      () => compact ?? routeWires(shrinkCards(slots, heights), map.links),
      [compact, map, slots, heights],
    ),
  )
  const hues = useValue(huesOf(session))
  return useMemo(() => ({ map, slots, layout, hues, scale }), [map, slots, layout, hues, scale])
}

/** Chooses the detail and the scale, and places the cards. */
function arrange(map: DrawnMap, size: FrameSize, named: readonly string[] | undefined) {
  const fitting = ({ width, height }: Size) => Math.min(size.width / width, size.height / height)
  const scaled = (comfortable: Size, { cards }: DrawnMap) => {
    const most = cards.length > ENLARGED_CARDS_MAX ? 1 : SCALE_MAX
    const scale = clamp(fitting(comfortable), size.typeScale, most)
    const frame = { width: Math.floor(size.width / scale), height: Math.floor(size.height / scale) }
    return { scale, frame }
  }
  const isFocused = named !== undefined && map.cards.length <= FOCUSED.cardsMax
  const { scale, frame } = scaled(isFocused ? FOCUSED : COMFORTABLE, map)
  if (needsCompact(map, frame, named !== undefined)) {
    const folded = foldMap(map, { kept: named ?? [], titleWidth })
    const { scale, frame } = scaled(COMPACT, folded)
    const compact = cachedLayout(folded, frame)
    return { map: folded, slots: compact, scale, compact }
  }
  // One workload grows downward with its pods, so it is centered at a typical height.
  const isOneRow = isFocused && fitting(FOCUSED) >= 1 && map.cards.filter(hasPods).length === 1
  const margin = isOneRow ? Math.floor((frame.height - FOCUSED.rowHeight) / 2) : 0
  return { map, slots: placeCards(map, margin > 0 ? { ...frame, margin } : frame), scale }
}

/**
 * The latest compact layout, by all that it depends on. Apply changes the graph once for each object,
 * but not the layout, which takes 120 ms for 200 workloads.
 */
let layoutCache: { readonly key: string; readonly layout: AppLayout } | undefined

function cachedLayout(map: DrawnMap, frame: Size): AppLayout {
  const input: AppMap = {
    cards: map.cards.map(({ id, role, podShare, hasThirdLine, width, release, namespace }) => ({
      id,
      role,
      podShare,
      hasThirdLine,
      width,
      release,
      namespace,
    })),
    links: map.links.map(({ id, from, to, type, note }) => ({ id, from, to, type, note })),
    calls: map.calls,
    namespaces: map.namespaces,
  }
  const key = JSON.stringify([input, frame])
  if (layoutCache?.key !== key) layoutCache = { key, layout: layOutCompact(input, frame) }
  return layoutCache.layout
}
