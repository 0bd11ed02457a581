import type { ReactNode } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'

// React's `lazy` rejects `Fragment`.
const Children = ({ children }: { readonly children: ReactNode }) => children
const load = () => import('./entry-cards')
export const EntryCards = lazyComponent(load)
/** Suspends until `EntryCards` has loaded, so that a wire waits for its card. */
export const AfterEntryCards = lazyComponent(() => load().then(() => ({ default: Children })))
