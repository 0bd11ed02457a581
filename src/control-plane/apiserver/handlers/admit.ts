// Connects the create and update handlers to the admission and validation pipeline in `api/kinds`.
import type { LimitRange, Namespace, Pod, ServiceAccount } from '../../../api/generated/core-v1'
import type { IngressClass } from '../../../api/generated/networking-v1'
import type { RuntimeClass } from '../../../api/generated/node-v1'
import type { PriorityClass } from '../../../api/generated/scheduling-v1'
import type { AdmissionContext, AdmissionLookups } from '../../../api/kinds/admission/context'
import { defaultClassAnnotation } from '../../../api/kinds/admission/ingress-class'
import {
  type AdmissionResult,
  admitCreate,
  admitStatusUpdate,
  admitUpdate,
} from '../../../api/kinds/pipeline'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { KeyValue } from '../../etcd/client'
import type { CacheView } from '../cache/cache-view'
import type { Backend, ResourceRequest } from './backend'
import { fieldValidation } from './body'

export const namespacesPrefix = '/registry/namespaces/'
export const servicesPrefix = '/registry/services/'
export const podsPrefix = '/registry/pods/'
const accountsPrefix = '/registry/serviceaccounts/'
const limitRangesPrefix = '/registry/limitranges/'
const runtimeClassesPrefix = '/registry/node.k8s.io/runtimeclasses/'
const ingressClassesPrefix = '/registry/networking.k8s.io/ingressclasses/'
const priorityClassesPrefix = '/registry/scheduling.k8s.io/priorityclasses/'

/**
 * The values that a failed etcd transaction read at the keys other than the object's own, such as
 * quotas and IP allocations. A value is undefined if its key does not exist. The map is empty on a
 * write's first attempt.
 */
export type SeenKeys = ReadonlyMap<string, KeyValue | undefined>

/**
 * Returns the lookups that admission plugins use, backed by this server's watch cache. Upstream's
 * plugins use informers.
 */
export function admissionLookups(cache: CacheView): AdmissionLookups {
  return {
    namespacePhase(name) {
      const namespace = cache.resource(namespacesPrefix).objects.get('', name) as
        | Namespace
        | undefined
      if (!namespace) return undefined
      const isDeleting = namespace.metadata.deletionTimestamp !== undefined
      return isDeleting || namespace.status?.phase === 'Terminating' ? 'Terminating' : 'Active'
    },
    namespaceLabels: (name) =>
      cache.resource(namespacesPrefix).objects.get('', name)?.metadata.labels,
    podsIn: (namespace) => cache.resource(podsPrefix).objects.list(namespace) as readonly Pod[],
    serviceAccount: (namespace, name) =>
      cache.resource(accountsPrefix).objects.get(namespace, name) as ServiceAccount | undefined,
    priorityClass(name) {
      const { objects } = cache.resource(priorityClassesPrefix)
      if (name !== undefined) return objects.get('', name) as PriorityClass | undefined
      const all = objects.list(undefined) as readonly PriorityClass[]
      return all.find(({ globalDefault }) => globalDefault === true)
    },
    runtimeClass: (name) =>
      cache.resource(runtimeClassesPrefix).objects.get('', name) as RuntimeClass | undefined,
    defaultIngressClasses: () =>
      (
        cache.resource(ingressClassesPrefix).objects.list(undefined) as readonly IngressClass[]
      ).filter(({ metadata }) => metadata.annotations?.[defaultClassAnnotation] === 'true'),
    limitRanges: (namespace) =>
      cache.resource(limitRangesPrefix).objects.list(namespace) as readonly LimitRange[],
  }
}

/**
 * Decodes, defaults, admits and validates the body of a create, and returns the object to store.
 */
export function admitNew(
  backend: Backend,
  request: ResourceRequest,
  create: { readonly body: unknown; readonly uid: string; readonly seen: SeenKeys },
): AdmissionResult {
  const { env } = backend
  return admitCreate(
    {
      body: create.body,
      fieldValidation: fieldValidation(request),
      now: formatTime(env.clock.wall()),
      uid: create.uid,
    },
    admissionContext(backend, request, create.seen),
  )
}

/**
 * Admits and validates an update, and returns the object to store. Returns `old` itself if nothing
 * changes.
 */
export function admitChange(
  backend: Backend,
  request: ResourceRequest,
  change: {
    readonly body: unknown
    readonly old: KubeObject
    readonly seen: SeenKeys
    readonly isDecoded?: boolean
  },
): AdmissionResult {
  const update = {
    body: change.body,
    isDecoded: change.isDecoded,
    fieldValidation: fieldValidation(request),
    name: request.info.name,
    old: change.old,
  }
  const context = admissionContext(backend, request, change.seen)
  return request.info.subresource === ''
    ? admitUpdate(update, context)
    : admitStatusUpdate(update, context)
}

function admissionContext(
  backend: Backend,
  request: ResourceRequest,
  seen: SeenKeys,
): AdmissionContext {
  const { resource, info } = request
  return {
    resource,
    subresource: info.subresource,
    namespace: resource.namespaced ? info.namespace : undefined,
    user: request.user,
    lookups: backend.lookups,
    plugins: backend.plugins,
    allocator:
      resource.prefix === servicesPrefix
        ? backend.pools.allocator(seen, info.namespace)
        : undefined,
    randomInt: backend.env.random.below,
    nameSource: (prefix) =>
      backend.env.sharedRandom(`name/${resource.resource}/${info.namespace}/${prefix}`).below,
  }
}
