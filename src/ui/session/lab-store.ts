import type { LabChannel } from '../../lab/lab'
import type { LabState, MachineState } from '../../lab/state'
import type { Source } from './derive'
import { isInteracting, untilNextLook } from './refresh-rate'
import { shareStructure } from './share'

/**
 * The latest lab state: the physical state of the machines, as opposed to what the API reports.
 * Unchanged parts keep their identity.
 */
export interface LabStore extends Source {
  get(): LabState | undefined
  close(): void
}

/** Whether the cluster has finished booting and is not replaying a stored run. */
export function isUp(state: LabState | undefined): boolean {
  return state !== undefined && state.activity !== 'booting' && state.activity !== 'replaying'
}

/**
 * A state with thousands of machines is slow to publish. An update that takes longer than this
 * delays the next by `COOLDOWN_FACTOR` times its duration, up to a second.
 */
const LONG_MS = 16
const REST_TIMES = 3
const REST_MAX_MS = 1000

/**
 * Subscribes to the lab's state. A crash of the engine is not reported here, but by its
 * `onFailure`.
 */
export function openLabStore(lab: LabChannel): LabStore {
  let state: LabState | undefined
  let version = 0
  const listeners = new Set<() => void>()
  /**
   * The machines of the previous state, as received. A machine with the same identity needs no
   * second comparison.
   */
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
