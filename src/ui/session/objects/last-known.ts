// Keeps the simulator's objects on the page while its API can't list them.
import type { KubeObject } from '#engine/api/object'
import type { LabChannel } from '#engine/lab/lab'
import { isUp, type LabStore } from '../engine/lab-store'
import { type ReflectorOptions, reflect } from './reflector'

/**
 * How long a first list may take once the cluster is up. This is wall time, because a request to a
 * dead API server never times out while the clock is paused.
 */
const FIRST_LIST_TIMEOUT_MS = 300

/**
 * Like `reflect`, but reads the last known objects from the lab if the first list is late, and when
 * an outage begins. Every page then shows the same objects, whenever it was opened.
 */
export function reflectWithLastKnown<T extends KubeObject>(
  options: ReflectorOptions<T>,
  channel: LabChannel,
  lab: LabStore,
): { close(): void } {
  let reflector = reflect(options)
  const { group, resource } = options.resource
  const catchUp = async () => {
    // A crash of the engine is reported by its `onFailure`.
    const list = await channel
      .inspect({ kind: 'lastKnown', group, resource })
      .catch(() => undefined)
    if (list?.kind === 'lastKnown') reflector.catchUp(list.items as readonly T[], list.revision)
  }
  let cancelTimeout: (() => void) | undefined
  let previous: string | undefined
  let generation = lab.get()?.api?.generation
  let stepCount: number | undefined
  const check = () => {
    const state = lab.get()
    if (!state || !isUp(state)) return
    cancelTimeout ??= options.schedule(() => {
      if (!reflector.hasListed) void catchUp()
    }, FIRST_LIST_TIMEOUT_MS)
    if (state.api?.generation !== generation) {
      // A new cluster reuses resource versions, so a resumed watch would keep the old objects.
      generation = state.api?.generation
      previous = undefined
      reflector.close()
      reflector = reflect(options)
    }
    // A lesson's setup may have installed the kind during the back-off.
    if (state.steps?.length !== stepCount) reflector.retryNow()
    stepCount = state.steps?.length
    const health = state.api?.state
    if (health === previous) return
    previous = health
    if (health === 'silent') void catchUp()
    if (health === 'answering') reflector.retryNow()
  }
  const unsubscribe = lab.subscribe(check)
  check()
  return {
    close() {
      unsubscribe()
      cancelTimeout?.()
      reflector.close()
    },
  }
}
