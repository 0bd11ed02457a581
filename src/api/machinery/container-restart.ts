import type { Container, ContainerRestartRule, PodSpec } from '../generated/core-v1'

export const restartAllContainers = 'RestartAllContainers'

/**
 * Whether a terminated container restarts: Kubernetes' `ContainerShouldRestart`. A rule that
 * matches the exit code takes precedence, then the container's restart policy, then the pod's.
 */
export function containerShouldRestart(
  spec: PodSpec | undefined,
  container: Container,
  exitCode: number,
) {
  if (container.restartPolicy && findRestartRule(container, exitCode)) return true
  const policy = container.restartPolicy ?? spec?.restartPolicy ?? 'Always'
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0)
}

/** The container's first restart rule that matches an exit code. Undefined if none does. */
export function findRestartRule(
  { restartPolicyRules }: Container,
  exitCode: number,
): ContainerRestartRule | undefined {
  return restartPolicyRules?.find(({ exitCodes }) => {
    if (!exitCodes) return false
    const isListed = exitCodes.values?.includes(exitCode) ?? false
    return exitCodes.operator === 'NotIn' ? !isListed : isListed
  })
}

/**
 * Whether a pod has a `RestartAllContainers` rule, which can restart every container regardless of
 * its own restart policy.
 */
export function mayRestartAll({ initContainers = [], containers = [] }: PodSpec): boolean {
  const hasRule = ({ restartPolicyRules }: Container) =>
    restartPolicyRules?.some(({ action }) => action === restartAllContainers) ?? false
  return initContainers.some(hasRule) || containers.some(hasRule)
}
