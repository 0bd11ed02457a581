import { ApiClient } from '../client/api-client'
import type { Connection, ConnectionFrame } from '../client/connection'
import type { ApiRequest, ApiResponse, Identity } from '../client/request'
import type { WatchHandle, WatchSink } from '../client/transport'
import type { Process, ProcessEnv } from '../sim/process'
import type { Future } from '../sim/task'
import { seconds } from '../sim/time'
import { isLook } from './looks'

/** The administrator that kubeadm's admin.conf names. */
export const administrator: Identity = {
  user: 'kubernetes-admin',
  groups: ['kubeadm:cluster-admins', 'system:masters', 'system:authenticated'],
}

/** Longer than any request may take at the server. */
const requestTimeout = seconds(70)

/**
 * The user's own computer: what the page and kubectl send enters here. Who only looks is answered in
 * the mirror; the rest becomes part of the run.
 */
export class Outside implements Process {
  readonly env: ProcessEnv
  readonly #inputs: ApiClient
  readonly #looks: ApiClient

  constructor(env: ProcessEnv, server: string) {
    this.env = env
    const identity = administrator
    const options = { server, identity, userAgent: 'kubarium', timeout: requestTimeout }
    this.#inputs = new ApiClient(env, options)
    this.#looks = new ApiClient(env.mirror, options)
  }

  start(): void {
    this.env.note('outside.ready', '')
  }

  send<T>(request: ApiRequest): Future<ApiResponse<T>> {
    if (isLook(request)) return this.env.mirror.spawn(this.#looks.send<T>(request))
    return this.env.spawn(this.#inputs.send<T>(request))
  }

  /** A watch, or a log that is followed: only looked at. */
  watch(request: ApiRequest, sink: WatchSink): WatchHandle {
    return this.#looks.openWatch(request, sink)
  }

  connect(request: ApiRequest, hear: (frame: ConnectionFrame) => void): Connection {
    return this.#inputs.connect(request, hear)
  }
}
