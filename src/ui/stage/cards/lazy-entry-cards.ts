import { lazyComponent } from '../../base/lazy-component'

export const EntryCards = lazyComponent(() => import('./entry-cards'))
