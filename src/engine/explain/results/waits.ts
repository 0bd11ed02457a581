// What an entry of the diagnosis waits for, with the component and the setting that make it wait.

import type { Deployment } from '../../api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { Node, Pod } from '../../api/generated/core-v1'
import { findCondition, isReady } from '../../api/machinery/conditions'
import type { KubeObject } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { type CauseWait, waitingForMachines } from '../../lab/diagnosis/cause-row'
import { type Cause, causeWaitOf } from '../../lab/diagnosis/causes'
import type { Entry } from '../../lab/diagnosis/diagnosis'
import type { PhaseName } from '../../lab/diagnosis/phases'
import type { NamedWait } from '../../lab/explanations/result'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { Micros } from '../../sim/time'
import { podContainers } from '../diagnosis/containers/containers'
import type { Facts } from '../diagnosis/facts'
import { workloadOf } from '../effects/cause-search'

export interface PhaseWait extends NamedWait {
  readonly phase: PhaseName
  /** The names that follow the phase in its timeline label, such as `worker-1` in `waiting for worker-1`. */
  readonly subjects?: readonly string[]
  /** When the setting's timer runs out. Undefined if it has no fixed length. */
  readonly at?: Micros | undefined
}

const waitsOf =
  (owner: string) =>
  (phase: PhaseWait['phase'], purpose: string, setting?: string): PhaseWait => ({
    phase,
    owner,
    purpose,
    setting,
  })
export const clusterWait = waitsOf('Kubernetes')
const autoscalerWait = waitsOf('the autoscaler')
const kubeletWait = waitsOf('the kubelet')

const heartbeats = clusterWait('unnoticed', 'for heartbeats', 'node-monitor-grace-period')
const runtime = kubeletWait('unnoticed', 'for the container runtime')
const boot = clusterWait('starting', 'for a machine to be ready')
const shutdown = clusterWait('stopping', 'for the shutdown')

const field = (name: string, value: number | undefined) =>
  Number.isFinite(value) ? `${name}: ${value}` : name

/** Returns a diagnosis entry's API object. Undefined if the entry has none, or if it has been deleted. */
export const objectOf = <T extends KubeObject>(
  { object }: Entry,
  { objects }: Facts,
): T | undefined => object && objects.get<T>(object.kind, `${object.namespace}/${object.name}`)

/** Returns an init container that has begun, and holds up a pod of a workload. Undefined if none does. */
export function openInitContainer(entry: Entry, facts: Facts): string | undefined {
  const workload = entry.counts?.starting ? objectOf(entry, facts) : undefined
  return (workload ? facts.objects.podsOf(workload) : [])
    .filter((pod) => pod.spec.initContainers && pod.status.phase === 'Pending' && isPodActive(pod))
    .flatMap(podContainers)
    .find(
      ({ isInit, status }) =>
        isInit && !status?.ready && (status?.state?.running || status?.restartCount),
    )?.spec.name
}

/** Returns what a diagnosis entry that isn't `ok` waits for. A stuck entry waits for a repair by the user. */
export function waitOf(entry: Entry, facts: Facts): PhaseWait {
  const pod = facts.objects.get<Pod>('Pod', entry.pod ?? '')
  const { type, timer, until } = entry.wait ?? {}
  // Name the add-on instead of its probe delay, which the user would take for a probe of their own app.
  if (type === 'probeDelay' && pod && isSystemNamespace(pod.metadata.namespace))
    return clusterWait('starting', `for ${workloadOf(pod).name} to start`)
  const found = purposeOf(entry, facts, pod)
  return timer ? { ...found, ...timer } : { at: until, ...found }
}

