import { LazyModule } from '../../sim/lazy-module'
import { utilitiesModule } from '../../userland/shell/utilities-module'
import { administrationModule } from '../login/administration-module'

/** A connection provides it, so that a terminal's first command and an Apply don't wait (K30). */
export const kubectlModule = new LazyModule(() => import('../kubectl/kubectl'))
/** The modules that a typed line provides, so that no line of a lesson waits for one (K30). */
export const shellModules = [kubectlModule, utilitiesModule, administrationModule] as const
/** It includes kustomize. The host loads it before it inspects an app's manifests. */
export const appManifestsModule = new LazyModule(() => import('./app-manifests'))
