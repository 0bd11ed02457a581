import { celModule } from '../api/cel/cel-module'
import { type KubeObject, type ResourceRef, resourcePath } from '../api/object'
import type { Certificate } from '../api/pki/certificate'
import type { Jwt } from '../api/pki/jwt'
import type { StepActor } from '../sim/causes'
import type { CallResult } from '../sim/network'
import type { ProcessEnv } from '../sim/process'
import { type Future, type Task, wait } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import type { Connection, ConnectionFrame, ConnectionInput } from './connection'
import { TokenBucket } from './rate-limit'
import type { ApiRequest, ApiResponse, Identity, Result, WatchEvent } from './request'
import { networkFailureStatus, resultOf } from './result'
import type { WatchHandle, WatchSink } from './transport'
import { mayWriteExpression, type ServerTrust, type WatchFrame, type WireRequest } from './wire'

export interface ClientOptions {
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly server: string
  readonly identity: Identity
  /** The client's certificate, which takes precedence over `identity` and `token`. */
  readonly certificate?: Certificate | undefined
  /** Undefined if the client doesn't verify the server's certificate. */
  readonly trust?: ServerTrust | undefined
  readonly userAgent: string
  /** The client's name in the cause record. Defaults to the program in `userAgent`. */
  readonly actor?: string | undefined
  readonly pod?: StepActor['pod']
  /**
   * The client-side rate limit in requests per second, like `QPS` in client-go's `rest.Config`.
   * Unlimited if undefined. `burst` defaults to the same value.
   */
  readonly qps?: number
  readonly burst?: number
  readonly timeout?: Micros
  /** Returns a service account's bearer token, which takes precedence over `identity`. */
  readonly token?: () => string | Jwt | undefined
}

/** The part of a client's options that comes from its kubeconfig. */
export type Credentials = Pick<ClientOptions, 'identity' | 'certificate' | 'trust' | 'token'>

export interface ObjectList<T> {
  readonly items: readonly T[]
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
}

export interface ListOptions {
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
  /**
   * The list's resourceVersion: `'0'` lets the API server respond from its cache, and undefined
   * requests the latest state.
   */
  readonly resourceVersion?: string
}

/** Identifies one object of a resource, or one of its subresources. */
export interface ObjectTarget {
  readonly namespace?: string
  readonly name: string
  readonly subresource?: string
}

export type PatchType = 'json' | 'merge' | 'strategic-merge'

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number
  readonly propagationPolicy?: 'Orphan' | 'Background' | 'Foreground'
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string }
}

const defaultTimeout = seconds(30)

const patchContentTypes: Record<PatchType, string> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  'strategic-merge': 'application/strategic-merge-patch+json',
}

/**
 * The API client of processes inside the simulation: client-go's `rest.RESTClient` with typed
 * helpers. Failures are returned as values, never thrown.
 */
export class ApiClient {
  readonly #env: ProcessEnv
  readonly #options: ClientOptions
  readonly #bucket: TokenBucket | undefined
  readonly sender: StepActor

  constructor(env: ProcessEnv, options: ClientOptions) {
    this.#env = env
    this.#options = options
    const { qps, burst, userAgent, actor = userAgent.split('/')[0] as string } = options
    this.sender = { actor, machine: env.self.machine, ...(options.pod && { pod: options.pod }) }
    if (qps && qps > 0) this.#bucket = new TokenBucket(env.clock, qps, burst ?? qps)
  }

