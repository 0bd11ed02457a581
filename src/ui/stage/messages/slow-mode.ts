import { sessionStore } from '../../base/stores'

/** The height that the message legend takes from the stage, in pixels before presenter scaling. */
export const LEGEND_HEIGHT = 28

/**
 * Whether the message legend is shown. It turns on when the simulation runs slowly or a step sends
 * a message. Pausing alone doesn't turn it on, so that the layout doesn't shift on pause.
 */
export const useSlowMode = sessionStore<{ readonly on: boolean }>(() => ({ on: false }))
