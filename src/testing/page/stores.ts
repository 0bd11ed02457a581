// Replaces `zustand` in component tests, so that a page can load again without reloading its modules.
import { create as createStore } from 'zustand/react'
import type { StateCreator } from 'zustand/vanilla'

const resets: (() => void)[] = []
let isResetting = false

/** zustand's curried `create`, which also registers the store for `resetStores`. */
export const create =
  <T>() =>
  (init: StateCreator<T>) => {
    const store = createStore<T>()(init)
    const { subscribe, setState, getState } = store
    store.subscribe = (listener) => subscribe((...states) => isResetting || listener(...states))
    resets.push(() => setState(init(setState, getState, store), true))
    return store
  }

/** Runs every store's initializer again. As in a page load, that notifies no subscriber. */
export function resetStores(): void {
  isResetting = true
  for (const reset of resets) reset()
  isResetting = false
}
