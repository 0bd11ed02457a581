import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { ProcessEnv } from '../../sim/process'
import { goQuote } from '../../std/go-text'
import { klogTime } from '../../userland/images/servers/times'

type Fields = { readonly [key: string]: string }

/** Writes structured lines to the container's log, like klog's `InfoS` and `ErrorS`. */
export class Logger {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #source: string

  /** `source` is the file name in each line's header. */
  constructor(env: ProcessEnv, context: PodProgramContext, source: string) {
    this.#env = env
    this.#context = context
    this.#source = source
  }

  info(message: string, fields: Fields = {}): void {
    this.#print('I', message, fields)
  }

  error(message: string, fields: Fields = {}): void {
    this.#print('E', message, fields)
  }

  /** Logs a message that is already formatted. */
  infoLine(text: string): void {
    this.#context.print(`${this.#header('I', this.#env.clock.wall())} ${text}`)
  }

  /** Logs an error that is already formatted. */
  errorLine(text: string): void {
    this.#context.print(`${this.#header('E', this.#env.clock.wall())} ${text}`)
  }

  #print(severity: string, message: string, fields: Fields): void {
    const at = this.#env.clock.wall()
    this.#context.print(() => {
      const pairs = Object.entries(fields).map(([key, value]) => `${key}=${goQuote(value)}`)
      return [this.#header(severity, at), goQuote(message), ...pairs].join(' ')
    })
  }

  #header(severity: string, at: number): string {
    return `${severity}${klogTime(at)}       1 ${this.#source}:1]`
  }
}
