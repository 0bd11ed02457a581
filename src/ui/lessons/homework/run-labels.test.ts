import { expect, it } from 'vitest'
import { labelRuns } from './run-labels'

const solved = (step: number) => ({ step, doneAt: 1, isPlayed: false })
const skipped = (step: number) => ({ step, doneAt: 1, isPlayed: true })
const begun = (step: number) => ({ step, isPlayed: false })

it.each([
  [[[solved(0), solved(1)]], ['Open']],
  [
    [[skipped(0), skipped(1), begun(2)], [solved(0)]],
    ['Open step 1', 'Open step 3'],
  ],
  [
    [[skipped(0), skipped(1), skipped(2)], [solved(0)]],
    ['Open step 1', 'Open step 3'],
  ],
  [
    [[begun(0)], [solved(0)]],
    ['Open step 1, run 1', 'Open step 1, run 2'],
  ],
])('gives each run its own label: %j', (runs, labels) => {
  expect(labelRuns(runs.map((steps) => ({ steps }))).map(({ label }) => label)).toEqual(labels)
})
