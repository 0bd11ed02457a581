import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { StepProgress } from './step-progress'

/** Updates a step once a second. Each character is a check's result in that second. */
function play(goal: string, mistake: string) {
  const progress = new StepProgress(0, 0)
  return [...goal].map((_, second) => {
    progress.update(seconds(second), {
      goals: [{ holds: goal[second] === '1' }],
      mistakes: [{ holds: mistake[second] === '1' }],
      choices: () => [{ holds: true }],
    })
    return progress.status
  })
}

it('finishes a step when its goals have held for five seconds without a break', () => {
  const statuses = play('111110111111', '')
  expect(statuses.findIndex(({ doneAt }) => doneAt !== undefined)).toBe(11)
  expect(statuses.at(-1)).toMatchObject({ doneAt: seconds(11), choices: [{ holds: true }] })
  expect(statuses.at(-2)?.choices).toBeUndefined()
})

it('shows a mistake after five seconds and until it is corrected, and remembers it', () => {
  const statuses = play('000000000', '011111100')
  expect(statuses.map(({ mistakes }) => Number(mistakes[0]?.holds)).join('')).toBe('000000100')
  expect(statuses.at(-1)?.mistakesMade).toEqual([0])
})

it('keeps a status that has not changed, so that it is not published again', () => {
  expect(new Set(play('00011', '')).size).toBe(2)
})
