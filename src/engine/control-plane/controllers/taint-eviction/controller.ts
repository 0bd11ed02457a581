import type { Deadline } from '../../../api/deadline'
import type { Node, Pod, Taint } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { keyOf, splitKey } from '../../../api/object'
import { NODES, PODS } from '../../../api/resources'
import { noExecuteTaints, toleratedSeconds } from '../../../api/workloads/toleration'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ApiError } from '../../../client/request'
import { isNotFound } from '../../../client/result'
import type { Timer } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { byNode, nodeIndex } from '../pod-index'
import { withPodCondition } from '../pod-state'
import { explainEviction } from './decisions'

const attemptsMax = 5
const attemptDelay = millis(10)

/**
 * Deletes pods from nodes with NoExecute taints that the pods don't tolerate, or whose
 * `tolerationSeconds` have passed. That time counts from when this controller first observed both
 * the taint and the pod. Upstream's `processPodOnNode`.
 */
export const taintEvictionController: Controller = {
  name: 'taint-eviction-controller',
  setup: (context) => {
    const evictor = new TaintEvictor(context)
    context.inspectors.evictionDeadlines = () => evictor.deadlines()
    return () => evictor.run()
  },
}

interface ScheduledEviction {
  readonly since: Micros
  readonly at: Micros
  readonly timer: Timer
}

class TaintEvictor {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #nodes: Reflector<Node>
  readonly #pods: Reflector<Pod>
  readonly #taints = new Map<string, readonly Taint[]>()
  readonly #scheduled = new Map<string, ScheduledEviction>()
  /** When the controller started. Undefined until then. */
  #startedAt: Micros | undefined

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('node-controller')
    this.#recorder = context.recorder(this.#client, 'taint-eviction-controller')
    this.#nodes = context.informer(NODES).store
    this.#pods = context.informer(PODS).store
    this.#pods.addIndex(byNode, nodeIndex)
    this.#nodes.addHandler({
      onAdd: (node) => this.#nodeChanged(node.metadata.name),
      onUpdate: (node) => this.#nodeChanged(node.metadata.name),
      onDelete: (node) => this.#taints.delete(node.metadata.name),
    })
    this.#pods.addHandler({
      onAdd: (pod) => this.#podChanged(pod),
      onUpdate: (pod, old) => {
        const same =
          pod.spec.nodeName === old.spec.nodeName &&
          semanticEqual(pod.spec.tolerations, old.spec.tolerations)
        if (!same) this.#podChanged(pod)
      },
      onDelete: (pod) => this.#cancel(keyOf(pod)),
    })
  }

  run(): void {
    this.#startedAt = this.#context.env.clock.monotonic()
    for (const node of this.#nodes.values()) this.#nodeChanged(node.metadata.name)
  }

  *deadlines(): Iterable<Deadline> {
    for (const [key, { since, at }] of this.#scheduled) {
      const pod = this.#pods.get(key)
      if (!pod?.spec.nodeName || pod.metadata.deletionTimestamp) continue
      yield { type: 'podEviction', machine: pod.spec.nodeName, pod: key, since, at }
    }
  }

  #nodeChanged(name: string): void {
    if (this.#startedAt === undefined) return
    const taints = noExecuteTaints(this.#nodes.get(name))
    if (semanticEqual(taints, this.#taints.get(name))) return
    if (taints.length === 0) this.#taints.delete(name)
    else this.#taints.set(name, taints)
    for (const pod of this.#pods.byIndex(byNode, name)) this.#processPod(pod, taints)
  }

  #podChanged(pod: Pod): void {
    const { nodeName } = pod.spec
    if (this.#startedAt === undefined || !nodeName) return
    this.#processPod(pod, this.#taints.get(nodeName) ?? [])
  }

  #processPod(pod: Pod, taints: readonly Taint[]): void {
    const key = keyOf(pod)
    const tolerated = toleratedSeconds(taints, pod.spec.tolerations)
    if (tolerated === Number.POSITIVE_INFINITY) {
      this.#cancel(key)
      return
    }
    const now = this.#context.env.clock.monotonic()
    const before = this.#scheduled.get(key)
    const since = tolerated === 0 ? now : (before?.since ?? now)
    const at = since + seconds(tolerated)
    if (before && tolerated > 0 && at < now + seconds(tolerated)) return
    this.#cancel(key)
    const delay = Math.max(0, at - now)
    const timer = this.#context.env.clock.after(
      delay,
      () => this.#startEviction(key, since),
      'taint.eviction',
    )
    this.#scheduled.set(key, { since, at, timer })
  }

  #cancel(key: string): void {
    const scheduled = this.#scheduled.get(key)
    if (!scheduled) return
    scheduled.timer.cancel()
    this.#scheduled.delete(key)
    this.#recordEvent(key, `Cancelling deletion of Pod ${key}`)
  }

  #startEviction(key: string, since: Micros): void {
    const { env } = this.#context
    const pod = this.#pods.get(key)
    const node = this.#nodes.get(pod?.spec.nodeName ?? '')
    // Deleting a terminating pod again writes nothing that needs a timeout as its cause.
    if (pod && node && !pod.metadata.deletionTimestamp) {
      env.causes.current = explainEviction(env, { pod, node }, since === this.#startedAt)
    }
    this.#scheduled.delete(key)
    this.#recordEvent(key, `Marking for deletion Pod ${key}`)
    env.spawn(this.#evict(key))
  }

  #recordEvent(key: string, text: string): void {
    const subject = { apiVersion: 'v1', kind: 'Pod', metadata: splitKey(key) }
    this.#recorder.event(subject, 'Normal', 'TaintManagerEviction', text)
  }

  *#evict(key: string): Task<void> {
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const error = yield* this.#markAndDelete(key)
      if (!error || isNotFound(error)) return
      yield* wait(this.#context.env.clock.sleep(attemptDelay, 'taint.retry'))
    }
    const pod = this.#pods.get(key)
    if (pod && !pod.metadata.deletionTimestamp) this.#podChanged(pod)
  }

  *#markAndDelete(key: string): Task<ApiError | undefined> {
    const where = splitKey(key)
    const found = yield* this.#client.get(PODS, where)
    if (!found.ok) return found.error
    const pod = found.value
    const { generation } = pod.metadata
    const conditions = withPodCondition(pod.status?.conditions, {
      type: 'DisruptionTarget',
      ...(generation && { observedGeneration: generation }),
      status: 'True',
      lastTransitionTime: this.#context.now(),
      reason: 'DeletionByTaintManager',
      message: 'Taint manager: deleting due to NoExecute taint',
    })
    if (!semanticEqual(conditions, pod.status?.conditions)) {
      const status = { ...pod.status, conditions }
      const written = yield* this.#client.updateStatus(PODS, { ...pod, status })
      if (!written.ok) return written.error
    }
    const deleted = yield* this.#client.delete(PODS, where)
    return deleted.ok ? undefined : deleted.error
  }
}
