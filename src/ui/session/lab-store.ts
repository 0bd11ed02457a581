import type { LabChannel } from '../../lab/lab'
import type { LabState, MachineState } from '../../lab/state'
import type { Source } from './derive'
import { isInteracting, untilNextLook } from './refresh-rate'
import { shareStructure } from './share'

/** The latest physical truth. Parts that did not change keep their identity. */
export interface LabStore extends Source {
  get(): LabState | undefined
  close(): void
}

/** The cluster has booted, and is not on its way back to where it was. */
export function isUp(state: LabState | undefined): boolean {
  return state !== undefined && state.activity !== 'booting' && state.activity !== 'replaying'
}

/**
 * A state of thousands of machines takes a while to show. After one that took longer than this the
 * page has so many times as long for all else, up to a second.
 */
const LONG_MS = 16
const REST_TIMES = 3
const REST_MAX_MS = 1000

/** A lab that ends without a word is told of by the engine's `onFailure`. */
export function openLabStore(lab: LabChannel): LabStore {
  let state: LabState | undefined
  let version = 0
  const listeners = new Set<() => void>()
  /** Machines as they came last: those that are the same now were compared then. */
  let came: readonly MachineState[] = []
  const take = (next: LabState) => {
    const before = state?.machines ?? []
    const isSame = next.machines === came
    const machines = isSame
      ? before
      : next.machines.map((machine, at) => (machine === came[at] ? before[at]! : machine))
    came = next.machines
    const shared = shareStructure(state, { ...next, machines })
    if (shared === state) return
    state = shared
    version += 1
    for (const listener of [...listeners]) listener()
  }
  let held: LabState | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let restsUntil = 0
  const show = () => {
    clearTimeout(timer)
    timer = undefined
    const next = held
    held = undefined
    if (!next) return
    const began = performance.now()
    take(next)
    const spent = performance.now() - began
    restsUntil = spent > LONG_MS ? began + spent + Math.min(REST_MAX_MS, REST_TIMES * spent) : 0
  }
  const unsubscribe = lab.subscribe((next) => {
    held = next
    const wait = isInteracting() ? untilNextLook() : restsUntil - performance.now()
    if (wait <= 0) show()
    else timer ??= setTimeout(show, wait)
  })
  const onFirst = (first: LabState) => {
    if (!state) take(first)
  }
  lab.state().then(onFirst, () => undefined)
  return {
    get: () => state,
    get version() {
      return version
    },
    subscribe(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    close() {
      clearTimeout(timer)
      unsubscribe()
    },
  }
}
