// Places the stage and the panels. The stage gets its room first, and the panels share the rest.
//
//   wideRow                 tallColumn              tallStage
//   ┌──────┬─────────┐      ┌──────┬─────────┐      ┌──────────┬───────┐
//   │ tabs │ stage   │      │ tabs │ stage   │      │ tabs     │ stage │
//   ├──────┴─────────┤      │      ├─────────┤      ├──────────┤       │
//   │ terminal       │      │      │ terminal│      │ terminal │       │
//   └────────────────┘      └──────┴─────────┘      └──────────┴───────┘

import { cutBottom, cutLeft, type Rect } from '../../base/rect'
import { SMALL_WIDTH } from '../../base/window-width'
import { type ColumnLayout, isDouble, planColumn, terminalWidthInColumn } from './column'
import type { WindowInput } from './input'
import { planRow, type RowLayout } from './row'
import * as sizes from './sizes'
import { PICTURE_MIN, TERMINAL_HEIGHT, terminalWidthMin } from './sizes'

type PanelPlaces = { readonly [place in keyof WindowInput['shows']]?: Rect | undefined }
type Places = PanelPlaces & { readonly stage: Rect }

export interface WindowLayout {
  readonly places: Places
  /** The side column and the terminal's row, whose edges the user can drag. */
  readonly column?: (Rect & ColumnLayout) | undefined
  readonly row?: (Rect & RowLayout) | undefined
  /** The instructions' width beside the editor. Undefined if the two share one column. */
  readonly textWidth?: number | undefined
  /** The height that a slide or the transcript has to leave. It doesn't depend on `height`. */
  readonly heightMin: number
  readonly isStageCovered?: boolean
}

/** The browser's share of a place that it shares with the tabs. */
const BROWSER_SHARE = 0.45
/** The tabs' share of a small window, below the stage. */
const TABS_SHARE = { instructions: 0.55, other: 0.5 } as const

/** Each arrangement may give a place to a panel that isn't shown. */
const ARRANGEMENTS = { small, wideRow, tallColumn, tallStage }

export function arrangeWindow(input: WindowInput): WindowLayout {
  const layout = ARRANGEMENTS[chooseArrangement(input)](input)
  const { stage, tabs, terminal, browser } = layout.places
  const { shows } = input
  const places = {
    stage,
    ...(shows.tabs && { tabs }),
    ...(shows.terminal && { terminal }),
    ...(shows.browser && { browser }),
  }
  return { ...layout, places, textWidth: textWidthOf(input, layout.column) }
}

export function chooseArrangement(input: WindowInput): keyof typeof ARRANGEMENTS {
  const { width, typeScale, text } = input
  if (width < SMALL_WIDTH) return 'small'
  if (input.isBrowserEnlarged) return 'wideRow'
  if (isDouble(input) || !input.open.includes('terminal')) return 'tallStage'

  // Above a terminal, the stage of a low window has no room for both a close-up and the picture.
  const isLow = typeScale > 1 || input.windowHeight < sizes.LOW_WINDOW_HEIGHT
  const fitsBesideStage = width - terminalWidthMin(typeScale) >= PICTURE_MIN.width
  if (isLow && fitsBesideStage && !text) return 'tallStage'
  // Otherwise this costs the instructions their height, or the terminal some of its columns.
  if (isLow && input.hasCloseUp && width >= sizes.WINDOW_MIN.width) return 'tallStage'

  const fitsBelowStage = wideRow(input).places.stage.width >= terminalWidthMin(typeScale)
  return text && fitsBelowStage ? 'tallColumn' : 'wideRow'
}

/** The stage has the whole height, and all panels share the side column. */
function tallStage(input: WindowInput): WindowLayout {
  const { height, shows } = input
  const hasColumn = shows.tabs || shows.terminal || shows.browser
  const column = planColumn(input, height, terminalWidthInColumn(input))
  const [side, stage] = cutLeft(wholeWindow(input), hasColumn ? column.width : 0)
  const layout = {
    column: hasColumn ? { ...side, ...column } : undefined,
    heightMin: stageHeightMin(input, hasColumn ? column : undefined),
  }
  if (!shows.terminal) return { ...layout, places: { stage, ...shareSide(input, side) } }
  if (!shows.tabs) {
    const [browser, terminal] = cutBottom(side, shows.browser ? height / 2 : height)
    return { ...layout, places: { stage, browser, terminal } }
  }
  const row = planRow(input, 'tabs')
  const [top, bottom] = cutBottom(side, row.height)
  return {
    ...layout,
    row: { ...bottom, ...row },
    places: { stage, ...sharePanels(input, top, bottom) },
  }
}

