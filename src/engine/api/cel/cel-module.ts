import { LazyModule } from '../../sim/lazy-module'

/**
 * CEL for the API server and the controllers. The API server loads it before any write that may have
 * an expression, so code that has found an expression in an object can `require` it.
 */
export const celModule = new LazyModule(() => import('./cel'))
