import { USUAL_TEXT } from '../layout/cell-grid'
import { CARD_PADDING, type StageLayout } from '../layout/stage-layout'

/**
 * Content widths, in pixels at the default text size, up to which a machine card counts as narrow
 * or slim.
 */
const NARROW = 330
const SLIM = 250

/**
 * Classifies a machine card by width, so that CSS can hide details ('narrow') or some labels too
 * ('slim'). The width comes from the stage layout, because a container query would make the browser
 * lay out every card twice.
 */
export function cardRoom(
  { machines, magnified, leastText = USUAL_TEXT }: StageLayout,
  id: string,
): 'roomy' | 'narrow' | 'slim' {
  const inner = (machines.get(id)?.width ?? 0) / magnified - 2 * CARD_PADDING
  const width = (inner * USUAL_TEXT) / leastText
  if (width > NARROW) return 'roomy'
  return width > SLIM ? 'narrow' : 'slim'
}
