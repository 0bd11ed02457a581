import { LazySource } from '../../session/sources/lazy-module'

/** The built-in kinds' strings stay out of the first bundle. They arrive long before a cluster has objects. */
export const lazyKinds = new LazySource(() => import('../built-in-kinds'))
