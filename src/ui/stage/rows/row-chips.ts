import { splitKey } from '#engine/api/object'
import type { Rect } from '../../base/rect'
import { subjectOfPath } from '../../session/objects/object-path'
import { HEADING_HEIGHT } from '../namespaces/heading-items'
import type { StageContextValue } from '../stage-context'
import { chainRects } from '../workloads/card-form'
import { type Chip, labelOf, type WorkloadChain } from '../workloads/workload-chains'

/** The ids of the buttons that scroll the rows. */
export const [ROWS_ABOVE, ROWS_BELOW] = ['rows-above', 'rows-below']

export const foldButtonId = (namespace: string): string => `fold:${namespace}`

/** Returns the namespace whose frame heading shows a Namespace, ResourceQuota or LimitRange. Otherwise undefined. */
export function headingOf({ kind, key, name }: Chip): string | undefined {
  if (kind === 'Namespace') return name
  return kind === 'ResourceQuota' || kind === 'LimitRange' ? splitKey(key).namespace : undefined
}

/** Returns each object with its autoscaler and owned objects, keyed by row id, such as `Deployment default/web`. */
export function chainsByRow(chains: readonly WorkloadChain[]): ReadonlyMap<string, WorkloadChain> {
  const all = chains.flatMap((chain) => [
    chain,
    ...chain.owned.map((root) => ({ root, owned: [] })),
  ])
  return new Map(all.map((chain) => [`${chain.root.kind} ${chain.root.key}`, chain]))
}

/** Returns the rectangles of the workloads' cards and of the buttons that scroll, by subject id. */
export function rowRects({
  views,
  layout: { rows },
}: StageContextValue): ReadonlyMap<string, Rect> {
  const rects = new Map<string, Rect>()
  if (!rows) return rects
  const chains = chainsByRow(views.chains.get())
  for (const { id, label } of rows.shown.values()) {
    const chain = chains.get(id)
    for (const [subject, rect] of chain ? chainRects(chain, label) : []) rects.set(subject, rect)
  }
  for (const [namespace, frame] of rows.frames) {
    for (const [id, rect] of views.headingRects(namespace, frame)) rects.set(id, rect)
    const button = { ...frame, x: frame.x + rows.head.width, width: 1, height: HEADING_HEIGHT }
    if (rows.all.some((row) => row.namespace === namespace && row.isFoldable))
      rects.set(`button:${foldButtonId(namespace)}`, button)
  }
  if (rows.firstMax > 0)
    rects.set(`button:${ROWS_ABOVE}`, rows.head).set(`button:${ROWS_BELOW}`, rows.foot)
  return rects
}

/** Returns the objects that belong to no row, such as ConfigMaps and unused claims, for a menu. */
export function objectsWithoutRow({ views, layout }: StageContextValue) {
  const rows = layout.rows?.all.flatMap((row) => [row, ...(row.folded ?? [])]) ?? []
  const ids = new Set(rows.map(({ id }) => id))
  const framed = new Set(rows.flatMap((row) => (row.isFramed ? row.namespace : [])))
  const chips = views.chains
    .get()
    .map(({ root }) => root)
    .filter((chip) => !ids.has(`${chip.kind} ${chip.key}`) && !framed.has(headingOf(chip) ?? ''))
  const isBound = (key: string) => views.podIndex.get().pod(key)?.pod.spec.nodeName
  const disks = views.disks.get().filter(({ pods }) => !pods.some(isBound))
  return [
    ...chips.map((chip) => ({ subject: chip.subject, label: labelOf(chip) })),
    ...disks.map(({ path, object, name, brief }) => ({
      subject: subjectOfPath(path),
      label: `${object.kind} ${name}, ${brief}`,
    })),
  ]
}
