// Why the pods on a node get no network. The cause is reported once, for the machine, and its pods inherit it.

import type { Pod } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { controllerOf } from '../../../api/object'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { wordsOf } from '../../../lab/diagnosis/causes'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { isNetworkFailure, setUpFailureOf, setUpTime } from '../pods/set-up-failures'
import { machineSource, stuck } from '../verdict'

const cniConfigPath = /^\/etc\/cni\b/

/** Returns the node's pod of a network plugin's DaemonSet, such as flannel's. Undefined if it has none. */
const agentOn = ({ objects }: DiagnosisContext, machine: string): Pod | undefined =>
  objects
    .podsOn(machine)
    .find(
      (pod) =>
        isPodActive(pod) &&
        controllerOf(pod)?.kind === 'DaemonSet' &&
        pod.spec.volumes?.some(({ hostPath }) => cniConfigPath.test(hostPath?.path ?? '')),
    )

/** Undefined unless the node's network plugin has a pod that is stuck for a reason of its own. */
export function networkAgentVerdict(
  context: DiagnosisContext,
  machine: string,
): Verdict | undefined {
  const pod = agentOn(context, machine)
  if (!pod) return undefined
  const { state, cause, message } = context.verdictOf(pod)
  if (state !== 'stuck' || !cause || cause.type === 'podsLost') return undefined
  const agent = controllerOf(pod)?.name
  const [, reason] = wordsOf(cause)
  return stuck({ type: 'networkFails', machine, agent, reason }, machineSource(machine), message)
}

/** Undefined unless a pod on the node waits for its network, and further tries won't help. */
export const podNetworkVerdict = (context: DiagnosisContext, id: string): Verdict | undefined =>
  context.once(findNetworkTrouble, id)

function findNetworkTrouble(context: DiagnosisContext, machine: string): Verdict | undefined {
  const failures = context.objects
    .podsOn(machine)
    .filter((pod) => pod.status?.phase === 'Pending' && isPodActive(pod))
    .flatMap((pod) => setUpFailureOf(context, pod) ?? [])
    .filter(isNetworkFailure)
  if (failures.length === 0) return undefined
  const broken = networkAgentVerdict(context, machine)
  if (broken) return broken
  // A plugin that is starting, or has only just started, may remove the cause.
  const agent = agentOn(context, machine)
  if (agent && context.verdictOf(agent).state !== 'ok') return undefined
  const readyAt = context.timeOf(readyCondition(agent)?.lastTransitionTime)
  if (context.now < readyAt + setUpTime) return undefined
  const lasting = failures.find(({ isFresh }) => !isFresh)
  if (!lasting) return undefined
  const [, reason] = wordsOf({ type: 'cannotStart', message: lasting.reason })
  return stuck({ type: 'networkFails', machine, reason }, machineSource(machine), lasting.message)
}
