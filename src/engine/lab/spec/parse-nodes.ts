// Validates `ClusterSpec.nodes` by the API server's rules for Nodes, and by the simulator's limits.
import { isDNS1123Subdomain, isQualifiedName, isValidLabelValue } from '../../api/machinery/names'
import {
  compareQuantity,
  mustQuantity,
  parseQuantity,
  quantityValue,
} from '../../api/machinery/quantity'
import { isPlainObject } from '../../std/plain-object'
import {
  boolean,
  type Check,
  type Checks,
  fields,
  listOf,
  oneOf,
  optional,
  size,
  validateFields,
} from '../commands/checks'
import { isReservedNodeName } from './listed-nodes'
import { type ListedNode, mastersMax, workersMax } from './spec'

const labelsMax = 500
const taintsMax = 50
const resourcesMax = 100
const podsMax = 10_000
/** A static pod's name ends with its node's, and `cloud-controller-manager-` is the longest prefix. */
const masterNameLengthMax = 228
/** A master needs room for its five static pods and kube-proxy. */
const masterPodsMin = 6

/** Accepts the strings for which one of the API's name validators returns no message. */
const stringWhere =
  (validate: (text: string) => readonly string[], description: string): Check =>
  (value) =>
    typeof value === 'string' && validate(value).length === 0 ? undefined : `must be ${description}`

const key = stringWhere(isQualifiedName, 'a qualified name, such as "example.com/team"')
const labelValue = stringWhere(isValidLabelValue, 'a label value')
const nodeName = stringWhere(isDNS1123Subdomain, 'a DNS subdomain of at most 253 characters')

const quantity: Check = (value) =>
  typeof value === 'string' && !value.startsWith('-') && parseQuantity(value).ok
    ? undefined
    : 'must be a quantity, such as "4" or "8Gi"'

const podCount: Check = (value) =>
  !quantity(value) &&
  compareQuantity(mustQuantity(value as string), mustQuantity(1)) >= 0 &&
  compareQuantity(mustQuantity(value as string), mustQuantity(podsMax)) <= 0
    ? undefined
    : `must be a quantity from "1" to "${podsMax}"`

/** Accepts a map from qualified names to values, which must have the entries of `required`. */
const mapOf =
  (check: Check, max: number, required: Checks = {}): Check =>
  (value) => {
    if (!isPlainObject(value)) return 'must be an object'
    if (Object.keys(value).length > max) return `must have at most ${max} entries`
    for (const name of Object.keys({ ...required, ...value })) {
      const keyError = key(name)
      if (keyError) return `has the key "${name}", which ${keyError}`
      const error = (Object.hasOwn(required, name) ? required[name] : check)?.(value[name])
      if (error) return `needs another value for "${name}": it ${error}`
    }
    return undefined
  }

const effect = oneOf('NoSchedule', 'PreferNoSchedule', 'NoExecute')
const taintList = listOf(fields({ key, value: optional(labelValue), effect }))
const taints: Check = (value) => {
  const error = taintList(value)
  if (error) return error
  const list = value as NonNullable<ListedNode['taints']>
  if (list.length > taintsMax) return `must have at most ${taintsMax} items`
  const distinct = new Set(list.map((taint) => `${taint.key}:${taint.effect}`))
  return distinct.size < list.length ? 'must be unique by key and effect' : undefined
}

const nodeChecks: Checks & { readonly [field in keyof ListedNode]-?: Check } = {
  name: (value) =>
    nodeName(value) ??
    (isReservedNodeName(value as string) ? 'is reserved for the simulator' : undefined),
  role: oneOf('master', 'worker'),
  capacity: mapOf(quantity, resourcesMax, { cpu: size, memory: size, pods: podCount }),
  allocatable: mapOf(quantity, resourcesMax, { cpu: quantity, memory: quantity, pods: podCount }),
  labels: mapOf(labelValue, labelsMax),
  taints: optional(taints),
  unschedulable: optional(boolean),
}

function validateNode(value: unknown): string | undefined {
  if (!isPlainObject(value)) return ' must be an object'
  const error = validateFields('', value, nodeChecks)
  if (error) return error
  const { name, role, capacity, allocatable } = value as unknown as ListedNode
  if (role === 'master' && name.length > masterNameLengthMax) {
    return `.name must have at most ${masterNameLengthMax} characters on a master`
  }
  if (role === 'master' && quantityValue(mustQuantity(allocatable.pods ?? 0)) < masterPodsMin) {
    return `.allocatable must have at least ${masterPodsMin} pods on a master`
  }
  for (const [resource, amount] of Object.entries(allocatable)) {
    const total = Object.hasOwn(capacity, resource) ? capacity[resource] : undefined
    if (total === undefined || compareQuantity(mustQuantity(amount), mustQuantity(total)) > 0) {
      return `.allocatable must not have more "${resource}" than the capacity`
    }
  }
  return undefined
}

/** Returns an error message for the first invalid node. Undefined if the list is valid. */
export function validateNodes(value: unknown): string | undefined {
  if (!Array.isArray(value) || value.length === 0) {
    return 'spec.nodes must be a list of at least one node'
  }
  for (const [role, max] of Object.entries({ master: mastersMax, worker: workersMax })) {
    const count = value.filter((node) => node?.role === role).length
    if (count > max) return `spec.nodes has ${count} ${role}s: at most ${max} are possible`
  }
  const names = new Set<string>()
  for (const [index, node] of value.entries()) {
    const error = validateNode(node)
    const subject = nodeName(node?.name) ? index : `"${node.name}"`
    if (error) return `spec.nodes[${subject}]${error}`
    if (names.has(node.name)) return `spec.nodes has two nodes named ${subject}`
    names.add(node.name)
  }
  return undefined
}