/** The terminal, or the enlarged browser, has the whole width below the tabs and the stage. */
function wideRow(input: WindowInput): WindowLayout {
  const { shows, typeScale } = input
  const row = shows.terminal || input.isBrowserEnlarged ? planRow(input, 'stage') : undefined
  const [top, bottom] = cutBottom(wholeWindow(input), row?.height ?? 0)
  const hasColumn = shows.tabs || (shows.browser && !isBrowserInRow(input, bottom))
  const column = hasColumn ? planColumn(input, top.height) : undefined
  const [side, stage] = cutLeft(top, column?.width ?? 0)
  return {
    places: { stage, ...sharePanels(input, side, bottom) },
    column: column && { ...side, ...column },
    row: row && { ...bottom, ...row },
    heightMin:
      stageHeightMin(input, column) + (row ? Math.ceil(TERMINAL_HEIGHT.min * typeScale) : 0),
  }
}

/** Like `wideRow`, but the row begins beside the instructions, which need the whole height. */
function tallColumn(input: WindowInput): WindowLayout {
  const layout = wideRow(input)
  if (!layout.column || !layout.row) return layout
  const column = { ...layout.column, height: input.height }
  const [side, rest] = cutLeft(wholeWindow(input), column.width)
  const [stage, bottom] = cutBottom(rest, layout.row.height)
  const places = { stage, ...sharePanels(input, side, bottom) }
  return { ...layout, places, column, row: { ...layout.row, ...bottom } }
}

/** A phone has one drawer at the bottom. Above it, the tabs cover the stage or stand below it. */
function small(input: WindowInput): WindowLayout {
  const { shows, text } = input
  const row = shows.terminal || shows.browser ? planRow(input, 'tabs') : undefined
  const [top, drawer] = cutBottom(wholeWindow(input), row?.height ?? 0)
  const isStacked = shows.tabs && input.needsStage && !(text && row)
  const share = TABS_SHARE[text ? 'instructions' : 'other']
  const [stage, tabs] = isStacked ? cutBottom(top, share * top.height) : [top, top]
  return {
    places: { stage, tabs, terminal: drawer, browser: drawer },
    row: row && { ...drawer, ...row },
    heightMin: 0,
    isStageCovered: shows.tabs && !isStacked,
  }
}

/** Gives the side to the tabs and the row to the terminal. The browser shares one of the two. */
function sharePanels(input: WindowInput, side: Rect, row: Rect): PanelPlaces {
  const { shows, typeScale } = input
  if (!isBrowserInRow(input, row)) return { ...shareSide(input, side), terminal: row }
  if (!shows.terminal) return { tabs: side, browser: row }
  if (fitsBoth(input, row)) {
    const [terminal, browser] = cutLeft(row, Math.max(terminalWidthMin(typeScale), row.width / 2))
    return { tabs: side, terminal, browser }
  }
  const [browser, terminal] = cutBottom(row, TERMINAL_HEIGHT.min * typeScale)
  return { tabs: side, terminal, browser }
}

/** The browser stands below the tabs, or beside them if the side is wide and low. */
function shareSide(input: WindowInput, side: Rect): PanelPlaces {
  const { shows, typeScale } = input
  if (!shows.tabs || !shows.browser) return { tabs: side, browser: side }
  const tabsWidth =
    side.width - Math.max(sizes.BROWSER_WIDTH_MIN * typeScale, BROWSER_SHARE * side.width)
  const isWide = tabsWidth >= sizes.COLUMN_WIDTH_MIN.normal * typeScale && side.width > side.height
  const [tabs, browser] =
    isWide && !isDouble(input)
      ? cutLeft(side, tabsWidth)
      : cutBottom(side, BROWSER_SHARE * side.height)
  return { tabs, browser }
}

const isBrowserInRow = (input: WindowInput, row: Rect): boolean =>
  input.isBrowserEnlarged || (input.shows.browser && input.shows.terminal && fitsBoth(input, row))

/** Whether the terminal and the browser fit side by side. */
const fitsBoth = ({ typeScale }: WindowInput, row: Rect): boolean =>
  row.width >= terminalWidthMin(typeScale) + sizes.BROWSER_WIDTH_MIN * typeScale

const wholeWindow = ({ width, height }: WindowInput): Rect => ({ x: 0, y: 0, width, height })

/** The height at which the picture keeps its area, once the column has yielded all that it can. */
function stageHeightMin(
  { width, stageBarsHeight }: WindowInput,
  column: ColumnLayout | undefined,
): number {
  const pictureHeight = PICTURE_MIN.area / (width - (column?.yieldMin ?? 0))
  return Math.ceil(Math.max(PICTURE_MIN.height, pictureHeight)) + Math.ceil(stageBarsHeight)
}

function textWidthOf(input: WindowInput, column: ColumnLayout | undefined): number | undefined {
  if (!column || !isDouble(input)) return undefined
  const usual = sizes.wantedWidth('workshop', input.width, {})
  return Math.min(usual, column.width - sizes.EDITOR_WIDTH_MIN)
}
