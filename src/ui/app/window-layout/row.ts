// Decides the height of the row that holds the terminal or the enlarged browser.

import type { WindowInput } from './input'
import {
  clamp,
  PICTURE_MIN,
  STAGE_MIN,
  TABS_HEIGHT_MIN,
  TERMINAL_HEIGHT,
  TERMINAL_SHARES,
  WINDOW_MIN,
} from './sizes'

export interface RowLayout {
  readonly height: number
  /** Names this window and what is above the row. A height that was dragged for another yields. */
  readonly key: string
}

export function planRow(input: WindowInput, above: 'stage' | 'tabs'): RowLayout {
  const { width, height, windowHeight, typeScale, own, isBrowserEnlarged } = input
  const key = `${width}x${windowHeight} ${above}${typeScale > 1 ? ' presenter' : ''}`
  const use = isBrowserEnlarged ? 'fullScreen' : input.terminalUse
  const isBrief = typeScale > 1 || (above === 'tabs' && input.text !== undefined)
  const least = TERMINAL_HEIGHT[isBrief ? 'brief' : 'usual'] * typeScale
  const usual = Math.max(least, TERMINAL_SHARES[use] * height)
  const dragged = isBrowserEnlarged ? undefined : [own.terminalHeight].find(Number.isFinite)

  const isChosen = use === 'fullScreen' || own.heightDraggedFor === key
  const spare = above === 'stage' ? spareOfStage(input) : Math.max(usual, height - TABS_HEIGHT_MIN)
  const max = Math.min(height - STAGE_MIN.height, isChosen ? height : spare)
  const wanted = clamp(TERMINAL_HEIGHT.min * typeScale, dragged ?? usual, max)
  return { height: Math.min(height, wanted), key }
}

function spareOfStage({ width, height, stageBarsHeight }: WindowInput): number {
  const spare = height - stageBarsHeight - PICTURE_MIN.height
  // A window that is too small for the picture anyway still gets a usable terminal.
  return width < WINDOW_MIN.width ? Math.max(spare, TERMINAL_HEIGHT.usual) : spare
}
