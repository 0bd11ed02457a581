import { useRef } from 'react'
import { typeScale } from '../../base/presenter-mode'
import { sessionStore } from '../../base/stores'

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
/**
 * The presenter scale up to which the detail threshold is unchanged. A larger scale raises the
 * threshold in proportion.
 */
const PRESENTED = 1.5
/**
 * Hysteresis: the zoom must pass a threshold by this fraction to change the level, so that the
 * level doesn't flicker.
 */
const STICKY = 0.03

function detailFrom(): number {
  return DETAIL_FROM * Math.max(1, typeScale() / PRESENTED)
}

export function levelOf(zoom: number, before: ZoomLevel | undefined): ZoomLevel {
  const cards = CARDS_FROM * (before === 'overview' ? 1 + STICKY : 1 - STICKY)
  const detail = detailFrom() * (before === 'detail' ? 1 - STICKY : 1 + STICKY)
  if (zoom < cards) return 'overview'
  return zoom < detail ? 'cards' : 'detail'
}

const useRestedZoom = sessionStore<{ readonly zoom: number }>(() => ({ zoom: 1 }))

/**
 * Records the zoom from which the zoom level is derived. Called when a pan or zoom starts and when
 * it ends.
 */
export function restAt(zoom: number): void {
  useRestedZoom.setState({ zoom })
}

/**
 * Returns the current zoom level. It doesn't change during a gesture, so that zooming far out and
 * back in re-renders nothing.
 */
export function useLevel(): ZoomLevel {
  const before = useRef<ZoomLevel>(undefined)
  return useRestedZoom(({ zoom }) => {
    before.current = levelOf(zoom, before.current)
    return before.current
  })
}

/**
 * Returns the detail factor: how many times smaller a cell's content may be drawn at the current
 * zoom. It grows in steps of √2, and is 1 below the detail level.
 */
export function useDetail(): number {
  return useRestedZoom(({ zoom }) => detailOf(zoom))
}

export function detailOf(zoom: number): number {
  return zoom < detailFrom() ? 1 : 2 ** (Math.floor(Math.log2(zoom) * 2) / 2)
}
