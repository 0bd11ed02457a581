// Lays out a case as the page does, and reduces any layout to one list of rectangles.

import type { Pod } from '#engine/api/generated/core-v1'
import { groupBy } from '#engine/std/group-by'
import type { Rect } from '../../ui/base/rect'
import type { DiskItem } from '../../ui/kinds/storage/disks'
import { chooseLayout, wantsRows } from '../../ui/stage/choose-layout'
import { placeDisks } from '../../ui/stage/layout/disk-row'
import type { StageLayout } from '../../ui/stage/layout/stage-layout'
import { CellAllocator } from '../../ui/stage/pods/cell-allocator'
import { type PodIndex, type StagePod, WAITING } from '../../ui/stage/pods/pod-index'
import { shareLabel } from '../../ui/stage/rows/row'
import { placeRowDisks } from '../../ui/stage/rows/row-cells'
import type { LayoutCase } from './random-case'

export interface Box {
  readonly type: 'machine' | 'object' | 'pod' | 'disk' | 'label'
  readonly id: string
  /** In stage pixels. */
  readonly rect: Rect
  /** The pods of a cell. Undefined for other boxes. */
  readonly pods?: readonly StagePod[]
}

export interface Picture extends LayoutCase {
  readonly layout: StageLayout
  readonly boxes: readonly Box[]
}

function podIndexOf({ workloads }: LayoutCase): PodIndex {
  const all = workloads.flatMap(({ id, key, name, pods, hasDisk }) =>
    pods.map((location, at) => {
      const volumes = hasDisk ? [{ persistentVolumeClaim: { claimName: name } }] : []
      const pod = { metadata: { name: id }, spec: { volumes } } as unknown as Pod
      const view = { state: location === WAITING ? 'unscheduled' : 'ready' }
      return { key: `${key}-${at}`, owner: key, ownerName: name, location, view, pod } as StagePod
    }),
  )
  const groups = [...groupBy(all, ({ location }) => location)]
  return {
    locations: new Map(
      groups.map(([location, pods]) => [location, { location, pods, slots: [...pods.keys()] }]),
    ),
    count: all.length,
    pod: (key) => all.find((one) => one.key === key),
  }
}

function disksOf({ workloads, scene }: LayoutCase, layout: StageLayout, podIndex: PodIndex) {
  const disks = workloads
    .filter(({ hasDisk }) => hasDisk)
    .map(
      ({ key, pods }): Partial<DiskItem> => ({ path: key, node: pods[0], pods: [`${key}-0`] }),
    ) as DiskItem[]
  return layout.rows
    ? placeRowDisks(disks, layout, podIndex)
    : placeDisks(disks, layout, new Set(scene.workers))
}

export function pictureOf(given: LayoutCase): Picture {
  const { scene, workloads } = given
  const content = { rows: given.rows, first: 0, rowOf: ({ metadata }: Pod) => metadata.name }
  const layout = chooseLayout(scene, wantsRows(scene) ? content : undefined)
  const { rows, tiers } = layout
  const boxes: Box[] = []
  const add = (type: Box['type'], id: string, rect: Rect | undefined) => {
    if (rect) boxes.push({ type, id, rect })
  }
  for (const [id, rect] of layout.machines) add('machine', id, rect)
  for (const [id, rect] of layout.trafficCards) add('object', id, rect)
  for (const [id, { rect }] of layout.chips)
    add('object', id.replace('deployment:', 'Deployment '), rect)
  for (const row of rows?.shown.values() ?? []) {
    const hasPending = workloads.some(({ id, pods }) => id === row.id && pods.includes(WAITING))
    if (row.kind) add('object', row.id, (hasPending ? shareLabel(row) : row).label)
  }
  for (const id of ['provider', 'curtain', 'moreChips'] as const) add('object', id, layout[id])
  add('label', 'head', rows?.head)
  if (rows?.firstMax) add('label', 'foot', rows.foot)
  for (const { role, line } of tiers ?? []) add('label', `folded ${role}`, line)
  for (const id of ['addWorker', 'wantsLabel', 'trafficLabel'] as const)
    add('label', id, layout[id])
  if (layout.control.height > 0) add('label', 'Control plane', layout.controlLabel)

  const podIndex = podIndexOf(given)
  for (const [id, { rect }] of disksOf(given, layout, podIndex)) add('disk', id, rect)
  const { locations } = new CellAllocator().arrange(podIndex, layout, scene.masters)
  for (const { cells } of locations.values())
    for (const { id, rect, pods } of cells) boxes.push({ type: 'pod', id, rect, pods })
  return { ...given, layout, boxes }
}
