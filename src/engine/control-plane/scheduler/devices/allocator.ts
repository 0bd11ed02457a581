// Finds devices for a pod's claims on one node: the `structured` allocator of
// `k8s.io/dynamic-resource-allocation`.
import { attributeOf, selectorMatches } from '../../../api/cel/device-selector'
import type { Node } from '../../../api/generated/core-v1'
import type {
  Device,
  DeviceClass,
  DeviceConstraint,
  DeviceSubRequest,
  ResourceClaim,
  ResourceSlice,
  ResourceSliceSpec,
} from '../../../api/generated/resource-v1'
import { keyOf } from '../../../api/object'
import { matchesNodeSelector } from '../../../api/workloads/node-selector'
import { tolerates } from '../../../api/workloads/toleration'
import { groupBy } from '../../../std/group-by'
import { jsonEqual } from '../../../std/json-equal'
import type { Lister } from '../listers'

/** Bounds the search on one node, in place of the plugin's `filterTimeout`. */
const stepsMax = 5_000
/** The API's `AllocationResultsMaxSize`. */
const devicesPerClaimMax = 32

export interface PoolDevice {
  /** `driver/pool/device`. */
  readonly id: string
  readonly slice: ResourceSliceSpec
  readonly device: Device
}

/** An exact request, or a subrequest of `firstAvailable`, whose name is `request/subrequest`. */
export interface Alternative extends DeviceSubRequest {
  readonly claim: ResourceClaim
  /** The position in `firstAvailable`. Undefined for an exact request. */
  readonly rank?: number
}

export type DeviceChoice = PoolDevice & { readonly request: Alternative }

export interface Inventory {
  readonly devices: readonly PoolDevice[]
  readonly allocatedIds: ReadonlySet<string>
  readonly classes: Lister<DeviceClass>
}

/** Returns the devices of each pool's latest generation, once all of its slices exist. */
export function poolDevices(slices: Iterable<ResourceSlice>): PoolDevice[] {
  const specs = [...slices].flatMap(({ spec }) => (spec?.pool ? spec : []))
  return [...groupBy(specs, ({ driver, pool }) => `${driver}/${pool.name}`)].flatMap(
    ([id, all]) => {
      const latest = Math.max(...all.map(({ pool }) => pool.generation ?? 0))
      const current = all.filter(({ pool }) => (pool.generation ?? 0) === latest)
      if (current.length !== current[0]?.pool.resourceSliceCount) return []
      return current.flatMap((slice) =>
        (slice.devices ?? []).map((device) => ({ id: `${id}/${device.name}`, slice, device })),
      )
    },
  )
}

/** Returns the alternatives of each of a claim's requests, in the order of preference. */
export function requestsOf(claim: ResourceClaim): Alternative[][] {
  return (claim.spec?.devices?.requests ?? []).map(({ name, exactly, firstAvailable = [] }) =>
    exactly
      ? [{ ...exactly, name, claim }]
      : firstAvailable.map((each, rank) => ({
          ...each,
          name: `${name}/${each.name}`,
          claim,
          rank,
        })),
  )
}

/** Whether a constraint or a configuration applies to the request that a device was chosen for. */
export function appliesTo({ requests = [] }: DeviceConstraint, { request }: DeviceChoice): boolean {
  return requests.length === 0 || requests.some((name) => `${request.name}/`.startsWith(`${name}/`))
}

export const locationOf = ({ slice, device }: PoolDevice) =>
  slice.perDeviceNodeSelection ? device : slice

/** A backtracking search on one node. */
export class Allocator {
  /** Why the search was aborted. Undefined if it wasn't. */
  error: string | undefined
  readonly #inventory: Inventory
  readonly #node: Node
  /** The result of `#candidates` for each request of the pod, so that CEL runs once per device. */
  readonly #candidateCache = new Map<Alternative, DeviceChoice[]>()
  #steps = 0

  constructor(inventory: Inventory, node: Node) {
    this.#inventory = inventory
    this.#node = node
  }

