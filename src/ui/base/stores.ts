// Zustand stores with four lifetimes: the session, the run, the page, and across reloads.
import { create, type StateCreator, type StoreApi, type UseBoundStore } from 'zustand'
import { writeSetting } from './settings'

type Store<T> = UseBoundStore<StoreApi<T>>

/**
 * One callback per session store. Each resets its store and returns a function that restores the
 * previous state.
 */
const sessionResets = new Set<() => () => void>()

/** Creates a store that is reset to its initial state when the session ends. */
export function sessionStore<T>(init: StateCreator<T>): Store<T> {
  const store = create<T>()(init)
  sessionResets.add(() => {
    const last = store.getState()
    store.setState(store.getInitialState(), true)
    return () => store.setState(last, true)
  })
  return store
}

/**
 * Resets every session store for the next cluster. Returns a function that restores their state, in
 * case the previous cluster is shown again.
 */
export function endSession(): () => void {
  const restores = [...sessionResets].map((reset) => reset())
  return () => {
    for (const restore of restores) restore()
  }
}

const runResets = new Set<() => void>()

/** Like `sessionStore`, but the state stays during a visit to an earlier moment, as the stage does. */
export function runStore<T>(init: StateCreator<T>): Store<T> {
  const store = create<T>()(init)
  runResets.add(() => store.setState(store.getInitialState(), true))
  return store
}

/** Resets every session store and run store for another run. */
export function endRun(): void {
  endSession()
  for (const reset of runResets) reset()
}

/** Creates a store that lives as long as the page, across sessions. */
export function pageStore<T>(init: StateCreator<T>): Store<T> {
  return create<T>()(init)
}

/**
 * Creates a store that survives a reload. `toSettings` selects the values that are written to
 * `localStorage` when they change. `init` must read them back with `readSetting`.
 */
export function savedStore<T>(
  toSettings: (state: T) => { readonly [setting: string]: unknown },
  init: StateCreator<T>,
): Store<T> {
  const store = create<T>()(init)
  store.subscribe((state, before) => {
    const old = toSettings(before)
    for (const [name, value] of Object.entries(toSettings(state))) {
      if (!isSame(value, old[name])) writeSetting(name, value)
    }
  })
  return store
}

function isSame(a: unknown, b: unknown): boolean {
  return Object.is(a, b) || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b))
}
