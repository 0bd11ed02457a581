import { type DependencyList, useCallback, useMemo, useSyncExternalStore } from 'react'
import type { KubeObject } from '#engine/api/object'
import type { LabState } from '#engine/lab/state'
import type { ObjectTable } from '../objects/table'
import { useSession } from '../owners/contexts'
import { type DataSource, type Derived, derive } from './derive'

/** Reads one object from a table, and re-renders only when that object changes. */
export function useObject<T extends KubeObject>(table: ObjectTable<T>, key: string): T | undefined {
  const subscribe = useCallback(
    (notify: () => void) => table.subscribeKey(key, notify),
    [table, key],
  )
  return useSyncExternalStore(subscribe, () => table.get(key))
}

export function useAll<T extends KubeObject>(table: ObjectTable<T>): readonly T[] {
  const subscribe = useCallback((notify: () => void) => table.subscribe(notify), [table])
  return useSyncExternalStore(subscribe, () => table.all())
}

export function useValue<T>(source: Derived<T> | (DataSource & { get(): T })): T {
  return useSyncExternalStore(source.subscribe, source.get)
}

/** Reads a derived value that only this component needs. It is created anew when `deps` change. */
export function useDerived<T>(create: () => Derived<T>, deps: DependencyList): T {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the linter checks them at each caller
  return useValue(useMemo(create, deps))
}

/** Selects from the lab's state, and renders the component again only when the result changes. */
export function useLab<T>(select: (state: LabState | undefined) => T, deps: DependencyList): T {
  const { lab } = useSession()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the linter checks them at each caller
  return useDerived(() => derive([lab], () => select(lab.get())), [lab, ...deps])
}
