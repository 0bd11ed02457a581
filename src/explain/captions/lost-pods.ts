import type { Pod } from '../../api/generated/core-v1'
import { isReady, readyCondition } from '../../api/machinery/conditions'
import { isPodTerminal } from '../../api/machinery/pod-phase'
import { controllerOf, keyOf } from '../../api/object'
import type { UserAction } from '../../lab/explanations/caption'
import { durationText, formatCount, formatList, pluralize } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import type { Context, Draft } from './context'
import {
  beginsDeletion,
  type Change,
  itsPods,
  machineSubjects,
  type Narrator,
  namesOrCount,
  subjectOf,
  subjectsMax,
  unknownActor,
} from './narrator'
import { troubleOf } from './pod-trouble'
import { evictionShortage } from './pressure'
import { isOutOfService } from './storage'

/** Why a pod was deleted or evicted although its workload still needs it. */
type Reason =
  | 'not-ready'
  | 'tainted'
  | 'evicted'
  | 'preempted'
  | 'node-gone'
  | 'deleted'
  | 'pressure'
  | 'shutdown'

/** The reasons that are narrated for bare pods too. */
const bareReasons: readonly Reason[] = ['preempted', 'pressure', 'shutdown']
const labels: { readonly [reason in Reason]?: string } = {
  deleted: 'Deleted',
  preempted: 'Preempted',
  shutdown: 'Terminated',
}

const isShutDown = ({ status }: Pod) => status.reason === 'Terminated'

/** Pods that were lost for the same reason at about the same time, and their replacements. */
interface Loss {
  readonly key: string
  readonly reason: Reason
  readonly since: Micros
  /** What the caption says beyond the reason: the time as NotReady, the preemptor, or the shortage. */
  readonly detail: string
  caption: number
  readonly nodes: Set<string>
  readonly pods: Map<string, Pod>
  /** The number of replacements that each workload has yet to create. */
  readonly missing: Map<string, number>
  readonly replacements: Map<string, Pod>
  readyCount: number
  expectedCount: number
}

/** The number of losses that can wait for their replacements. The oldest is dropped first. */
const lossesMax = 100
/** A pod joins an earlier loss only this soon after that began. */
const lossWindow = seconds(20)
/** How many steps can lie between a pod's deletion and the creation of its replacement. */
const causeDepthMax = 4

/** Narrates pods that are evicted, preempted or deleted, and where their replacements start. */
export class LostPodNarrator implements Narrator {
  readonly #context: Context
  readonly #losses = new Set<Loss>()

  constructor(context: Context) {
    this.#context = context
  }

  onWrite(change: Change): void {
    if (change.kind !== 'Pod') return
    const { object: pod, before, step } = change as Change<Pod>
    const shortage = before && evictionShortage(before, pod)
    if (!before) this.#claim(pod, step)
    else if (isShutDown(pod) && !isShutDown(before)) this.#trackLoss(pod, step, undefined)
    else if (beginsDeletion(change) || shortage !== undefined) this.#trackLoss(pod, step, shortage)
    else this.#trackReplacement(pod)
  }

