import { useRef } from 'react'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { runStore } from '../../session/owners/stores'
import { typeScale } from '../../session/view/presenter-mode'

/**
 * The stage's level of detail, chosen by zoom.
 * - `overview`: only names and colors, because cell text would be unreadable.
 * - `cards`: cards with labeled pod cells.
 * - `detail`: also the contents of pods and Services.
 */
export type ZoomLevel = 'overview' | 'cards' | 'detail'

/** The zoom at which the cards level starts. Below it, 12-pixel text is smaller than 8.4 pixels. */
const CARDS_FROM = 0.7
const DETAIL_FROM = 1.75
/** The most that a layout may enlarge its cards without reaching the detail level. */
export const CARDS_ZOOM_MAX = 1.65
/**
 * If presenter mode enlarges text by more than this factor, the zoom at which the detail level
 * starts rises in proportion.
 */
const PRESENTER_BASE_SCALE = 1.5
/**
 * Hysteresis: the zoom must pass a threshold by this fraction to change the level, so that the
 * level doesn't flicker.
 */
const HYSTERESIS = 0.03

function detailFrom(typeScale: number): number {
  return DETAIL_FROM * Math.max(1, typeScale / PRESENTER_BASE_SCALE)
}

export function zoomLevelOf(
  zoom: number,
  previous: ZoomLevel | undefined,
  typeScale = 1,
): ZoomLevel {
  const cards = CARDS_FROM * (previous === 'overview' ? 1 + HYSTERESIS : 1 - HYSTERESIS)
  const detail = detailFrom(typeScale) * (previous === 'detail' ? 1 - HYSTERESIS : 1 + HYSTERESIS)
  if (zoom < cards) return 'overview'
  return zoom < detail ? 'cards' : 'detail'
}

const settledZoomStore = runStore<{ readonly zoom: number }>(() => ({ zoom: 1 }))

/**
 * Records the zoom from which the zoom level is derived. Called when a pan or zoom starts and when
 * it ends.
 */
export function setSettledZoom(page: Page, zoom: number): void {
  settledZoomStore(page.run).setState({ zoom })
}

/**
 * Returns the current zoom level. It doesn't change during a gesture, so that zooming far out and
 * back in re-renders nothing.
 */
export function useZoomLevel(): ZoomLevel {
  const page = usePage()
  const previous = useRef<ZoomLevel>(undefined)
  return settledZoomStore.use(({ zoom }) => {
    previous.current = zoomLevelOf(zoom, previous.current, typeScale(page))
    return previous.current
  })
}

/**
 * Returns the detail factor: how many times smaller a cell's content may be drawn at the current
 * zoom. It grows in steps of √2, and is 1 below the detail level.
 */
export function useDetailFactor(): number {
  const page = usePage()
  return settledZoomStore.use(({ zoom }) => detailFactorOf(zoom, typeScale(page)))
}

function detailFactorOf(zoom: number, typeScale: number): number {
  return zoom < detailFrom(typeScale) ? 1 : 2 ** (Math.floor(Math.log2(zoom) * 2) / 2)
}
