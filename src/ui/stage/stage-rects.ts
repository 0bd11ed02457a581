import type { Rect } from '../base/rect'
import {
  type ComponentId,
  componentSubject,
  parseComponentKey,
} from '../kinds/machine/component-catalog'
import type { DiskItem } from '../kinds/storage/disks'
import type { Subject } from '../session/subject'
import { ADD_WORKER, powerButtonId } from '../session/view/bubble-state'
import { placedDisksOf } from './disks/placed-disks'
import { masterSlots, powerRect, workerSlots } from './layout/component-slots'
import { balancerKey } from './layout/service-row'
import { MORE_BUTTON } from './layout/workload-cards'
import { overviewGrids } from './overview/overview-scene'
import { objectsWithoutRow, rowRects } from './rows/row-chips'
import { cellsOf, machineRect, type StageContextValue } from './stage-context'
import { serviceRowSubject } from './stage-model'
import { subjectId } from './surface/surface-geometry'
import { chainRects } from './workloads/card-form'

/**
 * The size of the corner of a machine's card that holds its name. Arrow key navigation measures
 * distances from there, not from the whole card.
 */
const NAME_AREA = { width: 110, height: 24 }

/** Returns the magnification of a machine's card. Workers are never magnified. */
function magnificationOf({ layout, model }: StageContextValue, id: string): number {
  return model.workers.includes(id) ? 1 : layout.magnification
}

/** Returns the rectangles of the components that a machine's card shows. */
function componentRects(stage: StageContextValue, id: string): ReadonlyMap<ComponentId, Rect> {
  const { layout, model } = stage
  const card = layout.machines.get(id)
  const rects = new Map<ComponentId, Rect>()
  if (!card || model.clients.includes(id) || model.balancers.includes(id)) return rects
  const m = magnificationOf(stage, id)
  if (model.etcd.includes(id) && !layout.tiers) {
    return rects.set('etcd', { ...card, x: card.x + card.width / 3, width: card.width / 2 })
  }
  const isMaster = model.masters.includes(id)
  const components = (isMaster ? masterSlots : workerSlots)(layout, id)
  for (const [component, { x, y, width, height }] of components) {
    if (component === 'etcd' && isMaster && model.etcd.length > 0) continue
    const at = { x: card.x + x * m, y: card.y + y * m }
    rects.set(component, { ...at, width: width * m, height: height * m })
  }
  return rects
}

/** Returns the rectangles of the workload cards and of the items on them. Empty in the row layout. */
function cardRects({ views, layout }: StageContextValue): ReadonlyMap<string, Rect> {
  const rects = views.chains.get().flatMap((chain) => {
    const card = layout.chips.get(subjectId(chain.root.subject))
    return card ? chainRects(chain, card.rect, layout.magnification) : []
  })
  return new Map(rects)
}

/** Returns the rectangles of all focusable items in the machines arrangement, keyed by subject id. */
export function stageRects(stage: StageContextValue): ReadonlyMap<string, Rect> {
  const { layout, model } = stage
  const rects = new Map(rowRects(stage))
  for (const [id, rect] of layout.machines) {
    if (model.clients.includes(id)) continue
    const m = magnificationOf(stage, id)
    const width = Math.min(rect.width / 3, NAME_AREA.width * m)
    rects.set(`machine:${id}`, { ...rect, width, height: NAME_AREA.height * m })
    if (!model.components) rects.set(`button:${powerButtonId(id)}`, powerRect(rect, m))
    for (const [component, slot] of componentRects(stage, id)) {
      rects.set(subjectId(componentSubject(id, component)), slot)
    }
  }
  for (const { cells } of cellsOf(stage).locations.values()) {
    for (const { id, rect, name } of cells) {
      rects.set(name === undefined ? `pod:${id}` : `button:${id}`, rect)
    }
  }
  if (layout.provider) rects.set('provider:cloud', layout.provider)
  for (const { role, line } of layout.tiers ?? [])
    if (line) rects.set(`button:folded:${role}`, line)
  if (layout.curtain) rects.set('button:curtain', layout.curtain)
  for (const [key, rect] of layout.services) rects.set(subjectId(serviceRowSubject(key)), rect)
  for (const key of model.cloudBalancers?.map(balancerKey) ?? []) {
    const rect = layout.trafficCards.get(key)
    if (rect) rects.set(`button:${key}`, rect)
  }
  for (const [id, rect] of cardRects(stage)) rects.set(id, rect)
  for (const [id, { rect }] of placedDisksOf(stage)) rects.set(id, rect)
  if (layout.moreChips && (!layout.rows || objectsWithoutRow(stage)[0]))
    rects.set(`button:${MORE_BUTTON}`, layout.moreChips)
  if (layout.addWorker) rects.set(`button:${ADD_WORKER}`, layout.addWorker)
  return rects
}

/** Returns the rectangle of the card or overflow button that shows a PVC or PV. Undefined for other objects. */
function diskRectOf(stage: StageContextValue, path: string): Rect | undefined {
  const isOfPath = (disk: DiskItem) =>
    disk.path === path || path === `/api/v1/persistentvolumes/${disk.volume}`
  return [...placedDisksOf(stage).values()].find(({ disks }) => disks.some(isOfPath))?.rect
}

/**
 * Returns a subject's rectangle in the machines arrangement. A stacked pod gets the rectangle of
 * its stack. Undefined if the subject is not on the stage.
 */
export function stageRectOf(stage: StageContextValue, subject: Subject): Rect | undefined {
  const { layout, model } = stage
  const cardOf = (id: string) => machineRect(stage, id)
  switch (subject.kind) {
    case 'machine':
      return cardOf(subject.key)
    case 'component': {
      const ref = parseComponentKey(subject.key)
      if (!ref) return undefined
      return componentRects(stage, ref.machine).get(ref.component) ?? cardOf(ref.machine)
    }
    case 'service':
    case 'object':
      return (
        layout.services.get(subject.key) ??
        cardRects(stage).get(subjectId(subject)) ??
        diskRectOf(stage, subject.key) ??
        rowRects(stage).get(subjectId(subject))
      )
    case 'pod': {
      const cells = cellsOf(stage)
      const pod = cells.podIndex.pod(subject.key)
      const location = pod && cells.podIndex.locations.get(pod.location)
      if (!pod || !location || layout.rows) return cells.of(subject.key)?.rect
      const grids = overviewGrids(cells, layout, model.masters)
      return (
        cells.of(subject.key)?.rect ??
        grids.rectOf(pod, location.slots[location.pods.indexOf(pod)]!)
      )
    }
    case 'deployment':
      if (layout.rows) return rowRects(stage).get(subjectId(subject))
      return layout.chips.get(subjectId(subject))?.rect ?? layout.moreChips
    case 'provider':
      return layout.provider
    case 'wire': {
      const end = subject.key.slice(subject.key.indexOf('>') + 1)
      return layout.machines.get(end) ?? stageRectOf(stage, { kind: 'pod', key: end })
    }
    default:
      return undefined
  }
}