  /** `shortage` is undefined unless a kubelet evicted the pod. */
  #trackLoss(pod: Pod, step: CauseStep, shortage: string | undefined): void {
    const context = this.#context
    const node = pod.spec.nodeName
    const workload = context.index.workloadOf(pod)
    const deletion = node && !isPodTerminal(pod) ? this.#reasonOf(pod, step) : undefined
    const ending = shortage === undefined ? deletion : 'pressure'
    const reason =
      isShutDown(pod) && step.actor === 'kubelet' && !pod.metadata.deletionTimestamp
        ? 'shutdown'
        : ending
    const owner = controllerOf(pod)?.kind
    for (const loss of this.#losses)
      if (loss.replacements.has(keyOf(pod))) this.#losses.delete(loss)
    if (!node || !reason || (!workload && !bareReasons.includes(reason))) return
    // A DaemonSet's pod is tied to its node, so it isn't replaced elsewhere.
    if (owner === 'DaemonSet' && reason !== 'deleted' && reason !== 'pressure') return
    const detail = shortage ?? this.#detailOf(reason, node, step)
    const isHidden = isSystemNamespace(pod.metadata.namespace)
    const loss = this.#lossFor(`${reason} ${isHidden} ${owner === 'StatefulSet'}`, reason, detail)
    loss.nodes.add(node)
    loss.pods.set(keyOf(pod), pod)
    if (workload) {
      loss.missing.set(workload, (loss.missing.get(workload) ?? 0) + 1)
      loss.expectedCount++
    }
    const draft: Draft = {
      tone: 'warn',
      reason: labels[reason] ?? 'Evicted',
      mark: step.actor === 'user' ? 'you' : 'failure',
      text: lossText(loss, pod),
      subjects: machineSubjects([...loss.nodes]),
      namespace: pod.metadata.namespace,
      isInput: step.actor === 'user',
      action: step.actor === 'user' ? lossAction(loss) : undefined,
    }
    context.captions.revise(loss.caption, draft)
    loss.caption ||= context.add(draft)
    context.captionedStep = step.id
  }

  /** Undefined if the pod's own controller, a script or the garbage collector deleted it. */
  #reasonOf(pod: Pod, { actor, verb, pod: scriptPod }: CauseStep): Reason | undefined {
    if (scriptPod) return undefined
    if (verb === 'evict') return 'evicted'
    if (actor === 'user' || actor === unknownActor) return 'deleted'
    if (actor.startsWith('kube-scheduler')) return 'preempted'
    if (actor === 'pod-garbage-collector') return 'node-gone'
    if (actor !== 'taint-eviction-controller') return undefined
    const node = this.#context.index.node(pod.spec.nodeName ?? '')
    if (!node || isOutOfService(node)) return 'evicted'
    return isReady(node) ? 'tainted' : 'not-ready'
  }

  #detailOf(reason: Reason, node: string, step: CauseStep): string {
    const context = this.#context
    if (reason === 'preempted') {
      const { namespace, name } = this.#findCause(step, (other) => other !== keyOfStep(step)) ?? {}
      const preemptor = context.index.pods.get(`${namespace}/${name}`)
      const isPending = preemptor !== undefined && !preemptor.spec.nodeName
      return isPending ? preemptor.metadata.name : 'A pod with a higher priority'
    }
    if (reason !== 'not-ready') return ''
    const since = context.timeOf(readyCondition(context.index.node(node))?.lastTransitionTime)
    const duration = context.now - (since ?? context.now)
    // The taint follows the condition by some seconds, which would only distract.
    const unit = duration < seconds(120) ? seconds(5) : seconds(60)
    return durationText(Math.floor(duration / unit) * unit)
  }

  #lossFor(kind: string, reason: Reason, detail: string): Loss {
    const { captions, now } = this.#context
    const key = `${kind} ${detail}`
    for (const loss of this.#losses) {
      const isRecent = loss.key === key && now - loss.since < lossWindow
      if (isRecent && captions.canExtend(loss.caption, now)) return loss
    }
    const loss: Loss = {
      key,
      reason,
      detail,
      since: now,
      caption: 0,
      nodes: new Set(),
      pods: new Map(),
      missing: new Map(),
      replacements: new Map(),
      readyCount: 0,
      expectedCount: 0,
    }
    this.#losses.add(loss)
    if (this.#losses.size > lossesMax) this.#losses.delete(this.#losses.keys().next().value as Loss)
    return loss
  }

  /** Counts a new pod as a replacement, if the loss of a pod of its workload caused its creation. */
  #claim(pod: Pod, step: CauseStep): void {
    const workload = this.#context.index.workloadOf(pod) ?? ''
    for (const loss of this.#losses) {
      const missing = loss.missing.get(workload) ?? 0
      if (missing === 0 || !this.#findCause(step, (key) => loss.pods.has(key))) continue
      loss.missing.set(workload, missing - 1)
      loss.replacements.set(keyOf(pod), pod)
      return
    }
  }

  /** Returns the nearest pod among a step's causes whose key matches. Undefined if there is none. */
  #findCause(step: CauseStep, matches: (key: string) => boolean): CauseStep['object'] {
    let steps = [step]
    for (let depth = 0; depth < causeDepthMax; depth++) {
      const ids = new Set(steps.flatMap(({ because }) => because))
      steps = [...ids].flatMap((id) => this.#context.record.step(id) ?? [])
      const found = steps.find((cause) => cause.object?.kind === 'Pod' && matches(keyOfStep(cause)))
      if (found) return found.object
    }
    return undefined
  }

  #trackReplacement(pod: Pod): void {
    const key = keyOf(pod)
    for (const loss of this.#losses) {
      const before = loss.replacements.get(key)
      if (!before) continue
      loss.replacements.set(key, pod)
      loss.readyCount += Number(isReady(pod)) - Number(isReady(before))
      const isDone = loss.readyCount === loss.expectedCount
      // The workload's own captions report a replacement's problem, and its end.
      if (isDone || troubleOf(pod, this.#context)) this.#losses.delete(loss)
      if (isDone) this.#context.add(replacedDraft(loss, pod))
    }
  }
}

