import { defaultSpec } from '#engine/lab/spec/spec'
import type { LabState } from '#engine/lab/state'
import type { ClusterTables } from '../objects/cluster-store'
import { typedKeyOf } from '../objects/object-path'
import { ObjectTable } from '../objects/table'
import { MutableSource } from '../sources/mutable-source'
import type { PageOptions } from './page'
import { Page } from './page'
import { Run } from './run'
import type { SessionParts } from './session'
import { Session } from './session'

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

/** A page for tests, without a run. */
function emptyPage(options?: Partial<PageOptions>): Page {
  const startEngine = () => {
    throw new Error('this page has no engine')
  }
  return new Page({ startEngine, ...options })
}

/**
 * A session for tests: an empty cluster store, and a lab state that `change` updates. `overrides`
 * supplies any other parts. Its page, which is new unless `overrides` has one, shows it.
 */
export function sessionFixture(initial: LabState, overrides: object = {}) {
  const lab = Object.assign(new MutableSource(initial), { close() {} })
  const change = (changes: Partial<LabState>) => lab.set({ ...lab.get(), ...changes })
  const cluster = {
    ...emptyTables(),
    access: new MutableSource({}),
    listedKinds: new MutableSource([]),
    isListed: () => true,
    async flush() {},
    close() {},
  }
  const parts = { page: emptyPage(), cluster, spec: defaultSpec, engine: {}, lab, ...overrides }
  const session = new Session(parts as unknown as SessionParts)
  const { page, spec } = session
  page.run = new Run({ spec, id: undefined }, session)
  return { page, session, change }
}

/** A session that has only these parts, for code that reads no others. */
export function sessionWith(parts: object): Session {
  return sessionFixture({ machines: [] } as unknown as LabState, parts).session
}

/** A page for tests, which shows a session without a cluster. */
export function pageFixture(options?: Partial<PageOptions>): Page {
  return sessionWith({ page: emptyPage(options), engine: { close() {} } }).page
}
