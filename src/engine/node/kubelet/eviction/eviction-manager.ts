import type { Deadline } from '../../../api/deadline'
import type { Node, Pod } from '../../../api/generated/core-v1'
import { qosClass } from '../../../api/kinds/pod/qos'
import { keyOf } from '../../../api/object'
import { tolerates } from '../../../api/workloads/toleration'
import { type EventCause, unknownCause } from '../../../sim/causes'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type { Cri, NodeListener } from '../../runtime/cri'
import type { AdmitRejection } from '../admission'
import type { PodContext } from '../pod-context'
import type { PodFailure } from '../pod-status'
import { podUsage } from '../pod-usage'
import { findViolation, hasStorageLimit } from './local-storage'
import {
  conditionOf,
  nextPressure,
  noPressure,
  observe,
  type PressureCondition,
  resourceOf,
  type SignalObservation,
} from './pressure'
import { type EvictionCandidate, evictionMessage, rankForEviction } from './ranking'
import { reclaimDisk } from './reclaim'
import {
  recordEviction,
  recordPressure,
  recordPressureEnd,
  recordViolation,
  startCause,
} from './steps'
import type { EvictionPolicy } from './thresholds'

const monitoringInterval: Micros = seconds(10)
const podCleanupTimeoutSeconds = 30
const immediateGraceSeconds = 1
export const systemCriticalPriority = 2_000_000_000
const memoryPressureTaint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' }
const noConditions: readonly PressureCondition[] = []

/** A pod worker, as the eviction manager uses it. */
export interface EvictablePod {
  readonly pod: Pod
  readonly isStatic: boolean
  readonly isActive: boolean
  /** Whether the pod has ended, and its containers and emptyDir volumes are stopped or gone. */
  readonly isReleased: boolean
  evict(failure: PodFailure): void
}

export interface EvictionHost extends Pick<PodContext, 'env' | 'recorder' | 'runtime'> {
  readonly policy: EvictionPolicy
  readonly pods: () => Iterable<EvictablePod>
  readonly node: () => Node
  readonly onConditionsChange: () => void
}

export const isCritical = ({ pod, isStatic }: EvictablePod): boolean =>
  isStatic || (pod.spec.priority ?? 0) >= systemCriticalPriority

/**
 * The kubelet's eviction manager. The real one measures every ten seconds. This one keeps that
 * rhythm, but skips the measurements that can't find anything, so an idle node has no timer.
 */
export class EvictionManager implements NodeListener {
  /** The node's true pressure conditions. The array is replaced on every change. */
  conditions = noConditions
  readonly #host: EvictionHost
  readonly #startedAt: Micros
  /** The pods that have a limit on local storage. */
  readonly #limited = new Set<EvictablePod>()
  /** The step in which each of `conditions` last became true. */
  readonly #causes = new Map<PressureCondition, EventCause>()
  #state = noPressure
  #isMonitoring = false
  /** Whether the disk's use has grown since the pods' own limits were last checked. */
  #hasDiskGrown = false

  constructor(host: EvictionHost) {
    this.#host = host
    this.#startedAt = host.env.clock.monotonic()
  }

