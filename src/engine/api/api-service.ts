// kube-aggregator's APIService, which the generated types don't include.
import type { KubeObject, ResourceRef } from './object'

export interface ApiServiceCondition {
  readonly type: string
  readonly status: string
  readonly lastTransitionTime?: string
  readonly reason?: string
  readonly message?: string
}

export interface ApiService extends KubeObject {
  readonly spec?: {
    readonly group?: string
    readonly version?: string
    readonly groupPriorityMinimum?: number
    readonly versionPriority?: number
    readonly caBundle?: string
    readonly insecureSkipTLSVerify?: boolean
    /** The Service of the server. Undefined for a local APIService, which kube-apiserver serves. */
    readonly service?: {
      readonly namespace?: string
      readonly name?: string
      readonly port?: number
    }
  }
  readonly status?: { readonly conditions?: readonly ApiServiceCondition[] }
}

export const APISERVICES: ResourceRef<ApiService> = {
  group: 'apiregistration.k8s.io',
  version: 'v1',
  resource: 'apiservices',
  kind: 'APIService',
  namespaced: false,
}

/** The ConfigMap in which kube-apiserver publishes the CAs that aggregated API servers trust. */
export const authenticationConfigMap = {
  name: 'extension-apiserver-authentication',
  namespace: 'kube-system',
}
