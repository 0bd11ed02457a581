import type {
  PodFailurePolicy,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyRule,
} from '../../../api/generated/batch-v1'
import type { ContainerStatus, Pod } from '../../../api/generated/core-v1'

type RuleAction = PodFailurePolicyRule['action']
const actions: readonly RuleAction[] = ['Count', 'FailIndex', 'FailJob', 'Ignore']

/**
 * The result of matching one failed pod against a Job's `podFailurePolicy`. Upstream's
 * `matchPodFailurePolicy`.
 */
export interface FailurePolicyMatch {
  /**
   * The action of the first matching `podFailurePolicy` rule. Undefined if no rule matches, in
   * which case the failure counts towards the backoff limit.
   */
  readonly action?: RuleAction
  /** The message for the Job's failure. Set only if the action is FailJob. */
  readonly message?: string
}

export function matchFailurePolicy(
  policy: PodFailurePolicy | undefined,
  pod: Pod,
): FailurePolicyMatch {
  for (const [index, rule] of (policy?.rules ?? []).entries()) {
    const found = describeMatch(rule, pod)
    if (found === undefined) continue
    const { action } = rule
    if (action === 'FailJob') {
      return { action, message: `${found} matching FailJob rule at index ${index}` }
    }
    if (actions.includes(action)) return { action }
  }
  return {}
}

/**
 * Describes what the rule matched in the pod, as the start of a condition message. Undefined if the
 * rule doesn't match.
 */
function describeMatch(rule: PodFailurePolicyRule, pod: Pod): string | undefined {
  const { namespace, name } = pod.metadata
  if (rule.onExitCodes) {
    const container = findByExitCode(pod, rule.onExitCodes)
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

/**
 * Returns the first container whose exit code meets the requirement. Exit code 0 never matches, not
 * even with NotIn.
 */
function findByExitCode(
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
