import { LazyModule } from '../../sim/lazy-module'

/** The common programs, such as `ls` and `curl`. A container that only runs nginx needs none. */
export const utilitiesModule = new LazyModule(() => import('./programs/utilities'))
