import type { Deployment, StatefulSet } from '../../api/generated/apps-v1'
import { findObstacles } from './find-obstacles'
import { needsFiles } from './inputs'
import { type AppState, IndexedApp, type Obstacle } from './obstacle'

/** The virtual time between two calls of `FixAll.next`. */
export const pollMicros = 2_000_000
/** How long to wait for new obstacles after the last remedy, while pods aren't ready. */
const quietMicros = 120_000_000
/** How long to wait for a remedy's effect: a little more than the kubelet's longest backoff. */
const effectMicros = 330_000_000

/**
 * Decides which remedies run, and when to stop. A remedy can uncover other obstacles, because a pod
 * pulls its image only once it has a node. Each remedy runs once.
 */
export class FixAll {
  readonly #tried = new Set<string>()
  /** The virtual time of the first call, or of the latest remedy. */
  #activeAt: number | undefined

  /** Returns the obstacles whose remedies the caller runs now, which may be none. Undefined at the end. */
  next(state: AppState, nowMicros: number): readonly Obstacle[] | undefined {
    const open = findObstacles(state).filter(({ remedy }) => remedy)
    const untried = open.filter(({ id }) => !this.#tried.has(id))
    // Another apply adds objects, which can make the other remedies needless.
    const apply = untried.find(({ remedy }) => remedy?.appliesAgain)
    const next = apply ? [apply] : untried
    for (const { id } of next) this.#tried.add(id)
    if (next.length > 0 || this.#activeAt === undefined) this.#activeAt = nowMicros
    const isLoading = !state.files && needsFiles(state.lastApply?.errors ?? '')
    if (open.length === 0 && !isLoading && isReady(new IndexedApp(state))) return undefined
    const limit = open.length > 0 ? effectMicros : quietMicros
    return nowMicros - this.#activeAt > limit ? undefined : next
  }
}

/** Whether all of the app's pods exist, and are ready or finished. */
function isReady(app: IndexedApp): boolean {
  const workloads = [...app.own<Deployment>('Deployment'), ...app.own<StatefulSet>('StatefulSet')]
  return (
    app.waitingPods().length === 0 &&
    workloads.every(({ spec, status }) => (status?.readyReplicas ?? 0) >= (spec.replicas ?? 1))
  )
}
