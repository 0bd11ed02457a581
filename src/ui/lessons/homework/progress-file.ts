// The file that moves progress to another computer. `docs/develop/stored-formats.md` describes it.

import { parseRunValue, type RunFile, serializeRun } from '#engine/lab/runs/run-file'
import { variantOf } from '#teaching/lessons/format/variant-number'
import { stepsBegunIn } from '#teaching/lessons/results/run-steps'
import { parseMembership, type StudentMembership } from '#teaching/live-class/membership'
import type { Proof } from '../../session/runs/proofs'
import {
  countOf,
  fieldsOf,
  type LessonProgress,
  mergeStep,
  noStepProgress,
  PROGRESS_FORMAT,
  parseProgress,
  type StoredProgress,
  stringOf,
} from '../progress-format'

export interface ProgressFile {
  readonly progress: StoredProgress
  /** The runs that `progress` refers to, by id. */
  readonly runs: ReadonlyMap<string, RunFile>
  /** Empty in format 1. */
  readonly proofs: readonly Proof[]
  /** Undefined unless the file was saved in a class. */
  readonly student?: StudentMembership | undefined
}

export function serializeProgress({ progress, runs, proofs, student }: ProgressFile): string {
  const head = JSON.stringify({ kubarium: 'progress', student, ...progress }, null, 2).slice(0, -2)
  const entries = [...runs].map(([id, run]) => `${JSON.stringify(id)}: ${serializeRun(run)}`)
  const proofTexts = proofs.map(
    ({ run, ...fields }) => `${JSON.stringify(fields).slice(0, -1)},"run": ${serializeRun(run)}}`,
  )
  return `${head},\n  "runs": {${entries.join(',')}},\n  "proofs": [${proofTexts.join(',')}]\n}\n`
}

/** Drops damaged runs. Returns a message for the user if the file can't be opened at all. */
export function parseProgressFile(text: string, engine: string): ProgressFile | string {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return "The file isn't JSON, or a part of it is missing."
  }
  const { kubarium, format, runs, proofs, student } = fieldsOf(json)
  if (kubarium !== 'progress') return "The file doesn't contain progress."
  if ((countOf(format) ?? 0) > PROGRESS_FORMAT) {
    return 'A later version of Kubarium saved the file. Open it in that version.'
  }
  const progress = parseProgress(json)
  if (!progress) return 'The file is damaged.'
  const entries = Object.entries(fieldsOf(runs)).flatMap(([id, value]) => {
    const parsed = parseRunValue(value, engine)
    return parsed.ok ? [[id, parsed.run] as const] : []
  })
  const valid = Object.values(fieldsOf(proofs)).flatMap((value) => parseProof(value, engine) ?? [])
  return { progress, runs: new Map(entries), proofs: valid, student: parseMembership(student) }
}

/** Undefined if the proof is damaged. */
function parseProof(json: unknown, engine: string): Proof | undefined {
  const { lessonId, revision, variant, run } = fieldsOf(json)
  const step = countOf(fieldsOf(json).step)
  const parsed = parseRunValue(run, engine)
  if (typeof lessonId !== 'string' || step === undefined || !parsed.ok) return undefined
  return {
    lessonId,
    step,
    revision: stringOf(revision),
    variant: variantOf(variant),
    run: parsed.run,
  }
}

/** Combines the steps of one lesson. Nothing is undone, and this browser's predictions stay. */
export function mergeSteps(local: LessonProgress, added: LessonProgress): LessonProgress['steps'] {
  const merged = Object.entries(added.steps).map(([step, progress]) => [
    step,
    mergeStep(local.steps[Number(step)] ?? noStepProgress, progress),
  ])
  return { ...local.steps, ...Object.fromEntries(merged) }
}

/** A run of one `Start`, and the lesson's progress on the computer that has the run. */
export interface LessonAttempt {
  readonly run: RunFile
  readonly progress: LessonProgress
}

/** Whether `a` has more steps done than `b`, or else more steps begun, or else is longer. */
export function isAhead(a: LessonAttempt, b: LessonAttempt): boolean {
  const done = ({ run, progress }: LessonAttempt) =>
    stepsBegunIn(run).filter((step) => progress.steps[step]?.isDone).length
  const begun = ({ run }: LessonAttempt) => stepsBegunIn(run).length
  return (done(a) - done(b) || begun(a) - begun(b) || a.run.time - b.run.time) > 0
}
