import type { Node, Pod } from '../../../api/generated/core-v1'
import type { AllocationResult, ResourceClaim } from '../../../api/generated/resource-v1'
import {
  claimFinalizer,
  isReservedFor,
  podClaimName,
  withReservation,
} from '../../../api/kinds/devices/pod-claims'
import { formatTime } from '../../../api/machinery/time'
import { keyOf } from '../../../api/object'
import { DEVICECLASSES, RESOURCECLAIMS, RESOURCESLICES } from '../../../api/resources'
import { matchesNodeSelector } from '../../../api/workloads/node-selector'
import type { ApiClient } from '../../../client/api-client'
import { AssumeCache } from '../../../client/assume-cache'
import type { InformerSet } from '../../../client/informer'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import {
  type DeviceScheduler,
  type FilterStep,
  normalizeScores,
  type PodRejection,
  type Rejection,
  type ScoreStep,
} from '../framework'
import { allocationResult } from './allocation-result'
import { Allocator, type Inventory, poolDevices, requestsOf } from './allocator'

/** The API's `FirstAvailableDeviceRequestMaxSize`, which is the score of a first choice. */
const subrequestsMax = 8
/** The steps of client-go's `retry.DefaultRetry`. */
const writeAttemptsMax = 5
const notAvailable = 'resourceclaim not available on the node'

interface DevicesOptions {
  readonly client: ApiClient
  readonly informers: InformerSet
  /** Called after a change that may make a pod schedulable. */
  readonly onChange: () => void
}

const isPending = (claim: ResourceClaim) => !claim.status?.allocation
const rejection = (reason: string) => ({
  plugin: 'DynamicResources',
  reasons: [reason],
  unresolvable: true,
})

/**
 * The extension points of kube-scheduler's DynamicResources plugin. It is loaded, and its informers
 * start, when the scheduler receives its first pod with `resourceClaims`.
 */
export class Devices implements DeviceScheduler {
  readonly #env: ProcessEnv
  readonly #options: DevicesOptions
  readonly #claims: AssumeCache<ResourceClaim>
  /** The allocations that aren't written yet, by the claim's key. */
  readonly #inFlight = new Map<string, AllocationResult>()

  constructor(env: ProcessEnv, options: DevicesOptions) {
    this.#env = env
    this.#options = options
    const { informers, onChange } = options
    this.#claims = new AssumeCache(informers.for(RESOURCECLAIMS).store)
    const handler = { onAdd: onChange, onUpdate: onChange, onDelete: onChange }
    this.#claims.store.addHandler(handler)
    informers.for(DEVICECLASSES).store.addHandler(handler)
    informers.for(RESOURCESLICES).store.addHandler(handler)
  }

  /** PreEnqueue: whether all of a pod's claims exist, and none is being deleted. */
  hasClaims(pod: Pod): boolean {
    return this.#claimsOf(pod) !== undefined
  }

