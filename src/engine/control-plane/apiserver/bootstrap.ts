import { authenticationConfigMap } from '../../api/api-service'
import { BOOTSTRAP_OBJECTS } from '../../api/machinery/bootstrap'
import { formatTime } from '../../api/machinery/time'
import type { KubeObject } from '../../api/object'
import { rbacGroup } from '../../api/rbac/policy'
import { type RbacObject, reconcileRbac } from '../../api/rbac/reconcile'
import { type Task, wait } from '../../sim/task'
import { type Micros, millis, minutes } from '../../sim/time'
import type { Compare, RequestOp } from '../etcd/client'
import type { Backend } from './handlers/backend'
import { resourceOfKind } from './resources'
import { etcdKeyOf } from './storage/object-store'
import { uuid } from './uuid'

/** The most objects to create in one transaction. etcd allows 128 operations per transaction. */
const batchMax = 64
const retryDelay: Micros = millis(250)

/**
 * Creates the missing bootstrap objects (system namespaces, priority classes, default RBAC roles
 * and so on), as upstream's post-start hooks do. Safe to run on several API servers at once.
 * `kinds` limits the objects to those kinds.
 */
export function* createBootstrapObjects(backend: Backend, kinds?: ReadonlySet<string>): Task<void> {
  const { env, cache, etcd } = backend
  for (;;) {
    const missing = missingObjects(backend, kinds)
    if (missing.length === 0) return
    let succeeded = true
    for (let from = 0; from < missing.length && succeeded; from += batchMax) {
      const compare: Compare[] = []
      const success: RequestOp[] = []
      for (const { key, object } of missing.slice(from, from + batchMax)) {
        compare.push({ key, target: 'version', result: '=', value: 0 })
        success.push({ type: 'put', request: { key, value: withSystemFields(backend, object) } })
      }
      const result = yield* etcd.txn({ compare, success, failure: [] })
      succeeded = result.ok && result.value.succeeded
    }
    yield* cache.waitUntilFresh()
    if (!succeeded) yield* wait(env.clock.sleep(retryDelay, 'apiserver.bootstrap'))
  }
}

/**
 * Restores the rules and subjects that were removed from the default roles and bindings, unless an
 * object has opted out. Upstream's `rbac/bootstrap-roles` post-start hook.
 */
export function* reconcileDefaultPolicy({ env, cache, etcd }: Backend): Task<void> {
  for (const desired of BOOTSTRAP_OBJECTS) {
    const resource = resourceOfKind(desired.apiVersion ?? '', desired.kind ?? '')
    if (resource?.group !== rbacGroup) continue
    const { prefix } = resource
    const { namespace = '', name } = desired.metadata
    const key = etcdKeyOf({ prefix, namespace, name })
    for (;;) {
      const live = cache.resource(prefix).objects.get(namespace, name)
      const value = live && reconciledForm(live, desired)
      if (!value) break
      const revision = Number(live.metadata.resourceVersion)
      const result = yield* etcd.txn({
        compare: [{ key, target: 'mod', result: '=', value: revision }],
        success: [{ type: 'put', request: { key, value } }],
        failure: [],
      })
      if (result.ok && result.value.succeeded) break
      yield* wait(env.clock.sleep(retryDelay, 'apiserver.bootstrap'))
    }
  }
}

/** Returns the value to store for a default role or binding. Undefined if it needs no change. */
function reconciledForm(live: RbacObject, desired: RbacObject): KubeObject | undefined {
  // An object that was never changed still shares its lists with the default.
  if (live.rules === desired.rules && live.subjects === desired.subjects) return undefined
  // The aggregation controller owns the rules of an aggregated role.
  const wanted = desired.aggregationRule ? { ...desired, rules: [] } : desired
  const { operation, isProtected, object } = reconcileRbac(live, wanted)
  if (operation === 'none' || isProtected) return undefined
  const { resourceVersion: _, ...metadata } = object.metadata
  const { uid, creationTimestamp } = live.metadata
  return { ...object, metadata: { ...metadata, uid, creationTimestamp } }
}

/**
 * The kinds of bootstrap objects that a running server recreates after deletion. Other kinds are
 * recreated only at startup.
 */
const reconciledKinds: ReadonlySet<string> = new Set([
  'Namespace',
  'ServiceCIDR',
  'APIService',
  'ConfigMap',
  'FlowSchema',
  'PriorityLevelConfiguration',
])
const reconcileInterval: Micros = minutes(1)

/**
 * Recreates deleted system namespaces, flow schemas and the other `reconciledKinds` once a minute.
 */
export function* reconcileBootstrapObjects(backend: Backend): Task<void> {
  for (;;) {
    yield* wait(backend.env.clock.sleep(reconcileInterval, 'apiserver.bootstrap'))
    if (missingObjects(backend, reconciledKinds).length > 0) {
      yield* createBootstrapObjects(backend, reconciledKinds)
    }
  }
}

interface MissingObject {
  readonly key: string
  readonly object: KubeObject
}

/** The ConfigMap of upstream's `cluster_authentication_trust_controller`, if there is one. */
function authenticationObjects({ frontProxy }: Backend): readonly KubeObject[] {
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: authenticationConfigMap }
  return frontProxy ? [{ ...configMap, data: frontProxy.authenticationInfo } as KubeObject] : []
}

function missingObjects(backend: Backend, kinds?: ReadonlySet<string>): MissingObject[] {
  const { cache, pools } = backend
  const missing: MissingObject[] = []
  for (const object of [...BOOTSTRAP_OBJECTS, ...authenticationObjects(backend)]) {
    const { apiVersion = '', kind = '' } = object
    if (kinds && !kinds.has(kind)) continue
    const resource = resourceOfKind(apiVersion, kind)
    if (!resource) continue
    const { namespace = '', name } = object.metadata
    if (cache.resource(resource.prefix).objects.get(namespace, name)) continue
    const key = etcdKeyOf({ prefix: resource.prefix, namespace, name })
    missing.push({ key, object: kind === 'ServiceCIDR' ? withCidrs(object, pools) : object })
  }
  return missing
}

/** Sets the default ServiceCIDR's `spec.cidrs` to this server's `--service-cluster-ip-range`. */
const withCidrs = (object: KubeObject, { cidrs }: Backend['pools']): KubeObject =>
  ({ ...object, spec: { cidrs } }) as KubeObject

function withSystemFields({ env }: Backend, object: KubeObject): KubeObject {
  const creationTimestamp = formatTime(env.clock.wall())
  return { ...object, metadata: { ...object.metadata, uid: uuid(env), creationTimestamp } }
}
