// Reads the Events of a pod's failures before its first container: those of volumes, devices and the sandbox.

import type { Event, Pod } from '../../../api/generated/core-v1'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { type PodContainer, podContainers } from '../containers/containers'
import type { DiagnosisContext } from '../context'

const failureReasons = /^Failed(Mount|MapVolume|CreatePodSandBox|PrepareDynamicResources)$/
/** The kubelet retries a mount at least this often. */
const mountRetryMax = minutes(2) + seconds(10)
/** A set-up failure counts as temporary for this long, as when a volume's plugin has yet to register. */
export const setUpTime: Micros = seconds(30)
/** Matches the text that the kubelet and the runtime put around an error, which includes the sandbox's ID. */
const wrappers =
  /^\(combined from similar events\): |Failed to create pod sandbox: .*(?:"[\da-f]{64}"|container process|desc =):? |: unknown$/g

export interface SetUpFailure {
  readonly isMount: boolean
  /** The latest Event's message, verbatim. */
  readonly message: string
  /** The part of the message that names the cause, and stays the same from try to try. */
  readonly reason: string
  /** Whether the failure is so new that the next try may succeed. */
  readonly isFresh: boolean
}

const isSetUp = ({ status }: PodContainer) =>
  status && !/^(ContainerCreating|PodInitializing)$/.test(status.state?.waiting?.reason ?? '')

const reasonOf = ({ message = '' }: Event) => message.replace(wrappers, '')

/** Undefined if the pod's set-up hasn't failed, or has succeeded since. */
export function setUpFailureOf(context: DiagnosisContext, pod: Pod): SetUpFailure | undefined {
  const event = context.latestEvent(pod, ({ reason = '' }) => failureReasons.test(reason))
  if (!event || pod.status?.podIP || podContainers(pod).some(isSetUp)) return undefined
  const reason = reasonOf(event)
  // Each try has another sandbox, and so another Event.
  const tries = context.objects.eventsOf(pod).filter((one) => reasonOf(one) === reason)
  const since = Math.min(...tries.map(({ firstTimestamp }) => context.timeOf(firstTimestamp)))
  const changedAt = context.machinery?.disturbedAt() ?? Number.NEGATIVE_INFINITY
  const isFresh =
    context.now < since + setUpTime ||
    (context.now < changedAt + mountRetryMax && context.occurredAt(event) < changedAt + setUpTime)
  return { isMount: event.reason === 'FailedMount', message: event.message ?? '', reason, isFresh }
}

export const isNetworkFailure = ({ message }: SetUpFailure): boolean =>
  /failed to set ?up (?:\w+ )*network|failed to create pod network/.test(message)
