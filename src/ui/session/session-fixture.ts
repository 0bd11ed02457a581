import { defaultSpec } from '../../lab/spec'
import type { LabState } from '../../lab/state'
import type { ClusterTables } from './cluster-store'
import { MutableSource } from './mutable-source'
import { typedKeyOf } from './object-path'
import { type Session, simulatorCapabilities } from './session'
import { ObjectTable } from './table'

const KINDS: { readonly [kind in keyof ClusterTables]: true } = {
  nodes: true,
  pods: true,
  services: true,
  endpointSlices: true,
  deployments: true,
  replicaSets: true,
  statefulSets: true,
  daemonSets: true,
  jobs: true,
  cronJobs: true,
  events: true,
  namespaces: true,
  leases: true,
  ingresses: true,
  gateways: true,
  httpRoutes: true,
  grpcRoutes: true,
  replicationControllers: true,
  horizontalPodAutoscalers: true,
  podDisruptionBudgets: true,
  networkPolicies: true,
  resourceQuotas: true,
  limitRanges: true,
  priorityClasses: true,
  configMaps: true,
  secrets: true,
  persistentVolumeClaims: true,
  definitions: true,
  customObjects: true,
  policyObjects: true,
  persistentVolumes: true,
  volumeAttachments: true,
  storageClasses: true,
  csiDrivers: true,
  otherObjects: true,
}

/** The tables of an empty cluster store, for tests. */
export function emptyTables(): ClusterTables {
  const tables = Object.keys(KINDS).map((kind) => [
    kind,
    new ObjectTable(() => {}, kind.endsWith('Objects') ? typedKeyOf : undefined),
  ])
  return Object.fromEntries(tables)
}

/**
 * A session for tests: an empty cluster store, and a lab state that `change` updates. `overrides`
 * supplies any other members.
 */
export function sessionFixture(initial: LabState, overrides: object = {}) {
  const lab = new MutableSource(initial)
  const change = (changes: Partial<LabState>) => lab.set({ ...lab.get(), ...changes })
  const ended = new AbortController().signal
  const cluster = {
    ...emptyTables(),
    access: new MutableSource({}),
    listedKinds: new MutableSource([]),
  }
  const members = { cluster, spec: defaultSpec, engine: {}, lab, ended }
  const capabilities = simulatorCapabilities
  const session = { ...members, capabilities, ...overrides } as unknown as Session
  return { session, change }
}
