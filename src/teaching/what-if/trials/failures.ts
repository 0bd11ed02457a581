// Finds where each failed visit broke, from its hops and the state of the pods at that time. A
// diagnosis at the trial's end no longer shows that.
import type { Service } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { splitKey } from '#engine/api/object'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import { hopText } from '#engine/lab/traffic/hop-text'
import { brokenHopOf, type Hop, hopsOfCall } from '#engine/lab/traffic/hops'
import { type Micros, seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import type { TestedWorkload, WorkloadId } from '../report'
import type { AppObjects } from './app-objects'
import type { OutageLog } from './outages'
import type { PodHistory, PodRecord } from './pod-history'

/**
 * How visits failed at a workload. `no pod`: none of its pods served. `dead pod`: a request went to a pod
 * on a machine without power. `starting` and `stopping`: it went to a pod that didn't listen.
 * `unready`: it went to a pod that wasn't ready, because of `publishNotReadyAddresses`.
 */
type Symptom = 'no pod' | 'dead pod' | 'starting' | 'stopping' | 'unready'

/** Has a symptom, or else a sentence. The workload is undefined if the visit reached no pod. */
interface Failure {
  readonly workload?: WorkloadId | undefined
  readonly symptom?: Symptom
  readonly text?: string
}

export interface FailureGroup extends Failure {
  /** When each failed visit began, from the fault. */
  readonly times: Micros[]
}

const dnsService = 'kube-system/kube-dns'
/** Rules, proxies and cached DNS responses follow the pods within this time. */
const lagMax = seconds(45)

export class FailureLog {
  readonly #objects: AppObjects
  readonly #pods: PodHistory
  readonly #outages: OutageLog
  readonly #required: readonly TestedWorkload[]
  readonly #all: (Failure & { readonly at: Micros })[] = []

  constructor(objects: AppObjects, pods: PodHistory, outages: OutageLog) {
    this.#objects = objects
    this.#pods = pods
    this.#outages = outages
    this.#required = outages.workloads.filter(({ use }) => use === 'required')
  }

  /** A workload that was down explains each failure without a symptom of its own. */
  summarize(): readonly FailureGroup[] {
    const explained = this.#all.map((failure): typeof failure => {
      const { symptom, at } = failure
      const down =
        !symptom && this.#required.find(({ id }) => this.#outages.wasDown(id, at, lagMax))
      return down ? { workload: down.id, symptom: 'no pod', at } : failure
    })
    const groups = groupBy(explained, ({ workload, symptom }) => `${workload} ${symptom}`)
    return [...groups.values()].map((all) => ({ ...all[0], times: all.map(({ at }) => at) }))
  }

  /** `at` is the time from the fault to the beginning of the visit. */
  add(response: TrafficResponse, at: Micros): void {
    const isStale = at - this.#outages.troubleAt > lagMax
    const found =
      this.#findUnready(response) ?? (isStale ? this.#describe(response) : this.#locate(response))
    this.#all.push({ ...found, at })
  }

  /** Undefined unless the request went to an unready pod, although another one served. */
  #findUnready({ hops = [] }: TrafficResponse): Failure | undefined {
    const failed = brokenHopOf(hops)
    if (!failed) return undefined
    const own = hopsOfCall(hops, hops.indexOf(failed))
    const service = this.#calledService(own)
    if (!service?.spec.publishNotReadyAddresses || this.#namedPod(own)) return undefined
    const pods = this.#pods
    const behind = this.#podsOf(service)
    const server = failed.type === 'server' && pods.find(failed.pod)
    const unready = behind.find(
      (one) => !one.isGone && !isReady(one.pod) && (server ? one === server : pods.isDead(one)),
    )
    const hasOther = behind.some((one) => pods.isServing(one))
    return unready && hasOther ? { workload: unready.workload, symptom: 'unready' } : undefined
  }

  /** Describes a failure that no pod's state explains. Its workload is the last one that it reached. */
  #describe({ hops = [], error, status }: TrafficResponse): Failure {
    const failed = brokenHopOf(hops)
    const path = failed ? [...hopsOfCall(hops, hops.indexOf(failed)), failed] : hops
    const workload = path
      .map((hop) => ('pod' in hop ? this.#pods.find(hop.pod)?.workload : undefined))
      .findLast(Boolean)
    const text = failed ? hopText(failed) : `The response was ${error ?? `the status ${status}`}.`
    return { workload, text: entryText(hops) ?? text }
  }

  #podsOf(service: Service | undefined): readonly PodRecord[] {
    return service ? this.#pods.all.filter(({ pod }) => serviceSelects(service, pod.metadata)) : []
  }

  #locate(response: TrafficResponse): Failure {
    const pods = this.#pods
    const { hops = [] } = response
    const failed = brokenHopOf(hops)
    if (!failed || !('fault' in failed)) return this.#describe(response)
    const named = this.#namedPod(hopsOfCall(hops, hops.indexOf(failed)))
    if (named) {
      const text = `A call names the pod ${named.pod.metadata.name}, so no other pod can take its place.`
      return { workload: named.workload, text }
    }
    // A visitor can give up while a server still waits for another, so the last choice counts then.
    const isWaiting = failed.type === 'server' && failed.fault === 'silent'
    const own = isWaiting ? hops : [...hopsOfCall(hops, hops.indexOf(failed)), failed]
    const choices = own.filter((hop) => hop.type === 'service')
    const dead = choices
      .map(({ chosen }) => pods.find(chosen))
      .findLast((one) => one && pods.isDead(one))
    const server = failed.type === 'server' ? failed.pod : undefined
    const target = dead ?? pods.find(server) ?? pods.find(choices.at(-1)?.chosen)
    if (isWaiting && !dead && !target?.deletion) return this.#describe(response)
    const symptom = target && this.#symptomAt(target, failed)
    if (target && symptom) return { workload: target.workload, symptom }

    // No Service chose this address, so it came from DNS.
    const cached = failed.type === 'route' && choices.length === 0 && failed.address
    const gone = pods.all.findLast(({ address, deletion }) => deletion && address === cached)
    if (gone && !this.#outages.byWorkload.has(gone.workload)) {
      const text = "Its Service is headless, and DNS caches still have the old pod's address."
      return { workload: gone.workload, text }
    }

    const behind = this.#podsOf(this.#serviceOf(failed, own))
    const lost = behind.findLast((one) => pods.isDead(one) || one.deletion)
    if (lost && !behind.some((one) => pods.isServing(one))) {
      return { workload: lost.workload, symptom: 'no pod' }
    }
    if (lost && !target && failed.type !== 'route')
      return { workload: lost.workload, symptom: this.#lagOf(lost, failed) }
    return this.#describe(response)
  }

  /** A node's rules, a balancer and DNS lag behind the pods. Returns the state that they still had. */
  #lagOf(lost: PodRecord, failed: Hop): Symptom {
    const isSilent = failed.type === 'wire' || (failed.type === 'name' && failed.fault === 'silent')
    const oldCount = this.#pods
      .of(lost.workload)
      .filter((one) => one.createdAt === undefined).length
    const wasDown = this.#outages.byWorkload.has(lost.workload)
    if (!isSilent && (oldCount === 1 || wasDown)) return 'no pod'
    return this.#pods.isDead(lost) ? 'dead pod' : 'stopping'
  }

  /** Returns the one of a StatefulSet's several pods that a call names. Undefined for any other call. */
  #namedPod([call]: readonly Hop[]): PodRecord | undefined {
    if (call?.type !== 'call') return undefined
    const [name] = call.host.split('.')
    const record = this.#pods.all.find(
      ({ pod }) => pod.metadata.name === name && pod.spec.subdomain,
    )
    const old = record
      ? this.#pods.of(record.workload).filter((one) => one.createdAt === undefined)
      : []
    return old.length > 1 ? record : undefined
  }

  #symptomAt(record: PodRecord, failed: Hop): Symptom | undefined {
    if (this.#pods.isDead(record)) return 'dead pod'
    if (record.deletion) return 'stopping'
    if (record.createdAt === undefined) return undefined
    if (failed.type === 'server' && record.readyAt !== undefined) return 'starting'
    // A StatefulSet uses a name again, so the request went to the pod that had it before.
    const { name } = record.pod.metadata
    const earlier = this.#pods.of(record.workload).filter(({ isGone }) => isGone)
    return earlier.some(({ pod }) => pod.metadata.name === name) ? 'stopping' : undefined
  }

  #serviceOf(failed: Hop, own: readonly Hop[]): Service | undefined {
    const objects = this.#objects
    if (failed.type === 'name' && failed.fault === 'silent') return objects.services.get(dnsService)
    if (failed.type === 'route') {
      // MetalLB stops announcing the address of a Service without endpoints.
      return objects.services.all().find((one) => balancerAddresses(one).includes(failed.address))
    }
    return this.#calledService(own)
  }

  #calledService(own: readonly Hop[]): Service | undefined {
    const objects = this.#objects
    const named = own.findLast((hop) => hop.type === 'service' || hop.type === 'rule')?.service
    if (named) return objects.services.get(named)
    const call = own.findLast((hop) => hop.type === 'call')
    if (call) return objects.serviceAt(call.host, splitKey(call.pod).namespace)
    const lookup = own.find((hop) => hop.type === 'name')
    return lookup && objects.serviceAt(lookup.name, 'default')
  }
}

/** Explains a visit that never entered the cluster. Undefined for any other. */
function entryText(hops: readonly Hop[]): string | undefined {
  if (hops[0]?.type === 'route')
    return "The visitors' address is unreachable while it moves to another machine."
  const isLost = hops.some((hop) => (hop.type === 'wire' || hop.type === 'balancer') && hop.fault)
  if (!isLost || hops.some(({ type }) => type === 'service' || type === 'server')) return undefined
  return hops.some(({ type }) => type === 'balancer')
    ? "The load balancer sends visits to a machine that doesn't respond, until its health check fails."
    : "The visitors' address leads to a machine that doesn't respond."
}
