export interface Box {
  readonly left: number
  readonly top: number
  readonly width: number
  readonly height: number
}

export interface Size {
  readonly width: number
  readonly height: number
}

const GAP = 12
const EDGE = 12

/**
 * Positions the tour's card next to its anchor: below, above, right or left, whichever has room
 * first. If none has, the card goes inside the anchor's lower right corner.
 */
export function placeCard(anchor: Box, card: Size, page: Size): { left: number; top: number } {
  const right = anchor.left + anchor.width
  const bottom = anchor.top + anchor.height
  const clampLeft = (left: number) => Math.max(EDGE, Math.min(left, page.width - card.width - EDGE))
  const clampTop = (top: number) => Math.max(EDGE, Math.min(top, page.height - card.height - EDGE))
  const middle = clampLeft(anchor.left + (anchor.width - card.width) / 2)
  if (bottom + GAP + card.height + EDGE <= page.height) return { left: middle, top: bottom + GAP }
  if (anchor.top - GAP - card.height >= EDGE) {
    return { left: middle, top: anchor.top - GAP - card.height }
  }
  const beside = clampTop(anchor.top + (anchor.height - card.height) / 2)
  if (right + GAP + card.width + EDGE <= page.width) return { left: right + GAP, top: beside }
  if (anchor.left - GAP - card.width >= EDGE) {
    return { left: anchor.left - GAP - card.width, top: beside }
  }
  return {
    left: clampLeft(right - card.width - 2 * GAP),
    top: clampTop(bottom - card.height - 2 * GAP),
  }
}
