// The request as admission plugins see it: `Attributes` in apiserver's `admission` package.
import type { KubeObject } from '../../object'
import type { KindRef } from '../custom-kind'
import type { Requester } from './requester'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'

export interface AdmissionKind {
  readonly group: string
  readonly version: string
  readonly kind: string
}

/** The attributes that select the plugins of a request. */
export interface AdmissionTarget {
  readonly operation: Operation
  readonly resource: KindRef
  /** Empty for the main resource. */
  readonly subresource: string
}

export interface AdmissionAttributes extends AdmissionTarget {
  /** The kind of `object`: the resource's kind, or a subresource's own, such as `Scale`. */
  readonly kind: AdmissionKind
  /** Empty for a cluster-scoped resource, except that a Namespace has its own name here. */
  readonly namespace: string
  /** Empty before a name is generated, and for each object of a `deletecollection`. */
  readonly name: string
  /** Undefined for DELETE. For CONNECT, the options, such as `PodExecOptions`, without metadata. */
  readonly object: KubeObject | undefined
  /** The stored object. Undefined for CREATE and CONNECT. */
  readonly oldObject: KubeObject | undefined
  /** The `CreateOptions`, `UpdateOptions` or `DeleteOptions`. Undefined for CONNECT. */
  readonly options: object | undefined
  readonly dryRun: boolean
  readonly user: Requester
}

export function withObject(
  attributes: AdmissionAttributes,
  object: KubeObject | undefined,
): AdmissionAttributes {
  if (attributes.object === object) return attributes
  // With a spread, V8 misses its inline cache here on every write.
  return {
    operation: attributes.operation,
    resource: attributes.resource,
    subresource: attributes.subresource,
    kind: attributes.kind,
    namespace: attributes.namespace,
    name: attributes.name,
    object,
    oldObject: attributes.oldObject,
    options: attributes.options,
    dryRun: attributes.dryRun,
    user: attributes.user,
  }
}

/** Whether a request is for a resource, in any version and with any subresource. */
export function isResource(
  { resource }: AdmissionTarget,
  other: { readonly group: string; readonly resource: string },
): boolean {
  return resource.resource === other.resource && resource.group === other.group
}

/** Whether a request creates an object of a resource. */
export function isCreateOf(
  target: AdmissionTarget,
  resource: { readonly group: string; readonly resource: string },
): boolean {
  return target.operation === 'CREATE' && target.subresource === '' && isResource(target, resource)
}

/** Whether a request updates or patches the main resource. */
export function isUpdateOf(
  target: AdmissionTarget,
  resource: { readonly group: string; readonly resource: string },
): boolean {
  return target.operation === 'UPDATE' && target.subresource === '' && isResource(target, resource)
}

const kindOf = ({ kind: { group, version, kind } }: AdmissionAttributes) => ({
  group,
  version,
  kind,
})

const resourceOf = ({ resource: { group, version, resource } }: AdmissionAttributes) => ({
  group,
  version,
  resource,
})

/**
 * Returns an `AdmissionRequest` without its uid and its objects. `requested` is the request as the
 * client sent it, and `versioned` has the API version that the rules select.
 */
export function admissionRequestOf(requested: AdmissionAttributes, versioned: AdmissionAttributes) {
  const { subresource, name, namespace, operation, user, dryRun, options } = versioned
  return {
    kind: kindOf(versioned),
    resource: resourceOf(versioned),
    subResource: subresource || undefined,
    requestKind: kindOf(requested),
    requestResource: resourceOf(requested),
    requestSubResource: subresource || undefined,
    name: name || undefined,
    namespace: namespace || undefined,
    operation,
    userInfo: { username: user.user, uid: user.uid, groups: user.groups, extra: user.extra },
    dryRun,
    options: options ?? null,
  }
}
