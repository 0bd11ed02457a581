import type { Rect } from '../base/rect'
import { parseComponentKey } from '../kinds/machine/component-catalog'
import type { Subject } from '../session/ui-state'
import { overviewGrids } from './overview/overview-scene'
import { cellsOf, type StageContextValue } from './stage-context'
import { serviceRowSubject } from './stage-model'
import { subjectId } from './surface/surface-geometry'

/**
 * The height of a card's header. Arrow key navigation measures distances from the header, not from
 * the whole card.
 */
const CARD_HEAD = 40

/**
 * Returns the rectangles of all focusable items in the machines arrangement, keyed by subject id.
 */
export function stageRects(stage: StageContextValue): ReadonlyMap<string, Rect> {
  const { layout, model } = stage
  const rects = new Map<string, Rect>()
  for (const [id, rect] of layout.machines) {
    if (model.clients.includes(id)) continue
    rects.set(`machine:${id}`, { ...rect, height: Math.min(rect.height, CARD_HEAD) })
  }
  for (const { cells } of cellsOf(stage).locations.values()) {
    for (const { id, rect, name } of cells) {
      rects.set(name === undefined ? `pod:${id}` : `button:${id}`, rect)
    }
  }
  if (layout.provider) rects.set('provider:cloud', layout.provider)
  if (layout.curtain) rects.set('button:curtain', layout.curtain)
  for (const [key, rect] of layout.services) rects.set(subjectId(serviceRowSubject(key)), rect)
  // The stage layout has no positions for Deployment chips, so read them from the DOM.
  for (const element of document.querySelectorAll<HTMLElement>('.workloads > [data-subject]')) {
    const { x, y } = layout.workloads
    const { offsetLeft, offsetWidth: width, offsetHeight: height } = element
    rects.set(element.dataset.subject ?? '', { x: x + offsetLeft, y, width, height })
  }
  return rects
}

/**
 * Returns a subject's rectangle in the machines arrangement. A stacked pod gets the rectangle of
 * its stack. Undefined if the subject is not on the stage.
 */
export function stageRectOf(stage: StageContextValue, subject: Subject): Rect | undefined {
  const { layout, model } = stage
  switch (subject.kind) {
    case 'machine':
      return layout.machines.get(subject.key)
    case 'component':
      return layout.machines.get(parseComponentKey(subject.key)?.machine ?? '')
    case 'service':
    case 'object':
      return layout.services.get(subject.key)
    case 'pod': {
      const cells = cellsOf(stage)
      const pod = cells.podIndex.pod(subject.key)
      const location = pod && cells.podIndex.locations.get(pod.location)
      if (!pod || !location) return undefined
      const grids = overviewGrids(cells, layout, model.masters)
      return (
        cells.of(subject.key)?.rect ??
        grids.rectOf(pod, location.slots[location.pods.indexOf(pod)]!)
      )
    }
    case 'deployment':
      return layout.workloads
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
