// Keeps a local APIService for each served version of a CRD: kube-apiserver's
// `crdRegistrationController` and kube-aggregator's `autoRegisterController`.
import { notFoundStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import type { Backend } from '../handlers/backend'
import { apiServicesPrefix as prefix } from '../storage/keys'
import type { WriteDecision } from '../storage/object-store'
import { uuid } from '../uuid'

const apiServices = { group: 'apiregistration.k8s.io', name: 'apiservices' }
const managedLabel = 'kube-aggregator.kubernetes.io/automanaged'

const isManaged = ({ metadata }: KubeObject): boolean => metadata.labels?.[managedLabel] === 'true'

/** Creates and deletes the APIServices of one group. Returns false if a write failed. */
export function* registerApiServices(backend: Backend, group: string): Task<boolean> {
  const { cache, store, resources } = backend
  const served = resources.definitions
    .flatMap(({ spec }) => (spec.group === group ? spec.versions : []))
    .flatMap(({ name, served }) => (served ? [name] : []))
  const { objects } = cache.resource(prefix)
  const registered = objects
    .list(undefined)
    .filter(isManaged)
    .map(({ metadata }) => metadata.name.split('.'))
    .flatMap(([version = '', ...rest]) => (rest.join('.') === group ? [version] : []))
  for (const version of new Set([...served, ...registered])) {
    const name = `${version}.${group}`
    const isWanted = served.includes(version)
    if (isWanted && objects.get('', name)) continue
    const result = yield* store.write({ prefix, namespace: '', name }, (current): WriteDecision => {
      if (isWanted) return { type: 'put', object: current ?? localService(backend, group, version) }
      if (current && isManaged(current)) return { type: 'delete' }
      return { type: 'refuse', status: notFoundStatus(apiServices, name) }
    })
    if (result.ok) yield* cache.waitForRevision(Number(result.object.metadata.resourceVersion))
    else if (result.status.code !== 404) return false
  }
  return true
}

function localService({ env }: Backend, group: string, version: string): KubeObject {
  const now = formatTime(env.clock.wall())
  const available = {
    type: 'Available',
    status: 'True',
    lastTransitionTime: now,
    reason: 'Local',
    message: 'Local APIServices are always available',
  }
  const labels = { [managedLabel]: 'true' }
  const service = {
    kind: 'APIService',
    apiVersion: 'apiregistration.k8s.io/v1',
    metadata: { name: `${version}.${group}`, uid: uuid(env), creationTimestamp: now, labels },
    spec: { group, version, groupPriorityMinimum: 1000, versionPriority: 100 },
    status: { conditions: [available] },
  }
  return service
}
