// Which objects can change without further input although the cluster has settled.
import type { Deployment } from '../../api/generated/apps-v1'
import type { CronJob, Job } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import { findCondition } from '../../api/machinery/conditions'
import type { KubeObject } from '../../api/object'
import { type Micros, minutes, seconds } from '../../sim/time'
import { isCustomObject } from './custom-objects'

const forever = Number.POSITIVE_INFINITY
/** Longer than the kubelet's longest back-off, and than an autoscaler's stabilization window. */
export const backOffMax = minutes(6)
/** Allows for the work that follows the end of a timer. */
const margin = seconds(5)

/** Returns how long after this version of an object was written a timer can still change it. */
export function timerHorizon(kind: string, object: KubeObject): Micros {
  switch (isCustomObject(object) ? undefined : kind) {
    case 'Pod':
      return podHorizon(object as Pod)
    case 'Job': {
      const job = object as Job
      const isFinished = ['Complete', 'Failed'].some((type) => findCondition(job, type))
      if (!isFinished) return job.spec.suspend ? 0 : forever
      const ttl = job.spec.ttlSecondsAfterFinished
      return ttl === undefined ? 0 : seconds(ttl) + margin
    }
    case 'CronJob':
      return (object as CronJob).spec.suspend ? 0 : forever
    case 'HorizontalPodAutoscaler':
      return backOffMax
    case 'Deployment': {
      const deployment = object as Deployment
      const progress = findCondition(deployment, 'Progressing')
      const isRollingOut =
        progress?.status === 'True' && progress.reason !== 'NewReplicaSetAvailable'
      return isRollingOut ? seconds(deployment.spec.progressDeadlineSeconds ?? 0) + margin : 0
    }
    default:
      return 0
  }
}

function podHorizon({ metadata, spec, status }: Pod): Micros {
  if (status.phase === 'Succeeded' || status.phase === 'Failed') return 0
  if (metadata.deletionTimestamp) return seconds(metadata.deletionGracePeriodSeconds ?? 0) + margin
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]
  const isFailing = containers.some(
    ({ state }) =>
      state?.terminated?.exitCode || /BackOff|ErrImagePull/.test(state?.waiting?.reason ?? ''),
  )
  if (isFailing) return backOffMax
  if (spec.restartPolicy !== 'Always' && status.phase === 'Running') return forever
  const probes = spec.containers.flatMap(({ livenessProbe, startupProbe }) =>
    [livenessProbe, startupProbe].flatMap((probe) => probe ?? []),
  )
  const failures = probes.map(
    ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }) =>
      seconds(initialDelaySeconds + periodSeconds * failureThreshold) + minutes(1),
  )
  return Math.max(0, ...failures)
}
