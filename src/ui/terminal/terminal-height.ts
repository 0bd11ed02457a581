import { savedStore } from '../session/owners/stores'

/** The pixels of the window's height that the terminal must leave for the stage and the bars. */
export const STAGE_HEIGHT_MIN = 240

/** The height in pixels that the user has set. Undefined until then. */
export const terminalHeightStore = savedStore<{ readonly terminalHeight: number | undefined }>(
  ['terminalHeight'],
  () => ({}),
)
