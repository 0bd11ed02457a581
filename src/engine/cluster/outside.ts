import { ApiClient, type ClientOptions } from '../client/api-client'
import type { Connection, ConnectionFrame } from '../client/connection'
import { type ApiRequest, type ApiResponse, type Identity, ownUserAgent } from '../client/request'
import type { WatchHandle, WatchSink } from '../client/transport'
import type { MachineProcess, ProcessEnv } from '../sim/process'
import type { Future, Task } from '../sim/task'
import { seconds } from '../sim/time'
import { isReadOnly } from './read-only'

/** The cluster administrator: the identity in kubeadm's admin.conf. */
export const administrator: Identity = {
  user: 'kubernetes-admin',
  groups: ['kubeadm:cluster-admins', 'system:authenticated'],
}

/** The identity in kubeadm's super-admin.conf, which bypasses the authorizers. */
export const superAdministrator: Identity = {
  user: 'kubernetes-super-admin',
  groups: ['system:masters', 'system:authenticated'],
}

/**
 * The timeout for an API request from the user's computer. It is longer than the API server's own
 * request timeout.
 */
const requestTimeout = seconds(70)

/**
 * The API client on the user's computer, through which the page and an external kubectl send
 * requests. Read-only requests run in the read-only loop, and all others become part of the run.
 */
export class Outside implements MachineProcess {
  readonly env: ProcessEnv
  readonly #inputClient: ApiClient
  readonly #readOnlyClient: ApiClient
  readonly #options: ClientOptions

  constructor(env: ProcessEnv, server: string) {
    this.env = env
    const identity = administrator
    const options = {
      server,
      identity,
      userAgent: 'kubarium',
      actor: 'user',
      timeout: requestTimeout,
    }
    this.#options = options
    this.#inputClient = new ApiClient(env, options)
    this.#readOnlyClient = new ApiClient(env.readOnly, options)
  }

  start(): void {
    this.env.note('outside.ready', '')
  }

  send<T>(request: ApiRequest): Future<ApiResponse<T>> {
    if (isReadOnly(request)) return this.env.readOnly.spawn(this.#readOnlyClient.send<T>(request))
    const isOwn = request.userAgent === ownUserAgent
    const client = isOwn
      ? new ApiClient(this.env, { ...this.#options, actor: 'kubarium' })
      : this.#inputClient
    const { causes } = this.env
    const action = causes.actions.of(request.action, isOwn ? 'kubarium' : 'requests')
    function* send(): Task<ApiResponse<T>> {
      const response = yield* client.send<T>(request)
      action.end()
      return request.action ? { ...response, action: action.id } : response
    }
    return causes.within({ steps: [], action }, () => this.env.spawn(send()))
  }

  /**
   * Opens a watch or follows a pod log with the read-only client, so that the stream doesn't affect
   * the simulation run.
   */
  watch(request: ApiRequest, sink: WatchSink): WatchHandle {
    return this.#readOnlyClient.openWatch(request, sink)
  }

  connect(request: ApiRequest, onFrame: (frame: ConnectionFrame) => void): Connection {
    return this.#inputClient.connect(request, onFrame)
  }
}
