import { LazyModule } from '../../sim/lazy-module'

/** The evaluator of lessons' checks. A host loads it before it enters a `beginStep` command. */
export const checksModule = new LazyModule(() => import('./lesson-steps'))
