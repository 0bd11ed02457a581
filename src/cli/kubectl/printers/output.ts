import type { Task } from '../../../sim/task'
import type { Call } from '../call'
import type { Failure } from '../failure'

/**
 * The output for one object. A Go template can fail partway, in which case there is both partial
 * output and a failure.
 */
interface Formatted {
  readonly text: string
  readonly failure?: Failure
}

/**
 * Formats one object. `isFirst` matters only for YAML, which puts `---` before every later
 * document.
 */
export type Format = (object: unknown, isFirst: boolean) => Formatted

/** Returns the value of `-o`, or `go-template` if only `--template` is set. */
export function outputOf({ flags }: Call): string {
  const flagValue = (name: string) => (flags.defines(name) ? flags.text(name) : '')
  return flagValue('output') || (flagValue('template') ? 'go-template' : '')
}

/** Prints one object, then throws the failure of its template, if there was one. */
export function* printFormatted(
  call: Call,
  format: Format,
  object: unknown,
  isFirst: boolean,
): Task<void> {
  const { text, failure } = format(object, isFirst)
  yield* call.print(text)
  if (failure) throw failure
}
