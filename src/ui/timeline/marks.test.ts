import { describe, expect, it } from 'vitest'
import type { MarkKind } from '#engine/lab/explanations/caption'
import { pluralize } from '../base/words'
import type { ActivityItem } from '../kinds/activity/item'
import { MARK_STYLES, markKinds } from './mark-styles'
import { marksOf, windowOf, zoomRange } from './marks'
import { matchesFeedFilter } from './timeline-state'

const MINUTE = 60_000_000

function line(
  time: number,
  mark: MarkKind | undefined,
  changes: Partial<ActivityItem> = {},
): ActivityItem {
  const text = `at ${time}`
  const base = {
    source: 'story',
    tone: 'plain',
    reason: 'X',
    about: 'y',
    order: 0,
    count: 1,
    subjects: [],
  } as const
  return { ...base, id: `${time} ${mark}`, time, text, mark, ...changes }
}

describe('marks', () => {
  it('merge when they would overlap, and take the kind with the highest priority', () => {
    const lines = [line(0, 'you'), line(1, 'fault'), line(2, undefined), line(50, 'recovery')]
    const marks = marksOf(lines, { from: 0, to: 100 }, 0.1)
    expect(marks.map(({ at, kind, lines: all }) => [at, kind, all.length])).toEqual([
      [0, 'fault', 2],
      [0.5, 'recovery', 1],
    ])
  })

  it('keep their positions when more are added', () => {
    const lines = [line(0, 'you'), line(9, 'fault'), line(12, 'rollout')]
    const before = marksOf(lines, { from: 0, to: 100 }, 0.1)
    const after = marksOf([...lines, line(13, 'fault')], { from: 0, to: 100 }, 0.1)
    expect(after.map(({ at }) => at)).toEqual(before.map(({ at }) => at))
  })
})

describe('the visible time range', () => {
  it.each([
    ['starts at two minutes', 0, {}, [0, 2]],
    ['stays fixed when its end is set', 90 * MINUTE, { span: MINUTE, end: 5 * MINUTE }, [4, 5]],
  ])('%s', (_name, now, view, minutes) => {
    const { from, to } = windowOf(now, view)
    expect([from / MINUTE, to / MINUTE]).toEqual(minutes)
  })

  it('zooms around a moment, and never extends before time zero', () => {
    expect(zoomRange({ from: 100 * MINUTE, to: 200 * MINUTE }, 0.5, 0.5)).toEqual({
      from: 125 * MINUTE,
      to: 175 * MINUTE,
    })
    expect(zoomRange({ from: 0, to: MINUTE }, 2, 0.5)).toEqual({ from: 0, to: 2 * MINUTE })
  })
})

it.each([
  [{ text: 'scaled WEB' }, true],
  [{ text: 'db' }, false],
  [{ text: '', kind: 'warning' }, false],
  [{ text: '', kind: 'rollout' }, true],
] as const)('filters the feed by %o', (filter, isMatch) => {
  const item = line(0, 'rollout', { text: 'scaled', about: 'Deployment web' })
  expect(matchesFeedFilter(item, { kind: undefined, ...filter })).toBe(isMatch)
})

it('has a plural label for each kind of mark', () => {
  const labels = markKinds.map((kind) => pluralize(2, MARK_STYLES[kind].label))
  expect(labels.join()).toBe('Your actions,Faults,Failures,Elections,Rollouts,Recoveries')
})
