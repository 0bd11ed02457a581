import type { ContainerStatus, Pod } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import { crashLoopExit } from '../../api/workloads/container-restart'
import type { ContainerDetail } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { crashReasonOf } from '../diagnosis/containers/crash-reasons'
import { effectOn } from '../effects/effect-reader'
import { effectText } from '../effects/effect-text'
import { containerEndOf } from '../effects/pod-ends'
import type { Context, ProbeFailure } from './context'
import { machineSubjects, type Narrator, type ObjectChange, subjectOf } from './narrator'
import { failedProbeOf } from './pod-trouble'

/** The probes whose failure makes the kubelet kill the container, by the reason of their step. */
const killingProbes = new Map<string, ProbeFailure['probe']>([
  ['LivenessProbeFailed', 'liveness'],
  ['StartupProbeFailed', 'startup'],
])

/** Narrates a container's first restart. The narrators of workloads and pods report crash loops. */
export class RestartNarrator implements Narrator {
  readonly #context: Context

  constructor(context: Context) {
    this.#context = context
  }

  onAction(step: CauseStep): void {
    const { verb, object, detail, time } = step
    const { index, failedProbes, crashReasons, backOffEnds } = this.#context
    if (verb !== 'exit' && verb !== 'probe' && verb !== 'backOff') return
    const key = `${object?.namespace}/${object?.name}`
    if (!index.pods.has(key)) return
    const {
      container,
      reason = '',
      isThrottled,
      lastOutput,
      backOffMicros,
    } = detail as ContainerDetail
    if (backOffMicros)
      backOffEnds.set(key, new Map(backOffEnds.get(key)).set(container, time + backOffMicros))
    const probe = killingProbes.get(reason)
    const cause = isThrottled ? ' while CPU-throttled' : ''
    if (probe) failedProbes.set(key, { failure: { probe, detail: cause }, time })
    if (verb !== 'exit') return
    crashReasons.set(key, new Map(crashReasons.get(key)).set(container, crashReasonOf(lastOutput)))
    this.#narrateOomKill(step)
  }

  /** Narrates an OOM kill on a node that ran out of memory. In a pod's status, it looks like a kill at the limit. */
  #narrateOomKill({ object, detail, machine }: CauseStep): void {
    const context = this.#context
    const key = `${object?.namespace}/${object?.name}`
    const pod = context.index.pods.get(key)
    const { oom } = detail as ContainerDetail
    if (!oom || !pod) return
    const before = context.oomScopes.get(key)
    context.oomScopes.set(key, oom)
    // A crash loop has its own caption.
    if (oom !== 'node' || before === 'node') return
    context.group(`oom ${machine}`, key, ({ length }) => ({
      tone: 'bad',
      reason: 'OOMKilled',
      mark: 'failure',
      text: `${machine} ran out of memory, so the kernel killed ${length === 1 ? `a container of pod ${pod.metadata.name}` : `containers of ${length} pods`}.`,
      subjects: [subjectOf(pod), ...machineSubjects([machine])],
      namespace: pod.metadata.namespace,
    }))
  }

  onWrite(change: ObjectChange): void {
    if (change.kind !== 'Pod') return
    const context = this.#context
    const { before, after: pod } = change as ObjectChange<Pod>
    if (!pod) {
      context.failedProbes.delete(keyOf(change.object))
      context.backOffEnds.delete(keyOf(change.object))
      context.oomScopes.delete(keyOf(change.object))
      context.crashReasons.delete(keyOf(change.object))
    }
    const restarted = before && pod && findRestartedContainer(before, pod)
    if (!restarted || this.#followsReboot(pod, restarted)) return
    const [name, { namespace }] = [context.index.nameOf(pod), pod.metadata]
    const run = restarted.lastState?.terminated
    const oom = context.oomScopes.get(keyOf(pod))
    const failure = failedProbeOf(pod, run, context)
    const probe = failure && `${failure.probe} probe${failure.detail}`
    const effect = effectOn(pod, containerEndOf({ ...run, oom }, probe))
    const which = pod.spec.containers.length > 1 ? `${name} (${restarted.name})` : name
    context.group(`restart ${namespace} ${effect.reason} ${effect.detail}`, name, (pods) => ({
      tone: 'warn',
      reason: 'Restarted',
      mark: 'failure',
      text: effectText({ ...effect, pods }, { pods: pods[1] ? `${pods.length} pods` : which }),
      subjects: [subjectOf(pod)],
      namespace,
    }))
  }

  /** Whether a container restarted because its machine rebooted. The caption about the machine already covers that. */
  #followsReboot(pod: Pod, { lastState }: ContainerStatus): boolean {
    const context = this.#context
    const started = context.timeOf(lastState?.terminated?.startedAt) ?? 0
    // A timestamp has whole seconds.
    return started + seconds(1) <= (context.facts?.machine(pod.spec.nodeName ?? '')?.since ?? 0)
  }
}

/** Returns a container that a write reports as restarted without a back-off. Undefined if none. */
function findRestartedContainer(before: Pod, after: Pod): ContainerStatus | undefined {
  return after.status?.containerStatuses?.find((status) => {
    const old = before.status?.containerStatuses?.find(({ name }) => name === status.name)
    const isNew = old !== undefined && old.restartCount < status.restartCount
    const isLooping = old && crashLoopExit(before, old)
    return isNew && status.state?.running && status.lastState?.terminated && !isLooping
  })
}
