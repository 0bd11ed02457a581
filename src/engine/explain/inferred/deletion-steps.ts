// The deletion of an object. It leaves no field manager, so its actor is often unknown.
import type { Pod } from '../../api/generated/core-v1'
import { findCondition } from '../../api/machinery/conditions'
import type { KubeObject } from '../../api/object'
import { seconds } from '../../sim/time'
import { unknownActor } from '../captions/narrator'
import { eventEvidence, quote, reporterOf } from './event-steps'
import { floorToSecond, type InferredStep, labelFor, timeOf, timeTolerance } from './inferred-step'
import type { ObservationIndex } from './observations'
import { ownerEvent, watchEvidence } from './write-steps'
import { disruptorOf } from './writers'

export const garbageCollector = 'garbage-collector-controller'

type Deleter = Pick<InferredStep, 'actor' | 'evidence'> & { readonly verb: string }

export function deletionSteps(object: KubeObject, index: ObservationIndex): InferredStep[] {
  const steps = object.kind === 'Pod' ? kubeletEvictions(object as Pod) : []
  const start = deletionStart(object, index)
  if (!start) return steps
  const { verb, actor, evidence } = deleterOf(object, start.time, index)
  const plural = (objects: string) => `${verb} ${objects}`
  const wording = { text: plural(labelFor(object)), plural, variant: verb }
  steps.push({
    ...start,
    ...wording,
    type: 'delete',
    object,
    actor,
    evidence: [...start.evidence, ...evidence],
  })
  const removal = index.writesOf(object).find(({ after }) => !after)
  if (removal && removal !== start.write) {
    const removed = (objects: string) => `removed ${objects}`
    steps.push({
      type: 'remove',
      object,
      time: Math.max(start.time, floorToSecond(removal.step.time)),
      isArrivalTime: true,
      actor: 'kube-apiserver',
      text: removed(labelFor(object)),
      plural: removed,
      evidence: [watchEvidence],
      write: removal,
    })
  }
  return steps
}

/** Undefined if the object's deletion hasn't begun. */
function deletionStart(
  object: KubeObject,
  index: ObservationIndex,
): Pick<InferredStep, 'time' | 'isArrivalTime' | 'evidence' | 'write'> | undefined {
  const write = index.writesOf(object).find(({ step }) => /^(delete|evict)$/.test(step.verb))
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = (write?.after ?? object).metadata
  const deadline = timeOf(deletionTimestamp)
  if (deadline === undefined) {
    const time = write && floorToSecond(write.step.time)
    return time === undefined
      ? undefined
      : { time, isArrivalTime: true, evidence: [watchEvidence], write }
  }
  const text = `${deletionTimestamp}, after a grace period of ${deletionGracePeriodSeconds} s`
  const evidence = [{ source: 'metadata.deletionTimestamp', text }]
  return { time: deadline - seconds(deletionGracePeriodSeconds), evidence, write }
}

function deleterOf(object: KubeObject, time: number, index: ObservationIndex): Deleter {
  const disruptor = object.kind === 'Pod' ? disruptorOf(object as Pod) : undefined
  if (disruptor) {
    const { reason, message } = findCondition(object as Pod, 'DisruptionTarget') ?? {}
    const evidence = [{ source: 'Condition DisruptionTarget', text: `${reason}, ${message}` }]
    const verbs: { readonly [actor: string]: string } = {
      'kube-scheduler': 'preempted',
      'pod-garbage-collector-controller': 'deleted',
    }
    return { actor: disruptor.actor, verb: verbs[disruptor.actor] ?? 'evicted', evidence }
  }
  const event = ownerEvent(object, { reason: 'SuccessfulDelete', time }, index)
  if (event) return { actor: reporterOf(event), verb: 'deleted', evidence: [eventEvidence(event)] }
  const owner = index.ownerOf(object)
  const ownerStart = owner && deletionStart(owner, index)
  if (owner && ownerStart && ownerStart.time <= time + timeTolerance) {
    const evidence = [{ source: 'Owner reference', text: `${labelFor(owner)}, which was deleted` }]
    return { actor: garbageCollector, verb: 'deleted', evidence }
  }
  // The actor that was inferred from the watch event depends on the owner's state, so it needs a visible owner.
  const watched = owner && index.writesOf(object).find(({ step }) => step.verb === 'delete')
  return { actor: watched?.step.actor ?? unknownActor, verb: 'deleted', evidence: [] }
}

/** Returns a pod's eviction under node pressure, which ends the pod but doesn't delete it. */
function kubeletEvictions(pod: Pod): InferredStep[] {
  const { reason, message = '' } = pod.status ?? {}
  const conditions = ['DisruptionTarget', 'Ready'].map((type) => findCondition(pod, type))
  const time = timeOf(conditions.find(Boolean)?.lastTransitionTime)
  if (reason !== 'Evicted' || time === undefined) return []
  const text = `evicted ${labelFor(pod)}: ${quote(message)}`
  const evidence = [{ source: 'status.reason Evicted', text: message }]
  return [{ type: 'delete', object: pod, time, actor: 'kubelet', text, evidence }]
}
