import { type HealthChecks, type HealthQuery, healthResponse } from '../../client/healthz'
import type { ApiResponse } from '../../client/request'
import type { Future, Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { waitAtMost } from './cache/deadline'
import type { Backend } from './handlers/backend'

/** The timeout of the etcd health check, like upstream's `--etcd-healthcheck-timeout`. */
const etcdTimeout: Micros = seconds(2)
/** How long the result of an etcd health check is reused by later probes. */
const etcdResultTtl: Micros = seconds(1)
/** Longer than the interval of the load balancer's health checks, each of which checks etcd. */
const recentCheckAgeMax: Micros = seconds(5)

/** The server's lifecycle state, as `/readyz` reports it. */
export interface ServerPhase {
  /** Whether the post-start hooks have finished. */
  hooksDone: boolean
  /** Whether graceful shutdown has started. */
  shuttingDown: boolean
}

/** Runs the API server's checks for `/healthz`, `/livez` and `/readyz`. All three check etcd. */
export class HealthHandler {
  readonly #backend: Backend
  readonly #phase: ServerPhase
  #lastEtcdCheck: { readonly at: Micros; readonly result: Future<boolean> } | undefined

  constructor(backend: Backend, phase: ServerPhase) {
    this.#backend = backend
    this.#phase = phase
  }

  /**
   * Serves a health path. A subpath such as `/readyz/etcd` selects one check. Undefined for any
   * other path or an unknown check.
   */
  *serve(path: string, query: HealthQuery): Task<ApiResponse | undefined> {
    const [, root] = path.split('/')
    if (root !== 'healthz' && root !== 'livez' && root !== 'readyz') return undefined
    return healthResponse(path, query, yield* this.#runChecks(root))
  }

  /** Whether the latest etcd check is recent, and has passed. */
  get hasRecentlyPassed(): boolean {
    const check = this.#lastEtcdCheck
    if (!check?.result.done || !check.result.value) return false
    return this.#backend.env.clock.monotonic() - check.at < recentCheckAgeMax
  }

  *#runChecks(root: string): Task<HealthChecks> {
    const etcd = yield* this.#isEtcdHealthy()
    if (root !== 'readyz') return { ping: true, log: true, etcd }
    return {
      ping: true,
      log: true,
      etcd,
      'etcd-readiness': etcd,
      'informer-sync': this.#backend.cache.ready,
      'poststarthook/start-kube-apiserver-admission-initializer': this.#backend.cache.ready,
      'poststarthook/rbac/bootstrap-roles': this.#phase.hooksDone,
      shutdown: !this.#phase.shuttingDown,
    }
  }

  *#isEtcdHealthy(): Task<boolean> {
    const { env } = this.#backend
    const now = env.clock.monotonic()
    let check = this.#lastEtcdCheck
    if (!check || (check.result.done && now - check.at >= etcdResultTtl)) {
      check = { at: now, result: env.spawn(this.#checkEtcd()) }
      this.#lastEtcdCheck = check
    }
    const { result, at } = check
    const remaining = Math.max(at + etcdTimeout - now, 0)
    return (yield* waitAtMost(env.clock, result, remaining)) && result.value === true
  }

  *#checkEtcd(): Task<boolean> {
    return (yield* this.#backend.etcd.currentRevision()).ok
  }
}
