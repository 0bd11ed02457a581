import type { ApiResponse } from '../../client/request'
import type { Future, Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { waitAtMost } from './cache/deadline'
import type { Backend } from './handlers/backend'

/** The timeout of the etcd health check, like upstream's `--etcd-healthcheck-timeout`. */
const etcdTimeout: Micros = seconds(2)
/** How long the result of an etcd health check is reused by later probes. */
const answerValid: Micros = seconds(1)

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
export class Health {
  readonly #backend: Backend
  readonly #phase: ServerPhase
  #asked: { readonly at: Micros; readonly answer: Future<boolean> } | undefined

  constructor(backend: Backend, phase: ServerPhase) {
    this.#backend = backend
    this.#phase = phase
  }

  /**
   * Serves a health path. A subpath such as `/readyz/etcd` selects one check. Undefined for any
   * other path or an unknown check.
   */
  *answer(path: string, verbose: boolean): Task<ApiResponse | undefined> {
    const [, root = '', name] = path.split('/')
    if (root !== 'healthz' && root !== 'livez' && root !== 'readyz') return undefined
    const checks = yield* this.#checks(root)
    if (name) {
      const check = checks.find((candidate) => candidate.name === name)
      if (!check) return undefined
      return check.passes ? text(200, 'ok') : text(500, `internal server error: ${name} failed`)
    }
    const failed = checks.some((check) => !check.passes)
    if (!failed && !verbose) return text(200, 'ok')
    const lines = checks.map((check) =>
      check.passes ? `[+]${check.name} ok` : `[-]${check.name} failed: reason withheld`,
    )
    lines.push(`${root} check ${failed ? 'failed' : 'passed'}`)
    return text(failed ? 500 : 200, `${lines.join('\n')}\n`)
  }

  *#checks(path: HealthPath): Task<readonly Check[]> {
    const etcd = yield* this.#etcdAnswers()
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

  *#etcdAnswers(): Task<boolean> {
    const { env } = this.#backend
    const now = env.clock.monotonic()
    let asked = this.#asked
    if (!asked || (asked.answer.done && now - asked.at >= answerValid)) {
      asked = { at: now, answer: env.spawn(this.#ask()) }
      this.#asked = asked
    }
    const { answer, at } = asked
    const left = Math.max(at + etcdTimeout - now, 0)
    return (yield* waitAtMost(env.clock, answer, left)) && answer.value === true
  }

  *#ask(): Task<boolean> {
    return (yield* this.#backend.etcd.currentRevision()).ok
  }
}

function text(status: number, body: string): ApiResponse {
  return { status, body, headers: { 'Content-Type': 'text/plain; charset=utf-8' } }
}