  filterStep(pod: Pod): FilterStep | PodRejection {
    const claims = this.#claimsOf(pod)
    if (!claims) return { reason: `pod "${keyOf(pod)}": ResourceClaim not created yet` }
    const busy = claims
      .filter(isPending)
      .map(keyOf)
      .find((key) => this.#inFlight.has(key))
    if (busy) return { reason: `resource claim ${busy} is in the process of being allocated` }
    const inventory = this.#inventory()
    const requests = this.#pendingRequests(pod)
    for (const { name, deviceClassName } of requests.flat()) {
      if (inventory.classes.get(deviceClassName)) continue
      return { reason: `request ${name}: device class ${deviceClassName} does not exist` }
    }
    const selectors = claims.map(({ status }) => status?.allocation?.nodeSelector)
    return {
      reject({ node }) {
        const allocator = new Allocator(inventory, node as Node)
        const choices = allocator.allocate(requests)
        if (allocator.error) return { ...rejection(allocator.error), isError: true }
        if (!choices) return rejection('cannot allocate all claims')
        const isAvailable = selectors.every((each) => matchesNodeSelector(node as Node, each))
        return isAvailable ? undefined : rejection(notAvailable)
      },
    }
  }

  /** Prefers the nodes on which earlier alternatives of `firstAvailable` can be allocated. */
  scoreStep(pod: Pod): ScoreStep {
    const [inventory, requests] = [this.#inventory(), this.#pendingRequests(pod)]
    return {
      score({ node }) {
        const choices = new Allocator(inventory, node as Node).allocate(requests) ?? []
        const chosen = [...new Set(choices.map(({ request }) => request))]
        return chosen.reduce((sum, { rank = subrequestsMax }) => sum + subrequestsMax - rank, 0)
      },
      normalize: normalizeScores,
    }
  }

  /** PostFilter: deallocates a claim that ties only this pod to some nodes. Returns the message. */
  postFilter(pod: Pod, filtered: readonly (readonly [string, Rejection])[]): string {
    const isTied = filtered.some(([, { reasons }]) => reasons.includes(notAvailable))
    const claim = this.#claimsOf(pod)?.find(
      ({ status: { allocation, reservedFor = [] } = {} }) =>
        allocation?.nodeSelector && reservedFor.every(({ uid }) => uid === pod.metadata.uid),
    )
    if (!claim || !isTied) return 'still not schedulable'
    this.#env.spawn(this.#options.client.updateStatus(RESOURCECLAIMS, { ...claim, status: {} }))
    return 'deallocation of ResourceClaim completed'
  }

  /**
   * Reserve: takes the devices that the filter found on the node. The caller must run the returned
   * PreBind, which writes the claims and returns an error or undefined.
   */
  reserve(pod: Pod, node: Node): Task<string | undefined> {
    const inventory = this.#inventory()
    const claims = this.#claimsOf(pod) ?? []
    const choices = new Allocator(inventory, node).allocate(this.#pendingRequests(pod)) ?? []
    const allocationTimestamp = formatTime(this.#env.clock.wall())
    for (const claim of claims.filter(isPending)) {
      const own = choices.filter(({ request }) => request.claim === claim)
      const result = allocationResult(own, node.metadata.name, inventory.classes)
      this.#inFlight.set(keyOf(claim), { ...result, allocationTimestamp })
    }
    return this.#preBind(pod, claims)
  }

  *#preBind(pod: Pod, claims: readonly ResourceClaim[]): Task<string | undefined> {
    let error: string | undefined
    for (const claim of claims) {
      if (!isReservedFor(claim, pod)) error ??= yield* this.#bindClaim(pod, claim)
      if (isPending(claim)) this.#inFlight.delete(keyOf(claim))
    }
    if (error) this.#options.onChange()
    return error
  }

  *#bindClaim(pod: Pod, cached: ResourceClaim): Task<string | undefined> {
    const { client } = this.#options
    const label = `claim ${keyOf(cached)}`
    const allocation = isPending(cached) ? this.#inFlight.get(keyOf(cached)) : undefined
    for (let attempt = 1; ; attempt++) {
      let result = yield* client.get(RESOURCECLAIMS, cached.metadata)
      if (!result.ok) return result.error.message
      const { metadata } = result.value
      if (metadata.deletionTimestamp) return `${label} got deleted in the meantime`
      if (isPending(result.value) !== isPending(cached)) {
        return `${label} got ${allocation ? '' : 'de'}allocated elsewhere in the meantime`
      }
      if (allocation && !metadata.finalizers?.includes(claimFinalizer)) {
        const finalizers = [...(metadata.finalizers ?? []), claimFinalizer]
        const finalized = { ...result.value, metadata: { ...metadata, finalizers } }
        result = yield* client.update(RESOURCECLAIMS, finalized)
      }
      if (result.ok) {
        const allocated = allocation ? { ...result.value, status: { allocation } } : result.value
        result = yield* client.updateStatus(RESOURCECLAIMS, withReservation(allocated, pod))
      }
      if (result.ok) return void this.#claims.assume(result.value)
      if (result.error.code === 409 && attempt < writeAttemptsMax) continue
      return `add ${allocation ? 'allocation and ' : ''}reservation to ${label}: ${result.error.message}`
    }
  }

  /** Returns a pod's distinct claims. Undefined if one is missing or being deleted. */
  #claimsOf(pod: Pod): ResourceClaim[] | undefined {
    const claims = new Set<ResourceClaim>()
    for (const entry of pod.spec.resourceClaims ?? []) {
      const claim = this.#claims.get(`${pod.metadata.namespace}/${podClaimName(pod, entry) ?? ''}`)
      if (!claim || claim.metadata.deletionTimestamp) return undefined
      claims.add(claim)
    }
    return [...claims]
  }

  #pendingRequests(pod: Pod) {
    return this.#claimsOf(pod)?.filter(isPending).flatMap(requestsOf) ?? []
  }

  #inventory(): Inventory {
    const { informers } = this.#options
    const results = [...this.#claims.store.values()].map(keyOf).flatMap((key) => {
      const allocation = this.#claims.get(key)?.status?.allocation ?? this.#inFlight.get(key)
      return allocation?.devices?.results ?? []
    })
    return {
      devices: poolDevices(informers.for(RESOURCESLICES).store.values()),
      allocatedIds: new Set(results.map((each) => `${each.driver}/${each.pool}/${each.device}`)),
      classes: informers.for(DEVICECLASSES).store,
    }
  }
}
