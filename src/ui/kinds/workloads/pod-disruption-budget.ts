import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { formatCount, pluralize } from '../../base/words'
import { limitRow } from '../cluster/comparison'
import type { Kind, Status } from '../kind'
import { conditionOf, withReason } from '../objects/conditions'

export const podDisruptionBudget = {
  status: statusOf,
  comparison({ spec, status }) {
    const rule =
      spec?.maxUnavailable === undefined
        ? `at least ${spec?.minAvailable ?? 1} available`
        : `at most ${spec.maxUnavailable} unavailable`
    const healthy = status?.currentHealthy ?? 0
    const desired = status?.desiredHealthy ?? 0
    return [
      {
        label: 'Healthy pods',
        desired: `at least ${desired}`,
        observed: String(healthy),
        matches: healthy >= desired,
      },
      limitRow('Rule', rule, formatCount(status?.expectedPods ?? 0, 'pod')),
      limitRow('Evictions allowed', '–', status?.disruptionsAllowed ?? 0),
    ]
  },
  conditions: {
    DisruptionAllowed: {
      yes: 'A pod can be evicted now.',
      no: 'No pod can be evicted now.',
    },
  },
} satisfies Kind<PodDisruptionBudget>

/**
 * Explains why a PodDisruptionBudget blocks evictions, in the API server's wording. Undefined if it
 * allows a disruption or has no status yet.
 */
export function evictionBlockReason({ metadata, status }: PodDisruptionBudget): string | undefined {
  if (!status || status.disruptionsAllowed) return undefined
  const { desiredHealthy, currentHealthy } = status
  return `The disruption budget ${metadata.name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently.`
}

function statusOf(object: PodDisruptionBudget): Status {
  const {
    disruptionsAllowed: allowed = 0,
    currentHealthy: healthy = 0,
    desiredHealthy: needed = 0,
    expectedPods: expected = 0,
  } = object.status ?? {}
  const condition = conditionOf(object, 'DisruptionAllowed')
  if (condition?.reason === 'SyncFailed') {
    const sentence = withReason("No pod can be evicted. The budget can't be calculated", condition)
    return { tone: 'red', word: 'SyncFailed', sentence }
  }
  if (expected === 0) {
    const sentence = 'No pod matches its selector, so it protects nothing.'
    return { tone: 'grey', word: 'No pods', sentence }
  }
  const figures = `${healthy} of ${formatCount(expected, 'pod')} ${pluralize(expected, 'is')} healthy, and ${needed} must stay healthy.`
  return allowed === 0
    ? {
        tone: 'amber',
        word: 'No evictions',
        sentence: `No pod can be evicted now, so a drain waits. ${figures}`,
      }
    : {
        tone: 'green',
        word: 'Evictions allowed',
        sentence: `${formatCount(allowed, 'pod')} can be evicted now. ${figures}`,
      }
}
