import { NARROW_CARD, SLIM_CARD } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'

/**
 * Classifies a machine card by width, so that CSS can shorten its badges. The width comes from the
 * stage layout, because a container query would make the browser lay out every card twice.
 */
export function cardWidthClass(layout: StageLayout, id: string): 'roomy' | 'slim' | 'narrow' {
  const width = (layout.machines.get(id)?.width ?? 0) / layout.magnification
  if (width < NARROW_CARD) return 'narrow'
  return width < SLIM_CARD ? 'slim' : 'roomy'
}
