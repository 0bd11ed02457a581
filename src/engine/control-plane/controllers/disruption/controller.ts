import type { Pod } from '../../../api/generated/core-v1'
import type {
  PodDisruptionBudget,
  PodDisruptionBudgetStatus,
} from '../../../api/generated/policy-v1'
import { formatSelectorAsGo } from '../../../api/machinery/go-selector'
import { selectorMatches } from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { controllerOf, keyOf } from '../../../api/object'
import { PODDISRUPTIONBUDGETS, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { formatPods } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Controller, ControllerContext } from '../context'
import { budgetStatus, desiredHealthyOf, failSafeStatus, usesControllerScale } from './plan'
import { ScaleFinder } from './scale'
import { StaleDisruptionCleaner } from './stale-conditions'

/**
 * Maintains the status of each PodDisruptionBudget, including how many of its pods may be evicted.
 * Upstream's `trySync` in pkg/controller/disruption.
 */
export const disruptionController: Controller = {
  name: 'disruption-controller',
  setup: (context) => {
    const budgets = new DisruptionController(context)
    return () => budgets.run()
  },
}

class DisruptionController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #budgets: Reflector<PodDisruptionBudget>
  readonly #pods: Reflector<Pod>
  readonly #scales: ScaleFinder
  readonly #staleConditions: StaleDisruptionCleaner
  readonly #queue: WorkQueue

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('disruption-controller')
    this.#recorder = context.recorder(this.#client, 'controllermanager')
    this.#queue = new WorkQueue(context.env)
    this.#budgets = context.informer(PODDISRUPTIONBUDGETS).store
    this.#pods = context.informer(PODS).store
    this.#scales = new ScaleFinder(context, this.#client)
    this.#staleConditions = new StaleDisruptionCleaner(context, this.#client)
    const add = (pdb: PodDisruptionBudget) => this.#queue.add(keyOf(pdb))
    this.#budgets.addHandler({ onAdd: add, onUpdate: add })
    const changed = (pod: Pod) => this.#podChanged(pod)
    this.#pods.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, 1, (key) => this.#sync(key))
    this.#staleConditions.run()
  }

  #podChanged(pod: Pod): void {
    for (const pdb of this.#budgets.byIndex('namespace', pod.metadata.namespace ?? '')) {
      if (selectorMatches(pdb.spec.selector, pod.metadata.labels)) this.#queue.add(keyOf(pdb))
    }
  }

  *#sync(key: string): Task<SyncResult> {
    const pdb = this.#budgets.get(key)
    if (!pdb) return synced
    const candidates = this.#pods.byIndex('namespace', pdb.metadata.namespace ?? '')
    this.#queue.recordScan(key, candidates.length)
    const pods = candidates.filter((pod) => selectorMatches(pdb.spec.selector, pod.metadata.labels))
    if (pods.length === 0) {
      this.#recorder.event(pdb, 'Normal', 'NoPods', 'No matching pods found')
    }
    const now = this.#context.now()
    const expected = usesControllerScale(pdb) ? yield* this.#scales.total(pods) : pods.length
    if (typeof expected === 'string') {
      const text = `Failed to calculate the number of expected pods: ${expected}`
      this.#recorder.event(pdb, 'Warning', 'CalculateExpectedPodCountFailed', text)
      return yield* this.#writeStatus(pdb, failSafeStatus(pdb, expected, now))
    }
    if (usesControllerScale(pdb) && pods.some((pod) => !controllerOf(pod)))
      this.#recordUnmanagedPodsEvent(pdb)
    const desiredHealthy = desiredHealthyOf(pdb, expected)
    const view = { pods, expected, desiredHealthy, wall: this.#context.wall(), now }
    const { status, recheck, notDeleted } = budgetStatus(pdb, view)
    for (const pod of notDeleted) {
      const { namespace } = pdb.metadata
      const text = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`
      this.#recorder.event(pod, 'Warning', 'NotDeleted', text)
    }
    const healthy = formatPods(status.currentHealthy ?? 0)
    this.#context.env.causes.decide({ saw: `saw ${healthy} healthy and needed ${desiredHealthy}` })
    const written = yield* this.#writeStatus(pdb, status)
    return written.ok ? { ok: true, requeueAfter: recheck } : written
  }

  *#writeStatus(pdb: PodDisruptionBudget, status: PodDisruptionBudgetStatus): Task<SyncResult> {
    if (semanticEqual(pdb.status, status)) return synced
    const written = yield* this.#client.updateStatus(PODDISRUPTIONBUDGETS, { ...pdb, status })
    return ignoreNotFound(written)
  }

  #recordUnmanagedPodsEvent(pdb: PodDisruptionBudget): void {
    const selector = formatSelectorAsGo(pdb.spec.selector ?? {})
    const text = [
      `Pods selected by this PodDisruptionBudget (selector: ${selector}) were found to be unmanaged.`,
      'As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior.',
      'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.',
    ]
    this.#recorder.event(pdb, 'Warning', 'UnmanagedPods', text.join(' '))
  }
}
