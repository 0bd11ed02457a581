import {
  boolean,
  type Check,
  type Checks,
  faultOf,
  isPlainObject,
  label,
  oneOf,
  size,
  time,
  wholeNumber,
} from './checks'
import {
  type ClusterSpec,
  defaultSpec,
  expanderNames,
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
    ? value.map(runtime).find((fault) => fault !== undefined)
    : `must be a list of 1 to ${runtimesMax} runtimes`
const network: Check = (value) =>
  typeof value === 'string' && /^\d{1,3}(\.\d{1,3}){3}\/\d{1,2}$/.test(value)
    ? undefined
    : 'must be an IPv4 network, such as "10.96.0.0/16"'

const groupsMax = 6
/**
 * The names that providers give their first node group, which the user's own groups therefore can't
 * use.
 */
const firstGroups = new Set(['workers', 'nodepool1'])
const groupMax = 1_000
const group: Checks = {
  // The group's name is also part of its machines' names.
  name: (value) =>
    typeof value === 'string' && /^[a-z][a-z0-9]{0,11}$/.test(value) && !firstGroups.has(value)
      ? undefined
      : 'must be 1 to 12 lowercase letters and digits, and not the name of the first group',
  cpu: size,
  memory: size,
  max: wholeNumber(1, groupMax),
}
const nodeGroups: Check = (value) => {
  if (!Array.isArray(value) || value.length > groupsMax) {
    return `must be a list of at most ${groupsMax} groups`
  }
  const faults = value.map((one, at) =>
    isPlainObject(one) ? faultOf(`group ${at + 1}`, one, group) : 'must have objects in it',
  )
  const fault = faults.find((found) => found !== undefined)
  if (fault !== undefined) return `is wrong: ${fault}`
  const names = new Set(value.map(({ name }) => name))
  return names.size < value.length ? 'must not have two groups of one name' : undefined
}

const checks: Checks & { readonly [field in keyof ClusterSpec]: Check } = {
  seed: wholeNumber(0, Number.MAX_SAFE_INTEGER, 'a whole number'),
  masters: wholeNumber(1, mastersMax),
  workers: wholeNumber(0, workersMax),
  etcdMachines: wholeNumber(0, mastersMax),
  hosted: boolean,
  ingress: boolean,
  provider: oneOf(...providerNames),
  managed: oneOf(...managedNames),
  region: label,
  ownWorkers: wholeNumber(0, workersMax),
  nodeGroups,
  expander: oneOf(...expanderNames),
  workerCpu: size,
  workerMemory: size,
  masterCpu: size,
  masterMemory: size,
  podsPerNode: wholeNumber(1, 10_000),
  runtimes,
  zones,
  latencyMicros: wholeNumber(1, latencyMax),
  edgeLatencyMicros: wholeNumber(0, latencyMax),
  epochMs: time,
  serviceCidr: network,
  podCidr: network,
  dualStack: boolean,
  etcdSnapshotCount: wholeNumber(1, 1_000_000),
}

export type ParsedSpec =
  | { readonly ok: true; readonly spec: ClusterSpec }
  | { readonly ok: false; readonly error: string }

/**
 * Validates a cluster spec from an untrusted source, and fills in defaults for the missing fields.
 */
export function parseSpec(value: unknown): ParsedSpec {
  if (!isPlainObject(value)) return { ok: false, error: 'spec must be an object' }
  const spec = { ...defaultSpec, ...value }
  const error = faultOf('spec', spec, checks)
  return error ? { ok: false, error } : { ok: true, spec }
}
