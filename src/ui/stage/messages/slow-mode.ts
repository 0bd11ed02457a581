import { sessionStore } from '../../session/owners/stores'

/** The height that the message legend takes from the stage, in pixels before presenter scaling. */
export const LEGEND_HEIGHT = 28

/**
 * Whether messages and their legend are shown. It turns on when the simulation runs slowly or the user
 * steps it. Pausing alone doesn't turn it on, so that the layout doesn't shift on pause.
 */
export const slowModeStore = sessionStore<{ readonly on: boolean }>(() => ({ on: false }))
