import { expect, it } from 'vitest'
import type { StepStatus } from '../../lab/lessons/lesson-step'
import { minutes, seconds } from '../../sim/time'
import { goalSkipEnd } from './step-goal'

it('skips minutes toward a goal only while the cluster has something left to do', () => {
  const step = { beganAt: -1 } as StepStatus
  const facts = { step, actedAt: 0, changedAt: 0, isCommandRunning: false, awaitsLearner: false }
  expect(goalSkipEnd({ ...facts, isQuiet: false })).toBe(minutes(7))
  expect(goalSkipEnd({ ...facts, isQuiet: true })).toBe(seconds(100))
})
