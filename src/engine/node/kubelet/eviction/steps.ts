// Adds the eviction manager's decisions to the cause record.
import type { Pod } from '../../../api/generated/core-v1'
import { type EvictionDetail, type PressureDetail, stepObject } from '../../../client/causes'
import { explain, formatSeconds } from '../../../client/decisions'
import { type EventCause, unknownCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import type { Micros } from '../../../sim/time'
import { containerStartKey } from '../../runtime/cri'
import type { PodUsage } from '../pod-usage'
import type { StorageViolation } from './local-storage'
import {
  type PressureCondition,
  resourceOf,
  type SignalObservation,
  type StarvedResource,
} from './pressure'
import type { EvictionCandidate, Standing } from './ranking'

const resourceNames = { memory: 'memory', 'ephemeral-storage': 'disk space' }

function formatSize(bytes: number): string {
  const mebibytes = bytes / 2 ** 20
  if (mebibytes >= 10_240) return `${Number((mebibytes / 1_024).toFixed(1))} GiB`
  return mebibytes >= 1 ? `${Math.round(mebibytes)} MiB` : `${Math.round(bytes / 1_024)} KiB`
}

/** Returns the start of a pod's largest container as a cause. */
export function startCause(
  { causes }: ProcessEnv,
  usage: PodUsage | undefined,
  resource: StarvedResource,
): EventCause {
  const field = resource === 'memory' ? 'workingSetBytes' : 'rootfsBytes'
  const [largest] = [...(usage?.containers ?? [])].sort((a, b) => b[field] - a[field])
  return largest ? causes.find(containerStartKey(largest.id)) : unknownCause
}

function addNodeStep(
  env: ProcessEnv,
  node: string,
  because: EventCause,
  step: { verb: string; text: string; detail: object },
): EventCause {
  const object = { kind: 'Node', namespace: '', name: node }
  const action = { actor: 'kubelet', machine: env.self.machine, object, ...step }
  return env.causes.within(because, () => env.causes.add(action))
}

export function recordPressure(
  env: ProcessEnv,
  node: string,
  { threshold, availableBytes, thresholdBytes }: SignalObservation,
  because: EventCause,
): EventCause {
  const { signal } = threshold
  const available = `${formatSize(availableBytes)} of available ${resourceNames[resourceOf(signal)]}`
  const text = `measured ${available}, below the eviction threshold of ${formatSize(thresholdBytes)}`
  const detail: PressureDetail = { signal, availableBytes, thresholdBytes }
  return addNodeStep(env, node, because, { verb: 'pressure', text, detail })
}

export function recordPressureEnd(
  env: ProcessEnv,
  node: string,
  { condition, period }: { condition: PressureCondition; period: Micros },
  because: EventCause,
): EventCause {
  const resource = condition === 'MemoryPressure' ? 'memory' : 'disk space'
  const text = `measured enough available ${resource} for ${formatSeconds(period)}`
  return addNodeStep(env, node, because, { verb: 'pressureEnd', text, detail: { condition } })
}

function addEvictionStep(
  env: ProcessEnv,
  pod: Pod,
  because: EventCause,
  detail: EvictionDetail,
): EventCause {
  const object = stepObject('Pod', pod)
  const text = `evicted pod ${pod.metadata.name}`
  const action = {
    actor: 'kubelet',
    machine: env.self.machine,
    verb: 'evictPod',
    object,
    text,
    detail,
  }
  return env.causes.within(because, () => env.causes.add(action))
}

export function recordEviction(
  env: ProcessEnv,
  victim: EvictionCandidate & Standing,
  resource: StarvedResource,
  pressure: EventCause,
): EventCause {
  const { pod, usage, usedBytes, requestBytes, priority } = victim
  const use = `${formatSize(usedBytes)} of ${resourceNames[resource]}`
  const request = requestBytes > 0 ? `a request of ${formatSize(requestBytes)}` : 'no request'
  const standing = usage
    ? `used ${use} with ${request} and priority ${priority}`
    : "wasn't running yet"
  const because = explain(`ranked pod ${pod.metadata.name} first, which ${standing}`, pressure)
  return addEvictionStep(env, pod, because, { resource, usedBytes, requestBytes })
}

export function recordViolation(
  env: ProcessEnv,
  { pod, usage }: EvictionCandidate,
  { usedBytes, limitBytes }: StorageViolation,
): EventCause {
  const resource = 'ephemeral-storage'
  const saw = `measured ${formatSize(usedBytes)} of disk space against a limit of ${formatSize(limitBytes)}`
  const because = explain(saw, startCause(env, usage, resource))
  return addEvictionStep(env, pod, because, { resource, usedBytes, limitBytes })
}
