// Places the stage and the panels. The stage gets its room first, and the panels share the rest.

import { cutBottom, cutLeft, type Rect } from '../../base/rect'
import { SMALL_WIDTH, THREE_COLUMNS_WIDTH_MIN } from '../../base/window-width'
import type { Panel } from '../../session/view/panel-order'
import * as sizes from './sizes'
import { clamp, PICTURE_MIN, STAGE_MIN, TERMINAL_HEIGHT, TERMINAL_SHARES } from './sizes'

export interface DeskInput {
  /** The room between the page's bars. */
  readonly width: number
  readonly height: number
  /** The part of the stage's height that isn't the picture. */
  readonly stageBarsHeight: number
  /** Above 1 in presenter mode. */
  readonly typeScale: number
  /** What the instructions are, or what their step asks for. Undefined if the side column has none. */
  readonly text?: 'lesson' | 'typing' | 'writing' | 'review' | 'workshop' | undefined
  /** Undefined if the editor is closed, or behind the instructions. */
  readonly file?: 'manifest' | 'script' | undefined
  /** The open panels. A shown place may hide some of them. */
  readonly open: readonly Panel[]
  readonly shows: { readonly [place in Exclude<Place, 'stage'>]: boolean }
  readonly terminalUse: keyof typeof TERMINAL_SHARES
  readonly isBrowserEnlarged: boolean
  /** Whether a small window has the tabs below the stage, instead of over it. */
  readonly needsStage: boolean
  readonly own: sizes.OwnSizes
}

export type Place = 'stage' | 'tabs' | 'terminal' | 'browser'
export type Places = { readonly stage: Rect } & { readonly [place in Place]?: Rect | undefined }

export interface Desk {
  readonly places: Places
  /** The side column and the terminal's row, whose edges the user can drag. */
  readonly column?: (Rect & ColumnPlan) | undefined
  readonly row?: Rect | undefined
  /** The instructions' width beside the editor. Undefined if the two share one column. */
  readonly textWidth?: number | undefined
  /** The height that a slide or the transcript has to leave. It doesn't depend on `height`. */
  readonly heightMin: number
  readonly isStageCovered?: boolean
}

interface ColumnPlan {
  readonly work: sizes.Work
  /** Names this window and set of panels. A width that was dragged for another yields to the stage. */
  readonly key: string
  readonly isDouble: boolean
  /** Whether the terminal is in the column, so that the stage has the whole height. */
  readonly hasTerminal: boolean
  /** The least width to which the user can drag the column, and to which the stage can push it. */
  readonly dragMin: number
  readonly yieldMin: number
}

/** The browser's share of a place that it shares with the tabs or the terminal. */
const BROWSER_SHARE = 0.45
/** The tabs' share of a small window, below the stage. */
const TABS_SHARE = { instructions: 0.55, other: 0.5 } as const

export function arrangeDesk(input: DeskInput): Desk {
  if (input.width < SMALL_WIDTH) return arrangeSmall(input)
  const { width, height, shows, typeScale, isBrowserEnlarged } = input
  const plan = planColumn(input)
  const hasRow = shows.terminal || isBrowserEnlarged
  const isRowBelowStage = hasRow && !plan.hasTerminal
  const rowHeight = hasRow ? heightOfRow(input, isRowBelowStage) : 0
  const stageHeight = isRowBelowStage ? height - rowHeight : height
  const pairWidth = terminalWidthMin(input) + sizes.BROWSER_WIDTH_MIN * typeScale
  const hasBrowserColumn = shows.browser && !isBrowserEnlarged && !(hasRow && width >= pairWidth)
  const hasColumn = shows.tabs || hasBrowserColumn || (hasRow && plan.hasTerminal)
  const x = hasColumn ? widthOfColumn(input, plan, stageHeight) : 0

  // Instructions need the height, so the row begins beside them if the terminal fits there.
  const isColumnTall = !!input.text && !isBrowserEnlarged && width - x >= terminalWidthMin(input)
  const [left, right] = plan.hasTerminal ? [0, x] : [isColumnTall ? x : 0, width]
  const row = { x: left, y: height - rowHeight, width: right - left, height: rowHeight }
  const side = { x: 0, y: 0, width: x, height: left > 0 ? height : row.y }
  let [tabs, terminal, browser]: Rect[] = [side, row, isBrowserEnlarged ? row : side]
  const isTerminalTall = plan.hasTerminal && !shows.tabs
  if (isTerminalTall && shows.terminal)
    [browser, terminal] = cutBottom({ ...side, height }, shows.browser ? height / 2 : height)
  else if (shows.browser && shows.terminal && row.width >= pairWidth)
    [terminal, browser] = cutLeft(row, Math.max(terminalWidthMin(input), row.width / 2))
  else if (isBrowserEnlarged && shows.terminal)
    [browser, terminal] = cutBottom(row, TERMINAL_HEIGHT.min * typeScale)
  else if (shows.browser && shows.tabs && !isBrowserEnlarged)
    [tabs, browser] = cutBottom(side, BROWSER_SHARE * side.height)

  const stage = { x, y: 0, width: width - x, height: stageHeight }
  const pictureHeight = PICTURE_MIN.area / (width - (hasColumn ? plan.yieldMin : 0))
  const others = input.stageBarsHeight + (isRowBelowStage ? TERMINAL_HEIGHT.min * typeScale : 0)
  const textWidth = Math.min(sizes.wantedWidth('workshop', width, {}), x - sizes.EDITOR_WIDTH_MIN)
  return {
    places: shownPlaces(input, { stage, tabs, terminal, browser }),
    column: hasColumn
      ? { ...side, height: Math.max(side.height, stageHeight), ...plan }
      : undefined,
    row: hasRow && !isTerminalTall ? row : undefined,
    textWidth: plan.isDouble ? textWidth : undefined,
    heightMin: Math.ceil(Math.max(PICTURE_MIN.height, pictureHeight)) + Math.ceil(others),
  }
}

