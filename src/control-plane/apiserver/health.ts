import type { ApiResponse } from '../../client/request'
import type { Future, Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { waitAtMost } from './cache/deadline'
import type { Backend } from './handlers/backend'

/** The timeout of the etcd health check, like upstream's `--etcd-healthcheck-timeout`. */
const etcdTimeout: Micros = seconds(2)
/** How long the result of an etcd health check is reused by later probes. */
const etcdResultTtl: Micros = seconds(1)

type HealthPath = 'healthz' | 'livez' | 'readyz'

interface Check {
  readonly name: string
  readonly passes: boolean
}

/** The server's lifecycle state, as `/readyz` reports it. */
export interface ServerPhase {
  /** Whether the post-start hooks have finished. */
  hooksDone: boolean
  /** Whether graceful shutdown has started. */
  shuttingDown: boolean
}

/**
 * Serves `/healthz`, `/livez` and `/readyz`, like upstream's `healthz` package. The response has
 * one line per check if `verbose` is set or a check fails.
 */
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
  *serve(path: string, verbose: boolean): Task<ApiResponse | undefined> {
    const [, root = '', name] = path.split('/')
    if (root !== 'healthz' && root !== 'livez' && root !== 'readyz') return undefined
    const checks = yield* this.#runChecks(root)
    if (name) {
      const check = checks.find((candidate) => candidate.name === name)
      if (!check) return undefined
      return check.passes
        ? plainTextResponse(200, 'ok')
        : plainTextResponse(500, `internal server error: ${name} failed`)
    }
    const failed = checks.some((check) => !check.passes)
    if (!failed && !verbose) return plainTextResponse(200, 'ok')
    const lines = checks.map((check) =>
      check.passes ? `[+]${check.name} ok` : `[-]${check.name} failed: reason withheld`,
    )
    lines.push(`${root} check ${failed ? 'failed' : 'passed'}`)
    return plainTextResponse(failed ? 500 : 200, `${lines.join('\n')}\n`)
  }

  *#runChecks(path: HealthPath): Task<readonly Check[]> {
    const etcd = yield* this.#isEtcdHealthy()
    const checks: Check[] = [
      { name: 'ping', passes: true },
      { name: 'log', passes: true },
      { name: 'etcd', passes: etcd },
    ]
    if (path !== 'readyz') return checks
    checks.push(
      { name: 'etcd-readiness', passes: etcd },
      { name: 'informer-sync', passes: this.#backend.cache.ready },
      {
        name: 'poststarthook/start-kube-apiserver-admission-initializer',
        passes: this.#backend.cache.ready,
      },
      { name: 'poststarthook/rbac/bootstrap-roles', passes: this.#phase.hooksDone },
      { name: 'shutdown', passes: !this.#phase.shuttingDown },
    )
    return checks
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

function plainTextResponse(status: number, body: string): ApiResponse {
  return { status, body, headers: { 'Content-Type': 'text/plain; charset=utf-8' } }
}
