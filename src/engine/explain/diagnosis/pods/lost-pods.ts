// What becomes of a pod whose node is off, cut off or NotReady.

import type { Job } from '../../../api/generated/batch-v1'
import type { Pod, Taint } from '../../../api/generated/core-v1'
import { isReady, readyCondition } from '../../../api/machinery/conditions'
import { isReplacedWhileTerminating } from '../../../api/machinery/replacement'
import { controllerOf, keyOf } from '../../../api/object'
import { noExecuteTaints, toleratedSeconds } from '../../../api/workloads/toleration'
import type { Verdict, WaitType } from '../../../lab/diagnosis/diagnosis'
import type { Fate } from '../../../lab/diagnosis/workload-causes'
import { type Micros, seconds } from '../../../sim/time'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { notReadyWait, sendsHeartbeats } from '../machines/machines'
import { machineSource, stuck, waiting } from '../verdict'
import { evictionTime } from './eviction'
import { hasOtherNode } from './node-fit'

const unreachable: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }
const outOfService = 'node.kubernetes.io/out-of-service'
/** The node controller queues a NotReady Node for its taint within this time, unless it has stopped evicting. */
const taintTime = seconds(20)

/** What becomes of a lost pod, and what that waits for. Without a wait, the pod stays as it is. */
type Outcome = readonly [fate: Fate, wait?: WaitType, until?: Micros | undefined]

/** Explains one pod on a failed node, whose verdict is `trouble`. `podsVerdict` adds up the counts of several pods. */
export function lostPodVerdict(context: DiagnosisContext, pod: Pod, trouble: Verdict): Verdict {
  // The pod's machine is healthy, and some of its heartbeats still reach the slow control plane.
  if (trouble.cause?.type === 'slowControlPlane') return trouble
  const machine = pod.spec.nodeName ?? ''
  const [fate, wait, until] = outcomeOf(context, pod, trouble)
  const isRunning = context.machinery?.runs(pod) ?? true
  const hasHeartbeats = sendsHeartbeats(context, machine)
  const isDown = (name: string) =>
    isRunning && context.machinery?.process(machine, name)?.isRunning === false
  const lacksRuntime = hasHeartbeats && isDown('runtime')
  const lacksNode = isRunning && !context.objects.get('Node', machine)
  const cause = {
    type: 'podsLost',
    count: 1,
    wanted: 1,
    machines: [machine],
    isRunning,
    lacks: isDown('kubelet')
      ? 'kubelet'
      : lacksRuntime
        ? 'container runtime'
        : lacksNode
          ? 'Node'
          : undefined,
    hasHeartbeats,
    fate,
  } as const
  const source = trouble.source ?? machineSource(machine)
  const timer =
    wait === 'podEviction' ? context.timer(wait, keyOf(pod), 'tolerationSeconds') : undefined
  return wait ? { ...waiting(cause, wait, until, timer), source } : stuck(cause, source)
}

function outcomeOf(context: DiagnosisContext, pod: Pod, trouble: Verdict): Outcome {
  const name = pod.spec.nodeName ?? ''
  const node = context.node(name)
  const { api, controllers } = controlPlaneOf(context)
  const owner = controllerOf(pod)
  const isGone = context.machinery ? !context.machine(name) : !node
  if (context.machine(name)?.power === 'shutting-down') return ['stopping', 'shutdown']
  if (trouble.state === 'waiting' && !isGone) {
    // A kubelet gets its pods from the API.
    return api?.state === 'stuck' ? ['noControlPlane'] : ['returning', 'boot']
  }
  if (controllers?.state === 'stuck') return ['noControlPlane']
  if (!owner) return ['noController']
  const isReleased =
    trouble.state === 'waiting' ||
    !node ||
    node.spec?.taints?.some(({ key }) => key === outOfService)
  if (isReleased) return [owner.kind === 'DaemonSet' ? 'evicted' : 'replaced', 'controller']
  if (owner.kind === 'DaemonSet') return ['tied']
  if (!isReplacedWhileTerminating(pod, (key) => context.objects.get<Job>('Job', key))) {
    return ['unconfirmed']
  }
  const taints = noExecuteTaints(node)
  const tolerated = toleratedSeconds(taints[0] ? taints : [unreachable], pod.spec.tolerations)
  if (tolerated === Number.POSITIVE_INFINITY) return ['tolerated']
  if (!hasOtherNode(context, pod)) return ['noWorker']
  if (!isReady(node)) {
    const [fate, ...wait] = evictionOutcome(context, pod)
    const mayBeHeard = fate === 'replaced' && trouble.cause?.type === 'slowHeartbeats'
    return [mayBeHeard ? 'replacedUnlessHeard' : fate, ...wait]
  }
  const wait = notReadyWait(context, name)
  if (!wait) return ['stillHeard']
  return [wait.type === 'runtimeDown' ? 'unreported' : 'unnoticed', wait.type, wait.until]
}

function evictionOutcome(context: DiagnosisContext, pod: Pod): Outcome {
  const { machinery, now, epochMs } = context
  const name = pod.spec.nodeName ?? ''
  const node = context.node(name)
  const evictedAt = machinery
    ? context.deadline('podEviction', keyOf(pod))
    : context.ifAhead(evictionTime(node, pod, epochMs)?.at)
  if (evictedAt !== undefined) return ['replaced', 'podEviction', evictedAt]
  const taintedAt = context.deadline('nodeTaint', name)
  if (taintedAt !== undefined) return ['untainted', 'nodeTaint', taintedAt]
  const since = context.timeOf(readyCondition(node)?.lastTransitionTime)
  const isDue =
    !machinery ||
    noExecuteTaints(node).length > 0 ||
    controlPlaneOf(context).controllers ||
    now < Math.max(since, machinery.disturbedAt()) + taintTime
  return isDue ? ['replaced', 'controller'] : ['notEvicted']
}
