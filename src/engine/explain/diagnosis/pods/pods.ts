import type { Pod } from '../../../api/generated/core-v1'
import { hasCondition, isReady } from '../../../api/machinery/conditions'
import { keyOf } from '../../../api/object'
import { crashLoopExit } from '../../../api/workloads/container-restart'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import { traitsOf } from '../../../lab/diagnosis/causes'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { seconds } from '../../../sim/time'
import {
  type PodContainer,
  podContainers,
  silenceTime,
  statedDelay,
} from '../containers/containers'
import { crashVerdict, failureVerdict, recurringVerdict } from '../containers/crashes'
import { failureLineOf } from '../containers/log-lines'
import { initVerdict, unreadyVerdict } from '../containers/probes'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { nodeTrouble } from '../machines/machines'
import { volumeVerdict } from '../storage/claims'
import { ok, stuck, waiting, worst } from '../verdict'
import { heldVerdict } from './finalizers'
import { lostPodVerdict } from './lost-pods'
import { pendingPodVerdict } from './pending-pods'
import { creationVerdict, referenceVerdict, setUpVerdict, startWait } from './starting-pods'

export interface PodFinding {
  readonly pod: Pod
  /** Which of its workload's counts includes the pod. A ready pod can still be `stuck`, if it keeps being killed. */
  readonly standing: 'ready' | 'starting' | 'lost'
  readonly verdict: Verdict
}

export function examinePod(context: DiagnosisContext, pod: Pod): PodFinding {
  const { nodeName } = pod.spec
  const trouble = nodeName ? nodeTrouble(context, nodeName) : undefined
  const runs = isReady(pod) && (context.machinery?.runs(pod) ?? true)
  const isSound = runs && !trouble && !pod.metadata.deletionTimestamp
  const hasRestarted = pod.status?.containerStatuses?.some(({ restartCount }) => restartCount > 0)
  // This is the fast path, which nearly all pods of a large cluster take.
  if (isSound && !hasRestarted) return { pod, standing: 'ready', verdict: ok }
  return context.once(examineClosely, pod)
}

function examineClosely(context: DiagnosisContext, pod: Pod): PodFinding {
  const { nodeName } = pod.spec
  const found = (standing: PodFinding['standing'], verdict: Verdict): PodFinding => ({
    pod,
    standing,
    verdict: verdict.state === 'ok' || verdict.via ? verdict : { ...verdict, pod: keyOf(pod) },
  })
  if (isPodTerminal(pod)) return found('starting', endedVerdict(context, pod))
  const trouble = nodeName ? nodeTrouble(context, nodeName) : undefined
  const runs = isReady(pod) && (context.machinery?.runs(pod) ?? true)
  const isOrphan = !!nodeName && !context.node(nodeName) && !context.machine(nodeName)
  if (isOrphan && !pod.status?.startTime && context.isListed('Node')) {
    const source = context.podSource(pod, ['spec', 'nodeName'])
    return found('starting', stuck({ type: 'missingObject', kind: 'Node', name: nodeName }, source))
  }
  // A kubelet that restarts leaves its containers running.
  const isSpared = runs && trouble?.wait?.type === 'boot'
  if (trouble && !isSpared)
    return found('lost', lastingVerdict(context, pod) ?? lostPodVerdict(context, pod, trouble))
  if (pod.metadata.deletionTimestamp) return found('starting', stoppingVerdict(context, pod))
  if (runs) {
    const recurring = podContainers(pod).map((one) => !one.isInit && recurringVerdict(context, one))
    return found('ready', worst(recurring) ?? ok)
  }
  const own = nodeName ? boundVerdict(context, pod) : unboundVerdict(context, pod)
  // Without the API, a pod's progress isn't reported, and no Service learns of it.
  const { api } = controlPlaneOf(context)
  return found('starting', nodeName && api && own.state !== 'stuck' ? api : own)
}

/** Finds a mistake that would keep a lost pod from running on any machine. */
function lastingVerdict(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  if (pod.metadata.deletionTimestamp) return undefined
  const verdicts = podContainers(pod).map((container) => {
    const { spec, path, status } = container
    const { image = '', imagePullPolicy } = spec
    if (status && crashLoopExit(pod, status)) {
      const verdict = crashVerdict(context, container)
      return traitsOf(verdict.cause).followsPod ? verdict : undefined
    }
    const reported = creationVerdict(context, container)
    if (reported || status?.imageID || imagePullPolicy === 'Never') return reported
    // The machine failed before its kubelet could report the pull.
    const problem = context.machinery?.imageProblem(image)
    return (
      problem &&
      stuck({ type: 'image', image, problem }, context.podSource(pod, [...path, 'image']))
    )
  })
  return [
    ...verdicts,
    pod.status?.phase === 'Pending' ? referenceVerdict(context, pod) : undefined,
  ].find((verdict) => verdict?.state === 'stuck' && verdict.source?.type === 'object')
}

