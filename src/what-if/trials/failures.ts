// Finds where each failed visit broke, from its hops and the state of the pods at that time.
import type { Service } from '../../api/generated/core-v1'
import { splitKey } from '../../api/object'
import type { TrafficResponse } from '../../lab/commands/commands'
import { balancerAddresses } from '../../lab/entrances/addresses'
import { hopText } from '../../lab/traffic/hop-text'
import { failedHopsOf, type Hop, hopsOfCall } from '../../lab/traffic/hops'
import type { Micros } from '../../sim/time'
import type { Symptom, Workload, WorkloadId } from '../report'
import { type AppObjects, selects } from './app-objects'
import type { PodHistory, PodRecord } from './pod-history'

/** A workload with its symptom, or else a sentence. */
interface Failure {
  readonly workload?: WorkloadId
  readonly symptom?: Symptom
  readonly text?: string
}

export interface FailureGroup extends Failure {
  count: number
  /** The time of the latest failure, from the fault. */
  lastAt: Micros
}

const dnsService = 'kube-system/kube-dns'

export class FailureLog {
  readonly #objects: AppObjects
  readonly #pods: PodHistory
  readonly #required: readonly WorkloadId[]
  readonly #groups = new Map<string, FailureGroup>()
  /** The workloads that share a Service with each required one, that one included. */
  readonly #peers = new Map<WorkloadId, readonly WorkloadId[]>()

  constructor(objects: AppObjects, pods: PodHistory, workloads: readonly Workload[]) {
    this.#objects = objects
    this.#pods = pods
    this.#required = workloads.filter(({ use }) => use === 'required').map(({ id }) => id)
    for (const id of this.#required) {
      const [first] = pods.of(id)
      const services = objects.services.all().filter((one) => first && selects(one, first.pod))
      const peers = services.flatMap((service) => this.#podsOf(service).map((one) => one.workload))
      this.#peers.set(id, [...new Set([id, ...peers])])
    }
  }

  /** The most frequent first. */
  get groups(): readonly FailureGroup[] {
    return [...this.#groups.values()].sort((a, b) => b.count - a.count)
  }

  add(response: TrafficResponse): void {
    // A visit ends at the first workload that is down, and would hide those behind it.
    const down = this.#required.filter((id) => this.#isDown(id))
    const found = this.#locate(response)
    const isCovered = down.length > 0 && (!found.workload || down.includes(found.workload))
    for (const workload of down) this.#count({ workload, symptom: 'no pod' })
    if (!isCovered) this.#count(found)
  }

  #count(failure: Failure): void {
    const key = `${failure.workload} ${failure.symptom} ${failure.text}`
    const group = this.#groups.get(key) ?? { ...failure, count: 0, lastAt: 0 }
    group.count++
    group.lastAt = this.#pods.elapsed
    this.#groups.set(key, group)
  }

  #podsOf(service: Service | undefined): readonly PodRecord[] {
    return service ? this.#pods.all.filter(({ pod }) => selects(service, pod)) : []
  }

  #isDown(id: WorkloadId): boolean {
    const peers = this.#peers.get(id) ?? [id]
    return !this.#pods.all.some((one) => peers.includes(one.workload) && this.#pods.isServing(one))
  }

  #locate({ hops = [], error, status }: TrafficResponse): Failure {
    const pods = this.#pods
    const failed = failedHopsOf(hops).find(({ type }) => type !== 'certificate')
    if (!failed) return { text: `The response was ${error ?? `the status ${status}`}.` }
    const named = this.#namedPod(hopsOfCall(hops, hops.indexOf(failed)))
    if (named) return { text: `A call names the pod ${named}, so no other pod can take its place.` }
    // A visitor can give up while a server still waits for another, so the last choice counts then.
    const isWaiting = failed.type === 'server' && failed.fault === 'silent'
    const own = isWaiting ? hops : [...hopsOfCall(hops, hops.indexOf(failed)), failed]
    const choices = own.filter((hop) => hop.type === 'service')
    const dead = choices
      .map(({ chosen }) => pods.find(chosen))
      .findLast((one) => one && pods.isDead(one))
    const server = failed.type === 'server' ? failed.pod : undefined
    const target = dead ?? pods.find(server) ?? pods.find(choices.at(-1)?.chosen)
    const symptom = target && this.#symptomAt(target)
    if (target && symptom) return { workload: target.workload, symptom }

    const behind = this.#podsOf(this.#serviceOf(failed, own))
    const lost = behind.findLast((one) => pods.isDead(one) || one.deletion)
    if (lost && !behind.some((one) => pods.isServing(one))) {
      return { workload: lost.workload, symptom: 'no pod' }
    }
    if (lost && !target) return { workload: lost.workload, symptom: this.#lagOf(lost, failed) }
    return { text: entryText(own) ?? hopText(failed) }
  }

  /** A node's rules, a balancer and DNS lag behind the pods. Returns the state that they still had. */
  #lagOf(lost: PodRecord, failed: Hop): Symptom {
    const isSilent = failed.type === 'wire' || (failed.type === 'name' && failed.fault === 'silent')
    const oldCount = this.#pods
      .of(lost.workload)
      .filter((one) => one.createdAt === undefined).length
    const wasDown = this.groups.some(
      (one) => one.workload === lost.workload && one.symptom === 'no pod',
    )
    if (!isSilent && (oldCount === 1 || wasDown)) return 'no pod'
    return this.#pods.isDead(lost) ? 'dead pod' : 'stopping'
  }

  /** Returns the one of a StatefulSet's several pods that a call names. Undefined for any other call. */
  #namedPod([call]: readonly Hop[]): string | undefined {
    if (call?.type !== 'call') return undefined
    const [name] = call.host.split('.')
    const record = this.#pods.all.find(
      ({ pod }) => pod.metadata.name === name && pod.spec.subdomain,
    )
    const old = record
      ? this.#pods.of(record.workload).filter((one) => one.createdAt === undefined)
      : []
    return old.length > 1 ? name : undefined
  }

  #symptomAt(record: PodRecord): Symptom | undefined {
    if (this.#pods.isDead(record)) return 'dead pod'
    if (record.deletion) return 'stopping'
    return record.createdAt === undefined ? undefined : 'starting'
  }

  #serviceOf(failed: Hop, own: readonly Hop[]): Service | undefined {
    const objects = this.#objects
    if (failed.type === 'name' && failed.fault === 'silent') return objects.services.get(dnsService)
    if (failed.type === 'route') {
      // MetalLB stops announcing the address of a Service without endpoints.
      return objects.services.all().find((one) => balancerAddresses(one).includes(failed.address))
    }
    const named = own.findLast((hop) => hop.type === 'service' || hop.type === 'rule')?.service
    if (named) return objects.services.get(named)
    const call = own.findLast((hop) => hop.type === 'call')
    return call && objects.serviceAt(call.host, splitKey(call.pod).namespace)
  }
}

/** Explains a visit that never entered the cluster. Undefined for any other. */
function entryText(hops: readonly Hop[]): string | undefined {
  const isLost = hops.some((hop) => (hop.type === 'wire' || hop.type === 'balancer') && hop.fault)
  if (!isLost || hops.some(({ type }) => type === 'service' || type === 'server')) return undefined
  return hops.some(({ type }) => type === 'balancer')
    ? "The load balancer sends visits to a machine that doesn't respond, until its health check fails."
    : "The visitors' address leads to a machine that doesn't respond."
}