function workOf({ width, typeScale, text, file, shows }: DeskInput): sizes.Work {
  if (typeScale > 1 && text !== 'review') return 'presenter'
  if (!text) return file ?? 'details'
  // Below the wider limit, the column has no room for instructions, editor, terminal and browser.
  const isWriting = text === 'writing' && !(shows.browser && shows.terminal)
  if (
    file &&
    typeScale === 1 &&
    width >= THREE_COLUMNS_WIDTH_MIN[isWriting ? 'writing' : 'reading']
  )
    return file === 'script' ? 'scripting' : 'writing'
  return text === 'writing' ? 'lesson' : text
}

function planColumn(input: DeskInput): ColumnPlan {
  const { width, typeScale, text, open } = input
  const { dragged, normal, presenter, double } = sizes.COLUMN_WIDTH_MIN
  const work = workOf(input)
  const isDouble = work === 'writing' || work === 'scripting'
  const terminalWidth = open.includes('terminal') ? terminalWidthMin(input) : 0
  const fitsBeside = typeScale > 1 && !text && width - terminalWidth >= PICTURE_MIN.width
  const hasTerminal = (isDouble || fitsBeside) && !input.isBrowserEnlarged
  const dragMin = Math.max(isDouble ? double : dragged, hasTerminal ? terminalWidth : 0)
  const yieldMin = Math.max(dragMin, typeScale > 1 ? presenter : normal)
  const key = `${width} ${work}${terminalWidth > 0 ? ' terminal' : ''}`
  return { work, key, isDouble, hasTerminal, dragMin, yieldMin }
}

function widthOfColumn(input: DeskInput, plan: ColumnPlan, stageHeight: number): number {
  const { width, own } = input
  const pictureHeight = Math.max(PICTURE_MIN.height, stageHeight - input.stageBarsHeight)
  const spare = Math.floor(width - Math.max(PICTURE_MIN.width, PICTURE_MIN.area / pictureHeight))
  const max = own.draggedFor === plan.key ? width - STAGE_MIN.width : Math.max(plan.yieldMin, spare)
  return clamp(plan.dragMin, sizes.wantedWidth(plan.work, width, own), max)
}

function heightOfRow(input: DeskInput, yieldsToStage: boolean): number {
  const { height, typeScale, own, isBrowserEnlarged } = input
  const use = isBrowserEnlarged ? 'fullScreen' : input.terminalUse
  const ownHeight = isBrowserEnlarged ? undefined : [own.terminalHeight].find(Number.isFinite)
  const usual = Math.max(TERMINAL_HEIGHT.usual * typeScale, TERMINAL_SHARES[use] * height)
  const isChosen = use === 'fullScreen' || (ownHeight !== undefined && typeScale === 1)
  // A window that is too low for the picture anyway still gets a usable terminal.
  const spare = Math.max(height - input.stageBarsHeight - PICTURE_MIN.height, 0)
  const limit =
    input.width < sizes.WINDOW_MIN.width ? Math.max(spare, TERMINAL_HEIGHT.usual) : spare
  const max = Math.min(height - STAGE_MIN.height, yieldsToStage && !isChosen ? limit : height)
  return Math.min(height, clamp(TERMINAL_HEIGHT.min * typeScale, ownHeight ?? usual, max))
}

/** A phone has one drawer at the bottom. Above it, the tabs cover the stage or stand below it. */
function arrangeSmall(input: DeskInput): Desk {
  const { width, height, shows, text } = input
  const hasRow = shows.terminal || shows.browser
  const [top, row] = cutBottom(
    { x: 0, y: 0, width, height },
    hasRow ? heightOfRow(input, false) : 0,
  )
  const isStacked = shows.tabs && input.needsStage && !(text && hasRow)
  const share = TABS_SHARE[text ? 'instructions' : 'other']
  const [stage, tabs] = isStacked ? cutBottom(top, share * top.height) : [top, top]
  return {
    places: shownPlaces(input, { stage, tabs, terminal: row, browser: row }),
    row: hasRow ? row : undefined,
    heightMin: 0,
    isStageCovered: shows.tabs && !isStacked,
  }
}

const shownPlaces = ({ shows }: DeskInput, { stage, tabs, terminal, browser }: Places): Places => ({
  stage,
  ...(shows.tabs && { tabs }),
  ...(shows.terminal && { terminal }),
  ...(shows.browser && { browser }),
})

const terminalWidthMin = ({ typeScale }: DeskInput): number =>
  Math.ceil(sizes.TERMINAL_WIDTH_MIN[typeScale > 1 ? 'presenter' : 'normal'] * typeScale)
