import { LazyModule } from '../../../sim/lazy-module'
import { lazyProgram } from '../../shell/lazy-program'

const fortioModule = new LazyModule(() => import('./fortio'))

export const ab = lazyProgram(new LazyModule(() => import('./ab')), (module) => module.ab)
export const hey = lazyProgram(new LazyModule(() => import('./hey')), (module) => module.hey)
export const fortio = lazyProgram(fortioModule, (module) => module.fortio)
