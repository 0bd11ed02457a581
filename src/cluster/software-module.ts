import { LazyModule } from '../sim/lazy-module'
import type * as Software from './software'

/** The host imports this module before anything can use it, so a use takes no virtual time. */
export const softwareModule = new LazyModule(() => import('./software'))

export const software = (): typeof Software => softwareModule.require()
