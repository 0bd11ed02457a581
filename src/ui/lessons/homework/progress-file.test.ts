import { expect, it } from 'vitest'
import type { RunInput } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { noLessonProgress, noStepProgress } from '../progress-format'
import { isAhead, type LessonAttempt, mergeSteps, parseProgressFile } from './progress-file'

const done = { ...noStepProgress, isDone: true }

function attempt(stepsBegun: number, stepsDone: number, time: number): LessonAttempt {
  const inputs = Array.from({ length: stepsBegun }, (_, step): RunInput => {
    return { at: 1, command: { type: 'beginStep', step, goals: [], mistakes: [], choices: [] } }
  })
  return {
    run: { engine: '', spec: defaultSpec, traceHash: '', objects: [], inputs, time },
    progress: { ...noLessonProgress, steps: { ...Array(stepsDone).fill(done) } },
  }
}

it('merges steps without undoing any', () => {
  const local = { 0: { ...done, prediction: 0 }, 1: { ...noStepProgress, hintsUsed: 2 } }
  const added = { 0: { ...noStepProgress, prediction: 1 }, 1: done, 2: done }
  expect(
    mergeSteps({ ...noLessonProgress, steps: local }, { ...noLessonProgress, steps: added }),
  ).toEqual({ 0: { ...done, prediction: 0 }, 1: { ...done, hintsUsed: 2 }, 2: done })
})

it('prefers the run with more steps done, then more steps begun, then the longer one', () => {
  expect(isAhead(attempt(2, 2, 1), attempt(3, 1, 9))).toBe(true)
  expect(isAhead(attempt(2, 1, 1), attempt(1, 1, 9))).toBe(true)
  expect(isAhead(attempt(1, 1, 9), attempt(1, 1, 1))).toBe(true)
  expect(isAhead(attempt(1, 1, 1), attempt(1, 1, 1))).toBe(false)
})

it('reports a file that has no progress, and drops a damaged run', () => {
  expect(parseProgressFile('{"kubarium":', '')).toMatch(/isn't JSON/)
  expect(parseProgressFile('{"kubarium":"run"}', '')).toMatch(/doesn't contain progress/)
  const text = '{"kubarium":"progress","format":1,"lessons":{"pods":{}},"runs":{"a":null}}'
  expect(parseProgressFile(text, '')).toEqual({
    progress: { format: 3, lessons: { pods: noLessonProgress } },
    runs: new Map(),
    proofs: [],
  })
})
