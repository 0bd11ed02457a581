// What a deleted object waits for.

import type { KubeObject } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { nodeTrouble } from '../machines/machines'
import { heldVerdict, isBuiltIn, isOverdue } from '../pods/finalizers'
import { examinePod } from '../pods/pods'
import { stuck, waiting, worst } from '../verdict'

/** Undefined unless an object is deleted, and a finalizer or a dependent is known to keep it. */
export function deletionVerdict(
  context: DiagnosisContext,
  object: KubeObject,
): Verdict | undefined {
  const { name, deletionTimestamp, finalizers } = object.metadata
  if (!deletionTimestamp) return undefined
  const own = heldVerdict(context, object)
  if (own) return own
  const finalizer = finalizers?.find((one) => !isBuiltIn(one))
  if (finalizer && !controlPlaneOf(context).api)
    return waiting({ type: 'held', name, finalizer }, 'controller')
  if (!finalizers?.includes('foregroundDeletion')) return undefined
  const { objects } = context
  const pods = objects.podsOf(object).filter(({ metadata }) => metadata.deletionTimestamp)
  const between = ['ReplicaSet', 'Job'].flatMap((kind) => objects.controlledBy(kind, object))
  for (const dependent of [...between, ...pods]) {
    const { cause, source } = heldVerdict(context, dependent) ?? {}
    if (cause?.type !== 'held') continue
    const obstacle = `The finalizer ${cause.finalizer} keeps ${cause.name} from being deleted.`
    return stuck({ type: 'awaitsDependent', name, dependent: cause.name, obstacle }, source)
  }
  for (const pod of pods.filter((one) => isOverdue(context, one))) {
    const { nodeName } = pod.spec
    const trouble = nodeName ? nodeTrouble(context, nodeName) : undefined
    if (trouble?.state !== 'stuck' || !context.node(nodeName ?? '')) continue
    const obstacle = `The kubelet on ${nodeName} doesn't confirm that the pod has stopped.`
    const dependent = pod.metadata.name
    return stuck({ type: 'awaitsDependent', name, dependent, obstacle }, trouble.source)
  }
  const verdicts = pods.map((pod) => examinePod(context, pod).verdict)
  return worst(verdicts.filter(({ cause }) => cause?.type === 'stopping'))
}

/**
 * Replaces an entry's verdict if a finalizer keeps its object from being deleted. A Service or a claim works until it
 * is gone, so the entries that depend on it don't inherit the replacement.
 */
export function unlessHeld(
  context: DiagnosisContext,
  object: KubeObject,
  verdict: Verdict,
): Verdict {
  if (verdict.state === 'stuck' || object.kind === 'Pod') return verdict
  const deletion = deletionVerdict(context, object)
  if (!deletion || deletion.cause?.type === 'stopping') return verdict
  return object.kind === 'Service' ? { ...deletion, isPartial: true } : deletion
}
