// Defines the state of a page, a run or a session. A definition holds nothing: it is a function that
// returns its owner's own value.
import { createStore, type ExtractState, type StoreApi, useStore } from 'zustand'
import { jsonEqual } from '#engine/std/json-equal'
import type { SettingName, Settings } from '../../base/saved-data'
import { type DataSource, derive } from '../sources/derive'
import { usePage, useRun, useSession } from './contexts'
import type { StateOwner, ValueDefinition } from './owner'
import type { Page } from './page'
import type { Run } from './run'
import type { Session } from './session'

/** A zustand store, which is also a source for `derive`. */
export type Store<T> = StoreApi<T> & DataSource

type ReadOnlyStore<T> = Omit<Store<T>, 'setState'>

export interface StoreOf<O, T> {
  (owner: O): Store<T>
  /** A hook that reads the store of the component's owner. */
  readonly use: { (): T; <U>(select: (state: T) => U): U }
}

type Init<O, T, Initial = T> = (set: Store<T>['setState'], get: () => T, owner: O) => Initial
/** Starts a store's effects. One on anything that outlives the owner must end with the owner. */
type Start<O, T> = (store: Store<T>, owner: O) => void

function defineValue<O extends StateOwner, T>(definition: ValueDefinition<O, T>): (owner: O) => T {
  return (owner) => owner.own(definition)
}

/** Defines a value that isn't a store, such as a queue or an effect, once for each page. */
export const perPage = <T>(create: (page: Page) => T): ((page: Page) => T) =>
  defineValue({ create })

/** Like `perPage`, but an example's page shares the value of the user's own. */
export function perHome<T>(create: (page: Page) => T): (page: Page) => T {
  const valueFor = perPage(create)
  return (page) => valueFor(page.home)
}

export const perRun = <T>(create: (run: Run) => T): ((run: Run) => T) => defineValue({ create })

export const perSession = <T>(create: (session: Session) => T): ((session: Session) => T) =>
  defineValue({ create })

function defineStore<O extends StateOwner, T>(
  useOwner: () => O,
  init: Init<O, T>,
  start?: Start<O, T>,
): StoreOf<O, T> {
  const create = (owner: O): Store<T> => {
    const store = Object.assign(
      createStore<T>()((set, get) => init(set, get, owner)),
      { version: 0 },
    )
    store.subscribe(() => store.version++)
    return store
  }
  return withHook(defineValue({ create, start }), useOwner)
}

function withHook<O, S extends ReadOnlyStore<unknown>>(
  storeOf: (owner: O) => S,
  useOwner: () => O,
) {
  // biome-ignore lint/correctness/noComponentHookFactories: a store is defined once, at the top of its module
  const useOwnStore = (select = (state: unknown) => state) => useStore(storeOf(useOwner()), select)
  return Object.assign(storeOf, { use: useOwnStore as StoreOf<O, ExtractState<S>>['use'] })
}

/** Defines state that lasts as long as the page. */
export function pageStore<T>(init: Init<Page, T>, start?: Start<Page, T>): StoreOf<Page, T> {
  return defineStore(usePage, init, start)
}

/** Like `pageStore`, but an example's page shares the store of the user's own. */
export function homeStore<T>(init: Init<Page, T>, start?: Start<Page, T>): StoreOf<Page, T> {
  const storeOf = pageStore(init, start)
  return withHook((page: Page) => storeOf(page.home), usePage)
}

/** Defines a read-only store that is derived from others of the page. It notifies only of changes. */
export function computedStore<T>(
  sources: ((page: Page) => DataSource)[],
  compute: (page: Page) => T,
) {
  const create = (page: Page): ReadOnlyStore<T> => {
    const stores = sources.map((source) => source(page))
    const value = derive(stores, () => compute(page))
    return {
      getState: value.get,
      getInitialState: value.get,
      subscribe(listener: (state: T, before: T) => void) {
        let state = value.get()
        return value.subscribe(() => {
          const before = state
          state = value.get()
          if (state !== before) listener(state, before)
        })
      },
      get version() {
        return value.version
      },
    }
  }
  return withHook(perPage(create), usePage)
}

const useWholeRun = () => useRun((run) => run)

/** Defines state that ends with the run, but stays during a rewind to an earlier moment. */
export function runStore<T>(init: Init<Run, T>, start?: Start<Run, T>): StoreOf<Run, T> {
  return defineStore(useWholeRun, init, start)
}

/** Defines state about one cluster. An earlier moment has its own. */
export function sessionStore<T>(
  init: Init<Session, T>,
  start?: Start<Session, T>,
): StoreOf<Session, T> {
  return defineStore(useSession, init, start)
}

/** Defines a page's state whose fields `names` are the settings of those names, so they survive a reload. */
export function savedStore<T extends Partial<Settings>>(
  names: readonly (keyof T & SettingName)[],
  init: Init<Page, T, Omit<T, SettingName> & Partial<T>>,
  start?: Start<Page, T>,
): StoreOf<Page, T> {
  const load = ({ storage }: Page) =>
    Object.fromEntries(names.map((name) => [name, storage.readSetting(name)]))
  const storeOf = pageStore<T>(
    (set, get, page) => ({ ...load(page), ...init(set, get, page) }) as T,
    (store, page) => {
      const { storage, home } = page
      store.subscribe((state, before) => {
        for (const name of names) {
          if (jsonEqual(state[name], before[name])) continue
          if (storage.ownsSetting(name)) storage.writeSetting<SettingName>(name, state[name])
          else storeOf(home).setState({ [name]: state[name] } as Partial<T>)
        }
      })
      start?.(store, page)
    },
  )
  return storeOf
}
