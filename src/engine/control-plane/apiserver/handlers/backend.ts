import type { Managers } from '../../../api/apply/managers'
import type { Cel } from '../../../api/cel/cel'
import type { Status } from '../../../api/generated/meta-v1'
import type { AdmissionChain } from '../../../api/kinds/admission/chain'
import type { RequestInfo } from '../../../api/machinery/request-info'
import { timeoutStatus, tooManyRequestsStatus } from '../../../api/machinery/status'
import type { Certificate } from '../../../api/pki/certificate'
import type { RequestTrace } from '../../../api/request-trace'
import type { ApiRequest, ApiResponse, Identity } from '../../../client/request'
import type { Gap } from '../../../std/gap'
import type { Authenticator } from '../authentication/authenticator'
import type { Authorizer } from '../authorization/authorizer'
import type { Freshness } from '../cache/cache-view'
import type { CompactionState } from '../compactor'
import type { ResourceRegistry } from '../registry'
import type { ServedResource } from '../resources'
import type { ServicePools } from '../service/pools'
import type { LeasePool } from '../storage/lease-pool'
import { etcdFailureStatus } from '../storage/object-store'
import type { StorageBackend } from '../storage/storage-backend'

/** How the API server and aggregated API servers come to trust each other. */
export interface FrontProxy {
  /** `--proxy-client-cert-file`. Undefined if the server proxies without a certificate. */
  readonly certificate: Certificate | undefined
  /** The data of the ConfigMap `extension-apiserver-authentication`. */
  readonly authenticationInfo: { readonly [key: string]: string }
}

/** The dependencies that all request handlers share. */
export interface Backend extends StorageBackend {
  readonly resources: ResourceRegistry
  readonly authorizer: Authorizer
  /** The etcd leases that expire Event objects. */
  readonly eventLeases: LeasePool
  readonly pools: ServicePools
  readonly admission: AdmissionChain
  /** The most pods that the cluster may have. This limit is Kubarium's, not Kubernetes'. */
  readonly podsMax: number
  /** Returns how the real cluster would treat a new object differently. Its creator is warned. */
  readonly creationGap?: ((kind: string | undefined) => Gap | undefined) | undefined
  /** The certificate that the API server presents to kubelets. Undefined if it has none. */
  readonly kubeletCertificate: Certificate | undefined
  /** Undefined if the server has no `--requestheader-client-ca-file`. */
  readonly frontProxy: FrontProxy | undefined
  /** Returns the lazily loaded CEL code. */
  readonly cel: () => Cel
  readonly history: Readonly<CompactionState>
  readonly authenticator: Authenticator
}

/** A request for an API resource, after authentication, authorization and routing. */
export interface ResourceRequest {
  readonly request: ApiRequest
  readonly info: RequestInfo
  readonly query: { readonly [name: string]: string | undefined }
  readonly user: Identity
  readonly resource: ServedResource
  /** The wall-clock time at which the request arrived, in microseconds. */
  readonly now: number
  /**
   * The subresource to record in `managedFields` when a subresource write, such as `scale`, runs as
   * an update of the main object.
   */
  readonly through?: string
  /** The `managedFields` of the new object, when server-side apply creates it. */
  readonly managers?: Managers | undefined
  /** Collects the results of the request's stages. Undefined for a component's reads. */
  readonly trace?: RequestTrace | undefined
}

export function createdResponse(body: unknown): ApiResponse {
  return { status: 201, body }
}

export function errorResponse(status: Status): ApiResponse {
  return { status: status.code ?? 500, body: status }
}

/**
 * Returns upstream's error Status for a read that the watch cache cannot serve at the required
 * freshness.
 */
export function stalenessStatus(freshness: Exclude<Freshness, { ok: true }>): Status {
  if ('failure' in freshness) return etcdFailureStatus(freshness.failure)
  if ('initializing' in freshness) {
    return tooManyRequestsStatus('storage is (re)initializing', 1)
  }
  const { requested, current } = freshness.behind
  const timeout = timeoutStatus(`Too large resource version: ${requested}, current: ${current}`, 1)
  const message = 'Too large resource version'
  return {
    ...timeout,
    details: {
      ...timeout.details,
      causes: [{ reason: 'ResourceVersionTooLarge', message }],
    },
  }
}

/**
 * Returns a `Success` Status response, for subresources such as `binding` that return no object.
 */
export function successResponse(code: number): ApiResponse {
  const body = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code }
  return { status: code, body }
}
