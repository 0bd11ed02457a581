import type { Status } from '../../api/generated/meta-v1'
import { fieldGap, unsimulatedPodFields } from '../../api/kinds/pod/unsimulated-fields'
import { type KubeObject, type ResourceRef, resourcePath } from '../../api/object'
import {
  type Discovery,
  discoveryMediaType,
  findKind,
  findResource,
  fullName,
  type ResourceVersionInfo,
  resourcesOf,
  staleVersionsOf,
} from '../../client/discovery'
import type { ApiRequest, ApiResponse, Impersonation } from '../../client/request'
import { firstOf, type Task, wait } from '../../sim/task'
import type { Micros } from '../../sim/time'
import { bytesOf } from '../../std/bytes'
import type { Gap } from '../../std/gap'
import { parseGoDuration } from '../../std/go-duration'
import type { Flags } from '../../std/pflag/flags'
import { CliFailure } from '../cobra/failure'
import { resolveAddress, resolveImpersonation } from './credentials'
import type { Environment, ServerHandle } from './environment'
import { bodyOf, ServerFailure } from './failure'
import type { ResolvedContext } from './kubeconfig'
import { clusterFieldsGap } from './unsimulated-flags'

export interface KubectlList<T extends KubeObject = KubeObject> {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata: {
    readonly resourceVersion?: string
    readonly continue?: string
  }
  readonly items: readonly T[]
}

/** Identifies an object, a subresource or (without `name`) a collection within a resource. */
export interface ObjectLocation {
  readonly namespace?: string
  readonly name?: string
  readonly subresource?: string
}

/**
 * A command's API client. A failed request throws a `CliFailure` with kubectl's message. Corresponds
 * to cli-runtime's `resource.Helper` together with client-go's discovery client.
 */
export class Client {
  readonly server: ServerHandle
  /** The API server's URL, such as `https://load-balancer:6443`. */
  readonly url: string
  readonly #env: Environment
  readonly #flags: Flags
  /** The gap of the kubeconfig's unsimulated fields. Undefined if it sets none. */
  readonly #gap: Gap | undefined
  #resources: readonly ResourceVersionInfo[] | undefined
  /** The warnings printed so far. Each distinct warning is printed only once. */
  readonly #warnings = new Set<string>()
  /** The number of printed warnings that came from the API server, as opposed to kubectl itself. */
  warningCount = 0
  /** The group versions whose discovery failed. Empty until `resources` has been called. */
  staleVersions: readonly string[] = []

  constructor(env: Environment, context: ResolvedContext, flags: Flags) {
    this.url = context.server
    const impersonate = resolveImpersonation(context, flags)
    const server = env.dial(resolveAddress(env, context, flags))
    this.server = impersonate ? withImpersonation(server, impersonate) : server
    this.#env = env
    this.#flags = flags
    this.#gap = clusterFieldsGap(context.cluster)
  }

