// The sizes that the window's layout works with, in pixels, and those that the user has set.

import type { Settings } from '../../base/saved-data'

/** What the picture keeps in a window of `WINDOW_MIN` or larger. */
export const PICTURE_MIN = { width: 640, height: 305, area: 240_000 } as const
export const WINDOW_MIN = { width: 1280, height: 640 } as const
/** In a lower window, a close-up and a terminal below it would leave the picture too little. */
export const LOW_WINDOW_HEIGHT = 860
/** What the user's own drag leaves of the stage. */
export const STAGE_MIN = { width: 320, height: 115 } as const
export const COLUMN_WIDTH_MIN = { dragged: 240, normal: 320, presenter: 380, double: 700 } as const
export const EDITOR_WIDTH_MIN = 380
/** What a height that was dragged in another window leaves of the tabs above the terminal. */
export const TABS_HEIGHT_MIN = 260
/** 80 columns of up to 8 px with font hinting, and 56 of presenter mode's type before its zoom. */
const TERMINAL_WIDTH_MIN = { normal: 668, presenter: 424 } as const
/** The usual height has ten lines. It is brief below a lesson's text, and in presenter mode. */
export const TERMINAL_HEIGHT = { min: 96, usual: 206, brief: 180 } as const
export const BROWSER_WIDTH_MIN = 310

/** The terminal's share of the window's layout's height. */
export const TERMINAL_SHARES = { usual: 0.3, typing: 0.46, fullScreen: 0.68 } as const

/** The side column's width for each kind of work: its share of the window, between two limits. */
const COLUMN_WIDTHS = {
  manifest: [320, 0.28, 640],
  details: [320, 0.28, 640],
  script: [480, 0.41, 760],
  lesson: [320, 0.34, 560],
  typing: [320, 0.34, 560],
  workshop: [380, 0.28, 560],
  review: [340, 0.5, 900],
  presenter: [380, 1 / 3, 1600],
  // The terminal is in the column, below the editor or the instructions.
  terminal: [TERMINAL_WIDTH_MIN.normal, 0.42, 860],
  // In these two, the instructions stand beside the editor.
  writing: [780, 0.54, 1140],
  scripting: [860, 0.58, 1220],
} as const

export type WorkPanel = keyof typeof COLUMN_WIDTHS

export const OWN_SIZES = [
  'manifestWidth',
  'inspectorWidth',
  'panelWidths',
  'draggedFor',
  'terminalHeight',
  'heightDraggedFor',
] as const
export type OwnSizes = Partial<Pick<Settings, (typeof OWN_SIZES)[number]>>

/** `min` wins over `max`. */
export const clamp = (min: number, value: number, max: number): number =>
  Math.round(Math.max(min, Math.min(value, max)))

export const terminalWidthMin = (typeScale: number): number =>
  Math.ceil(TERMINAL_WIDTH_MIN[typeScale > 1 ? 'presenter' : 'normal'] * typeScale)

/** The user's own width for this work, or else the default. */
export function wantedWidth(work: WorkPanel, windowWidth: number, own: OwnSizes): number {
  const [min, share, max] = COLUMN_WIDTHS[work]
  const fallbacks: { readonly [work in WorkPanel]?: number | undefined } = {
    manifest: own.manifestWidth,
    details: own.inspectorWidth ?? own.manifestWidth,
    workshop: own.panelWidths?.lesson,
  }
  const stored = [own.panelWidths?.[work], fallbacks[work]].find(Number.isFinite)
  return stored ?? clamp(min, share * windowWidth, max)
}

export const withWidth = (own: OwnSizes, work: WorkPanel, width: number): OwnSizes =>
  work === 'manifest'
    ? { manifestWidth: width }
    : { panelWidths: { ...own.panelWidths, [work]: width } }
