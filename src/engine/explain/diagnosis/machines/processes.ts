// Whether a machine's component runs, is on its way back, or stays down.

import { seconds } from '../../../sim/time'
import { etcdErrorIn } from '../containers/log-lines'
import type { DiagnosisContext } from '../context'

export type ProcessOutlook = 'running' | 'returning' | 'down'

/** All of a machine's components have started this long after its boot. */
const bootTime = seconds(45)
/** Components may still fail this long after a fault or a repair, because others aren't back yet. */
const settleTime = seconds(30)
/** A process that fails within this time has failed to start. */
const startupTime = seconds(30)
/** Except for a kubelet without a runtime, only a wrong configuration makes a component exit so soon. */
const refusalTime = seconds(2)
/** The kubelet replaces a static pod's container this soon, unless it backs off. */
const restartTime = seconds(5)

/** Whether a machine has power, or is going to get it without the user. */
export function willHavePower(context: DiagnosisContext, id: string): boolean {
  const { power, role } = context.machine(id) ?? {}
  const isRepaired = context.machinery?.repairsMasters === true && role === 'master'
  return power === 'on' || power === 'booting' || isRepaired
}

export function outlookOf(context: DiagnosisContext, id: string, name: string): ProcessOutlook {
  const { machinery, now } = context
  const machine = context.machine(id)
  if (!machine || !machinery) return 'down'
  if (machine.power !== 'on') return willHavePower(context, id) ? 'returning' : 'down'
  const process = machinery.process(id, name)
  if (process?.isRunning) return 'running'
  if (machinery.blockedUnit(id, name)) return 'down'
  const staticPod = machinery.staticPod(id, name)
  const isBooting = now < machine.since + bootTime && !machine.isReset
  // kubeadm writes the manifests of a new master only after its boot.
  if (staticPod?.obstacle && (process || !isBooting)) return 'down'
  if (staticPod?.isNew) return 'returning'
  if (!process) return isBooting ? 'returning' : 'down'
  const { startedAt, endedAt, hasFailed, willRestart } = process
  const settledAt = () => Math.max(machine.since, machinery.disturbedAt()) + settleTime
  const etcdStartedAt = machinery.process(id, 'etcd')?.startedAt ?? Number.NEGATIVE_INFINITY
  const hasEtcdError = name === 'kube-apiserver' && etcdErrorIn(process.logTail()) !== undefined
  // An API server that is still connecting to etcd.
  if (endedAt === undefined) {
    const isStarting = now < startedAt + restartTime && !hasEtcdError
    const isSettling = now < Math.max(settledAt(), etcdStartedAt + settleTime)
    return isStarting || isSettling ? 'returning' : 'down'
  }
  const isRefused = hasEtcdError
    ? etcdStartedAt < startedAt
    : name !== 'kubelet' && endedAt < startedAt + refusalTime
  const failsToStart =
    hasFailed && (isRefused || (endedAt < startedAt + startupTime && startedAt > settledAt()))
  const isInPod = name !== 'kubelet' && name !== 'runtime'
  const isRemoved =
    name === 'kube-proxy' && !context.objects.get('DaemonSet', 'kube-system/kube-proxy')
  const isDue = willRestart || (isInPod && !isRemoved && now < endedAt + restartTime)
  return !failsToStart && isDue ? 'returning' : 'down'
}
