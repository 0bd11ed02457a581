import type { Pod } from '../../../generated/core-v1'
import type { PriorityClass } from '../../../generated/scheduling-v1'
import { PODS, PRIORITYCLASSES } from '../../../resources'
import { put } from '../../copy-on-write'
import { type AdmissionAttributes, isCreateOf, isResource, isUpdateOf } from '../attributes'
import type { AdmissionContext } from '../context'
import { type AdmissionPlugin, type AdmissionVerdict, allowed, forbid, mutated } from '../plugin'

/**
 * Sets a pod's priority and preemption policy from its PriorityClass
 * (`plugin/pkg/admission/priority`).
 */
export const priority: AdmissionPlugin = {
  name: 'Priority',
  templateReuse: { dependency: classOf },
  handles: (target) =>
    [PODS, PRIORITYCLASSES].some((ref) => isCreateOf(target, ref) || isUpdateOf(target, ref)),
  mutate(attributes, context) {
    if (!isResource(attributes, PODS)) return undefined
    const { object, oldObject } = attributes
    if (oldObject) return mutated(withStoredPriority(object as Pod, oldObject as Pod))
    return resolvePriority(attributes, classOf(attributes, context))
  },
  validate(attributes, context) {
    if (!(attributes.object as PriorityClass).globalDefault) return undefined
    const name = defaultClass(context)?.metadata.name ?? attributes.name
    if (name === attributes.name) return allowed
    const reason = `PriorityClass ${name} is already marked as default. Only one default can exist`
    return forbid(attributes, reason)
  },
}

/** The class that the pod names, or else the global default class. Undefined if there is none. */
function classOf(
  { object }: AdmissionAttributes,
  context: AdmissionContext,
): PriorityClass | undefined {
  const name = (object as Pod).spec?.priorityClassName
  return name ? context.get(PRIORITYCLASSES, '', name) : defaultClass(context)
}

function defaultClass(context: AdmissionContext): PriorityClass | undefined {
  return context.list(PRIORITYCLASSES).find(({ globalDefault }) => globalDefault === true)
}

/** On update, an omitted `priority` or `preemptionPolicy` keeps its stored value. */
function withStoredPriority(pod: Pod, old: Pod): Pod {
  let { spec } = pod
  if (spec.priority === undefined) spec = put(spec, 'priority', old.spec.priority)
  if (spec.preemptionPolicy === undefined) {
    spec = put(spec, 'preemptionPolicy', old.spec.preemptionPolicy)
  }
  return put(pod, 'spec', spec)
}

function resolvePriority(
  attributes: AdmissionAttributes,
  found: PriorityClass | undefined,
): AdmissionVerdict {
  const pod = attributes.object as Pod
  const name = pod.spec?.priorityClassName
  if (name && !found) return forbid(attributes, `no PriorityClass with name ${name} was found`)
  const value = found?.value ?? 0
  const preemptionPolicy = found?.preemptionPolicy ?? 'PreemptLowerPriority'
  const requested = pod.spec?.priority
  if (requested !== undefined && requested !== value) {
    const reason = `the integer value of priority (${requested}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`
    return forbid(attributes, reason)
  }
  const policy = pod.spec?.preemptionPolicy
  if (policy !== undefined && policy !== preemptionPolicy) {
    const reason = `the string value of PreemptionPolicy (${policy}) must not be provided in pod spec; priority admission controller computed ${preemptionPolicy} from the given PriorityClass name`
    return forbid(attributes, reason)
  }
  let spec = put(put(pod.spec, 'priority', value), 'preemptionPolicy', preemptionPolicy)
  if (found) spec = put(spec, 'priorityClassName', found.metadata.name)
  return mutated(put(pod, 'spec', spec))
}
