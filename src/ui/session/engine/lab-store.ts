import type { LabChannel } from '#engine/lab/lab'
import type { LabState, MachineState } from '#engine/lab/state'
import type { DataSource } from '../sources/derive'
import { MutableSource } from '../sources/mutable-source'
import { isInteracting, nextRefreshDelay } from '../sources/refresh-rate'

/**
 * The latest lab state: the physical state of the machines, as opposed to what the API reports.
 * Unchanged parts keep their identity.
 */
export interface LabStore extends DataSource {
  get(): LabState | undefined
  close(): void
}

/** Whether the cluster has finished booting and is not replaying a stored run. */
export function isUp(state: LabState | undefined): boolean {
  return state !== undefined && state.activity !== 'booting' && state.activity !== 'replaying'
}

/**
 * A lab state update that takes longer than this, as with thousands of machines, delays the next
 * update by `COOLDOWN_FACTOR` times its duration, up to a second.
 */
const SLOW_UPDATE_MS = 16
const COOLDOWN_FACTOR = 3
const COOLDOWN_MAX_MS = 1000

/**
 * Subscribes to the lab's state. A crash of the engine is not reported here, but by its
 * `onFailure`.
 */
export function openLabStore(lab: LabChannel): LabStore {
  const state = new MutableSource<LabState | undefined>(undefined)
  /**
   * The machines of the previous state, as received. A machine with the same identity needs no
   * second comparison.
   */
  let lastReceived: readonly MachineState[] = []
  const publish = (next: LabState) => {
    const before = state.get()?.machines ?? []
    const isSame = next.machines === lastReceived
    const machines = isSame
      ? before
      : next.machines.map((machine, index) =>
          machine === lastReceived[index] ? before[index]! : machine,
        )
    lastReceived = next.machines
    state.set({ ...next, machines })
  }
  let pending: LabState | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let cooldownUntil = 0
  const flush = () => {
    clearTimeout(timer)
    timer = undefined
    const next = pending
    pending = undefined
    if (!next) return
    const startedMs = performance.now()
    publish(next)
    const spent = performance.now() - startedMs
    cooldownUntil =
      spent > SLOW_UPDATE_MS
        ? startedMs + spent + Math.min(COOLDOWN_MAX_MS, COOLDOWN_FACTOR * spent)
        : 0
  }
  const unsubscribe = lab.subscribe((next) => {
    pending = next
    const wait = isInteracting() ? nextRefreshDelay() : cooldownUntil - performance.now()
    if (wait <= 0) flush()
    else timer ??= setTimeout(flush, wait)
  })
  const onFirst = (first: LabState) => {
    if (!state.get()) publish(first)
  }
  lab.state().then(onFirst, () => undefined)
  return Object.assign(state, {
    close() {
      clearTimeout(timer)
      unsubscribe()
    },
  })
}
