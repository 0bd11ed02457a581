import type { Status } from '../../api/generated/meta-v1'
import { parseGoDuration } from '../../api/machinery/go-duration'
import { type KubeObject, type ResourceRef, resourcePath } from '../../api/object'
import type { ApiRequest, ApiResponse } from '../../client/request'
import { firstOf, type Task, wait } from '../../sim/task'
import type { Micros } from '../../sim/time'
import { bytesOf } from '../../userland/files/bytes'
import {
  type ApiResource,
  type Discovery,
  discoveryType,
  findKind,
  findResource,
  fullName,
  resourcesOf,
} from './discovery'
import type { Environment, Server } from './environment'
import { bodyOf, Failure, ServerFailure } from './failure'
import type { Flags } from './flags'
import type { Chosen } from './kubeconfig'

export interface ObjectList<T extends KubeObject = KubeObject> {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata: {
    readonly resourceVersion?: string
    readonly continue?: string
  }
  readonly items: readonly T[]
}

export interface Place {
  readonly namespace?: string
  readonly name?: string
  readonly subresource?: string
}

/** A command's way to its cluster. What goes wrong ends the command, in kubectl's words. */
export class Client {
  readonly server: Server
  /** `https://load-balancer:6443`. */
  readonly url: string
  readonly #env: Environment
  readonly #flags: Flags
  #resources: readonly ApiResource[] | undefined
  /** Each is told once. */
  readonly #warnings = new Set<string>()
  /** Of the server's own warnings, how many were told. */
  warningCount = 0

  constructor(env: Environment, { server: url, user }: Chosen, flags: Flags) {
    this.url = url
    this.server = env.dial({ url, user })
    this.#env = env
    this.#flags = flags
  }

  /** Whatever is answered; the server's warnings are told. */
  *answer<T>(request: ApiRequest): Task<ApiResponse<T>> {
    const asked = this.#withIdentity(request)
    const answered = this.server.send<T>(asked)
    const patience = patienceOf(this.#flags)
    if (patience > 0) {
      const first = yield* wait(firstOf(answered, this.#env.sleep(patience)))
      if (first === 1) {
        throw new Failure(
          'Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
        )
      }
    }
    const response = yield* wait(answered)
    const warning = response.headers?.Warning
    for (const [, text = ''] of warning?.matchAll(/299 - "((?:[^"\\]|\\.)*)"/g) ?? []) {
      if (yield* this.#warn(text.replace(/\\(.)/g, '$1'))) this.warningCount++
    }
    return response
  }

  *request<T>(request: ApiRequest): Task<T> {
    return bodyOf(yield* this.answer<T>(request))
  }

  *get<T extends KubeObject = KubeObject>(
    ref: ResourceRef<T> | ResourceRef,
    place: Place,
  ): Task<T> {
    requireName(place)
    try {
      return yield* this.request<T>({ method: 'GET', path: resourcePath(ref, place) })
    } catch (failure) {
      throw yield* this.whatIsMissing(failure, place.namespace)
    }
  }

  /** When an object is not there because its namespace is not, the failure to find that one. */
  *whatIsMissing(failure: unknown, namespace = 'default'): Task<unknown> {
    const isMissing = failure instanceof ServerFailure && failure.isNotFound
    if (!isMissing || namespace === 'default' || namespace === '') return failure
    const path = `/api/v1/namespaces/${namespace}`
    const answer = yield* this.answer({ method: 'GET', path })
    return answer.status === 404 ? new ServerFailure(answer.body as Status) : failure
  }

  /** In parts of 500, as kubectl does. */
  *list<T extends KubeObject = KubeObject>(
    ref: ResourceRef<T> | ResourceRef,
    namespace: string | undefined,
    query: { readonly [name: string]: string } = {},
  ): Task<readonly T[]> {
    const path = resourcePath(ref, namespace ? { namespace } : {})
    const items: T[] = []
    let next: string | undefined
    do {
      const part: { readonly [name: string]: string } = next ? { continue: next } : {}
      const list: ObjectList<T> = yield* this.request<ObjectList<T>>({
        method: 'GET',
        path,
        query: { limit: '500', ...query, ...part },
      })
      // Items of a list do not say what they are.
      const type = { apiVersion: list.apiVersion ?? 'v1', kind: ref.kind }
      for (const item of list.items) items.push({ ...type, ...item })
      next = list.metadata.continue
    } while (next)
    return items
  }

  /** All that the server serves; asked once in a command. */
  *resources(): Task<readonly ApiResource[]> {
    if (this.#resources) return this.#resources
    const core = yield* this.request<Discovery>(discoveryRequest('/api'))
    const groups = yield* this.request<Discovery>(discoveryRequest('/apis'))
    this.#resources = [...resourcesOf(core), ...resourcesOf(groups)]
    return this.#resources
  }

  /** What the user means by a word such as `po`. */
  *resource(typed: string): Task<ApiResource> {
    const all = yield* this.resources()
    const found = findResource(all, typed)
    if (found) {
      yield* this.#tellOfOthers(all, found, typed)
      return found
    }
    throw new Failure(`the server doesn't have a resource type "${typed.split('.')[0]}"`)
  }

  /** `ev` means events of two groups. */
  *#tellOfOthers(all: readonly ApiResource[], found: ApiResource, typed: string): Task<void> {
    if (!found.shortNames.includes(typed)) return
    for (const other of all) {
      if (!other.isPreferred || !other.shortNames.includes(typed)) continue
      if (fullName(other) === fullName(found)) continue
      yield* this.#warn(
        `short name "${typed}" could also match lower priority resource ${fullName(other)}`,
      )
    }
  }

  /** Whether it was told now. */
  *#warn(text: string): Task<boolean> {
    if (this.#warnings.has(text)) return false
    this.#warnings.add(text)
    yield* this.#env.errors.write(bytesOf(`Warning: ${text}\n`))
    return true
  }

  /** Undefined when the server does not know the kind. */
  *kind(apiVersion: string, kind: string): Task<ApiResource | undefined> {
    return findKind(yield* this.resources(), apiVersion, kind)
  }

  #withIdentity(request: ApiRequest): ApiRequest {
    const user = this.#flags.text('as')
    if (!user) return request
    const groups = this.#flags.list('as-group')
    return { ...request, impersonate: { user, ...(groups.length > 0 ? { groups } : {}) } }
  }
}

/** An object without one cannot be asked for, or changed. */
export function requireName({ name }: Place): void {
  if (name === '') throw new Failure('resource name may not be empty')
}

/** How long `--request-timeout` lets an answer take; 0 is for ever. A bare number is of seconds. */
export function patienceOf(flags: Flags): Micros {
  const text = flags.text('request-timeout') || '0'
  const duration = parseGoDuration(/^\d+$/.test(text) ? `${text}s` : text)
  if (typeof duration === 'number') return Math.round(duration)
  throw new Failure(
    'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
  )
}

const discoveryRequest = (path: string): ApiRequest => ({
  method: 'GET',
  path,
  accept: discoveryType,
})