function purposeOf(entry: Entry, facts: Facts, pod: Pod | undefined): PhaseWait {
  const { type, state, cause, wait, counts } = entry
  if (cause?.type === 'podsLost')
    return lostPodsWait({ ...entry, cause }, facts.objects.get('Node', pod?.spec.nodeName ?? ''))
  const phase = counts?.old ? 'updating' : 'starting'
  const stated = causeWaitOf(cause)
  if (wait?.type === 'detach' && stated)
    return { ...statedWait(stated, phase), purpose: "for a volume's forced detach" }
  if (stated?.phase) return statedWait(stated, phase)
  if (type === 'control-plane') return clusterWait('API unreachable', 'for the API')
  const timer = timerWait(entry, facts)
  if (timer) return timer
  const init = openInitContainer(entry, facts)
  if (init) return kubeletWait('initializing', `for init container ${init}`)
  if (stated) return statedWait(stated, phase)
  if (state === 'stuck') {
    if (type === 'service' && cause && 'machine' in cause) return machinesWait([cause.machine])
    const isPending = pod && !pod.spec.nodeName
    return isPending
      ? clusterWait('Pending', 'for a node that fits')
      : clusterWait('stuck', 'for a repair')
  }
  if (wait?.type === 'boot') return { ...boot, phase }
  if (wait?.type === 'pull') return kubeletWait(phase, 'for image pulls')
  if (wait?.type === 'backOff') return clusterWait(phase, 'for its next try')
  if (cause?.type === 'notListeningYet') return { phase, purpose: 'for the app to listen' }
  if (type === 'service') return { ...lateRequests, phase }
  return clusterWait(
    phase,
    wait?.type === 'controller' ? 'for its controllers' : 'for pods to start',
  )
}

/** Fills in the defaults of the wait that a cause defines. `phase` is used if that wait has none. */
const statedWait = (stated: CauseWait, phase: PhaseName): PhaseWait => ({
  owner: 'Kubernetes',
  phase,
  ...stated,
})

const machinesWait = (machines: readonly string[]) =>
  statedWait(waitingForMachines(machines), 'waiting for')

function lostPodsWait(
  { cause, wait, counts }: Entry & { readonly cause: Extract<Cause, { type: 'podsLost' }> },
  node: Node | undefined,
): PhaseWait {
  if (cause.fate === 'stopping') return shutdown
  if (cause.fate === 'returning') return boot
  if (cause.hasHeartbeats && isReady(node)) return runtime
  if (counts?.reportedReady && !cause.hasHeartbeats)
    return cause.fate === 'stillHeard' || !node ? machinesWait(cause.machines) : heartbeats
  const isTolerated = wait?.type === 'podEviction'
  return {
    ...machinesWait(cause.machines),
    ...(isTolerated && { purpose: "for the node's return" }),
  }
}

/** Undefined unless a component's timer holds up the entry. */
function timerWait(entry: Entry, facts: Facts): PhaseWait | undefined {
  const { type, wait, object } = entry
  const isJob = object?.kind === 'Job' && entry.counts?.wanted
  if (isJob && facts.machinery?.jobRetryAt(`${object.namespace}/${object.name}`))
    return waitsOf('the Job')('back-off', 'in back-off')
  if (wait && type === 'autoscaler') return rescaleWait(entry, objectOf(entry, facts))
  switch (wait?.type) {
    case 'nodeNotReady':
      return heartbeats
    case 'runtimeDown':
      return runtime
    case 'shutdown':
      return shutdown
    case 'gracePeriod':
      return containerStop
    case 'controller': {
      const workload = objectOf<Deployment>(entry, facts)
      const pods =
        workload?.spec.strategy?.type === 'Recreate' ? facts.objects.podsOf(workload) : []
      const old = pods.find(({ metadata }) => metadata.deletionTimestamp)
      return old && { ...containerStop, ...facts.machinery?.stopTimer(old) }
    }
    case 'schedule':
      return clusterWait('scheduled', 'for the schedule')
  }
  // A container's first restart has no delay.
  return wait?.type === 'backOff' && wait.until ? clusterWait('back-off', 'in back-off') : undefined
}

export const lateRequests: NamedWait = { purpose: 'for requests to get through' }

export const containerStop = kubeletWait('stopping', 'for containers to exit')

export const measurements = autoscalerWait('autoscaling', 'for its periodic checks')

function rescaleWait({ cause }: Entry, autoscaler: HorizontalPodAutoscaler | undefined): PhaseWait {
  if (cause?.type !== 'rescaling' || !autoscaler) return measurements
  if (!findCondition(autoscaler, 'AbleToScale')?.reason?.endsWith('Stabilized'))
    return autoscalerWait('autoscaling', 'between its steps')
  const rules = autoscaler.spec.behavior?.[cause.to < cause.from ? 'scaleDown' : 'scaleUp']
  const setting = field('stabilizationWindowSeconds', rules?.stabilizationWindowSeconds)
  return autoscalerWait('autoscaling', 'in its stabilization window', setting)
}
