// Records a built-in lesson's revision and answers. `revisions.test.ts` does so with KUBARIUM_RECORD=1.
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import { startEngine } from '#hosts/command/lesson-check'
import type { Lesson } from '#teaching/lessons/format/lesson'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { revisionOf } from '#teaching/lessons/format/revision'
import { playToStep } from '#teaching/lessons/play/play-to-step'
import { originOf, specForStart } from '#teaching/lessons/play/start'
import { beginAndRead, playMoves, waitForStep } from '#teaching/lessons/play/step'
import { answerIn } from '#teaching/lessons/predictions/solution'
import { withEngine } from '#teaching/lessons/results/verifier'
import { parseValidLesson } from '../stored/student'
import type { LoadedLesson } from './lesson-texts'

const indexPath = 'src/teaching/lessons/released/index.json'
const answersPath = 'src/teaching/lessons/predictions/answers.json'

const readTable = <T>(file: string): Record<string, T> => JSON.parse(fs.readFileSync(file, 'utf8'))

/** Writes one line for each entry, sorted by key, in the formatter's style. */
export function writeEntry(file: string, key: string, value: unknown): void {
  const lines = Object.entries({ ...readTable(file), [key]: value }).map(([name, entry]) => {
    const text = JSON.stringify(entry, null, 1).replace(/\s+/g, ' ')
    return `  "${name}": ${text.replace(/(?<=\[) | (?=\])/g, '')}`
  })
  fs.writeFileSync(file, `{\n${lines.sort().join(',\n')}\n}\n`)
}

/** The revision of the version in `package.json` is replaced, and an earlier version's is kept. */
export async function recordRevision({ id, text }: LoadedLesson): Promise<void> {
  const { version = '' } = readTable<string>('package.json')
  const lesson = parseValidLesson(text)
  const hash = revisionOf(lesson)
  const { [version]: _, ...released } = readTable<Record<string, string>>(indexPath)[id] ?? {}
  const [lastVersion, lastHash] = Object.entries(released).at(-1) ?? []
  const answers = readTable<readonly string[]>(answersPath)[id]
  const copyPath = `src/teaching/lessons/released/${id}.${lastVersion}.md`
  if (lastHash === hash) {
    if (fs.existsSync(copyPath)) fs.unlinkSync(copyPath)
  } else if (lastHash && !fs.existsSync(copyPath)) {
    fs.writeFileSync(copyPath, findCommittedText(id, lastHash))
    if (answers?.[0] === lastHash) writeEntry(answersPath, `${id}.${lastVersion}`, answers)
  }
  writeEntry(indexPath, id, lastHash === hash ? released : { ...released, [version]: hash })
  if (answers?.[0] !== hash && lesson.steps.some(({ prediction }) => prediction)) {
    writeEntry(answersPath, id, [hash, await playAnswers(lesson)])
  }
}

/** Returns the lesson's latest text in Git that has this revision, under any course and number. */
function findCommittedText(id: string, hash: string): string {
  const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8' })
  const log = git('log', '--raw', '--format=', '--', `src/teaching/lessons/courses/*[0-9]-${id}.md`)
  for (const [, blob = ''] of log.matchAll(/^:\d+ \d+ \w+ (\w+) [^D]/gm)) {
    const text = git('cat-file', 'blob', blob)
    const parsed = parseLesson(text)
    if (parsed.ok && revisionOf(parsed.lesson) === hash) return text
  }
  throw new Error(`No commit has revision ${hash} of "${id}". Fetch the whole history.`)
}

/** Plays the first solutions once, and returns a letter for each step, or "-" without a question. */
async function playAnswers(lesson: Lesson): Promise<string> {
  let letters = ''
  for (const [index, step] of lesson.steps.entries()) {
    const next = lesson.steps[index + 1]
    if (next && !next.start) continue
    const engine = startEngine(specForStart(originOf(lesson, index).start, 1))
    const { steps = [] } = await withEngine(engine, {}, async (lab) => {
      const problem = await playToStep(lab, lesson, { step: index })
      if (problem) throw new Error(`Line ${problem.line}: ${problem.message}`)
      await beginAndRead(lab, step, index)
      await playMoves(lab, solutionMoves(step))
      await waitForStep(lab)
      return lab.state()
    })
    for (const status of steps) {
      const letter = lesson.steps[status.step]?.prediction ? answerIn(status) : '-'
      if (letter.length !== 1)
        throw new Error(`Step ${status.step + 1} has no single right choice.`)
      letters += letter
    }
  }
  return letters
}
