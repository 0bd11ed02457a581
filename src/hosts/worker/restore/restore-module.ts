import { LazyModule } from '#engine/sim/lazy-module'

/** Only a run of another engine needs this code. */
export const restoreModule = new LazyModule(() => import('./restore'))
/** Only a lesson's attempt that has to be played again needs this code. */
export const attemptModule = new LazyModule(() => import('./attempt'))
