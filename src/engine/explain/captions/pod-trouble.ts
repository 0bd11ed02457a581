// Finds why a pod doesn't run, for a caption, from the status that its kubelet or the scheduler wrote. The diagnosis
// describes only the present, so it can't be used for a past write, but this file reuses its causes and their texts.

import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import { crashLoopExit } from '../../api/workloads/container-restart'
import { containerStatusesOf } from '../../api/workloads/pod-containers'
import { parseDuration } from '../../lab/commands/duration'
import { type Cause, wordsOf } from '../../lab/diagnosis/causes'
import type { Forecast } from '../../lab/explanations/caption'
import { shortImage } from '../../lab/explanations/pod-names'
import { type Micros, seconds } from '../../sim/time'
import {
  mayHidePrograms,
  missingProgram,
  pullCause,
} from '../diagnosis/containers/container-errors'
import { readVerdict } from '../diagnosis/pods/scheduler-verdict'
import type { Context, ProbeFailure } from './context'

/** How long a running container may fail its readiness probe, after its initial delay. */
const unreadyGracePeriod = seconds(25)

type TroubleKind = keyof typeof troubleReasons

/** A problem that keeps a pod from running or becoming ready, described for a caption. */
export interface PodTrouble {
  readonly kind: TroubleKind
  readonly cause: Cause
  readonly ahead?: Forecast
}

/** The `reason` of the caption for each kind of problem. */
export const troubleReasons = {
  image: 'Image missing',
  pull: 'Pull failing',
  config: 'Config missing',
  program: 'Program missing',
  memory: 'OOMKilled',
  crash: 'Crashing',
  pending: 'Pending',
  unready: 'Not ready',
}

/** Returns a pod's problem. Undefined if the pod is healthy, starting normally or being deleted. */
export function troubleOf(pod: Pod, context: Context): PodTrouble | undefined {
  const { status, metadata } = pod
  if (metadata.deletionTimestamp || status?.phase === 'Succeeded') return undefined
  for (const container of containerStatusesOf(pod)) {
    const trouble = waitingTrouble(container) ?? crashTrouble(container, pod, context)
    if (trouble) return trouble
  }
  return pendingTrouble(pod) ?? unreadyTrouble(pod, context)
}

/** Returns the sentences for a pod's problem. `lead` is the first sentence, such as `web isn't ready`. */
export const troubleText = (lead: string, { cause }: PodTrouble): string =>
  `${lead}. ${wordsOf(cause)[1]}`

function waitingTrouble({ state, image }: ContainerStatus): PodTrouble | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {}
  const pull = pullCause({ state, image })
  if (pull) return { kind: pull.type === 'image' ? 'image' : 'pull', cause: pull }
  if (!reason.endsWith('ConfigError') && reason !== 'CreateContainerError') return undefined
  const [, kind, name] = /(configmap|secret) "([^"]+)" not found/.exec(message) ?? []
  const cause: Cause = name
    ? { type: 'missingObject', kind: kind === 'secret' ? 'Secret' : 'ConfigMap', name }
    : { type: 'cannotStart', message: message.replace(/ \(pod: .*\)$/, '') }
  return { kind: 'config', cause }
}

function crashTrouble(status: ContainerStatus, pod: Pod, context: Context): PodTrouble | undefined {
  const { state, lastState, name: container } = status
  const cannotRun = state?.waiting?.reason === 'RunContainerError' && status.restartCount > 0
  const last = cannotRun ? lastState?.terminated : crashLoopExit(pod, status)
  if (!last) return undefined
  const program = missingProgram(last.message)
  if (program) {
    const specs = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
    const mayBeHidden = specs.some((one) => one.name === container && mayHidePrograms(one))
    const image = shortImage(status.image)
    return { kind: 'program', cause: { type: 'noProgram', image, program, mayBeHidden } }
  }
  const cause = exitCause(pod, container, last, context)
  const kind = cause.type === 'outOfMemory' ? 'memory' : 'crash'
  return { kind, cause, ahead: nextTry(pod, status, context) }
}