function keyOfStep({ object }: CauseStep): string {
  return `${object?.namespace}/${object?.name}`
}

function lossText({ reason, nodes, pods, detail }: Loss, last: Pod): string {
  const where = namesOrCount([...nodes].sort(), 'node')
  const was = pluralize(pods.size, 'was')
  const which = pods.size === 1 ? last.metadata.name : formatCount(pods.size, 'pod')
  const its = itsPods(pods.size, nodes.size)
  switch (reason) {
    case 'deleted':
      return `${which} ${was} deleted.`
    case 'evicted':
      return `${which} ${was} evicted from ${where}.`
    case 'pressure':
      if (detail === '') return `${which} exceeded a limit on local storage, and ${was} evicted.`
      return `${where} ${pluralize(nodes.size, 'was')} low on ${detail}, so the kubelet evicted ${which}.`
    case 'shutdown':
      return `${where} ${pluralize(nodes.size, 'is')} shutting down, so the kubelet ended ${which}.`
    case 'tainted':
      return `${which} didn't tolerate a NoExecute taint on ${where}, and ${was} evicted.`
    case 'preempted':
      return `${detail} needed room on ${where}, so the scheduler evicted ${which}, which ${pluralize(pods.size, 'has')} a lower priority.`
    case 'node-gone':
      return `${nodes.size === 1 ? `Node ${where} is` : `${where} are`} gone, so ${its} ${was} deleted.`
    case 'not-ready': {
      const cause = `${where} ${pluralize(nodes.size, 'has')} been NotReady for ${detail}`
      if (controllerOf(last)?.kind !== 'StatefulSet') return `${cause}, so ${its} ${was} evicted.`
      const they = pods.size === 1 ? "it isn't" : "they aren't"
      return `${cause}. Nothing confirms that ${which} stopped, so ${they} replaced until the Node is back, deleted or marked out of service.`
    }
  }
}

function lossAction({ reason, pods }: Loss): UserAction {
  const objects = Array.from(pods.values(), ({ metadata }) => metadata.name)
  return { verb: reason === 'evicted' ? 'was evicted' : 'was deleted', objects }
}

function replacedDraft({ nodes, pods, replacements }: Loss, last: Pod): Draft {
  const started = [...replacements.values()]
  const targets = [...new Set(started.map(({ spec }) => spec.nodeName ?? ''))].sort()
  const where = targets.length > 3 ? formatCount(targets.length, 'worker') : formatList(targets)
  const [lost = last] = pods.values()
  const from = namesOrCount([...nodes].sort(), 'node')
  const text =
    pods.size === 1
      ? `${lost.metadata.name} was replaced on ${where}. The new pod is ready.`
      : `${formatCount(started.length, 'pod')} from ${from} ${pluralize(started.length, 'was')} replaced on ${where}.`
  return {
    tone: 'good',
    reason: 'Replaced',
    mark: 'recovery',
    text,
    subjects: started.slice(0, subjectsMax).map(subjectOf),
    namespace: last.metadata.namespace,
  }
}
