// The one-line summaries of the objects that configure or constrain workloads.
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { CronJob } from '#engine/api/generated/batch-v1'
import type { ConfigMap, ResourceQuota } from '#engine/api/generated/core-v1'
import type { NetworkPolicy } from '#engine/api/generated/networking-v1'
import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import type { PriorityClass } from '#engine/api/generated/scheduling-v1'
import type { KubeObject } from '#engine/api/object'
import { selectorText } from '#engine/api/tables/column'
import { formatCount } from '../../base/words'
import { keyCountOf } from '../others/config'
import { policySummary } from './policy-summary'

/** Returns the second line of an object's chip. Undefined if the kind's status word is enough. */
export function objectSummary(object: KubeObject): string | undefined {
  switch (object.kind) {
    case 'HorizontalPodAutoscaler':
      return autoscalerSummary(object as HorizontalPodAutoscaler)
    case 'PodDisruptionBudget': {
      const allowed = (object as PodDisruptionBudget).status?.disruptionsAllowed ?? 0
      return `${formatCount(allowed, 'eviction')} allowed`
    }
    case 'NetworkPolicy': {
      const selector = selectorText((object as NetworkPolicy).spec.podSelector ?? {}, '')
      return `applies to ${selector || 'all pods'}`
    }
    case 'ResourceQuota':
      return quotaSummary(object as ResourceQuota)
    case 'LimitRange':
      return 'defaults and bounds'
    case 'PriorityClass':
      return `priority ${(object as PriorityClass).value}`
    case 'CronJob': {
      const { schedule, suspend } = (object as CronJob).spec
      return suspend ? 'suspended' : schedule
    }
    case 'ConfigMap':
    case 'Secret':
      return formatCount(keyCountOf(object as ConfigMap), 'key')
    default:
      return policySummary(object)
  }
}

function autoscalerSummary({ spec, status }: HorizontalPodAutoscaler): string {
  const bounds = `${spec.minReplicas ?? 1} to ${spec.maxReplicas}`
  return status?.desiredReplicas ? `wants ${status.desiredReplicas} (${bounds})` : `${bounds} pods`
}

/** Summarizes a quota by one resource: the first that is used up, or else the first. */
function quotaSummary({ spec, status }: ResourceQuota): string {
  const limits = Object.entries(status?.hard ?? spec?.hard ?? {})
  const usage = limits.map(([name, hard]) => ({ name, hard, used: status?.used?.[name] ?? '0' }))
  const shown = usage.find(({ used, hard }) => used === hard) ?? usage[0]
  return shown ? `${shown.name}: ${shown.used} of ${shown.hard}` : 'no limits'
}