function unboundVerdict(context: DiagnosisContext, pod: Pod): Verdict {
  const before = referenceVerdict(context, pod) ?? volumeVerdict(context, pod)
  return before ?? pendingPodVerdict(context, pod)
}

function boundVerdict(context: DiagnosisContext, pod: Pod): Verdict {
  const containers = podContainers(pod)
  return (
    worst([
      ...containers.map((container) => containerVerdict(context, container)),
      referenceVerdict(context, pod),
      volumeVerdict(context, pod) ?? setUpVerdict(context, pod),
    ]) ??
    partlyEndedVerdict(context, containers) ??
    gateVerdict(context, pod) ??
    startWait(context, pod)
  )
}

/** Undefined if the container is ready, has done its work, or has yet to be started. */
function containerVerdict(context: DiagnosisContext, container: PodContainer): Verdict | undefined {
  const { pod, status, isInit } = container
  const { running, terminated, waiting: reason } = status?.state ?? {}
  if (terminated) {
    const isDone = terminated.exitCode === 0 && (isInit || pod.spec.restartPolicy !== 'Always')
    if (isInit || pod.spec.restartPolicy === 'Always')
      return isDone ? undefined : crashVerdict(context, container)
    const isFinal = isDone || pod.spec.restartPolicy === 'Never'
    return isFinal ? failureVerdict(context, container) : crashVerdict(context, container)
  }
  if (reason?.reason === 'CrashLoopBackOff') return crashVerdict(context, container)
  if (!running) return creationVerdict(context, container)
  const recurring = recurringVerdict(context, container)
  if (recurring) return recurring
  if (isInit) return initVerdict(context, container)
  return status?.ready ? undefined : unreadyVerdict(context, container)
}

/** Explains a pod of which one container has ended for good, while another runs on. */
function partlyEndedVerdict(
  context: DiagnosisContext,
  containers: readonly PodContainer[],
): Verdict | undefined {
  const regular = containers.filter(({ path }) => path[1] === 'containers')
  const ended = regular.find(({ status }) => status?.state?.terminated)
  const running = regular.find(({ status }) => status?.state?.running)
  if (!ended || !running) return undefined
  const { pod, spec, path } = running
  const endedAt = context.timeOf(ended.status?.state?.terminated?.finishedAt)
  const cause = { type: 'jobKeepsRunning', container: spec.name, other: ended.spec.name } as const
  const isLate = context.now > endedAt + statedDelay(pod, [spec]) + silenceTime
  // Only a server is known never to end.
  const isServer = (context.machinery?.openPorts(pod) ?? spec.ports ?? []).length > 0
  return isLate && isServer ? stuck(cause, context.podSource(pod, path)) : ok
}

function gateVerdict(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const gate = pod.spec.readinessGates?.find(
    ({ conditionType }) => !hasCondition(pod, conditionType),
  )
  if (!gate || !hasCondition(pod, 'ContainersReady')) return undefined
  const cause = { type: 'readinessGate', condition: gate.conditionType } as const
  const isLate = context.now > context.timeOf(pod.status.startTime) + silenceTime
  return isLate
    ? stuck(cause, context.podSource(pod, ['spec', 'readinessGates']))
    : waiting(cause, 'start')
}

function stoppingVerdict(context: DiagnosisContext, pod: Pod): Verdict {
  const held = heldVerdict(context, pod)
  if (held) return held
  const { name, deletionTimestamp } = pod.metadata
  const end = context.timeOf(deletionTimestamp)
  const runs = pod.status?.containerStatuses?.some(({ state }) => state?.running)
  // After a fault, a kubelet's watch can lag, and the grace period begins when it sees the deletion.
  const isLagging = Number.isFinite(context.machinery?.disturbedAt())
  const stop = context.latestEvent(pod, ({ message = '' }) => message.startsWith('Stopping'))
  const seenEnd =
    stop && context.occurredAt(stop) + seconds(pod.metadata.deletionGracePeriodSeconds ?? 0)
  const until = runs ? context.ifAhead(isLagging ? seenEnd : end) : undefined
  const timer = context.machinery?.stopTimer(pod)
  return (
    controlPlaneOf(context).api ??
    waiting({ type: 'stopping', pod: name }, 'gracePeriod', until, timer)
  )
}

/** Explains a pod that has succeeded or failed, and that the kubelet won't start again. */
function endedVerdict(context: DiagnosisContext, pod: Pod): Verdict {
  if (pod.metadata.deletionTimestamp && pod.metadata.finalizers)
    return stoppingVerdict(context, pod)
  if (pod.status.phase === 'Succeeded') return ok
  const containers = podContainers(pod)
  const known = pod.status.reason
    ? undefined
    : worst(containers.map((one) => failureVerdict(context, one)))
  const exitCode = containers.map(({ status }) => status?.state?.terminated?.exitCode).find(Boolean)
  const message = pod.status.message ?? pod.status.reason ?? `exit code ${exitCode}`
  return (
    known ??
    stuck(
      { type: 'podFailed', pod: pod.metadata.name, message, logLine: failureLineOf(context, pod) },
      undefined,
      pod.status.message,
    )
  )
}
