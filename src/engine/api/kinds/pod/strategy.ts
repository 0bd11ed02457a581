import type { Pod, PodCondition, PodStatus } from '../../generated/core-v1'
import { Path } from '../../machinery/field'
import { put } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'
import { podDefaults, podMetadataDefaults } from './defaults'
import { withMatchLabelKeys } from './match-label-keys'
import { qosClass } from './qos'
import { validateAffinity } from './validate-affinity'
import {
  validateAnnotationsOfPod,
  validatePodCreate,
  validatePodStatusUpdate,
  validatePodUpdate,
} from './validate-update'

/** The Pod strategy (`pkg/registry/core/pod`). */
export const podStrategy: KindStrategy<Pod> = strategyOf<Pod>({
  hasStatus: true,
  hasGeneration: true,
  revalidateMetadata: true,
  defaults: podDefaults,
  prepareForCreate: preparePodForCreate,
  validate: validatePodCreate,
  validateUpdate: validatePodUpdate,
  validateStatusUpdate: validatePodStatusUpdate,
  prepareForStatusUpdate(pod, old) {
    const metadata = put(pod.metadata, 'ownerReferences', old.metadata.ownerReferences)
    const qos = old.status?.qosClass ?? qosClass(old.spec)
    const status = put(withPodIPs(pod.status ?? {}), 'qosClass', qos)
    return put(put(pod, 'metadata', metadata), 'status', status)
  },
})

/** A client may set `podIP` or `podIPs`. If they disagree, `podIP` wins. */
function withPodIPs(status: Pod['status']): Pod['status'] {
  const first = status.podIPs?.[0]?.ip
  if (status.podIP === first) return status
  return status.podIP ? put(status, 'podIPs', [{ ip: status.podIP }]) : put(status, 'podIP', first)
}

const AFFINITY = Path.of('spec').child('affinity')

/**
 * The create strategy for a pod whose spec and status come from the cached admission result of its
 * template. Only the pod's metadata and affinity still need validation.
 */
export const templatePodStrategy: KindStrategy<Pod> = strategyOf<Pod>({
  hasGeneration: true,
  defaults: podMetadataDefaults,
  validate(pod, errors) {
    validateAnnotationsOfPod(pod, errors)
    if (pod.spec.affinity) validateAffinity(pod.spec.affinity, AFFINITY, errors)
  },
})

const SCHEDULING_GATED: PodCondition = {
  type: 'PodScheduled',
  status: 'False',
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
}

function preparePodForCreate(pod: Pod): Pod {
  let spec = withMatchLabelKeys(pod.spec, pod.metadata.labels)
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) {
    spec = { ...spec, terminationGracePeriodSeconds: 1 }
  }
  const status: PodStatus = { phase: 'Pending', qosClass: qosClass(spec) }
  if (!spec.schedulingGates?.length) return { ...pod, spec, status }
  return { ...pod, spec, status: { ...status, conditions: [SCHEDULING_GATED] } }
}
