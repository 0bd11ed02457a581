// The file that a student hands in. `docs/develop/stored-formats.md` describes it.

import { count } from '#engine/lab/commands/checks'
import type { Build } from '#engine/lab/runs/build'
import { buildName, parseRunValue, type RunFile, serializeRun } from '#engine/lab/runs/run-file'
import { type Fields, isPlainObject } from '#engine/std/plain-object'
import { shortenEnd } from '#engine/std/shorten'
import { type AttemptReport, parseAttemptReport } from '../exam/attempt'
import { variantOf } from '../format/variant-number'

/** What the student's page recorded about a step. No replay can confirm it. */
export interface StepReport {
  /** The position of the predicted choice. Undefined if the student made no prediction. */
  readonly prediction?: number | undefined
  /** The revision whose choices `prediction` refers to. Undefined for the lesson's first one. */
  readonly predictedIn?: string | undefined
  readonly hintsUsed: number
  readonly isSolutionShown: boolean
}

/** What the student's page recorded about an exam. It never changes the score. */
export interface SittingReport {
  readonly isTimed: boolean
  /** Undefined if the page hasn't stored the points of this attempt. */
  readonly points?: number | undefined
  /** Undefined if the attempt was started before version 0.16.0. */
  readonly attempt?: AttemptReport | undefined
}

export interface ResultRun extends RunFile {
  /** The `revisionOf` the lesson that the run played. Undefined if the first version recorded it. */
  readonly revision?: string | undefined
  /** The variant that the run played. Undefined if its revision has no `Vary`. */
  readonly variant?: number | undefined
}

/** The build is the one that saved the file. Format 1 has no build, `lessonId` or `revision`. */
export interface LessonResult extends Partial<Build> {
  /** The name that the student typed. */
  readonly name: string
  /** The lesson's title in the student's copy. */
  readonly lesson: string
  readonly lessonId?: string | undefined
  /** The `revisionOf` the student's copy. */
  readonly revision?: string | undefined
  /** One report for each step of the lesson, in order. */
  readonly steps: readonly StepReport[]
  /** Undefined unless the lesson is an exam. */
  readonly sitting?: SittingReport | undefined
  /** Any number of runs for each `Start`. A step is done if any of them earns it. */
  readonly runs: readonly ResultRun[]
}

export type ParsedResult =
  | { readonly ok: true; readonly result: LessonResult }
  /** `writtenBy` is set if the file may be intact, but only the build that wrote it can read it. */
  | { readonly ok: false; readonly error: string; readonly writtenBy?: Build | undefined }

const format = 2

/** The size limit of a result file. A run grows by about 100 bytes for each key that is typed. */
export const RESULT_BYTES_MAX = 16 * 1024 * 1024
export const tooLargeError = `The file is larger than ${RESULT_BYTES_MAX / 1024 / 1024} MB.`
/** The length at which a name or a title is cut off, in characters. */
const NAME_LENGTH_MAX = 100
/** The length at which an error that quotes the file is cut off, in characters. */
const ERROR_LENGTH_MAX = 200

export function serializeResult({ runs, ...fields }: LessonResult): string {
  const head = JSON.stringify({ kubarium: 'result', format, ...fields }, null, 2)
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
    const error = `A later version of Kubarium saved this result, in format ${value.format}.`
    return { ok: false, error, writtenBy: buildOf(value) }
  }
  const { name, lesson, steps } = value
  if (value.format !== 1 && value.format !== format) return damaged('its format is unknown')
  if (typeof name !== 'string' || typeof lesson !== 'string') return damaged('it has no name')
  if (!Array.isArray(steps) || !Array.isArray(value.runs)) return damaged('it has no steps or runs')
  const runs: ResultRun[] = []
  for (const run of value.runs) {
    const fields = isPlainObject(run) ? run : {}
    const writtenBy = fields.engine === engine ? undefined : buildOf(fields)
    const parsed = parseRunValue(runFieldsOf(fields, writtenBy !== undefined), engine)
    if (!parsed.ok) {
      const detail = shorten(`run ${runs.length + 1}: ${parsed.error}`, ERROR_LENGTH_MAX)
      if (!writtenBy) return damaged(detail)
      return { ok: false, error: `This version can't read ${detail}.`, writtenBy }
    }
    runs.push({
      ...parsed.run,
      revision: nameOf(fields.revision),
      variant: variantOf(fields.variant),
    })
  }
  const names = { name: shorten(name, NAME_LENGTH_MAX), lesson: shorten(lesson, NAME_LENGTH_MAX) }
  const ids = {
    ...buildOf(value),
    lessonId: nameOf(value.lessonId),
    revision: nameOf(value.revision),
    sitting: parseSittingReport(value.sitting),
  }
  return { ok: true, result: { ...names, ...ids, steps: steps.map(parseStepReport), runs } }
}

const nameOf = (value: unknown): string | undefined =>
  typeof value === 'string' ? shorten(value, NAME_LENGTH_MAX) : undefined

/** Undefined unless the fields name an engine. */
function buildOf({ engine, version }: Fields): Build | undefined {
  const isValid = !buildName(engine) && (version === undefined || !buildName(version))
  return isValid ? ({ engine, version } as Build) : undefined
}

/** Undefined if `text` isn't JSON. An editor may have added a byte order mark. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Another engine's run is replayed in the lesson's cluster, so only the seed of its spec matters. */
function runFieldsOf(run: Fields, isOtherEngine: boolean): Fields {
  const { kubarium, format, engine, version, time, traceHash, inputs, objects, state } = run
  const spec = isOtherEngine && isPlainObject(run.spec) ? { seed: run.spec.seed } : run.spec
  return { kubarium, format, engine, version, spec, time, traceHash, inputs, objects, state }
}

function parseStepReport(step: unknown): StepReport {
  const { prediction, predictedIn, hintsUsed, isSolutionShown } = isPlainObject(step) ? step : {}
  const countOf = (value: unknown) => (count(value) ? undefined : (value as number))
  return {
    prediction: countOf(prediction),
    predictedIn: nameOf(predictedIn),
    hintsUsed: countOf(hintsUsed) ?? 0,
    isSolutionShown: isSolutionShown === true,
  }
}

function parseSittingReport(sitting: unknown): SittingReport | undefined {
  if (!isPlainObject(sitting)) return undefined
  return {
    isTimed: sitting.isTimed === true,
    points: typeof sitting.points === 'number' ? sitting.points : undefined,
    attempt: parseAttemptReport(sitting.attempt),
  }
}

export function shorten(text: string, lengthMax: number): string {
  return shortenEnd(text, lengthMax)
}

const failure = (error: string): ParsedResult => ({ ok: false, error })

const damaged = (detail: string): ParsedResult => failure(`The file is damaged: ${detail}.`)
