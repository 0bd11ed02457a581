import type { Rect } from '../../../base/rect'
import type { WorkloadRow } from '../../../kinds/graph/graph'
import { mergeRows, shownPods } from '../../../kinds/graph/rows'
import { subjectId } from '../../surface/surface-geometry'
import type { FoldedObject, ObjectCard } from '../app-map'
import type { Size } from '../layout/map'
import { layOutCard } from './card-layout'

/** Returns the items of a workload's card in a compact map, and their places. */
export function cardItems({ node, folded }: ObjectCard, rows: readonly WorkloadRow[], size: Size) {
  const { services, marks } = folded!
  const all = mergeRows(rows)
  const counts = { services: services.length, marks: marks.length, pods: all.pods.length }
  const layout = layOutCard({ ...counts, isStandIn: node.isStandIn === true }, size)
  return { services, marks, pods: shownPods(all, layout.tiles.length), layout }
}

/** The id of a shared object's icon on the card `host`, if another workload's card has the object's first icon. */
export const repeatedMarkId = (host: string, { card }: FoldedObject): string => `${host} ${card.id}`

/** Returns the rectangles of a card's items for the arrow keys, by their `data-subject`. */
export function itemRects(
  card: ObjectCard,
  rows: readonly WorkloadRow[],
  size: Size,
): readonly (readonly [string, Rect])[] {
  const { services, marks, pods, layout } = cardItems(card, rows, size)
  const idOf = (mark: FoldedObject) =>
    mark.isFirst ? subjectId(mark.card.node.subject) : `button:${repeatedMarkId(card.id, mark)}`
  return [
    [subjectId(card.node.subject), layout.name],
    ...services.map((mark, index) => [idOf(mark), layout.services[index]!] as const),
    ...marks.map((mark, index) => [idOf(mark), layout.marks[index]!] as const),
    ...pods.map((key, index) => [`pod:${key}`, layout.tiles[index]!] as const),
  ]
}
