import { formatTime } from '../../api/machinery/time'
import type { ScriptProblem } from '../../lab/inspections/scripts'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { Clock } from '../../sim/process'
import { shortenEnd } from '../../std/shorten'

const textLengthMax = 16_384
const framesMax = 8
const problemsMax = 10
const frameStart = '    at '

/** Splits an error's text into its message and the distinct frames of the user's own code. */
export function parseError(text: string): ScriptProblem & { readonly frames: readonly string[] } {
  const lines = text.slice(0, textLengthMax).split('\n')
  const isFrame = (line: string) => line.startsWith(frameStart)
  const message = lines.filter((line) => line !== '' && !isFrame(line)).join('\n')
  const [...frames] = new Set(lines.filter((line) => isFrame(line) && line.includes('/')))
  const [, path, line, column] = /^[^/]*(\/[^:]+):(\d+):(\d+)/.exec(frames[0] ?? '') ?? []
  const at = path === undefined ? undefined : { path, line: Number(line), column: Number(column) }
  return { message, at, frames: frames.slice(0, framesMax) }
}

/** Writes the container's log in the format of controller-runtime, and keeps the open problems. */
export class ScriptLog {
  readonly #clock: Clock
  readonly #context: PodProgramContext
  readonly #problems = new Map<string, ScriptProblem>()

  constructor(clock: Clock, context: PodProgramContext) {
    this.#clock = clock
    this.#context = context
  }

  get problems(): readonly ScriptProblem[] {
    return [...this.#problems.values()].reverse()
  }

  print(text: string): void {
    const shown = shortenEnd(text, textLengthMax)
    for (const line of shown.split('\n')) {
      if (!line.includes('(<runtime>:')) this.#context.print(line)
    }
  }

  info(text: string): void {
    this.print(`${formatTime(this.#clock.wall())}\tINFO\t${text}`)
  }

  /** Logs an error, whose text may have a stack. It stays a problem until its title is resolved. */
  error(title: string, text: string): void {
    const { frames, ...problem } = parseError(text)
    const head = `${formatTime(this.#clock.wall())}\tERROR\t${title}\t${problem.message}`
    this.print([head, ...frames].join('\n'))
    this.resolve(title)
    const [oldest = ''] = this.#problems.set(title, problem).keys()
    if (this.#problems.size > problemsMax) this.resolve(oldest)
  }

  resolve(title: string): void {
    this.#problems.delete(title)
  }
}