function exitCause(
  pod: Pod,
  container: string,
  run: ContainerStateTerminated,
  context: Context,
): Cause {
  if (run.reason === 'OOMKilled') {
    // A status doesn't show whether the container reached its limit, or the node was full.
    const isAtLimit = context.oomScopes.get(keyOf(pod)) === 'limit'
    const limits = pod.spec.containers.find(({ name }) => name === container)?.resources?.limits
    return {
      type: 'outOfMemory',
      container,
      limit: isAtLimit ? limits?.memory?.toString() : undefined,
    }
  }
  const failure = failedProbeOf(pod, run, context)
  if (failure) return { type: 'probeFails', container, ...failure }
  const known = context.crashReasons.get(keyOf(pod))?.get(container)
  if (known) return { type: 'crashesBecause', container, reason: known.cause, fix: known.fix }
  const exit = { container, exitCode: run.exitCode, logLine: undefined }
  return run.exitCode === 0
    ? { type: 'commandEnds', ...exit }
    : { type: 'crashes', ...exit, isRepeated: true }
}

/** Returns the probe that failed in a container's run. Undefined if the run ended by itself. */
export function failedProbeOf(
  pod: Pod,
  run: ContainerStateTerminated | undefined,
  context: Context,
): ProbeFailure | undefined {
  const { failure, time = 0 } = context.failedProbes.get(keyOf(pod)) ?? {}
  return time < (context.timeOf(run?.startedAt) ?? 0) + seconds(1) ? undefined : failure
}

/** Forecasts a container's next restart. The kubelet's back-off starts when the last run ended. */
function nextTry(
  pod: Pod,
  { name, state, lastState }: ContainerStatus,
  context: Context,
): Forecast | undefined {
  const [, backOff = ''] = /^back-off (\S+) /.exec(state?.waiting?.message ?? '') ?? []
  const [delay, ended] = [parseDuration(backOff), context.timeOf(lastState?.terminated?.finishedAt)]
  const reportedEnd = delay === undefined || ended === undefined ? undefined : ended + delay
  const endMicros = reportedEnd ?? context.backOffEnds.get(keyOf(pod))?.get(name) ?? 0
  return endMicros > context.now ? { text: 'The next try is', endMicros } : undefined
}

function pendingTrouble(pod: Pod): PodTrouble | undefined {
  if (pod.spec?.nodeName) return undefined
  const [gate] = pod.spec?.schedulingGates ?? []
  if (gate) return { kind: 'pending', cause: { type: 'gated', gate: gate.name } }
  const condition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled')
  if (condition?.reason !== 'Unschedulable') return undefined
  // The scheduler is evicting other pods to make room for this one.
  if (pod.status?.nominatedNodeName) return undefined
  const reasons = readVerdict(condition.message ?? '').clause
  return { kind: 'pending', cause: { type: 'unschedulable', reasons } }
}

/** Returns a started container that isn't ready, and when it counts as failing its readiness probe. */
function unreadyOf(pod: Pod, context: Context): readonly [string, Micros] | undefined {
  for (const { name, state, started, ready } of pod.status?.containerStatuses ?? []) {
    if (ready || started === false || !state?.running) continue
    const probe = pod.spec.containers.find((container) => container.name === name)?.readinessProbe
    if (!probe) continue
    const { initialDelaySeconds = 0, periodSeconds = 10 } = probe
    const wait = Math.max(unreadyGracePeriod, seconds(2 * periodSeconds))
    return [
      name,
      (context.timeOf(state.running.startedAt) ?? 0) + seconds(initialDelaySeconds) + wait,
    ]
  }
  return undefined
}

function unreadyTrouble(pod: Pod, context: Context): PodTrouble | undefined {
  const [container, deadline = 0] = unreadyOf(pod, context) ?? []
  if (!container || context.now < deadline) return undefined
  return {
    kind: 'unready',
    cause: { type: 'probeFails', container, probe: 'readiness', detail: '' },
  }
}

/** Calls `check` with a pod once it counts as failing its readiness probe, unless it changes first. */
export function watchReadiness(pod: Pod, context: Context, check: (pod: Pod) => void): void {
  const timer = `unready ${keyOf(pod)}`
  const wait = (unreadyOf(pod, context)?.[1] ?? 0) - context.now
  if (wait <= 0) context.clearTimer(timer)
  else {
    context.setTimer(timer, wait, () => {
      if (context.index.pods.get(keyOf(pod)) === pod) check(pod)
    })
  }
}
