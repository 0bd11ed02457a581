import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { controllerOf, keyOf } from '../../api/object'
import type { UserAction } from '../../lab/explanations/caption'
import type { Effect, Happening, Reasons } from '../../lab/explanations/effect'
import { formatCount, formatList, pluralize } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { effectOn } from '../effects/effect-reader'
import { effectText } from '../effects/effect-text'
import { podEndOf } from '../effects/pod-ends'
import { type CaptionDraft, type Context, captionSpanMax } from './context'
import {
  itsPods,
  machineSubjects,
  type Narrator,
  namesOrCount,
  type ObjectChange,
  subjectOf,
  subjectsMax,
  unknownActor,
} from './narrator'
import { troubleOf } from './pod-trouble'

/** The reasons for which a pod ends although its workload needs it, with their captions' labels. */
const labels: { readonly [reason in Reasons['ended']]?: string } = {
  deleted: 'Deleted',
  evicted: 'Evicted',
  taint: 'Evicted',
  tolerationOver: 'Evicted',
  pressure: 'Evicted',
  storageLimit: 'Evicted',
  nodeLost: 'Evicted',
  nodeGone: 'Evicted',
  preempted: 'Preempted',
  shutdown: 'Terminated',
}
const kubeletEvictions: readonly Reasons['ended'][] = ['pressure', 'storageLimit']
/** The reasons that are narrated for bare pods too. */
const bareReasons: readonly Reasons['ended'][] = [...kubeletEvictions, 'preempted', 'shutdown']

/** Pods that were lost for the same reason at about the same time, and their replacements. */
interface Loss {
  readonly key: string
  readonly since: Micros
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
/** How many steps can lie between a pod's deletion and the creation of its replacement. */
const causeDepthMax = 4

/** Narrates pods that are evicted, preempted or deleted, and where their replacements start. */
export class LostPodNarrator implements Narrator {
  readonly #context: Context
  readonly #losses = new Set<Loss>()

  constructor(context: Context) {
    this.#context = context
  }

  onWrite(change: ObjectChange): void {
    if (change.kind !== 'Pod') return
    const { object: pod, before, step } = change as ObjectChange<Pod>
    const { record, index } = this.#context
    const end = podEndOf(change as ObjectChange<Pod>, record, index.node(pod.spec.nodeName ?? ''))
    if (!before) this.#claim(pod, step)
    else if (end) this.#trackLoss(pod, step, end)
    else this.#trackReplacement(pod)
  }

  #trackLoss(pod: Pod, step: CauseStep, end: Happening<'ended'>): void {
    const context = this.#context
    const node = pod.spec.nodeName
    const workload = context.index.workloadOf(pod)
    const { reason, detail } = end
    const label = labels[reason]
    const owner = controllerOf(pod)?.kind
    for (const loss of this.#losses)
      if (loss.replacements.has(keyOf(pod))) this.#losses.delete(loss)
    // A pod that a controller or a user's script deletes, as in a scale-down, is covered by other captions.
    if (step.pod || (reason === 'deleted' && ![unknownActor, 'user'].includes(step.actor))) return
    if (!node || !label || (!workload && !bareReasons.includes(reason))) return
    // A DaemonSet's pod is tied to its node, so it isn't replaced elsewhere.
    if (owner === 'DaemonSet' && reason !== 'deleted' && !kubeletEvictions.includes(reason)) return
    const isHidden = isSystemNamespace(pod.metadata.namespace)
    const loss = this.#lossFor(`${reason} ${isHidden} ${owner === 'StatefulSet'} ${detail}`)
    loss.nodes.add(node)
    loss.pods.set(keyOf(pod), pod)
    if (workload) {
      loss.missing.set(workload, (loss.missing.get(workload) ?? 0) + 1)
      loss.expectedCount++
    }
    const draft: CaptionDraft = {
      tone: 'warn',
      reason: label,
      mark: step.actor === 'user' ? 'you' : 'failure',
      text: lossText(loss, effectOn(pod, end)),
      subjects: machineSubjects([...loss.nodes]),
      namespace: pod.metadata.namespace,
      isInput: step.actor === 'user',
      action: step.actor === 'user' ? lossAction(loss, end) : undefined,
    }
    context.captions.revise(loss.caption, draft)
    loss.caption ||= context.add(draft)
    context.captionedStep = step.id
  }

  #lossFor(key: string): Loss {
    const { now } = this.#context
    for (const loss of this.#losses) {
      const isRecent = loss.key === key && now - loss.since < captionSpanMax
      if (isRecent && this.#context.canExtend(loss.caption)) return loss
    }
    const loss: Loss = {
      key,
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
      // If a replacement has a problem, `WorkloadNarrator` takes over, and reports both the problem and the recovery.
      if (isDone || troubleOf(pod, this.#context)) this.#losses.delete(loss)
      if (isDone) this.#context.add(replacedDraft(loss, pod))
    }
  }
}

function keyOfStep({ object }: CauseStep): string {
  return `${object?.namespace}/${object?.name}`
}

function lossText({ nodes, pods: { size } }: Loss, last: Effect): string {
  const effect = { ...last, count: size, nodes: [...nodes] }
  const pods = size === 1 ? (last.pods[0] ?? '') : formatCount(size, 'pod')
  if (last.reason !== 'nodeLost') return effectText(effect, { pods })
  if (last.controller !== 'StatefulSet')
    return effectText(effect, { pods: itsPods(size, nodes.size) })
  const rest = `. ${size === 1 ? 'It' : 'They'} may still run, so a replacement waits until the Node is back, deleted or marked out of service`
  return effectText(effect, { pods, rest })
}

function lossAction({ pods }: Loss, { reason }: Happening): UserAction {
  const objects = Array.from(pods.values(), ({ metadata }) => metadata.name)
  return { verb: reason === 'evicted' ? 'was evicted' : 'was deleted', objects }
}

function replacedDraft({ nodes, pods, replacements }: Loss, last: Pod): CaptionDraft {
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
