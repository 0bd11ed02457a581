import { LazyModule } from '../../sim/lazy-module'

export const administrationModule = new LazyModule(() => import('./programs'))
