// Adds the exit of a container to the cause record.
import type { EventCause, StepKey, StepObject } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import type { ContainerExit } from './container-state'
import { type ContainerStatus, containerStartKey } from './cri'

/**
 * Records that a container exited, and returns that step as a cause. The current cause must be
 * that of the code that ended the container.
 */
export function recordExit(
  env: ProcessEnv,
  pod: StepObject,
  { id, config, exitCode, reason }: ContainerStatus,
  { oom, lastOutput }: Pick<ContainerExit, 'oom'> & { readonly lastOutput?: string | undefined },
): EventCause {
  const { causes, self } = env
  const text = `reported that {container} exited with code ${exitCode} (${reason})`
  const detail = {
    container: config.name,
    image: config.image,
    reason,
    exitCode,
    ...(oom && { oom }),
    ...(lastOutput && { lastOutput }),
  }
  const action = {
    actor: self.process,
    machine: self.machine,
    verb: 'exit',
    object: pod,
    text,
    detail,
  }
  const cause = exitCause(env, pod, containerStartKey(id), causes.current)
  return causes.within(cause, () => causes.add(action))
}

/**
 * Returns `trigger` if something ended the container after its start, such as the kubelet or the
 * user. Otherwise the program ended by itself, which follows from its start.
 */
function exitCause(
  { causes }: ProcessEnv,
  pod: StepObject,
  key: StepKey,
  trigger: EventCause,
): EventCause {
  const start = causes.find(key)
  const step = causes.step(trigger.steps[0] ?? 0)
  if (!step || step.id <= (start.steps[0] ?? 0)) return start
  const isAboutOtherPod = step.object?.kind === 'Pod' && step.object.name !== pod.name
  return isAboutOtherPod ? start : trigger
}
