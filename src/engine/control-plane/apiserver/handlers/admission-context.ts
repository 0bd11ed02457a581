import type { Cel } from '../../../api/cel/cel'
import type { WebhookClientConfig } from '../../../api/generated/admissionregistration-v1'
import type { Status } from '../../../api/generated/meta-v1'
import type {
  AdmissionContext,
  StepResult,
  Waiting,
  WebhookResponse,
} from '../../../api/kinds/admission/context'
import type { KindRef } from '../../../api/kinds/custom-kind'
import { requestInfo } from '../../../api/machinery/request-info'
import { apiVersionOf, type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import {
  type AccessAttributes,
  type AccessDecision,
  privilegedGroup,
  type UserInfo,
} from '../../../api/rbac/access'
import { checkEscalation } from '../../../api/rbac/escalation'
import type { RequestTrace } from '../../../api/request-trace'
import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import type { OrderedObjects } from '../cache/ordered-objects'
import { postToWebhook } from '../outbound/post-to-webhook'
import { resourceOfKind, type ServedResource } from '../resources'
import { storagePrefix } from '../storage/keys'
import { uuid } from '../uuid'
import type { Backend, ResourceRequest } from './backend'
import type { Parsed } from './parsed'
import { convertItems } from './read'

/**
 * The etcd key prefix of each resource that a plugin reads. It saves building and hashing a string
 * for each of a request's lookups.
 */
const prefixCache = new WeakMap<ResourceRef, string>()

/** Admits and stores a new object. It is passed in, because admitting needs this module. */
type LoopbackCreate = (backend: Backend, request: ResourceRequest, body: object) => Task<StepResult>

/**
 * Gives the admission plugins access to the API server during one attempt of a request. Plugins read
 * from the watch cache, where upstream's have informers.
 */
export class RequestAdmission implements AdmissionContext {
  readonly #backend: Backend
  readonly #request: ResourceRequest
  readonly #create: LoopbackCreate
  readonly trace: RequestTrace | undefined
  readonly warnings: string[] = []
  hasWaited = false

  constructor(backend: Backend, request: ResourceRequest, create: LoopbackCreate) {
    this.#backend = backend
    this.#create = create
    this.#request = request
    this.trace = request.trace
  }

  get<T extends KubeObject>(
    resource: ResourceRef<T>,
    namespace: string,
    name: string,
  ): T | undefined {
    return this.#objectsOf(resource).get(namespace, name) as T | undefined
  }

  list<T extends KubeObject>(resource: ResourceRef<T>, namespace?: string): readonly T[] {
    return this.#objectsOf(resource).list(namespace) as readonly T[]
  }

  equivalentResources(resource: KindRef): readonly KindRef[] {
    return this.#backend.resources.equivalentsOf(resource as ServedResource)
  }

  resourceOfKind(apiVersion: string, kind: string): KindRef | undefined {
    const { resources } = this.#backend
    const [version = '', group = ''] = apiVersion.split('/').reverse()
    const crd = resources.definitions.find(
      ({ spec }) => spec.group === group && spec.names.kind === kind,
    )
    return crd
      ? resources.find(group, version, crd.spec.names.plural)
      : resourceOfKind(apiVersion, kind)
  }

  cel(): Cel {
    return this.#backend.cel()
  }

  *convert(object: KubeObject, from: KindRef, to: KindRef): Waiting<StepResult> {
    const webhook = (to as ServedResource).custom?.webhook
    if (webhook) return firstOf(yield* webhook.convert(this.#backend, [object]))
    const stored = (from as ServedResource).conversion?.toStored(object) ?? object
    return yield* this.fromStored(stored, to)
  }

  *fromStored(stored: KubeObject, to: KindRef): Waiting<StepResult> {
    return firstOf(yield* convertItems(this.#backend, to as ServedResource, { items: [stored] }))
  }

  authorize(user: UserInfo, access: AccessAttributes): AccessDecision {
    return this.#backend.authorizer.authorize(user, access)
  }

  refresh(): Waiting<void> {
    return this.#backend.authorizer.refresh()
  }

  *checkEscalation(object: KubeObject, oldObject?: KubeObject): Waiting<Status | undefined> {
    this.trace?.enter('The escalation check')
    const { user, info } = this.#request
    const isAllowed = (access: AccessAttributes) => this.authorize(user, access).allowed
    const write = { ...info, user, object, oldObject, isAllowed }
    const { policy } = this.#backend.authorizer
    if (!checkEscalation(policy, write)) return undefined
    yield* this.refresh()
    return checkEscalation(policy, write)
  }

  create(ref: ResourceRef, body: object): Waiting<StepResult> {
    const path = resourcePath(ref)
    const request: ResourceRequest = {
      request: { method: 'POST', path, body },
      info: requestInfo('POST', path),
      query: {},
      user: { user: 'system:apiserver', groups: [privilegedGroup] },
      resource: resourceOfKind(apiVersionOf(ref), ref.kind) as ServedResource,
      now: this.#request.now,
    }
    return this.#create(this.#backend, request, body)
  }

  warn(message: string): void {
    this.warnings.push(message)
  }

  log(line: string): void {
    this.#backend.env.note('program.output', line)
  }

  randomInt(below: number): number {
    return this.#backend.env.random.below(below)
  }

  newUid(): string {
    return uuid(this.#backend.env)
  }

  postToWebhook(
    config: WebhookClientConfig,
    review: object,
    timeoutSeconds: number,
  ): Waiting<WebhookResponse> {
    this.hasWaited = true
    return postToWebhook(this.#backend, config, { review, timeoutSeconds })
  }

  *sleep(durationMs: number): Waiting<void> {
    this.hasWaited = true
    yield* wait(this.#backend.env.clock.sleep(millis(durationMs), 'admission.retry'))
  }

  *inParallel<T>(steps: readonly Waiting<T>[]): Waiting<readonly T[]> {
    const { env, isReadOnlyEnv } = this.#backend
    const results: T[] = []
    // No step waits in the read-only loop, and `LeavesMirror` has to reach the request's own task.
    if (isReadOnlyEnv || steps.length === 1) {
      for (const step of steps) results.push(yield* step)
      return results
    }
    const running = steps.map((step) => env.spawn(step as Task<T>))
    for (const future of running) future.onDone((result) => results.push(result))
    for (const future of running) yield* wait(future)
    return results
  }

  #objectsOf(resource: ResourceRef): OrderedObjects {
    let prefix = prefixCache.get(resource)
    if (prefix === undefined) {
      prefix = storagePrefix(resource.group, resource.resource)
      prefixCache.set(resource, prefix)
    }
    return this.#backend.cache.resource(prefix).objects
  }
}

const firstOf = (converted: Parsed<readonly KubeObject[]>): StepResult =>
  converted.ok ? { ok: true, object: converted.value[0] as KubeObject } : converted
