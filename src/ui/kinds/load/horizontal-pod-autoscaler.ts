import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { type KubeObject, keyOf } from '#engine/api/object'
import { HORIZONTALPODAUTOSCALERS } from '#engine/api/resources'
import { formatCount } from '../../base/words'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import { equalityRow, limitRow } from '../cluster/comparison'
import type { Kind, Status } from '../kind'
import { type ConditionLike, conditionOf, trueCondition, withReason } from '../objects/conditions'
import { objectTimer } from '../objects/object-timer'

export function isAutoscaler(object: KubeObject): object is HorizontalPodAutoscaler {
  return object.apiVersion === 'autoscaling/v2' && object.kind === 'HorizontalPodAutoscaler'
}

export const horizontalPodAutoscaler = {
  status: statusOf,
  timers(object, { rescales = [] }) {
    const rescale = rescales.find(({ autoscaler }) => autoscaler === keyOf(object))
    if (!rescale) return []
    const { since: start, at: end, from, to } = rescale
    const scales = `scales ${object.spec.scaleTargetRef.name} ${to > from ? 'up' : 'down'} to ${to}`
    const description = `the autoscaler ${scales}`
    return [
      objectTimer(HORIZONTALPODAUTOSCALERS, object, { id: 'rescale', description, start, end }),
    ]
  },
  comparison(object) {
    const { spec, status } = object
    if (!status?.conditions) return []
    const current = status.currentReplicas ?? 0
    const replicas = trueCondition(object, 'ScalingActive')
      ? equalityRow('Replicas', status.desiredReplicas ?? current, current)
      : limitRow('Replicas', 'unknown', current)
    return [
      replicas,
      limitRow('Bounds', `${spec.minReplicas ?? 1} to ${spec.maxReplicas}`, current),
    ]
  },
  conditions: {
    AbleToScale: { yes: 'It can scale its target.', no: "It can't scale its target." },
    ScalingActive: {
      yes: 'It calculates the number of replicas from metrics.',
      no: "It can't calculate the number of replicas.",
    },
    ScalingLimited: {
      yes: 'A limit decides the number of replicas.',
      no: 'No limit restricts the number of replicas.',
      inverse: true,
    },
  },
  details({ spec, metadata }) {
    const { kind, name, apiVersion } = spec.scaleTargetRef
    const path = pathOfReference({ apiVersion, kind, name, namespace: metadata.namespace })
    return { title: 'Target', facts: [{ label: kind, text: name, subject: subjectOfPath(path) }] }
  },
} satisfies Kind<HorizontalPodAutoscaler>

function statusOf(object: HorizontalPodAutoscaler): Status {
  const { minReplicas = 1, maxReplicas, scaleTargetRef: target } = object.spec
  const { currentReplicas: current = 0, desiredReplicas: desired = 0 } = object.status ?? {}
  const targetText = `${target.kind} ${target.name}`
  if (!object.status?.conditions) {
    return { tone: 'blue', word: 'New', sentence: `It hasn't checked ${targetText} yet.` }
  }
  const able = conditionOf(object, 'AbleToScale')
  if (able?.status === 'False') {
    const sentence = withReason(`It can't scale ${targetText}`, able)
    return { tone: 'red', word: able.reason || 'Unable', sentence }
  }
  const active = conditionOf(object, 'ScalingActive')
  if (active?.status === 'False') return inactiveStatus(targetText, active)
  if (current !== desired) {
    const sentence = `Scaling ${targetText} from ${current} to ${formatCount(desired, 'replica')}.`
    return { tone: 'blue', word: 'Scaling', sentence }
  }
  const has = `${targetText} has ${formatCount(current, 'replica')}`
  const isAboveMinimum = able?.reason === 'ScaleDownStabilized' && current > minReplicas
  if (isAboveMinimum || able?.reason === 'ScaleUpStabilized') {
    const earlier = isAboveMinimum ? 'higher' : 'lower'
    const sentence = `${has}. A ${earlier} recommendation is still in the stabilization window.`
    return { tone: 'blue', word: 'Stabilizing', sentence }
  }
  const limit = trueCondition(object, 'ScalingLimited')?.reason
  if (limit === 'TooManyReplicas') {
    const sentence = `${has}, the maximum. Its metrics call for more.`
    return { tone: 'amber', word: 'At maximum', sentence }
  }
  if (limit === 'TooFewReplicas') {
    const sentence = `${has}, the minimum. Its metrics call for fewer.`
    return { tone: 'green', word: 'At minimum', sentence }
  }
  if (limit === 'ScaleUpLimit' || limit === 'ScaleDownLimit') {
    const sentence = `${has}. A scaling policy holds back the next step.`
    return { tone: 'blue', word: 'Limited', sentence }
  }
  const sentence = `${has}, as its metrics call for (${minReplicas} to ${maxReplicas} allowed).`
  return { tone: 'green', word: 'Steady', sentence }
}

/**
 * Returns the status for ScalingActive=False: either the target is scaled to 0, which disables
 * autoscaling by design, or metrics are missing.
 */
function inactiveStatus(targetText: string, active: ConditionLike): Status {
  const word = active.reason || 'Inactive'
  if (word === 'ScalingDisabled') {
    return { tone: 'grey', word, sentence: `${targetText} is scaled to 0, so autoscaling is off.` }
  }
  const sentence = withReason(`It can't calculate how many replicas ${targetText} needs`, active)
  return { tone: 'amber', word, sentence }
}
