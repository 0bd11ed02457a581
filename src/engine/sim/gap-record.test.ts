import { expect, test } from 'vitest'
import { ignoredGap, refusedGap } from '../std/gap'
import { CauseRecord } from './causes'
import { gapEntriesMax } from './gap-record'

const place = { machine: 'worker-1' }

test('K32: repeats are counted, and each action has its own entry', () => {
  const causes = new CauseRecord(() => 0)
  const gap = ignoredGap('option', '--fast')
  expect(causes.gaps.add(gap, place)).toBe(gap.notice)
  causes.gaps.add(gap, place)
  causes.current = { steps: [], action: causes.actions.begin() }
  causes.gaps.add(gap, place)
  expect(causes.gaps.since().map(({ action, count }) => [action, count])).toEqual([
    [undefined, 2],
    [1, 1],
  ])
  expect(causes.gaps.since(2)).toHaveLength(1)
})

test('K32: a full record drops the gap that was reached longest ago', () => {
  const { gaps } = new CauseRecord(() => 0)
  for (let index = 0; index <= gapEntriesMax; index++) {
    gaps.add(refusedGap('program', `tool-${index}`), place)
    gaps.add(refusedGap('program', 'tool-0'), place)
  }
  const names = gaps.since().map(({ name }) => name)
  expect(names).toHaveLength(gapEntriesMax)
  expect(names).toContain('tool-0')
  expect(names).not.toContain('tool-1')
  expect(gaps.droppedCount).toBe(1)
})
