// The file that a student hands in. `docs/develop/stored-formats.md` describes it.
import { count, isPlainObject } from '../../lab/checks'
import { parseRunValue, type RunFile, serializeRun } from '../../lab/run-file'

/** What the student's page recorded about a step. No replay can confirm it. */
export interface StepReport {
  /** The position of the predicted choice. Undefined if the student made no prediction. */
  readonly prediction?: number | undefined
  readonly hintsUsed: number
  readonly isSolutionShown: boolean
}

export interface Result {
  /** The name that the student typed. */
  readonly name: string
  /** The lesson's title in the student's copy. */
  readonly lesson: string
  /** One report for each step of the lesson, in order. */
  readonly steps: readonly StepReport[]
  /** One run for each `Start` that the student has opened. */
  readonly runs: readonly RunFile[]
}

export type ParsedResult =
  | { readonly ok: true; readonly result: Result }
  | { readonly ok: false; readonly error: string }

const format = 1

/** The size limit of a result file. A run grows by about 100 bytes for each key that is typed. */
export const RESULT_BYTES_MAX = 16 * 1024 * 1024
export const tooLargeError = `The file is larger than ${RESULT_BYTES_MAX / 1024 / 1024} MB.`
export const otherEngineError = 'Another version of Kubarium recorded the run.'
/** The length at which a name or a title is cut off, in characters. */
const NAME_LENGTH_MAX = 100
/** The length at which an error that quotes the file is cut off, in characters. */
const ERROR_LENGTH_MAX = 200

export function serializeResult({ name, lesson, steps, runs }: Result): string {
  const head = JSON.stringify({ kubarium: 'result', format, name, lesson, steps }, null, 2)
  const runTexts = runs.map((run) => serializeRun(run).trimEnd())
  return `${head.slice(0, -2)},\n  "runs": [${runTexts.join(', ')}]\n}\n`
}

/**
 * Validates a result file, and drops all fields that the format doesn't define. `engine` is the
 * version of this engine. The error is a sentence for the teacher.
 */
export function parseResult(text: string, engine: string): ParsedResult {
  const value = parseJson(text)
  if (value === undefined) return failure("The file isn't JSON, or a part of it is missing.")
  if (!isPlainObject(value) || value.kubarium !== 'result') {
    return failure("The file isn't a result. Students save theirs with Save result.")
  }
  if (typeof value.format === 'number' && value.format > format) {
    return failure(`A later version of Kubarium saved this result, in format ${value.format}.`)
  }
  const { name, lesson, steps } = value
  if (value.format !== format) return damaged('its format is unknown')
  if (typeof name !== 'string' || typeof lesson !== 'string') return damaged('it has no name')
  if (!Array.isArray(steps) || !Array.isArray(value.runs)) return damaged('it has no steps or runs')
  const runs: RunFile[] = []
  for (const run of value.runs) {
    const parsed = parseRunValue(runFieldsOf(run), engine)
    // A later engine may write fields that this one doesn't know.
    const isOtherEngine = isPlainObject(run) && run.engine !== undefined && run.engine !== engine
    if (!parsed.ok && isOtherEngine) return failure(otherEngineError)
    if (!parsed.ok) return damaged(`run ${runs.length + 1}: ${parsed.error}`)
    runs.push(parsed.run)
  }
  const names = { name: shorten(name, NAME_LENGTH_MAX), lesson: shorten(lesson, NAME_LENGTH_MAX) }
  return { ok: true, result: { ...names, steps: steps.map(parseStepReport), runs } }
}

/** Undefined if `text` isn't JSON. An editor may have added a byte order mark. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\ufeff/, ''))
  } catch {
    return undefined
  }
}

function runFieldsOf(run: unknown): unknown {
  if (!isPlainObject(run)) return run
  const { kubarium, format, engine, spec, time, traceHash, inputs, objects, state } = run
  return { kubarium, format, engine, spec, time, traceHash, inputs, objects, state }
}

function parseStepReport(step: unknown): StepReport {
  const { prediction, hintsUsed, isSolutionShown } = isPlainObject(step) ? step : {}
  const countOf = (value: unknown) => (count(value) ? undefined : (value as number))
  return {
    prediction: countOf(prediction),
    hintsUsed: countOf(hintsUsed) ?? 0,
    isSolutionShown: isSolutionShown === true,
  }
}

function shorten(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text
}

const failure = (error: string): ParsedResult => ({ ok: false, error })

const damaged = (detail: string): ParsedResult =>
  failure(`The file is damaged: ${shorten(detail, ERROR_LENGTH_MAX)}.`)
