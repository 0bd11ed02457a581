// `kubarium lesson test --learner`: how long each step keeps a learner waiting.

import { minutes, seconds } from '#engine/sim/time'
import { type BotOptions, testLesson } from '#teaching/lessons/bot/test-lesson'
import type { Problem } from '#teaching/lessons/format/lesson'
import { startBotCluster } from './bot-cluster'
import { printable, showProgress } from './lesson-files'

/** Plays the first solutions without a pause and with one, and prints each step's longest waits. */
export async function playAsLearner(
  text: string,
  options: BotOptions,
): Promise<readonly Problem[]> {
  const pauses = [0, options.pause || minutes(1)]
  const rows = new Map<number, { title: string; waits: number[]; answer: number | undefined }>()
  const problems: Problem[] = []
  for (const [column, pause] of pauses.entries()) {
    const found = await testLesson(text, {
      startCluster: (spec) => startBotCluster(spec, { isLearner: true }),
      seeds: options.seeds ?? [1],
      pause,
      playsOnlyFirstSolutions: true,
      onEvent(event) {
        options.onEvent?.(event)
        if (event.type !== 'stepDone') return
        // A challenge has no Auto, so its wait is the cluster's time.
        const { step, rightChoices, waitSeconds = event.durationSeconds } = event
        const answer = rightChoices[0]?.line
        const row = rows.get(step.line) ?? { title: step.title, waits: [], answer }
        row.waits[column] = Math.max(row.waits[column] ?? 0, waitSeconds)
        rows.set(step.line, row)
        if (answer && answer !== row.answer && pause > 0)
          problems.push({ line: answer, message: 'This choice is right only after a pause.' })
      },
    })
    const prefix = pause > 0 ? 'With pauses: ' : ''
    problems.push(...found.map(({ line, message }) => ({ line, message: prefix + message })))
  }
  showProgress('')
  const heads = pauses.map((pause) => (pause > 0 ? `After ${pause / seconds(1)} s` : 'At once'))
  const print = (cells: readonly string[], title: string) =>
    console.log(`${cells.map((cell) => cell.padStart(12)).join('')}  ${printable(title)}`)
  if (rows.size > 0) print(heads, 'Wait in the step')
  for (const { title, waits } of rows.values())
    print(
      pauses.map((_, column) => `${waits[column] ?? '-'} s`),
      title,
    )
  return problems
}