  /**
   * A client for the same server with another identity and user agent. It has its own rate limiter,
   * with the same limits.
   */
  as(identity: Identity, userAgent: string): ApiClient {
    return new ApiClient(this.#env, {
      ...this.#options,
      identity,
      certificate: identity === this.identity ? this.#options.certificate : undefined,
      userAgent,
      actor: this.sender.actor,
    })
  }

  get identity(): Identity {
    return this.#options.identity
  }

  *send<T>(request: ApiRequest): Task<ApiResponse<T>> {
    const delay = this.#bucket?.reserve() ?? 0
    if (delay > 0) yield* wait(this.#env.clock.sleep(delay, 'client.throttle'))
    return this.#toResponse<T>(request, (yield this.#call(request)) as CallResult)
  }

  /**
   * Sends an API request and returns a `Result`. Duplicates `send` to save a call, because every
   * request of a component takes this path.
   */
  *request<T>(request: ApiRequest): Task<Result<T>> {
    const delay = this.#bucket?.reserve() ?? 0
    if (delay > 0) yield* wait(this.#env.clock.sleep(delay, 'client.throttle'))
    return resultOf<T>(this.#toResponse<T>(request, (yield this.#call(request)) as CallResult))
  }

  #call(request: ApiRequest): Future<CallResult> {
    const { server, timeout = defaultTimeout } = this.#options
    const wire = this.#toWireRequest(request)
    if (mayWriteExpression(wire)) this.#env.preload(celModule)
    return this.#env.network.call(server, wire, timeout, 'api.request')
  }

  #toResponse<T>(request: ApiRequest, result: CallResult): ApiResponse<T> {
    if (result.ok) return result.value as ApiResponse<T>
    return { status: 0, body: networkFailureStatus(request, this.#options.server, result.error) }
  }

  get<T extends KubeObject>(
    ref: ResourceRef<T>,
    target: ObjectTarget,
    resourceVersion?: string,
  ): Task<Result<T>> {
    const query = resourceVersion === undefined ? undefined : { resourceVersion }
    return this.request<T>({ method: 'GET', path: resourcePath(ref, target), query })
  }

  list<T extends KubeObject>(
    ref: ResourceRef<T>,
    options: ListOptions = {},
  ): Task<Result<ObjectList<T>>> {
    return this.request({
      method: 'GET',
      path: resourcePath(ref, { namespace: options.namespace }),
      query: listQuery(options),
    })
  }

  create<T extends KubeObject>(ref: ResourceRef<T>, object: object): Task<Result<T>> {
    const { namespace } = (object as KubeObject).metadata
    return this.request<T>({ method: 'POST', path: resourcePath(ref, { namespace }), body: object })
  }

  /** POSTs to a subresource such as `binding` or `eviction`. */
  createSubresource<T>(ref: ResourceRef, target: ObjectTarget, body: object): Task<Result<T>> {
    return this.request<T>({ method: 'POST', path: resourcePath(ref, target), body })
  }

  update<T extends KubeObject>(
    ref: ResourceRef<T>,
    object: T,
    subresource?: string,
  ): Task<Result<T>> {
    const { namespace, name } = object.metadata
    const path = resourcePath(ref, { namespace, name, subresource })
    return this.request<T>({ method: 'PUT', path, body: object })
  }

  updateStatus<T extends KubeObject>(ref: ResourceRef<T>, object: T): Task<Result<T>> {
    return this.update(ref, object, 'status')
  }

  patch<T extends KubeObject>(
    ref: ResourceRef<T>,
    target: ObjectTarget,
    type: PatchType,
    body: object,
  ): Task<Result<T>> {
    return this.request<T>({
      method: 'PATCH',
      path: resourcePath(ref, target),
      contentType: patchContentTypes[type],
      body,
    })
  }

  delete(ref: ResourceRef, target: ObjectTarget, options?: DeleteOptions): Task<Result<unknown>> {
    const body = options && { apiVersion: 'v1', kind: 'DeleteOptions', ...options }
    return this.request({ method: 'DELETE', path: resourcePath(ref, target), body })
  }

  /** Opens a watch on a collection. `sink.onClose` is called once, after all events. */
  watch<T extends KubeObject>(
    ref: ResourceRef<T>,
    options: ListOptions & {
      readonly timeoutSeconds?: number
      /** Starts the watch with an ADDED event for each existing object, followed by a bookmark. */
      readonly sendInitialEvents?: boolean
    },
    sink: WatchSink<T>,
  ): WatchHandle {
    const { namespace, timeoutSeconds, sendInitialEvents } = options
    const query = listQuery(options)
    query.watch = 'true'
    query.allowWatchBookmarks = 'true'
    if (sendInitialEvents) {
      query.sendInitialEvents = 'true'
      query.resourceVersionMatch = 'NotOlderThan'
    }
    if (timeoutSeconds) query.timeoutSeconds = String(timeoutSeconds)
    return this.openWatch({ method: 'GET', path: resourcePath(ref, { namespace }), query }, sink)
  }

  /**
   * Opens a server stream, such as a watch or a followed pod log, for an `ApiRequest` that the
   * caller has built.
   */
  openWatch<T>(request: ApiRequest, sink: WatchSink<T>): WatchHandle {
    const { server } = this.#options
    const stream = this.#env.network.stream(server, this.#toWireRequest(request), 'api.watch')
    let isOpen = false
    stream.onMessage = (message) => {
      const frame = message as WatchFrame
      if (!isOpen && frame.type !== 'end') {
        isOpen = true
        sink.onOpen?.()
      }
      if (frame.type === 'open') return
      if (frame.type === 'text') sink.onText?.(frame.text)
      else if (frame.type === 'end') {
        stream.close()
        sink.onClose(frame.response)
      } else for (const event of frame.events) sink.onEvent(event as WatchEvent<T>)
    }
    stream.onClose = (reason) => {
      sink.onClose({ status: 0, body: networkFailureStatus(request, server, reason) })
    }
    return { close: () => stream.close() }
  }

  /**
   * Opens an exec, attach or port-forward connection. Input sent before the connection opens is
   * buffered.
   */
  connect(request: ApiRequest, onFrame: (frame: ConnectionFrame) => void): Connection {
    const { server } = this.#options
    const stream = this.#env.network.stream(server, this.#toWireRequest(request), 'api.connect')
    let pendingInput: ConnectionInput[] | undefined = []
    stream.onMessage = (message) => {
      const frame = message as ConnectionFrame
      if (frame.type === 'done') stream.close()
      onFrame(frame)
      if (frame.type !== 'open') return
      for (const input of pendingInput ?? []) stream.send(input)
      pendingInput = undefined
    }
    stream.onClose = (reason) => {
      onFrame({
        type: 'done',
        response: { status: 0, body: networkFailureStatus(request, server, reason) },
      })
    }
    return {
      send: (input) => {
        if (input.type === 'hangUp') stream.close()
        else if (pendingInput) pendingInput.push(input)
        else stream.send(input)
      },
      controlFlow: (message) => {
        if (stream.open) stream.send(message)
      },
    }
  }

  #toWireRequest(request: ApiRequest): WireRequest {
    const { method, path, query, contentType, accept, body, bodyFault, impersonate } = request
    const userAgent = request.userAgent ?? this.#options.userAgent
    // Build the request as one object literal. Spread syntax would cost more than the rest of this
    // method, which runs for every API request.
    return {
      request: {
        method,
        path,
        query,
        command: request.command,
        guesses: request.guesses,
        contentType,
        accept,
        userAgent,
        body,
        bodyFault,
        impersonate,
        clientCertificate: request.clientCertificate,
        token: request.token,
        proxied: request.proxied,
      },
      identity: this.#options.identity,
      certificate: this.#options.certificate,
      token: this.#options.token?.(),
      trust: this.#options.trust,
      sentAt: this.#options.trust && this.#env.clock.wall(),
      sender: this.sender,
    }
  }
}

function listQuery(options: ListOptions): { [name: string]: string } {
  const query: { [name: string]: string } = {}
  if (options.labelSelector) query.labelSelector = options.labelSelector
  if (options.fieldSelector) query.fieldSelector = options.fieldSelector
  if (options.resourceVersion !== undefined) query.resourceVersion = options.resourceVersion
  return query
}
