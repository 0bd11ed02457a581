import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { controllerOf, keyOf } from '../../api/object'
import { isPodTerminal } from '../../api/workloads/pod-phase'
import { imagesOf, shortImage } from '../../lab/explanations/pod-names'
import { effectOn } from '../effects/effect-reader'
import { effectText } from '../effects/effect-text'
import { podEndOf } from '../effects/pod-ends'
import { wordsOf } from '../statements/statement'
import type { Context } from './context'
import { about, beginsDeletion, type Narrator, type ObjectChange } from './narrator'
import {
  type PodTrouble,
  troubleOf,
  troubleReasons,
  troubleText,
  watchReadiness,
} from './pod-trouble'
import { recoveryPeriod } from './workloads'

/** A bare pod that isn't ready yet, or has a problem. */
interface OpenPod {
  /** The last reported problem and its caption. Undefined if there was none. */
  trouble?: { readonly kind: PodTrouble['kind']; readonly caption: number }
}

const endLooks = {
  succeeded: { tone: 'good', reason: 'Succeeded', mark: 'recovery' },
  failed: { tone: 'bad', reason: 'Failed', mark: 'failure' },
} as const

/** Narrates bare pods, which have no controller. Nothing replaces them, so each has its own captions. */
export class BarePodNarrator implements Narrator {
  readonly #context: Context
  readonly #open = new Map<string, OpenPod>()

  constructor(context: Context) {
    this.#context = context
  }

  onWrite(change: ObjectChange): void {
    if (change.kind !== 'Pod' || controllerOf(change.object)) return
    const { object: pod, before, after, step } = change as ObjectChange<Pod>
    if (!after || pod.metadata.deletionTimestamp || isPodTerminal(pod)) {
      this.#close(pod)
      if (beginsDeletion(change) && !isPodTerminal(pod))
        this.#narrateDeletion(change as ObjectChange<Pod>)
      else if (before && !isPodTerminal(before) && step.verb !== 'delete')
        this.#narrateEnd(change as ObjectChange<Pod>)
      return
    }
    if (!before) this.#open.set(keyOf(pod), {})
    this.#check(pod)
    watchReadiness(pod, this.#context, (unready) => this.#check(unready))
  }

  #check(pod: Pod): void {
    const context = this.#context
    const key = keyOf(pod)
    const open = this.#open.get(key)
    const trouble = troubleOf(pod, context)
    const name = this.#context.index.nameOf(pod)
    const base = about(pod)
    const lead = `Pod ${name} isn't ready`
    context.captions.revise(open?.trouble?.caption, { ahead: trouble?.ahead })
    if (!isReady(pod)) context.clearTimer(`recovery ${key}`)
    if (trouble && trouble.kind !== open?.trouble?.kind) {
      const { kind, ahead } = trouble
      const words = { reason: troubleReasons[kind], text: troubleText(lead, trouble), ahead }
      const caption = context.add({ ...base, ...words, tone: 'bad', mark: 'failure' })
      this.#open.set(key, { trouble: { kind, caption } })
    } else if (trouble?.cause.type === 'crashesBecause')
      context.captions.revise(open?.trouble?.caption, { text: troubleText(lead, trouble) })
    if (trouble || !open || !isReady(pod)) return
    const isLooping = open.trouble?.kind === 'crash' || open.trouble?.kind === 'memory'
    const image = imagesOf(pod).map(shortImage).join(' and ')
    const text = isLooping
      ? `Pod ${name} is ready again.`
      : `Pod ${name} runs ${image} on ${pod.spec.nodeName}.`
    const report = () => {
      this.#close(pod)
      context.add({ ...base, tone: 'good', reason: 'Ready', text, mark: 'recovery' })
    }
    if (isLooping) context.setTimer(`recovery ${key}`, recoveryPeriod, report)
    else report()
  }

  #close(pod: Pod): void {
    const key = keyOf(pod)
    this.#context.captions.revise(this.#open.get(key)?.trouble?.caption, { ahead: undefined })
    this.#context.clearTimer(`recovery ${key}`)
    this.#open.delete(key)
  }

  #narrateEnd(change: ObjectChange<Pod>): void {
    const context = this.#context
    const { object: pod } = change
    const end = podEndOf(change, context.record, undefined)
    // An eviction has its caption already.
    if (!end || pod.metadata.deletionTimestamp || context.captionedStep === context.step) return
    const ended = pod.status.containerStatuses?.find(({ state }) => state?.terminated?.exitCode)
    const known = context.crashReasons.get(keyOf(pod))?.get(ended?.name ?? '')
    const text = effectText(effectOn(pod, end), {
      pods: `pod ${context.index.nameOf(pod)}`,
      rest: known && ` because ${known.cause}`,
    })
    context.add({
      ...endLooks[end.reason === 'succeeded' ? 'succeeded' : 'failed'],
      ...about(pod),
      text: known ? `${text} ${known.fix}` : text,
    })
  }

  #narrateDeletion(change: ObjectChange<Pod>): void {
    const context = this.#context
    const { object: pod, step } = change
    const end = podEndOf(change, context.record, context.index.node(pod.spec.nodeName ?? ''))
    if (context.captionedStep === step.id || step.pod || !end) return
    const [name, { namespace }] = [context.index.nameOf(pod), pod.metadata]
    const loss = wordsOf({
      kind: 'podsLost',
      pods: [{ kind: 'Pod', namespace: namespace ?? '', name }],
    })
    const text = [effectText(effectOn(pod, end), { pods: `pod ${name}` }), ...loss].join(' ')
    const action = {
      verb: step.verb === 'evict' ? 'was evicted' : 'was deleted',
      objects: [`Pod ${name}`],
    }
    context.add({
      tone: 'plain',
      reason: 'Deleted',
      text,
      action,
      namespace,
      isInput: step.actor === 'user',
    })
  }
}
