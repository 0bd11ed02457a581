import type { Status } from '../../api/generated/meta-v1'
import { withoutEncryptionKey } from '../../api/machinery/encryption-at-rest'
import type { KubeObject } from '../../api/object'
import type { ApiRequest, ApiResponse } from '../../client/request'
import { registryPrefix, storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { EtcdMember } from '../../control-plane/etcd/member'
import type { KeyValue } from '../../control-plane/etcd/rpc'
import type { LastKnownList, LastKnownRequest } from '../../lab/inspections/inspection'
import type { ApiHealth } from '../../lab/state'
import { type Micros, millis, seconds } from '../../sim/time'
import { etcdHosts } from '../addresses'
import type { Cluster } from '../cluster'
import { newestMember } from '../etcd-members'
import { isReset } from './machine-state-cache'

const period = seconds(1)
const startingPeriod = millis(200)
const timeout = seconds(10)
/** By this time, kubeadm has bound the administrator even in a slow cluster. */
const bootDeadline = seconds(60)

/** A quorum read, which fails when etcd has lost its majority, even while watches stay open. */
const request: ApiRequest = {
  method: 'GET',
  path: '/api/v1/namespaces/default',
  userAgent: 'kubarium-probe',
}

interface Snapshot {
  readonly revision: number
  readonly kvs: readonly KeyValue[]
}

const noObjects: Snapshot = { revision: 0, kvs: [] }

/**
 * Probes the API from the user's computer, and keeps the objects from the start of an outage. It
 * runs in the read-only loop and in virtual time, so it doesn't affect the run, and a replay has the same
 * results as the original.
 */
export class ApiProbe {
  readonly #cluster: Cluster
  #health: ApiHealth = { state: 'starting' }
  /** The probe that has no response yet. Undefined if there is none. */
  #pending: { readonly sentAt: Micros } | undefined
  /** The most current member at the last response. Its store stays readable after it exits. */
  #lastMember: EtcdMember | undefined
  /** The store when the API stopped responding. Undefined while it responds. */
  #snapshot: Snapshot | undefined
  /** The UID of the namespace `default`. Undefined before the first response, and after a deletion. */
  #clusterUid: string | undefined
  #generation = 0

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    cluster.apiHealth = () => this.#health
    this.#schedule()
  }

  get health(): ApiHealth {
    return this.#generation > 0 ? { ...this.#health, generation: this.#generation } : this.#health
  }

  /** Returns a resource's objects as a client that has watched them since the boot has them. */
  lastKnown({ group, resource }: LastKnownRequest): LastKnownList {
    const prefix = storagePrefix(group, resource)
    const { revision, kvs } = this.#snapshot ?? this.#read(prefix)
    const items = kvs.filter(({ key }) => key.startsWith(prefix)).flatMap(decode)
    return { kind: 'lastKnown', revision, items }
  }

  /** Like `lastKnown`, for all resources. The returned function decodes the objects of this moment. */
  captureLastKnown(): () => readonly KubeObject[] {
    const { kvs } = this.#snapshot ?? this.#read(registryPrefix)
    return () => kvs.flatMap(decode)
  }

  #schedule(): void {
    const { sim } = this.#cluster
    sim.observeAt(sim.now + (this.#health.state === 'starting' ? startingPeriod : period), () => {
      this.#probe()
      this.#schedule()
    })
  }

  #probe(): void {
    const { sim, outside } = this.#cluster
    if (this.#pending) {
      this.#takeSnapshot()
      if (sim.now - this.#pending.sentAt < timeout) return
      this.#markSilent(this.#pending.sentAt, 'no response')
    }
    const probe = { sentAt: sim.now }
    this.#pending = probe
    outside.send(request).onDone((response) => {
      if (this.#pending !== probe) return
      this.#pending = undefined
      this.#handleResponse(probe.sentAt, response)
    })
  }

  #handleResponse(sentAt: Micros, { status, body }: ApiResponse): void {
    if (status === 0 || status >= 500) {
      this.#markSilent(sentAt, (body as Status | undefined)?.message ?? 'no response')
      return
    }
    const wasDeleted = this.#snapshot === noObjects
    if (status === 200) this.#identify((body as KubeObject).metadata.uid)
    this.#snapshot = undefined
    // `kubeadm init` is about to bind the administrator.
    if (wasDeleted && status === 403) return
    this.#lastMember = newestMember(this.#cluster.sim, this.#cluster.spec)
    // During the boot, the namespace and the administrator's binding don't exist yet.
    if (this.#health.state === 'starting' && status !== 200 && sentAt < bootDeadline) return
    this.#health = { state: status === 403 ? 'forbidden' : 'answering' }
  }

  #identify(uid: string | undefined): void {
    if (this.#clusterUid !== undefined && uid !== this.#clusterUid) this.#generation++
    this.#clusterUid = uid
  }

  /** Drops the last known objects once a reset has deleted every copy of etcd's data. */
  #detectDeletion(): void {
    const { sim, spec } = this.#cluster
    const hosts = etcdHosts(spec).flatMap(({ name }) => sim.machine(name) ?? [])
    if (!hosts.every(isReset)) return
    this.#identify(undefined)
    this.#snapshot = noObjects
    this.#lastMember = undefined
  }

  #markSilent(sentAt: Micros, message: string): void {
    const health = this.#health
    if (health.state === 'starting') return
    this.#detectDeletion()
    this.#takeSnapshot()
    const since = health.state === 'silent' ? health.since : sentAt
    this.#health = { state: 'silent', since, message }
  }

  /** Controllers can keep writing while the user can't reach the API, as without a load balancer. */
  #takeSnapshot(): void {
    this.#snapshot ??= this.#read(registryPrefix)
  }

  #read(prefix: string): Snapshot {
    const running = newestMember(this.#cluster.sim, this.#cluster.spec)
    const last = this.#lastMember
    const member = running && running.revision >= (last?.revision ?? 0) ? running : last
    return { revision: member?.revision ?? 0, kvs: member?.peek(prefix) ?? [] }
  }
}

/** Returns a stored object as the API serves it, or nothing for a value that `etcdctl` wrote. */
function decode({ value, modRevision }: KeyValue): KubeObject[] {
  if (!(value as Partial<KubeObject>).metadata?.uid) return []
  const object = withoutEncryptionKey(value as KubeObject)
  return [{ ...object, metadata: { ...object.metadata, resourceVersion: String(modRevision) } }]
}
