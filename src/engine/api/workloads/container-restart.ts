import type {
  Container,
  ContainerRestartRule,
  ContainerStateTerminated,
  ContainerStatus,
  Pod,
  PodSpec,
} from '../generated/core-v1'
import { parseTime } from '../machinery/time'
import { isPodTerminal } from './pod-phase'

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

/** The kubelet forgets a container's back-off after a run of this length. */
const backOffResetMicros = 600_000_000

/**
 * Returns the exit after which a container waits in a crash loop. Undefined if it doesn't. A kubelet
 * reports `CrashLoopBackOff` only at its next sync, up to 90 s later, so a repeated exit counts too.
 */
export function crashLoopExit(
  pod: Pod,
  { name, state, lastState }: ContainerStatus,
): ContainerStateTerminated | undefined {
  const [exit, earlier] = [state?.terminated, lastState?.terminated]
  if (state?.waiting?.reason === 'CrashLoopBackOff') return earlier
  if (!exit || !earlier || pod.metadata.deletionTimestamp || isPodTerminal(pod)) return undefined
  // A reboot has ended the run, and the new kubelet has no back-offs.
  if (exit.reason?.endsWith('Unknown')) return undefined
  const init = pod.spec.initContainers?.find((one) => one.name === name)
  if (init && init.restartPolicy !== 'Always' && exit.exitCode === 0) return undefined
  const container = init ?? pod.spec.containers.find((one) => one.name === name)
  if (!container || !containerShouldRestart(pod.spec, container, exit.exitCode)) return undefined
  // A container that couldn't be started has the start time 0.
  const [start, end = 0] = [exit.startedAt, exit.finishedAt].map((time) => parseTime(time ?? ''))
  return end - (start || end) <= backOffResetMicros ? exit : undefined
}
