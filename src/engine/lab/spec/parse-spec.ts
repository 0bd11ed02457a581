import { isPlainObject } from '../../std/plain-object'
import {
  anything,
  boolean,
  type Check,
  type Checks,
  fields,
  integerBetween,
  label,
  oneOf,
  optional,
  size,
  time,
  validateFields,
} from '../commands/checks'
import { installerConflict } from './installer-limits'
import { fieldsOfNodes, isReservedNodeName } from './listed-nodes'
import { validateNodes } from './parse-nodes'
import {
  type ClusterSpec,
  defaultSpec,
  expanderNames,
  installerNames,
  type ListedNode,
  localProvisioners,
  managedNames,
  mastersMax,
  providerNames,
  runtimeNames,
  workersMax,
} from './spec'

const zonesMax = 12
const runtimesMax = 12
const latencyMax = 1_000_000

const zones: Check = (value) =>
  Array.isArray(value) && value.length <= zonesMax && value.every((zone) => !label(zone))
    ? undefined
    : `must be at most ${zonesMax} names of zones`
const runtime = oneOf(...runtimeNames)
const runtimes: Check = (value) =>
  Array.isArray(value) && value.length > 0 && value.length <= runtimesMax
    ? value.map(runtime).find((error) => error !== undefined)
    : `must be a list of 1 to ${runtimesMax} runtimes`
const network: Check = (value) =>
  typeof value === 'string' && /^\d{1,3}(\.\d{1,3}){3}\/\d{1,2}$/.test(value)
    ? undefined
    : 'must be an IPv4 network, such as "10.96.0.0/16"'
/** The lab's own machines use other private ranges. */
const nodeIp: Check = (value) =>
  typeof value === 'string' &&
  /^(172\.(1[6-9]|2\d|30)\.\d|192\.168\.[1-9]\d)\.[1-9]\d?$/.test(value)
    ? undefined
    : 'must be a low address of a private network, such as "192.168.49.2" or "172.18.0.2"'
/** A node's name has at most 63 characters, and kind appends `-control-plane2`. */
const clusterNameLengthMax = 48
/** minikube gives its first node this name, so no other machine may have it. */
const clusterName: Check = (value) =>
  typeof value === 'string' &&
  value.length <= clusterNameLengthMax &&
  /^(?!(outside|lb-1|any-worker)$|[\d.]*\.\d+$|.*(\.[.-]|-\.))[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(
    value,
  ) &&
  !isReservedNodeName(value)
    ? undefined
    : `must be up to ${clusterNameLengthMax} lowercase letters, digits and "-", and not a reserved host name`

const groupsMax = 6
/**
 * The names that providers give their first node group, which the user's own groups therefore can't
 * use.
 */
const reservedGroupNames = new Set(['workers', 'nodepool1'])
const groupSizeMax = 1_000
const groupChecks: Checks = {
  // A node group's name is restricted because it becomes part of its machines' names.
  name: (value) =>
    typeof value === 'string' &&
    /^[a-z][a-z0-9]{0,11}$/.test(value) &&
    !reservedGroupNames.has(value)
      ? undefined
      : 'must be 1 to 12 lowercase letters and digits, and not the name of the first group',
  cpu: size,
  memory: size,
  max: integerBetween(1, groupSizeMax),
}
const nodeGroups: Check = (value) => {
  if (!Array.isArray(value) || value.length > groupsMax) {
    return `must be a list of at most ${groupsMax} groups`
  }
  const errors = value.map((item, index) =>
    isPlainObject(item)
      ? validateFields(`group ${index + 1}`, item, groupChecks)
      : 'must have objects in it',
  )
  const error = errors.find((found) => found !== undefined)
  if (error !== undefined) return `is wrong: ${error}`
  const names = new Set(value.map(({ name }) => name))
  return names.size < value.length ? 'must not have two groups of one name' : undefined
}

const checks: Checks & { readonly [field in Exclude<keyof ClusterSpec, 'nodes'>]: Check } = {
  seed: integerBetween(0, Number.MAX_SAFE_INTEGER, 'a whole number'),
  masters: integerBetween(1, mastersMax),
  workers: integerBetween(0, workersMax),
  etcdMachines: integerBetween(0, mastersMax),
  hosted: boolean,
  ingress: boolean,
  storage: boolean,
  metrics: boolean,
  provider: oneOf(...providerNames),
  managed: oneOf(...managedNames),
  region: label,
  ownWorkers: integerBetween(0, workersMax),
  nodeGroups,
  expander: oneOf(...expanderNames),
  workerCpu: size,
  workerMemory: size,
  masterCpu: size,
  masterMemory: size,
  podsPerNode: integerBetween(1, 10_000),
  runtimes,
  zones,
  latencyMicros: integerBetween(1, latencyMax),
  edgeLatencyMicros: integerBetween(0, latencyMax),
  epochMs: time,
  serviceCidr: network,
  podCidr: network,
  dualStack: boolean,
  exam: optional(boolean),
  calls: optional(boolean),
  installer: optional(oneOf(...installerNames)),
  clusterName: optional(clusterName),
  firstNodeIp: optional(nodeIp),
  networkDevice: optional(oneOf('enp1s0')),
  directApi: optional(boolean),
  lateAddOns: optional(boolean),
  localStorage: optional(fields({ className: label, provisioner: oneOf(...localProvisioners) })),
  etcdSnapshotCount: integerBetween(1, 1_000_000),
}

export type ParsedSpec =
  { readonly ok: true; readonly spec: ClusterSpec } | { readonly ok: false; readonly error: string }

/**
 * Validates a cluster spec from an untrusted source, and fills in defaults for the missing fields.
 */
export function parseSpec(value: unknown): ParsedSpec {
  if (!isPlainObject(value)) return { ok: false, error: 'spec must be an object' }
  if (value.nodes !== undefined) return parseSpecWithNodes(value)
  const spec = { ...defaultSpec, ...value }
  const error = validateFields('spec', spec, checks, 'nodes') ?? installerError(spec)
  return error ? { ok: false, error } : { ok: true, spec }
}

function installerError(spec: ClusterSpec): string | undefined {
  const conflict = installerConflict(spec)
  const cluster = spec.installer ? `A ${spec.installer} cluster` : 'A cluster with firstNodeIp'
  return conflict && `${cluster} can't have ${conflict}`
}

/** The fields that follow from `nodes` may be omitted, and must agree with it otherwise. */
function parseSpecWithNodes(value: { readonly [field: string]: unknown }): ParsedSpec {
  const nodesError = validateNodes(value.nodes)
  if (nodesError) return { ok: false, error: nodesError }
  const derived = fieldsOfNodes(value.nodes as readonly ListedNode[])
  for (const [field, expected] of Object.entries(derived)) {
    const json = JSON.stringify(expected)
    if (value[field] !== undefined && JSON.stringify(value[field]) !== json) {
      return { ok: false, error: `spec.${field} must be ${json}, to agree with spec.nodes` }
    }
  }
  const spec = { ...defaultSpec, ...value, ...derived }
  const error =
    validateFields('spec', spec, { ...checks, zones: anything }, 'nodes') ?? installerError(spec)
  return error ? { ok: false, error } : { ok: true, spec }
}
