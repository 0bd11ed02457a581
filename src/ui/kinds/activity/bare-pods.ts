import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { controllerOf, keyOf } from '../../../api/object'
import { subjectOf } from '../../session/object-path'
import { imagesOf, shortImage } from '../pod/names'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import type { Narrator } from './narrator'
import { troubleOf } from './pod-trouble'
import { readyTime } from './ready-pods'
import { TROUBLE_REASONS } from './workloads'

/**
 * Narrates bare pods, which have no controller. Nothing replaces a bare pod, so each gets its own
 * captions.
 */
export class BarePodNarrator implements Narrator {
  /**
   * The bare pods that may still get captions, by key. The value is whether a problem was already
   * reported for the pod.
   */
  readonly #open = new Map<string, boolean>()

  narrate({ pods }: TableChanges, context: ActivityContext): readonly Caption[] {
    const captions: Caption[] = []
    for (const { key, before, now } of pods) {
      const pod = now ?? before
      if (!pod || controllerOf(pod)) continue
      if (!now) {
        this.#open.delete(key)
        if (before && !isTerminal(before)) captions.push(deletedCaption(before, context))
      } else if (now.metadata.deletionTimestamp) {
        this.#open.delete(key)
        if (!isTerminal(now)) captions.push(deletedCaption(now, context))
      } else if (!before || troubleOf(now, context) || (isTerminal(now) && !isTerminal(before))) {
        this.#open.set(key, this.#open.get(key) ?? false)
      }
    }
    for (const [key, wasTroubled] of this.#open) {
      const pod = context.tables.pods.get(key)
      if (pod) captions.push(this.#captionFor(pod, wasTroubled, context))
    }
    return captions
  }

  #captionFor(pod: Pod, wasTroubled: boolean, context: ActivityContext): Caption {
    const { uid, name, namespace } = pod.metadata
    const base = { topic: `pod ${uid}`, subjects: [subjectOf(pod)], namespace }
    const time = context.timeOf(pod.metadata.creationTimestamp)
    const image = imagesOf(pod).map(shortImage).join(' and ')
    if (isTerminal(pod)) {
      this.#open.delete(keyOf(pod))
      const isGood = pod.status?.phase === 'Succeeded'
      const text = isGood ? succeededText(pod) : failedText(pod)
      const tone = isGood ? 'good' : 'bad'
      const reason = isGood ? 'Succeeded' : 'Failed'
      return {
        ...base,
        time: context.now,
        tone,
        reason,
        text,
        mark: isGood ? 'recovery' : 'failure',
      }
    }
    const trouble = troubleOf(pod, context)
    if (trouble) {
      this.#open.set(keyOf(pod), true)
      const { kind, cause, ahead } = trouble
      const text = barePodTroubleText(name, kind, cause)
      const overrides = {
        topic: `pod ${uid} ${kind}`,
        reason: TROUBLE_REASONS[kind],
        tone: 'bad',
      } as const
      return { ...base, ...overrides, time, text, ahead, mark: 'failure' }
    }
    if (isReady(pod)) {
      this.#open.delete(keyOf(pod))
      const text = wasTroubled
        ? `Pod ${name} is ready again.`
        : `Pod ${name} runs ${image} on ${pod.spec?.nodeName}.`
      const at = readyTime([pod], context)
      return { ...base, time: at, tone: 'good', reason: 'Ready', text, mark: 'recovery' }
    }
    return {
      ...base,
      time,
      tone: 'plain',
      reason: 'Starting',
      text: `Pod ${name} is starting.`,
      interim: true,
    }
  }
}

function isTerminal(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
}

function succeededText({ metadata, spec }: Pod): string {
  const which = spec?.containers.length === 1 ? 'Its container' : 'All its containers'
  return `Pod ${metadata.name} succeeded. ${which} ended with exit code 0.`
}

/**
 * Explains why a bare pod failed, with the container's exit code or the kubelet's reason, such as
 * an eviction.
 */
function failedText({ metadata, spec, status }: Pod): string {
  const prefix = `Pod ${metadata.name} failed`
  const ended = status?.containerStatuses?.find(({ state }) => state?.terminated?.exitCode)
  if (status?.reason || !ended)
    return `${prefix}. ${status?.message ?? status?.reason ?? ''}`.trim()
  const then =
    spec?.restartPolicy === 'Never' ? " Its restartPolicy is Never, so it isn't restarted." : ''
  return `${prefix} with exit code ${ended.state?.terminated?.exitCode}.${then}`
}

function barePodTroubleText(
  name: string,
  kind: keyof typeof TROUBLE_REASONS,
  cause: string,
): string {
  switch (kind) {
    case 'image':
    case 'config':
    case 'program':
      return `${cause}, so pod ${name} can't start.`
    case 'pending':
      return `Pod ${name} stays Pending because ${cause}.`
    case 'unready':
      return `Pod ${name} ${cause}, so Services send it no requests.`
    case 'memory':
      return `Pod ${name} ${cause}, so it is killed (OOMKilled) and restarted.`
    case 'crash':
      return `Pod ${name} ${cause}, so the kubelet waits longer before each restart.`
  }
}

/**
 * Returns the caption for a deleted bare pod. It appears when the deletion starts, and its topic
 * keeps the final removal from adding a second one.
 */
function deletedCaption(pod: Pod, context: ActivityContext): Caption {
  const { uid, name, namespace } = pod.metadata
  const target = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget')
  const reason =
    target?.reason === 'DeletionByTaintManager' ? `${pod.spec?.nodeName} is NotReady, so p` : 'P'
  return {
    topic: `gone ${uid}`,
    time: context.now,
    tone: 'plain',
    reason: 'Deleted',
    namespace,
    subjects: [],
    text: `${reason}od ${name} was deleted. It has no controller, so nothing replaces it.`,
  }
}
