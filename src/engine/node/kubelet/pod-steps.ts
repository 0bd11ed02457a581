// Adds the kubelet's actions on pods to the cause record.
import type { Container, Pod } from '../../api/generated/core-v1'
import { type ActionVerb, type ContainerDetail, stepObject } from '../../client/causes'
import type { EventCause, StepKey } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import type { WaitingReason } from './pod-view'

export interface PodAction {
  readonly verb: ActionVerb
  /** May have the placeholders `{pod}` and `{container}`. */
  readonly text: string
  /** Undefined if the action concerns the whole pod. */
  readonly container?: Pick<Container, 'name' | 'image'> | undefined
  readonly reason?: string
  readonly error?: string
  readonly isThrottled?: boolean
  readonly isRestart?: boolean
  readonly backOffMicros?: number | undefined
  readonly keys?: readonly StepKey[]
}

/** Records an action of the kubelet, and returns it as the cause of whatever follows from it. */
export function recordPodAction(env: ProcessEnv, pod: Pod, action: PodAction): EventCause {
  const { verb, text, container, reason, error, isThrottled, backOffMicros, keys } = action
  const detail: ContainerDetail = {
    container: container?.name ?? '',
    image: container?.image ?? '',
    reason,
    error,
    ...(isThrottled && { isThrottled }),
    ...(action.isRestart && { isRestart: true }),
    ...(verb === 'backOff' && backOffMicros !== undefined && { backOffMicros }),
  }
  const object = stepObject('Pod', pod)
  const { machine } = env.self
  return env.causes.add({ actor: 'kubelet', machine, verb, object, text, detail }, keys)
}

/** Describes why a container didn't start, given its reason for waiting. */
export function waitingAction(container: Container, { reason, message }: WaitingReason): PodAction {
  const { image } = container
  switch (reason) {
    case 'CrashLoopBackOff': {
      const text = 'delayed the restart of {container} (CrashLoopBackOff)'
      return { verb: 'backOff', text, container, reason }
    }
    case 'ImagePullBackOff': {
      const text = `delayed the next pull of ${image} for {pod} (ImagePullBackOff)`
      return { verb: 'backOff', text, container, reason }
    }
    case 'ErrImagePull':
    case 'ErrImageNeverPull':
    case 'InvalidImageName': {
      const text = `couldn't pull ${image} for {pod} (${reason})`
      return { verb: 'pullFailed', text, container, reason }
    }
    default: {
      const text = "couldn't start {container}"
      return { verb: 'startFailed', text, container, reason, error: `${reason}: ${message}` }
    }
  }
}
