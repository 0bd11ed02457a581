// Sorts rows into the frames of their namespaces, and folds the frames if there are many.

import { groupBy } from '#engine/std/group-by'
import { isProxyNamespace, type StageRow } from './row'

/** Up to this many namespace frames are never collapsed, and an empty frame then keeps room for one row. */
const FEW_FRAMES_MAX = 3
/** More rows and headings than this don't fit on a laptop. */
const UNFOLDED_LINES_MAX = 16

export interface Framing {
  /** The namespaces that have a frame even without a row, in their order. */
  readonly namespaces: readonly string[]
  /** Whether a frame is open, for those that the user or an action has opened or folded. */
  readonly isOpen: { readonly [namespace: string]: boolean | undefined }
}

/** Groups the rows into namespace frames, after the rows without one. Several namespaces always get frames. */
export function frameRows(
  rows: readonly StageRow[],
  { namespaces, isOpen }: Framing,
): readonly StageRow[] {
  const hasNoFrame = ({ namespace }: StageRow) =>
    !namespace || (isProxyNamespace(namespace) && !namespaces.includes(namespace))
  const byNamespace = groupBy(
    rows.filter((row) => !hasNoFrame(row)),
    ({ namespace }) => namespace,
  )
  if (!namespaces[0] && byNamespace.size < 2) return rows
  const names = [...new Set([...namespaces, ...byNamespace.keys()])]
  const areFew = names.length <= FEW_FRAMES_MAX
  const isFoldable = !areFew && rows.length + names.length > UNFOLDED_LINES_MAX
  const firstFilled = names.find((name) => byNamespace.has(name))
  const framed = names.flatMap((namespace): readonly StageRow[] => {
    const own = byNamespace.get(namespace) ?? []
    const frame = { isFramed: true, isFoldable: isFoldable && own.length > 0 }
    const blank = {
      ...frame,
      id: `Namespace ${namespace}`,
      kind: '',
      namespace,
      name: '',
      cards: [],
    }
    if (!own[0]) return [areFew ? blank : { ...blank, folded: [] }]
    if (isFoldable && !(isOpen[namespace] ?? namespace === firstFilled))
      return [{ ...blank, folded: own }]
    return own.map((row) => ({ ...row, ...frame }))
  })
  return [...rows.filter(hasNoFrame), ...framed]
}