  /** Extends `chosen` with devices for all requests. Undefined if that is impossible. */
  allocate(
    requests: readonly Alternative[][],
    chosen: DeviceChoice[] = [],
  ): DeviceChoice[] | undefined {
    const [alternatives, ...rest] = requests
    if (!alternatives) return chosen
    for (const request of alternatives) {
      const candidates = this.#candidateCache.get(request) ?? this.#candidates(request)
      this.#candidateCache.set(request, candidates)
      const count = request.allocationMode === 'All' ? candidates.length : (request.count ?? 1)
      if (count > devicesPerClaimMax) {
        this.error = `claim ${keyOf(request.claim)}: number of requested devices ${count} exceeds the claim limit of ${devicesPerClaimMax}`
      }
      if (count === 0) continue
      for (const extended of this.#combinations(candidates, count, chosen)) {
        const complete = this.allocate(rest, extended)
        if (complete) return complete
      }
    }
    return undefined
  }

  /** Yields `chosen` with each set of `count` candidates that can be added to it. */
  *#combinations(
    candidates: DeviceChoice[],
    count: number,
    chosen: DeviceChoice[],
  ): Generator<DeviceChoice[]> {
    if (count === 0) return yield chosen
    if (++this.#steps > stepsMax) {
      this.error = `node ${this.#node.metadata.name}: timed out trying to allocate devices`
    }
    const usable = candidates.filter((choice) => this.#canAdd(choice, chosen))
    for (const [index, choice] of usable.entries()) {
      if (this.error || usable.length - index < count) return
      yield* this.#combinations(usable.slice(index + 1), count - 1, [...chosen, choice])
    }
  }

  #canAdd(choice: DeviceChoice, chosen: readonly DeviceChoice[]): boolean {
    const { id, device, request } = choice
    if (this.#inventory.allocatedIds.has(id) || chosen.some((each) => each.id === id)) return false
    const taints = device.taints?.filter(({ effect }) => effect !== 'None') ?? []
    const siblings = chosen.filter((each) => each.request.claim === request.claim)
    const constraints = request.claim.spec.devices?.constraints ?? []
    return (
      taints.every((taint) => request.tolerations?.some((each) => tolerates(each, taint))) &&
      constraints.every((constraint) => satisfies(constraint, choice, siblings))
    )
  }

  /** Returns the node's devices that the selectors of a request and of its class match. */
  #candidates(request: Alternative): DeviceChoice[] {
    const { deviceClassName, claim, selectors } = request
    const { devices, classes } = this.#inventory
    const classSelectors = classes.get(deviceClassName)?.spec?.selectors
    const matches = ({ slice, device }: PoolDevice, owner: string, list: typeof selectors = []) =>
      list.every((selector, index) => {
        const result = !this.error && selectorMatches(selector, slice.driver, device)
        if (typeof result === 'string') this.error = `${owner}: selector #${index}: ${result}`
        return result === true
      })
    return devices
      .filter((each) => isAccessible(each, this.#node))
      .filter((each) => matches(each, `class ${deviceClassName}`, classSelectors))
      .filter((each) => matches(each, `claim ${keyOf(claim)}`, selectors))
      .map((each) => ({ ...each, request }))
  }
}

function isAccessible(device: PoolDevice, node: Node): boolean {
  const { nodeName, nodeSelector, allNodes = false } = locationOf(device)
  if (nodeSelector) return matchesNodeSelector(node, nodeSelector)
  return allNodes || nodeName === node.metadata.name
}

function satisfies(
  constraint: DeviceConstraint,
  choice: DeviceChoice,
  others: DeviceChoice[],
): boolean {
  if (!appliesTo(constraint, choice)) return true
  const { matchAttribute, distinctAttribute = '' } = constraint
  const [own, ...values] = [choice, ...others.filter((other) => appliesTo(constraint, other))].map(
    ({ slice, device }) => attributeOf(slice.driver, device, matchAttribute ?? distinctAttribute),
  )
  return !!own && values.every((value) => jsonEqual(value, own) === !!matchAttribute)
}
