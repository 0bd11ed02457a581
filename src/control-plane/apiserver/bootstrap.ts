import { BOOTSTRAP_OBJECTS } from '../../api/machinery/bootstrap'
import { formatTime } from '../../api/machinery/time'
import type { KubeObject } from '../../api/object'
import { type Task, wait } from '../../sim/task'
import { type Micros, millis, minutes } from '../../sim/time'
import type { Compare, RequestOp } from '../etcd/client'
import type { Backend } from './handlers/backend'
import { uuid } from './handlers/create'
import { resourceOfKind } from './resources'
import { keyAt } from './storage/object-store'

/** Objects made in one transaction; etcd takes 128 operations. */
const batchMax = 64
const retryDelay: Micros = millis(250)

/**
 * Creates what every cluster has from the start and this one does not have yet: system namespaces,
 * priority classes, RBAC defaults and so on. Several servers may do so at the same time.
 */
export function* createBootstrapObjects(backend: Backend, kinds?: ReadonlySet<string>): Task<void> {
  const { env, cache, etcd } = backend
  for (;;) {
    const missing = missingObjects(backend, kinds)
    if (missing.length === 0) return
    let complete = true
    for (let from = 0; from < missing.length && complete; from += batchMax) {
      const compare: Compare[] = []
      const success: RequestOp[] = []
      for (const { key, object } of missing.slice(from, from + batchMax)) {
        compare.push({ key, target: 'version', result: '=', value: 0 })
        success.push({ type: 'put', request: { key, value: born(backend, object) } })
      }
      const result = yield* etcd.txn({ compare, success, failure: [] })
      complete = result.ok && result.value.succeeded
    }
    yield* cache.fresh()
    if (!complete) yield* wait(env.clock.sleep(retryDelay, 'apiserver.bootstrap'))
  }
}

/** Kinds of which the server makes again what was deleted; the others only when it starts. */
const keptKinds: ReadonlySet<string> = new Set([
  'Namespace',
  'ServiceCIDR',
  'APIService',
  'FlowSchema',
  'PriorityLevelConfiguration',
])
const keepInterval: Micros = minutes(1)

/** Brings system namespaces, flow schemas and the like back within a minute. */
export function* keepBootstrapObjects(backend: Backend): Task<void> {
  for (;;) {
    yield* wait(backend.env.clock.sleep(keepInterval, 'apiserver.bootstrap'))
    if (missingObjects(backend, keptKinds).length > 0) {
      yield* createBootstrapObjects(backend, keptKinds)
    }
  }
}

interface Missing {
  readonly key: string
  readonly object: KubeObject
}

function missingObjects({ cache, pools }: Backend, kinds?: ReadonlySet<string>): Missing[] {
  const missing: Missing[] = []
  for (const object of BOOTSTRAP_OBJECTS) {
    const { apiVersion = '', kind = '' } = object
    if (kinds && !kinds.has(kind)) continue
    const resource = resourceOfKind(apiVersion, kind)
    if (!resource) continue
    const { namespace = '', name } = object.metadata
    if (cache.resource(resource.prefix).objects.get(namespace, name)) continue
    const key = keyAt({ prefix: resource.prefix, namespace, name })
    missing.push({ key, object: kind === 'ServiceCIDR' ? withCidrs(object, pools) : object })
  }
  return missing
}

/** The cluster's own range object says what this server was told. */
const withCidrs = (object: KubeObject, { cidrs }: Backend['pools']): KubeObject =>
  ({ ...object, spec: { cidrs } }) as KubeObject

function born({ env }: Backend, object: KubeObject): KubeObject {
  const creationTimestamp = formatTime(env.clock.wall())
  return { ...object, metadata: { ...object.metadata, uid: uuid(env), creationTimestamp } }
}
