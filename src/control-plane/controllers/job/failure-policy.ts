import type {
  PodFailurePolicy,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyRule,
} from '../../../api/generated/batch-v1'
import type { ContainerStatus, Pod } from '../../../api/generated/core-v1'

type Action = PodFailurePolicyRule['action']
const actions: readonly Action[] = ['Count', 'FailIndex', 'FailJob', 'Ignore']

/** What a Job's podFailurePolicy makes of one failed pod. */
export interface Verdict {
  /** Of the first rule that matches; without one the failure counts. */
  readonly action?: Action
  /** Why the whole Job fails, for FailJob. */
  readonly message?: string
}

export function judgeFailure(policy: PodFailurePolicy | undefined, pod: Pod): Verdict {
  for (const [at, rule] of (policy?.rules ?? []).entries()) {
    const found = matched(rule, pod)
    if (found === undefined) continue
    const { action } = rule
    if (action === 'FailJob') {
      return { action, message: `${found} matching FailJob rule at index ${at}` }
    }
    if (actions.includes(action)) return { action }
  }
  return {}
}

/** What the rule found, as the beginning of a sentence. */
function matched(rule: PodFailurePolicyRule, pod: Pod): string | undefined {
  const { namespace, name } = pod.metadata
  if (rule.onExitCodes) {
    const container = endedWith(pod, rule.onExitCodes)
    const code = container?.state?.terminated?.exitCode
    return container
      ? `Container ${container.name} for pod ${namespace}/${name} failed with exit code ${code}`
      : undefined
  }
  const condition = pod.status?.conditions?.find(({ type, status }) =>
    rule.onPodConditions?.some(
      (pattern) => pattern.type === type && (pattern.status ?? 'True') === status,
    ),
  )
  return condition && `Pod ${namespace}/${name} has condition ${condition.type}`
}

/** Success is never matched, not even by NotIn. */
function endedWith(
  { status }: Pod,
  { containerName, operator, values }: PodFailurePolicyOnExitCodesRequirement,
): ContainerStatus | undefined {
  const containers = [
    ...(status?.containerStatuses ?? []),
    ...(status?.initContainerStatuses ?? []),
  ]
  return containers.find(({ name, state }) => {
    const code = state?.terminated?.exitCode
    if (!code || (containerName !== undefined && containerName !== name)) return false
    return operator === 'In' ? values.includes(code) : !values.includes(code)
  })
}
