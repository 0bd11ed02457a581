import type { CSSProperties } from 'react'
import type { CardInterior } from '../layout/component-slots'
import { CARD_PADDING, DEFAULT_TEXT_SIZE } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'

/** The content width, in pixels at the default text size, up to which a machine card is slim. */
const SLIM_WIDTH = 250

/**
 * Classifies a machine card by width, so that CSS can shorten its badges. The width comes from the
 * stage layout, because a container query would make the browser lay out every card twice.
 */
export function cardWidthClass(
  { machines, magnification, minTextSize = DEFAULT_TEXT_SIZE }: StageLayout,
  id: string,
): 'roomy' | 'slim' {
  const inner = (machines.get(id)?.width ?? 0) / magnification - 2 * CARD_PADDING
  const width = (inner * DEFAULT_TEXT_SIZE) / minTextSize
  return width > SLIM_WIDTH ? 'roomy' : 'slim'
}

/** Sets the font size of a machine card's components and badges to the one at which they fit. */
export function cardTextStyle({ textSize }: CardInterior): CSSProperties {
  return { '--least': `${textSize}px` } as CSSProperties
}
