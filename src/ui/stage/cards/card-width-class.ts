import { DEFAULT_TEXT_SIZE } from '../layout/cell-grid'
import { CARD_PADDING, type StageLayout } from '../layout/stage-layout'

/**
 * Content widths, in pixels at the default text size, up to which a machine card counts as narrow
 * or slim.
 */
const NARROW_WIDTH = 330
const SLIM_WIDTH = 250

/**
 * Classifies a machine card by width, so that CSS can hide details ('narrow') or some labels too
 * ('slim'). The width comes from the stage layout, because a container query would make the browser
 * lay out every card twice.
 */
export function cardWidthClass(
  { machines, magnification, minTextSize = DEFAULT_TEXT_SIZE }: StageLayout,
  id: string,
): 'roomy' | 'narrow' | 'slim' {
  const inner = (machines.get(id)?.width ?? 0) / magnification - 2 * CARD_PADDING
  const width = (inner * DEFAULT_TEXT_SIZE) / minTextSize
  if (width > NARROW_WIDTH) return 'roomy'
  return width > SLIM_WIDTH ? 'narrow' : 'slim'
}