  onRuntimeUp(cri: Cri): void {
    const { capacityBytes } = cri.nodeUsage().memory
    cri.limitPodsMemory(Math.max(0, capacityBytes - this.#host.policy.reserved.memory))
    cri.watchNode(this)
    this.onGrowth('disk')
  }

  addPod(worker: EvictablePod): void {
    if (!hasStorageLimit(worker.pod)) return
    this.#limited.add(worker)
    this.onGrowth('disk')
  }

  removePod(worker: EvictablePod): void {
    this.#limited.delete(worker)
  }

  onGrowth(resource: 'memory' | 'disk'): void {
    this.#hasDiskGrown ||= resource === 'disk' && this.#limited.size > 0
    if (this.#isMonitoring || !this.#needsSync()) return
    this.#isMonitoring = true
    this.#host.env.spawn(this.#monitor())
  }

  /** Records the event of the kubelet's OOM watcher. */
  onSystemOom({ name, pid }: Parameters<NodeListener['onSystemOom']>[0]): void {
    const message = `System OOM encountered, victim process: ${name}, pid: ${pid}`
    this.#host.recorder.event(this.#host.node(), 'Warning', 'SystemOOM', message)
  }

  /** Returns why a new pod may not start under the node's pressure. Undefined if it may. */
  admit(worker: EvictablePod): AdmitRejection | undefined {
    if (this.conditions.length === 0 || isCritical(worker)) return undefined
    const { spec } = worker.pod
    const toleratesPressure = spec.tolerations?.some((one) => tolerates(one, memoryPressureTaint))
    const isAllowed = qosClass(spec) !== 'BestEffort' || toleratesPressure
    if (isAllowed && !this.conditions.includes('DiskPressure')) return undefined
    return {
      reason: 'Evicted',
      message: `The node had condition: [${this.conditions.join(' ')}]. `,
    }
  }

  /** Returns when each condition ends whose thresholds are no longer met. */
  deadlines(): readonly Deadline[] {
    if (this.conditions.length === 0) return []
    const { env, policy } = this.#host
    const met = [...this.#state.metSince.keys()].map(({ signal }) => conditionOf(signal))
    const ending = [...this.#state.lastMetAt].filter(([condition]) => !met.includes(condition))
    return ending.map(([condition, since]) => {
      const uptime = since + policy.transitionPeriod - this.#startedAt
      const at = this.#startedAt + Math.ceil(uptime / monitoringInterval) * monitoringInterval
      return { type: 'pressureEnd', machine: env.self.machine, condition, since, at }
    })
  }

  #needsSync(): boolean {
    if (this.#hasDiskGrown || this.conditions.length > 0) return true
    const usage = this.#host.runtime.cri?.nodeUsage()
    return usage !== undefined && this.#host.policy.thresholds.some((one) => observe(one, usage))
  }

  *#monitor(): Task<void> {
    const { env, runtime } = this.#host
    const { clock } = env
    do {
      const elapsed = (clock.monotonic() - this.#startedAt) % monitoringInterval
      yield* wait(clock.sleep(monitoringInterval - elapsed, 'kubelet.eviction'))
      while (runtime.cri) {
        const evicted = this.#synchronize(runtime.cri)
        if (evicted.length === 0) break
        yield* this.#waitForCleanup(evicted)
      }
    } while (this.#needsSync())
    this.#isMonitoring = false
  }

  *#waitForCleanup(evicted: readonly EvictablePod[]): Task<void> {
    for (let waited = 0; waited < podCleanupTimeoutSeconds; waited++) {
      yield* wait(this.#host.env.clock.sleep(seconds(1), 'kubelet.eviction'))
      if (evicted.every(({ isReleased }) => isReleased)) return
    }
  }

  /** Measures the node, updates its conditions, and returns the pods that it has evicted. */
  #synchronize(cri: Cri): readonly EvictablePod[] {
    this.#host.env.causes.current = unknownCause
    this.#updateState(cri)
    const overLimit = this.#evictOverLimit(cri)
    const [starved] = this.#state.starved
    return overLimit.length > 0 || !starved ? overLimit : this.#reclaim(cri, starved)
  }

  #updateState(cri: Cri): void {
    const { env, policy, node } = this.#host
    const [before, usage] = [this.#state, cri.nodeUsage()]
    this.#state = nextPressure(policy, before, { usage, now: env.clock.monotonic() })
    const name = node().metadata.name ?? ''
    const alreadyMet = new Set([...before.metSince.keys()].map(({ signal }) => conditionOf(signal)))
    for (const threshold of this.#state.metSince.keys()) {
      const [condition, resource] = [conditionOf(threshold.signal), resourceOf(threshold.signal)]
      const observation = observe(threshold, usage)
      if (alreadyMet.has(condition) || !observation) continue
      alreadyMet.add(condition)
      const [largest] = rankForEviction(this.#candidates(cri), resource).sort(
        (a, b) => b.usedBytes - a.usedBytes,
      )
      env.causes.current = recordPressure(
        env,
        name,
        observation,
        startCause(env, largest?.usage, resource),
      )
      this.#causes.set(condition, env.causes.current)
    }
    for (const [condition, cause] of this.#causes) {
      if (this.#state.lastMetAt.has(condition)) continue
      this.#causes.delete(condition)
      env.causes.current = recordPressureEnd(
        env,
        name,
        { condition, period: policy.transitionPeriod },
        cause,
      )
    }
    const conditions = [...this.#state.lastMetAt.keys()]
    if (conditions.join() === this.conditions.join()) return
    this.conditions = conditions
    this.#host.onConditionsChange()
  }

  #candidates(cri: Cri): (EvictionCandidate & { readonly worker: EvictablePod })[] {
    return [...this.#host.pods()]
      .filter(({ isActive }) => isActive)
      .map((worker) => ({
        worker,
        pod: worker.pod,
        usage: podUsage(this.#host.env, cri, worker.pod),
      }))
  }

  #evictOverLimit(cri: Cri): readonly EvictablePod[] {
    if (!this.#hasDiskGrown) return []
    this.#hasDiskGrown = false
    const { env } = this.#host
    const evicted: EvictablePod[] = []
    for (const worker of this.#limited) {
      const { pod } = worker
      const usage = worker.isActive && !isCritical(worker) ? podUsage(env, cri, pod) : undefined
      const violation = usage && findViolation(pod, usage)
      if (!violation) continue
      env.causes.current = recordViolation(env, { pod, usage }, violation)
      this.#limited.delete(worker)
      this.#evict(worker, { message: violation.message, graceSeconds: immediateGraceSeconds })
      evicted.push(worker)
    }
    return evicted
  }

  /** Frees what the node can do without, and evicts one pod if that isn't enough. */
  #reclaim(cri: Cri, starved: SignalObservation): readonly EvictablePod[] {
    const { env, recorder, policy, node } = this.#host
    const { signal, gracePeriod } = starved.threshold
    const resource = resourceOf(signal)
    recorder.event(node(), 'Warning', 'EvictionThresholdMet', `Attempting to reclaim ${resource}`)
    this.#log(`"Eviction manager: attempting to reclaim" resourceName="${resource}"`)
    if (resource === 'ephemeral-storage') {
      const workers = [...this.#host.pods()]
      const podsWhere = (field: 'isActive' | 'isReleased') =>
        workers.filter((one) => one[field]).map(({ pod }) => pod)
      reclaimDisk(cri, { active: podsWhere('isActive'), finished: podsWhere('isReleased') })
      const usage = cri.nodeUsage()
      if (!policy.thresholds.some((threshold) => observe(threshold, usage, true))) return []
    }
    const victim = rankForEviction(this.#candidates(cri), resource).find(
      ({ worker }) => !isCritical(worker),
    )
    if (!victim) {
      this.#log('"Eviction manager: unable to evict any pods from the node"')
      return []
    }
    const pressure = this.#causes.get(conditionOf(signal)) ?? unknownCause
    env.causes.current = recordEviction(env, victim, resource, pressure)
    const softGrace = Math.min(
      policy.maxPodGraceSeconds,
      victim.pod.spec.terminationGracePeriodSeconds ?? 30,
    )
    const graceSeconds = gracePeriod === 0 ? immediateGraceSeconds : softGrace
    this.#evict(victim.worker, {
      message: evictionMessage(victim, starved),
      graceSeconds,
      isDisruption: true,
    })
    return [victim.worker]
  }

  #evict(worker: EvictablePod, failure: Omit<PodFailure, 'reason'>): void {
    this.#host.recorder.event(worker.pod, 'Warning', 'Evicted', failure.message)
    worker.evict({ reason: 'Evicted', ...failure })
    this.#log(`"Eviction manager: pod is evicted successfully" pod="${keyOf(worker.pod)}"`)
  }

  #log(message: string): void {
    this.#host.env.note('program.output', `I eviction_manager.go:380] ${message}`)
  }
}
