// Decides the width of the side column.

import { THREE_COLUMNS_WIDTH_MIN } from '../../base/window-width'
import type { WindowInput } from './input'
import {
  COLUMN_WIDTH_MIN,
  clamp,
  PICTURE_MIN,
  STAGE_MIN,
  terminalWidthMin,
  type WorkPanel,
  wantedWidth,
} from './sizes'

export interface ColumnLayout {
  readonly width: number
  readonly work: WorkPanel
  /** Names this window and set of panels. A width that was dragged for another yields to the stage. */
  readonly key: string
  /** The least width to which the user can drag the column, and to which the stage can push it. */
  readonly dragMin: number
  readonly yieldMin: number
}

/** Whether the instructions stand beside the editor. */
export function isDouble({ width, typeScale, text, file, shows }: WindowInput): boolean {
  if (!text || !file || typeScale > 1) return false
  // Below the wider limit, the column has no room for instructions, editor, terminal and browser.
  const isWriting = text === 'writing' && !(shows.browser && shows.terminal)
  return width >= THREE_COLUMNS_WIDTH_MIN[isWriting ? 'writing' : 'reading']
}

/** `terminalWidth` is the width that the terminal needs in the column, or 0 if it isn't there. */
export function planColumn(
  input: WindowInput,
  stageHeight: number,
  terminalWidth = 0,
): ColumnLayout {
  const { width, typeScale, own } = input
  const work = workOf(input, terminalWidth > 0)
  const key = `${width} ${work}${input.open.includes('terminal') ? ' terminal' : ''}`
  const dragMin = Math.max(COLUMN_WIDTH_MIN[isDouble(input) ? 'double' : 'dragged'], terminalWidth)
  const yieldMin = Math.max(dragMin, COLUMN_WIDTH_MIN[typeScale > 1 ? 'presenter' : 'normal'])

  const pictureHeight = Math.max(PICTURE_MIN.height, stageHeight - input.stageBarsHeight)
  const spare = Math.floor(width - Math.max(PICTURE_MIN.width, PICTURE_MIN.area / pictureHeight))
  const max = own.draggedFor === key ? width - STAGE_MIN.width : Math.max(yieldMin, spare)
  return { width: clamp(dragMin, wantedWidth(work, width, own), max), work, key, dragMin, yieldMin }
}

/** The terminal's width beside the stage. It gives up a few columns before the picture gets narrow. */
export function terminalWidthInColumn(input: WindowInput): number {
  if (!input.open.includes('terminal')) return 0
  return Math.min(terminalWidthMin(input.typeScale), input.width - PICTURE_MIN.width)
}

function workOf(input: WindowInput, hasTerminal: boolean): WorkPanel {
  const { typeScale, text, file } = input
  if (typeScale > 1 && text !== 'review') return 'presenter'
  if (isDouble(input)) return file === 'script' ? 'scripting' : 'writing'
  if (hasTerminal) return 'terminal'
  if (!text) return file ?? 'details'
  return text === 'writing' ? 'lesson' : text
}