  /**
   * Sends a request and returns the response, whatever its status. Prints the `Warning` headers
   * and the unsimulated fields of a written pod spec. Throws if `--request-timeout` expires.
   */
  *send<T>(request: ApiRequest): Task<ApiResponse<T>> {
    if (this.#gap) yield* this.#warn(this.#env.recordGap(this.#gap))
    const pendingResponse = this.server.send<T>(request)
    const { flushLog } = this.#env
    if (flushLog) yield* flushLog()
    const timeout = requestTimeoutOf(this.#flags)
    if (timeout > 0) {
      const first = yield* wait(firstOf(pendingResponse, this.#env.sleep(timeout)))
      if (first === 1) {
        throw new CliFailure(
          'Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
        )
      }
    }
    const response = yield* wait(pendingResponse)
    if (flushLog) yield* flushLog()
    const warning = response.headers?.Warning
    for (const [, text = ''] of warning?.matchAll(/299 - "((?:[^"\\]|\\.)*)"/g) ?? []) {
      if (yield* this.#warn(text.replace(/\\(.)/g, '$1'))) this.warningCount++
    }
    const isWrite = request.method !== 'GET' && request.method !== 'DELETE'
    // The editor receives outcomes, and marks the fields itself.
    if (isWrite && !this.#env.isRealCluster && !this.#env.onOutcome) {
      const stored = response.body as Partial<KubeObject> | undefined
      // The user didn't choose the fields of a node's debugging pod.
      const isGenerated =
        stored?.metadata?.labels?.['app.kubernetes.io/managed-by'] === 'kubectl-debug'
      for (const field of isGenerated ? [] : unsimulatedPodFields(stored?.kind, stored))
        yield* this.#warn(this.#env.recordGap(fieldGap(field)))
    }
    return response
  }

  /**
   * Sends a request and returns the response body. Throws a `ServerFailure` unless the status is
   * 2xx.
   */
  *request<T>(request: ApiRequest): Task<T> {
    return bodyOf(yield* this.send<T>(request))
  }

  *get<T extends KubeObject = KubeObject>(
    ref: ResourceRef<T> | ResourceRef,
    location: ObjectLocation,
  ): Task<T> {
    requireName(location)
    try {
      return yield* this.request<T>({ method: 'GET', path: resourcePath(ref, location) })
    } catch (failure) {
      throw yield* this.refineNotFound(failure, location.namespace)
    }
  }

  /**
   * If an object was not found because its namespace doesn't exist, returns the NotFound failure
   * for the namespace. Otherwise returns `failure` unchanged.
   */
  *refineNotFound(failure: unknown, namespace = 'default'): Task<unknown> {
    const isMissing = failure instanceof ServerFailure && failure.isNotFound
    if (!isMissing || namespace === 'default' || namespace === '') return failure
    const path = `/api/v1/namespaces/${namespace}`
    const response = yield* this.send({ method: 'GET', path })
    return response.status === 404 ? new ServerFailure(response.body as Status) : failure
  }

  /** Lists all objects of a resource in pages of 500, kubectl's default chunk size. */
  *list<T extends KubeObject = KubeObject>(
    ref: ResourceRef<T> | ResourceRef,
    namespace: string | undefined,
    query: { readonly [name: string]: string } = {},
  ): Task<readonly T[]> {
    const path = resourcePath(ref, namespace ? { namespace } : {})
    const items: T[] = []
    let continueToken: string | undefined
    do {
      const continuation: { readonly [name: string]: string } = continueToken
        ? { continue: continueToken }
        : {}
      const list: KubectlList<T> = yield* this.request<KubectlList<T>>({
        method: 'GET',
        path,
        query: { limit: '500', ...query, ...continuation },
      })
      // The items of a list response have no `apiVersion` and `kind`, so fill them in.
      const type = { apiVersion: list.apiVersion ?? 'v1', kind: ref.kind }
      for (const item of list.items) items.push({ ...type, ...item })
      continueToken = list.metadata.continue
    } while (continueToken)
    return items
  }

  /** Returns all resources that the API server serves. Discovery runs at most once per command. */
  *resources(): Task<readonly ResourceVersionInfo[]> {
    if (this.#resources) return this.#resources
    const core = yield* this.request<Discovery>(discoveryRequest('/api'))
    const groups = yield* this.request<Discovery>(discoveryRequest('/apis'))
    this.#resources = [...resourcesOf(core), ...resourcesOf(groups)]
    this.staleVersions = staleVersionsOf(groups)
    return this.#resources
  }

  /** Makes `resources` run discovery again, for a command that has created CRDs. */
  invalidateDiscovery(): void {
    this.#resources = undefined
  }

  /**
   * Resolves a resource type that the user typed, such as `po`. Throws if the server has no such
   * type.
   */
  *resource(typeName: string): Task<ResourceVersionInfo> {
    const all = yield* this.resources()
    const found = findResource(all, typeName)
    if (found) {
      yield* this.#warnIfAmbiguous(all, found, typeName)
      return found
    }
    throw new CliFailure(`the server doesn't have a resource type "${typeName.split('.')[0]}"`)
  }

  /**
   * Warns if a short name matches several resources. For example, `ev` matches the events of two
   * API groups.
   */
  *#warnIfAmbiguous(
    all: readonly ResourceVersionInfo[],
    found: ResourceVersionInfo,
    typeName: string,
  ): Task<void> {
    if (!found.shortNames.includes(typeName)) return
    for (const other of all) {
      if (!other.isPreferred || !other.shortNames.includes(typeName)) continue
      if (fullName(other) === fullName(found)) continue
      yield* this.#warn(
        `short name "${typeName}" could also match lower priority resource ${fullName(other)}`,
      )
    }
  }

  /** Prints a warning to stderr. Returns false, and prints nothing, if it was printed before. */
  *#warn(text: string): Task<boolean> {
    if (this.#warnings.has(text)) return false
    this.#warnings.add(text)
    yield* this.#env.errors.write(bytesOf(`Warning: ${text}\n`))
    return true
  }

  /**
   * Returns the resource that serves a kind. Undefined if the API server doesn't serve the kind.
   */
  *kind(apiVersion: string, kind: string): Task<ResourceVersionInfo | undefined> {
    return findKind(yield* this.resources(), apiVersion, kind)
  }
}

function withImpersonation(server: ServerHandle, impersonate: Impersonation): ServerHandle {
  return {
    send: (request) => server.send({ ...request, impersonate }),
    watch: (request, sink) => server.watch({ ...request, impersonate }, sink),
    connect: (request, onFrame) => server.connect({ ...request, impersonate }, onFrame),
  }
}

/** Throws if the object's name is empty, because such an object can't be read or changed. */
export function requireName({ name }: ObjectLocation): void {
  if (name === '') throw new CliFailure('resource name may not be empty')
}

/** Parses `--request-timeout`. Zero means no timeout, and a number without a unit means seconds. */
export function requestTimeoutOf(flags: Flags): Micros {
  const text = flags.text('request-timeout') || '0'
  const duration = parseGoDuration(/^\d+$/.test(text) ? `${text}s` : text)
  if (typeof duration === 'number') return Math.round(duration)
  throw new CliFailure(
    'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
  )
}

const discoveryRequest = (path: string): ApiRequest => ({
  method: 'GET',
  path,
  accept: discoveryMediaType,
})
