import { Fragment } from 'react'
import { lazyComponent } from '../../base/lazy-component'

const load = () => import('./entry-cards')
export const EntryCards = lazyComponent(load)
/** Suspends until `EntryCards` has loaded, so that a wire waits for its card. */
export const AfterEntryCards = lazyComponent(() => load().then(() => ({ default: Fragment })))
