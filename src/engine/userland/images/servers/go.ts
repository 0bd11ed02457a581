// Helpers that imitate Go's standard library (`flag`, `net/http`, `log` and `net`) for simulated Go
// programs.
import type { Future, Task } from '../../../sim/task'
import { parseGoDuration } from '../../../std/go-duration'
import type { HttpRequest, HttpResponse, NetworkError } from '../../net/network'
import type { Process } from '../../shell/process'
import { goNotFound, pathOf } from './http'
import type { Server } from './server'
import { slashTime } from './times'

/**
 * Parses flags like Go's `flag` package: `-name=value` or `--name value`. The boolean flags that
 * `switches` lists take no separate value.
 */
export class GoFlags {
  readonly #values: ReadonlyMap<string, string>
  readonly #entries: (readonly [name: string, value: string])[] = []
  /** The command-line arguments that are not flags. */
  readonly rest: string[] = []

  constructor(args: readonly string[], switches = '') {
    const isSwitch = new Set(switches.split(' '))
    for (let i = 0; i < args.length; i++) {
      const arg = args[i] as string
      const [, name, value] = /^--?([\w.-]+)(?:=([\s\S]*))?$/.exec(arg) ?? []
      if (name === undefined) this.rest.push(arg)
      else this.#entries.push([name, value ?? (isSwitch.has(name) ? 'true' : (args[++i] ?? ''))])
    }
    this.#values = new Map(this.#entries)
  }

  get names(): readonly string[] {
    return [...this.#values.keys()]
  }

  text(name: string, defaultValue = ''): string {
    return this.#values.get(name) ?? defaultValue
  }

  /** Returns the trailing digits of a flag's value as a number, so that `:8080` yields 8080. */
  number(name: string, defaultValue: number): number {
    const value = Number(/\d+$/.exec(this.text(name))?.[0])
    return Number.isNaN(value) || !this.#values.has(name) ? defaultValue : value
  }

  /** Returns the given flags whose names don't match `pattern`, each with a dash. */
  namesExcept(pattern: RegExp): string[] {
    return this.names.flatMap((name) => (pattern.test(name) ? [] : `-${name}`))
  }

  /** Returns the values of a flag that may be repeated. */
  all(name: string): string[] {
    return this.#entries.flatMap(([other, value]) => (other === name ? value : []))
  }

  /**
   * Parses numbers, and durations where the default ends in `s`. A negative value becomes 0.
   * Returns Go's error for a bad value.
   */
  numbers<Name extends string>(defaults: Record<Name, string>): Record<Name, number> | string {
    const values = {} as Record<Name, number>
    for (const name of Object.keys(defaults) as Name[]) {
      const text = this.text(name, defaults[name])
      const isDuration = defaults[name].endsWith('s')
      values[name] = Math.max(0, Number(isDuration ? parseGoDuration(text) : text))
      if (!Number.isFinite(values[name]))
        return `invalid value "${text}" for flag -${name}: parse error`
    }
    return values
  }

  boolean(name: string, defaultValue = false): boolean {
    return this.#values.has(name) ? this.text(name) === 'true' : defaultValue
  }
}

const flagName = (arg: string) => /^--?([a-z][\w.-]*)(=|$)/i.exec(arg)?.[1]

/** Returns the flags that aren't among `simulated`, as written. Every simulated flag has a value. */
export function unsimulatedGoFlags(
  args: readonly string[],
  simulated: readonly string[],
): string[] {
  const isValue = (index: number) => simulated.includes(args[index - 1]?.replace(/^--?/, '') ?? '')
  return args.flatMap((arg, index) => {
    const name = flagName(arg)
    return !name || simulated.includes(name) || isValue(index) ? [] : arg.replace(/=.*/s, '')
  })
}

export interface RouteContext {
  readonly request: HttpRequest
  /** The client's IP address. */
  readonly from: string
  readonly path: string
}

/**
 * HTTP handlers keyed by path. A path that ends with a slash also matches everything under it, as
 * in Go's `http.ServeMux`.
 */
export type GoRoutes = {
  readonly [path: string]: (context: RouteContext) => HttpResponse | Future<HttpResponse>
}

/** Creates an HTTP handler that dispatches by path, and responds with 404 if no route matches. */
export function serveMux(routes: GoRoutes) {
  const subtrees = Object.keys(routes)
    .filter((path) => path.endsWith('/'))
    .sort((a, b) => b.length - a.length)
  return (request: HttpRequest, from: string) => {
    const path = pathOf(request)
    const route = routes[path] ?? routes[subtrees.find((subtree) => path.startsWith(subtree)) ?? '']
    return route ? route({ request, from, path }) : goNotFound
  }
}

/** Writes a timestamped line to stderr, like Go's `log.Print`. */
export function goLog(server: Server, text: string): void {
  server.printError(`${slashTime(server.process.computer.now())} ${text}\n`)
}

/** Prints Go's error for a port that is already in use, and returns exit code 1. */
export function* reportBindError(process: Process, port: number): Task<number> {
  const time = slashTime(process.computer.now())
  yield* process.errors.write(`${time} listen tcp :${port}: bind: address already in use\n`)
  return 1
}

/** Formats a network error as Go's `net.Dial` reports it. */
export function formatDialError(error: NetworkError, host: string, port: number): string {
  if (error === 'name') return `dial tcp: lookup ${host}: no such host`
  if (error === 'again') return `dial tcp: lookup ${host}: i/o timeout`
  const messages = {
    refused: 'connect: connection refused',
    reset: 'read: connection reset by peer',
    unreachable: 'connect: no route to host',
    timeout: 'i/o timeout',
  }
  return `dial tcp ${host}:${port}: ${messages[error]}`
}
