import type { Cel } from '../../cel/cel'
import type { WebhookClientConfig } from '../../generated/admissionregistration-v1'
import type { Status } from '../../generated/meta-v1'
import type { GroupName } from '../../machinery/status'
import type { KubeObject, ResourceRef } from '../../object'
import type { KubeconfigFields } from '../../pki/kubeconfig'
import type { AccessAttributes, AccessDecision, UserInfo } from '../../rbac/access'
import type { RequestTrace } from '../../request-trace'
import type { KindRef } from '../custom-kind'

/**
 * A step that may wait, for example for a webhook. The API server runs it as a `Task`; this layer
 * doesn't know what it yields.
 */
export type Waiting<T> = Generator<unknown, T, unknown>

/**
 * What the API server provides to admission plugins during one request. Upstream injects the same
 * through plugin initializers.
 */
export interface AdmissionContext {
  /** Undefined if the request is not traced. */
  readonly trace: RequestTrace | undefined
  /** Reads an object from the watch cache. `namespace` is empty for a cluster-scoped resource. */
  get<T extends KubeObject>(
    resource: ResourceRef<T>,
    namespace: string,
    name: string,
  ): T | undefined
  /**
   * Lists objects from the watch cache, sorted by name. The array is the same until one of the
   * objects changes, so it can be the key of a cache.
   */
  list<T extends KubeObject>(resource: ResourceRef<T>, namespace?: string): readonly T[]
  /** Returns the other served versions of a resource, for `matchPolicy: Equivalent`. */
  equivalentResources(resource: KindRef): readonly KindRef[]
  /** Converts an object between two equivalent resources. */
  convert(object: KubeObject, from: KindRef, to: KindRef): Waiting<StepResult>
  /** Returns the resource of a kind, built in or custom. Undefined if it is not served. */
  resourceOfKind(apiVersion: string, kind: string): KindRef | undefined
  /** Converts an object from `get` or `list`, which is in its storage version. */
  fromStored(object: KubeObject, to: KindRef): Waiting<StepResult>
  /** Returns the lazily loaded CEL code. */
  cel(): Cel
  /** Asks the API server's authorizer. */
  authorize(user: UserInfo, access: AccessAttributes): AccessDecision
  /** Waits until `get`, `list` and `authorize` reflect every acknowledged write. */
  refresh(): Waiting<void>
  /** Returns the error for an RBAC object that grants more than the user holds, or undefined. */
  checkEscalation(object: KubeObject, oldObject?: KubeObject): Waiting<Status | undefined>
  /** Creates a cluster-scoped object as the API server itself, like its loopback client. */
  create(resource: ResourceRef, body: object): Waiting<StepResult>
  /** Adds a `Warning` header to the response, whether the request succeeds or not. */
  warn(message: string): void
  /** Writes a klog line, such as `W dispatcher.go:225] …`, to the API server's log. */
  log(line: string): void
  /** Returns a random integer in [0, below). */
  randomInt(below: number): number
  newUid(): string
  /** Posts a review to a webhook over the simulated network. */
  postToWebhook(
    config: WebhookClientConfig & { readonly kubeconfig?: KubeconfigFields },
    review: object,
    timeoutSeconds: number,
  ): Waiting<WebhookResponse>
  sleep(durationMs: number): Waiting<void>
  /** Runs steps concurrently, and returns their results in the order in which they finish. */
  inParallel<T>(steps: readonly Waiting<T>[]): Waiting<readonly T[]>
}

/** The JSON object that a webhook responded with, or Go's error text. */
export type WebhookResponse =
  | { readonly ok: true; readonly body: { readonly [field: string]: unknown } }
  /** `isClientError` means that the client configuration is unusable, so nothing was sent. */
  | { readonly ok: false; readonly error: string; readonly isClientError?: true }

/** The object after one step of admission, or the error that ends the request. */
export type StepResult = { readonly ok: true; readonly object: KubeObject } | AdmissionRejection

export interface AdmissionRejection {
  readonly ok: false
  readonly status: Status
}

export function reject(status: Status): AdmissionRejection {
  return { ok: false, status }
}

export function groupResource(resource: ResourceRef): GroupName {
  return { group: resource.group, name: resource.resource }
}
