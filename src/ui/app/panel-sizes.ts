// The side panel's width. Each kind of work has its own, and keeps the one that the user sets.
// Details, Explain and the connection test take the width that they find, so that the stage holds still.

import type { SidePanel } from '../base/controls/split'
import { readSetting, writeSetting } from '../base/saved-data'

export const PANEL_WIDTH_MIN = 240
/** The width of a terminal with 80 columns, which the stage keeps beside a lesson. */
const STAGE_WIDTH_MIN = 660

/**
 * What the side panel is open for. In `writing` and `scripting`, a lesson stands beside the editor. In
 * `details`, neither is open.
 */
export type LeftWork =
  | 'manifest'
  | 'script'
  | 'lesson'
  | 'typing'
  | 'writing'
  | 'scripting'
  | 'details'
  | 'review'

type Sizes = Omit<SidePanel, 'content'>

const clamp = (min: number, value: number, max: number) =>
  Math.round(Math.max(min, Math.min(value, max)))

/** The lesson's column beside the editor. */
export const lessonWidthBesideEditor = (room: number): number => clamp(340, 0.32 * room, 540)

/** `room` is the window's width. */
function defaultWidth(work: LeftWork, room: number): number {
  const manifest = readSetting('manifestWidth') ?? clamp(320, 0.28 * room, 640)
  const reading = (share: number, max: number) =>
    Math.max(manifest, clamp(0, Math.min(share * room, room - STAGE_WIDTH_MIN), max))
  const writing = lessonWidthBesideEditor(room) + clamp(400, 0.3 * room, 600)
  return {
    manifest,
    script: Math.max(manifest, Math.round(room / 4) + 220),
    lesson: reading(0.34, 560),
    typing: reading(0.41, 620),
    writing,
    scripting: writing + 80,
    details: readSetting('inspectorWidth') ?? manifest,
    review: clamp(340, room / 2, 900),
  }[work]
}

export function leftPanel(work: LeftWork, room: number): Sizes {
  const saved = work === 'manifest' ? undefined : readSetting('panelWidths')?.[work]
  const onResizeEnd = (width: number) =>
    work === 'manifest'
      ? writeSetting('manifestWidth', width)
      : writeSetting('panelWidths', { ...readSetting('panelWidths'), [work]: width })
  const isTwoColumns = work === 'writing' || work === 'scripting'
  return {
    id: 'editor-panel',
    sizeKey: work,
    label: work === 'manifest' ? 'Manifest width' : 'Panel width',
    width: saved ?? defaultWidth(work, room),
    min: isTwoColumns ? lessonWidthBesideEditor(room) + PANEL_WIDTH_MIN : PANEL_WIDTH_MIN,
    onResizeEnd,
  }
}

/** The width of the panel in presenter mode: a third of the window, and no less than its type needs. */
export function presenterPanelWidth(windowWidth: number): number {
  return Math.max(380, Math.round(windowWidth / 3))
}

/** The width that the stage needs in presenter mode, at the smallest type scale. */
const PRESENTER_STAGE_WIDTH_MIN = 640

/** The terminal takes up to half of the window, so that a line of `kubectl get pods` fits. */
export function presenterTerminalWidth(windowWidth: number): number {
  const spare = Math.min(windowWidth / 2, windowWidth - PRESENTER_STAGE_WIDTH_MIN)
  return Math.max(presenterPanelWidth(windowWidth), Math.floor(spare))
}
