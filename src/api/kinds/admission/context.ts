import type { LimitRange, ServiceAccount } from '../../generated/core-v1'
import type { Status } from '../../generated/meta-v1'
import type { IngressClass } from '../../generated/networking-v1'
import type { RuntimeClass } from '../../generated/node-v1'
import type { PriorityClass } from '../../generated/scheduling-v1'
import type { GroupName } from '../../machinery/status'
import type { KubeObject, ResourceRef } from '../../object'
import type { SecurityLookups } from './pod-security/pod-security'
import type { Requester } from './requester'
import type { ServiceAllocator } from './service-allocation'

/** The cluster state that admission plugins read, served from the API server's own storage. */
export interface AdmissionLookups extends SecurityLookups {
  /** The phase of a namespace. Undefined if the namespace doesn't exist. */
  namespacePhase(name: string): 'Active' | 'Terminating' | undefined
  serviceAccount(namespace: string, name: string): ServiceAccount | undefined
  /** The PriorityClass with this name, or the global default class if `name` is undefined. */
  priorityClass(name: string | undefined): PriorityClass | undefined
  runtimeClass(name: string): RuntimeClass | undefined
  /** All IngressClasses that are annotated as the default. */
  defaultIngressClasses(): readonly IngressClass[]
  limitRanges(namespace: string): readonly LimitRange[]
}

/** The plugin names in `--enable-admission-plugins` and `--disable-admission-plugins`. */
export interface PluginOverrides {
  readonly on: ReadonlySet<string>
  readonly off: ReadonlySet<string>
}

/** The request attributes and the API server's dependencies that admitting a write needs. */
export interface AdmissionContext {
  readonly resource: ResourceRef
  /** The subresource that an update targets. Empty or undefined for the main resource. */
  readonly subresource?: string
  /** The namespace in the request path. Undefined for cluster-scoped resources. */
  readonly namespace: string | undefined
  readonly lookups: AdmissionLookups
  /**
   * The admission plugins that kube-apiserver's flags enable or disable. Undefined if the default
   * plugins run.
   */
  readonly plugins?: PluginOverrides
  /** The authenticated user, which a CertificateSigningRequest records. Undefined if unknown. */
  readonly user?: Requester
  /** Allocates cluster IPs and node ports. Undefined unless the resource is a Service. */
  readonly allocator: ServiceAllocator | undefined
  /** Returns a random integer in [0, below). */
  randomInt(below: number): number
  /** Returns the random integer source for the names generated from a `generateName` prefix. */
  nameSource(prefix: string): (below: number) => number
}

/** The object after one step of admission, or the error that ends the request. */
export type StepResult = { readonly ok: true; readonly object: KubeObject } | Rejection
interface Rejection {
  readonly ok: false
  readonly status: Status
}

export function reject(status: Status): Rejection {
  return { ok: false, status }
}

export function groupResource(resource: ResourceRef): GroupName {
  return { group: resource.group, name: resource.resource }
}
