import fs from 'node:fs'
import path from 'node:path'
import { formatCount } from '#engine/lab/explanations/words'
import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { describeAttempt } from '#teaching/lessons/exam/attempt'
import { formatScore } from '#teaching/lessons/exam/score'
import { describeExam } from '#teaching/lessons/exam/verify-exam'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { RESULT_BYTES_MAX, tooLargeError } from '#teaching/lessons/results/result-file'
import {
  type CheckedFile,
  checkFile,
  type ResultRow,
  rejectedFile,
  resultRows,
  resultsCsv,
} from '#teaching/lessons/results/result-rows'
import type { StartedEngine, Verifier } from '#teaching/lessons/results/verifier'
import { Engine } from '../worker/engine'
import { CommandError, parseArguments, UsageError } from './command-line'
import { readDescriptions } from './descriptions'
import { formatProblem, printable, readLesson, showProgress } from './lesson-files'
import { listFiles } from './path-arguments'
import { readTextFile } from './text-file'
import { thisBuild } from './this-build'

/** Starts a paused cluster in this process, for the verifier. */
export function startEngine(spec: ClusterSpec, past?: RunHistory): StartedEngine {
  const listeners: ((message: string) => void)[] = []
  const onFailure = (message: string) => {
    for (const listener of listeners) listener(message)
  }
  const engine = new Engine({ spec, past, speed: 0, catchesProgramErrors: true, onFailure })
  return {
    lab: engine,
    onFailure: (listener) => listeners.push(listener),
    close: () => engine.close(),
  }
}

async function check(file: string, cwd: string, verifier: Verifier): Promise<CheckedFile> {
  const resolved = path.resolve(cwd, file)
  let text: string
  try {
    // Reading a device or a named pipe might never end.
    const stats = fs.statSync(resolved)
    if (!stats.isFile()) return rejectedFile(file, "It isn't a regular file.")
    if (stats.size > RESULT_BYTES_MAX) return rejectedFile(file, tooLargeError)
    text = readTextFile(resolved).text
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    return rejectedFile(
      file,
      code === 'ENOENT' ? "The file doesn't exist." : `The file couldn't be read: ${message}.`,
    )
  }
  return checkFile(file, text, verifier)
}

/** Returns a row's lines. The name is quoted and comes last, so that it can't pass for a verdict. */
function formatRow({
  fileName,
  name,
  status,
  reason,
  scores,
  notes,
}: ResultRow): readonly string[] {
  const subject = name === '' ? fileName : `${fileName}, ${JSON.stringify(name)}`
  const indent = (lines: readonly string[]) => [...lines, ...notes].map((line) => `  ${line}`)
  if (!scores) return [`${status}: ${subject}`, ...indent([reason ?? ''])]
  if (scores.exam) {
    const topics = scores.exam.topics.map((score) => `${score.topic}: ${formatScore(score)}.`)
    const lines = [describeExam(scores.exam), ...topics, describeAttempt(scores.attempt)]
    return [`${status}: ${subject}`, ...indent(lines)]
  }
  const { steps, stepsDone, failedRequests, predictionsMade, predictionsRight, hintsUsed } = scores
  const failed =
    failedRequests === undefined ? '' : `, ${formatCount(failedRequests, 'failed request')}`
  const predictions = `${predictionsRight} of ${formatCount(predictionsMade, 'prediction')} right`
  return [
    `${status}: ${subject}`,
    ...indent([
      `${stepsDone} of ${formatCount(steps.length, 'step')} done${failed}.`,
      `Self-reported: ${predictions}, ${formatCount(hintsUsed, 'hint')}.`,
    ]),
  ]
}

/** Runs `kubarium lesson check`: verifies results by replay. Exits with 1 if any isn't verified. */
export async function checkResultFiles(args: readonly string[], cwd: string): Promise<void> {
  const { values, positionals } = parseArguments(args, { csv: { type: 'boolean' } })
  const [lessonName, ...paths] = positionals
  if (lessonName === undefined || paths.length === 0) {
    throw new UsageError('lesson check takes a lesson and at least one result')
  }
  const parsed = parseLesson((await readLesson(lessonName, cwd)).text)
  if (!parsed.ok) {
    const lines = parsed.problems.map((problem) => formatProblem(lessonName, problem))
    throw new CommandError(lines.join('\n'))
  }
  const { lesson } = parsed
  const files = listFiles(paths, cwd, { name: /\.json$/i, description: 'results (.json)' })
  const verifier = { lesson, engineVersion: thisBuild().engine, startEngine }
  readDescriptions()
  const checked: CheckedFile[] = []
  for (const file of files) {
    showProgress(`[${checked.length + 1}/${files.length}] ${file}`)
    checked.push(await check(file, cwd, verifier))
  }
  showProgress('')
  const rows = resultRows(lesson, checked)
  if (values.csv) process.stdout.write(resultsCsv(lesson, rows))
  else console.log(rows.flatMap(formatRow).map(printable).join('\n'))
  if (rows.some(({ scores }) => !scores)) process.exitCode = 1
}
