// The latest requests that concern the user, like an audit log with a narrow policy. All API servers
// share one log. Only the lab reads it, so it can't change a run.
import type { Status } from '../../api/generated/meta-v1'
import { type RequestInfo, requestInfo } from '../../api/machinery/request-info'
import type { RequestTrace } from '../../api/request-trace'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { WireRequest } from '../../client/wire'
import type { Micros } from '../../sim/time'
import type { Backend } from './handlers/backend'
import { nameIn } from './refusals'

/** The log keeps this many of the user's own writes, and as many other requests. */
export const requestsPerClassMax = 16

export interface LoggedRequest {
  readonly id: number
  readonly actor: string
  readonly request: ApiRequest
  /** For a create, `name` is taken from the body. */
  readonly info: RequestInfo
  /** Undefined if the request reached no API server. */
  readonly server?: {
    readonly machine: string
    readonly kind?: string
    readonly trace: RequestTrace
  }
  readonly startedAt: Micros
  /** The kubectl command that ended because this discovery request failed: `get pods`. */
  command?: string
  /** Undefined while the request is running. The code is 0 if the client received no response. */
  result?: { readonly at: Micros; readonly code: number; readonly failure?: Status }
}

/** Whether a request is from the user's kubectl or editor, or from a program such as curl. */
export const isUsersClient = ({ sender }: WireRequest): boolean =>
  sender?.actor === 'user' || sender?.actor === 'http-client'

/** Whether a request in the read-only loop is from a real client, such as kubectl, and not from the page. */
export const isExternalClient = ({ sender, request }: WireRequest): boolean =>
  sender?.actor === 'user' && !request.userAgent?.startsWith('kubarium')

export const isUsersWrite = ({ actor, request }: LoggedRequest): boolean =>
  request.method !== 'GET' && (actor === 'user' || actor === 'http-client')

export class RequestLog {
  /** Oldest first. */
  readonly entries: LoggedRequest[] = []
  readonly #now: () => Micros
  readonly #isSystemNamespace: (namespace: string) => boolean
  #lastId = 0

  constructor(now: () => Micros, isSystemNamespace: (namespace: string) => boolean) {
    this.#now = now
    this.#isSystemNamespace = isSystemNamespace
  }

  /**
   * Logs a request that an API server has received. Undefined if it is left out: kubectl's discovery,
   * unless that is refused, and a component's request about the cluster's own objects.
   */
  begin(
    wire: WireRequest,
    trace: RequestTrace,
    context: { backend: Backend; startedAt: Micros; isRefused?: boolean },
  ): LoggedRequest | undefined {
    const { backend, startedAt, isRefused } = context
    const { request, sender: { actor = '' } = {} } = wire
    const info = infoOf(request)
    const isRelevant = isUsersClient(wire)
      ? info.isResource || isRefused || !/^kub/.test(request.userAgent ?? '')
      : info.namespace !== '' && !this.#isSystemNamespace(info.namespace)
    if (!isRelevant) return undefined
    const kind = backend.resources.find(info.group, info.version, info.resource)?.kind
    const server = { machine: backend.env.self.machine, kind, trace }
    return this.#add({ id: ++this.#lastId, actor, request, info, server, startedAt })
  }

  end(entry: LoggedRequest, { status: code, body }: ApiResponse): void {
    const failure = code === 0 || code >= 400 ? ((body ?? {}) as Status) : undefined
    entry.result ??= { at: this.#now(), code, failure }
  }

  /** Returns the callback for the response to a request of the user. It logs a network error. */
  trackClient(request: ApiRequest): (response: ApiResponse) => void {
    const [startedAt, earlierId] = [this.#now(), this.#lastId]
    return (response) => {
      if (response.status !== 0) return
      const info = infoOf(request)
      const received = this.entries.find(
        ({ id, server, info: { verb, path, name } }) =>
          server &&
          id > earlierId &&
          verb === info.verb &&
          path === info.path &&
          name === info.name,
      )
      this.end(
        received ?? this.#add({ id: ++this.#lastId, actor: 'user', request, info, startedAt }),
        response,
      )
    }
  }

  /** Names the kubectl command that has just failed, if it got no further than discovery. */
  nameFailedCommand(args: readonly string[]): void {
    const entry = this.entries.findLast(({ actor }) => actor === 'user')
    if (!entry || entry.info.isResource || entry.result?.at !== this.#now()) return
    entry.command ??= args.join(' ').split(' -')[0]
  }

  #add(entry: LoggedRequest): LoggedRequest {
    const { entries } = this
    const peers = entries.filter((other) => isUsersWrite(other) === isUsersWrite(entry))
    if (peers.length >= requestsPerClassMax) {
      // A client that keeps retrying replaces its own entries.
      const own = peers.filter(({ actor }) => actor === entry.actor)
      const [oldest] = own.length >= requestsPerClassMax / 2 ? own : peers
      entries.splice(entries.indexOf(oldest as LoggedRequest), 1)
    }
    entries.push(entry)
    return entry
  }
}

function infoOf({ method, path, query, body }: ApiRequest): RequestInfo {
  const info = requestInfo(method, path, query)
  return { ...info, name: info.name || nameIn(body) }
}
