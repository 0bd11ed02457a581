// Why a machine's component doesn't work, from its own log or from the kubelet.

import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { ProcessFault } from '../../../lab/diagnosis/process-faults'
import { etcdErrorIn, lastErrorIn, shortenLine } from '../containers/log-lines'
import type { DiagnosisContext } from '../context'
import { machineSource, stuck, waiting } from '../verdict'
import { outlookOf } from './processes'
import { slowInControlPlane, slowSource } from './slow-machines'

const processTitles: { readonly [process: string]: string } = {
  runtime: 'the container runtime',
  kubelet: 'the kubelet',
  etcd: 'etcd',
  'kube-apiserver': 'the API server',
  'kube-controller-manager': 'the controller manager',
  'kube-scheduler': 'the scheduler',
  'kube-proxy': 'kube-proxy',
  'load-balancer': 'the load balancer',
}

const staticPods = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

/** Matches the probe failures that a running component has only if its flags and its probe don't match. */
const mismatch = /connection refused$|statuscode: 4\d\d$/
/** What the kubelet and the runtime put around an error. */
const wrappers = [
  /^\S+: couldn't parse as pod\((.*)\), please check config file$/s,
  /^.*unable to start container process: (?:error during container init: )?(.*?)(?:: unknown)?$/s,
  /^(?:Back-off pulling image .*?: \w+: )?(?:rpc error: .*? desc = )?(failed to pull and unpack image ".*?":) failed to resolve .*?(?:: \S+:)?( [^:]*)$/s,
]

/** Names the first process that doesn't run. `names` are in the order of their dependencies. */
export function processVerdict(
  context: DiagnosisContext,
  machine: string,
  names: readonly string[],
): Verdict | undefined {
  const name = names.find((one) => outlookOf(context, machine, one) !== 'running')
  if (name === undefined) return undefined
  const isReturning = outlookOf(context, machine, name) === 'returning'
  const fault = isReturning ? undefined : faultOf(context, machine, name)
  if (name === 'kube-apiserver' && !isReturning && (!fault || fault.type === 'noEtcd')) {
    // An API server fails its probes while its etcd member is down, or while that member or the leader is slow.
    const hasMember = context.machinery?.state.etcd.some((one) => one.machine === machine)
    const member = hasMember && processVerdict(context, machine, ['etcd'])
    if (member) return member
    const slow = !fault && slowInControlPlane(context)
    if (slow) return stuck({ type: 'slowApiServer', machine, ...slow }, slowSource(slow))
  }
  const process = processTitles[name]!
  const cause = { type: 'processDown', machine, process, isReturning, fault } as const
  const source = machineSource(machine)
  return isReturning ? { ...waiting(cause, 'boot'), source } : stuck(cause, source)
}

/** Returns why a process doesn't run, such as an invalid manifest. Undefined if it was only stopped. */
function faultOf(
  { machinery }: DiagnosisContext,
  machine: string,
  name: string,
): ProcessFault | undefined {
  const block = machinery?.blockedUnit(machine, name)
  if (block) return { type: block }
  const obstacle = machinery?.staticPod(machine, name)?.obstacle
  if (obstacle?.type === 'invalidManifest') return { ...obstacle, error: unwrap(obstacle.error) }
  if (obstacle?.type === 'notStarted') return { ...obstacle, message: unwrap(obstacle.message) }
  if (obstacle) return obstacle
  const process = machinery?.process(machine, name)
  const log = process?.logTail()
  const etcdError = name === 'kube-apiserver' && etcdErrorIn(log)
  if (etcdError) return { type: 'noEtcd', ...etcdError }
  const logLine = process?.hasFailed && lastErrorIn(log)
  return logLine ? { type: 'exited', logLine } : undefined
}

function unwrap(message: string): string {
  const parts = wrappers.map((wrapper) => wrapper.exec(message)).find(Boolean)
  return shortenLine(parts?.slice(1).join('') ?? message)
}

/** Names a master's first component that runs, but can never pass a probe. */
export function probeVerdict(
  context: DiagnosisContext,
  machine: string,
  names: readonly string[] = staticPods,
): Verdict | undefined {
  if (context.machine(machine)?.role !== 'master') return undefined
  for (const name of names) {
    const message = context.machinery?.staticPod(machine, name)?.probeFailure ?? ''
    if (!mismatch.test(message) || outlookOf(context, machine, name) !== 'running') continue
    const fault = { type: 'probeFails', message: shortenLine(message) } as const
    const down = { machine, process: processTitles[name]!, isReturning: false, fault }
    return stuck({ type: 'processDown', ...down }, machineSource(machine))
  }
  return undefined
}
