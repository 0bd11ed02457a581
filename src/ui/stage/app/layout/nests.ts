import { groupBy } from '#engine/std/group-by'
import { boundsOf, inflate, overlaps, type Rect } from '../../../base/rect'
import type { MapLink, Placement } from './map'

const PADDING = 8

/**
 * Returns the outline around each owner and its dependents, by the owner's id. An owner has none if
 * it would enclose another card, and then needs its wires.
 */
export function nestsOf(
  { cards }: Placement,
  links: readonly MapLink[],
): ReadonlyMap<string, Rect> {
  const nests = new Map<string, Rect>()
  const ownerships = links.filter(({ type }) => type === 'owner')
  for (const [owner, owned] of groupBy(ownerships, ({ from }) => from)) {
    const members = [owner, ...owned.map(({ to }) => to)].map((id) => cards.get(id)!)
    const corners = members.flatMap((card) => [
      card,
      { x: card.x + card.width, y: card.y + card.height },
    ])
    const nest = inflate(boundsOf(corners), PADDING)
    const others = [...cards.values(), ...nests.values()].filter((rect) => !members.includes(rect))
    if (!others.some((rect) => overlaps(rect, nest))) nests.set(owner, nest)
  }
  return nests
}
