import type { ObjectMeta, OwnerReference } from './generated/meta-v1'

/**
 * The fields that every API object has; its kind defines the rest. Objects are frozen, so copy one
 * to change it.
 */
export interface KubeObject {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata: ObjectMeta
}

/**
 * Identifies a resource in the API, like apimachinery's `RESTMapping`. `T` is the type of its
 * objects.
 */
export interface ResourceRef<T extends KubeObject = KubeObject> {
  readonly group: string
  readonly version: string
  /** The plural, lower-case name used in paths, such as `pods`. */
  readonly resource: string
  readonly kind: string
  readonly namespaced: boolean
  /** A phantom field that carries `T` for the compiler. Never set at run time. */
  readonly object?: T
}

/** The `apiVersion` of a resource's objects, such as `v1` or `apps/v1`. */
export function apiVersionOf(ref: ResourceRef): string {
  return ref.group === '' ? ref.version : `${ref.group}/${ref.version}`
}

/**
 * The API path of a collection, object or subresource:
 * `/api/v1/namespaces/default/pods/web/status`.
 */
export function resourcePath(
  ref: ResourceRef,
  target: {
    readonly namespace?: string
    readonly name?: string
    readonly subresource?: string
  } = {},
): string {
  let path = ref.group === '' ? `/api/${ref.version}` : `/apis/${ref.group}/${ref.version}`
  if (ref.namespaced && target.namespace) path += `/namespaces/${target.namespace}`
  path += `/${ref.resource}`
  if (target.name) path += `/${target.name}`
  if (target.subresource) path += `/${target.subresource}`
  return path
}

/**
 * An object's key in stores and work queues: `namespace/name`, or the name alone if it is
 * cluster-scoped. client-go's `MetaNamespaceKeyFunc`.
 */
export function keyOf(object: KubeObject): string {
  const { namespace, name } = object.metadata
  return namespace ? `${namespace}/${name}` : name
}

export function splitKey(key: string): { namespace: string; name: string } {
  const slash = key.indexOf('/')
  if (slash < 0) return { namespace: '', name: key }
  return { namespace: key.slice(0, slash), name: key.slice(slash + 1) }
}

/**
 * The owner reference of an object's controller: `metav1.GetControllerOf`. Undefined if it has
 * none.
 */
export function controllerOf(object: KubeObject): OwnerReference | undefined {
  return object.metadata.ownerReferences?.find((owner) => owner.controller === true)
}
