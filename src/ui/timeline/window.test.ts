import { expect, it } from 'vitest'
import { windowOf } from './marks'
import { incidentAt, placePhases } from './phase-labels'

it('the visible time range includes the present and extends beyond it', () => {
  expect(windowOf(0)).toEqual({ from: 0, to: 120_000_000 })
  for (const now of [1e8, 1e9, 1e11, 1e12]) {
    const { from, to } = windowOf(now)
    expect(from).toBeLessThanOrEqual(now)
    expect(to).toBeGreaterThan(now)
  }
})

it('the time range of a real cluster starts when the page attached', () => {
  const start = 1.8e15
  expect(windowOf(start + 1e6, {}, start)).toEqual({ from: start, to: start + 120_000_000 })
})

it('the time range grows without a jump', () => {
  for (let now = 0; now < 1e9; now += 1e6) {
    expect(windowOf(now + 1e6).to / windowOf(now).to).toBeLessThan(1.013)
  }
})

it('the longest phases keep their labels where the timeline is narrow', () => {
  const phase = (label: string, from: number, to: number) =>
    ({ label, tone: 'warn', from: from * 1e6, to: to * 1e6 }) as const
  const phases = [
    phase('unnoticed', 0, 50),
    { ...phase('waiting for a', 50, 350), isWait: true },
    phase('starting', 350, 353),
  ]
  const labels = (width: number) =>
    placePhases(phases, { from: 0, to: 4e8 }, { width, now: 4e8 }).flatMap(({ text, labelLeft }) =>
      labelLeft === undefined ? [] : text,
    )
  expect(labels(900)).toEqual(['unnoticed 50 s', 'waiting for a, 5 min', 'starting 3 s'])
  expect(labels(260)).toEqual(['unnoticed 50 s', 'waiting for a, 5 min'])
})

it('only the latest incident, or the one under the pointer, has labels', () => {
  const phases = [
    { label: 'electing', tone: 'warn', from: 0, to: 2 },
    { label: 'unnoticed', tone: 'bad', from: 10, to: 20 },
    { label: 'starting', tone: 'busy', from: 20, to: 22 },
    { label: 'updating', tone: 'busy', from: 30, to: 40 },
  ] as const
  const labelsAt = (time?: number) => incidentAt(phases, time).map(({ label }) => label)
  expect(labelsAt()).toEqual(['unnoticed', 'starting'])
  expect(labelsAt(1)).toEqual(['electing'])
  expect(labelsAt(35)).toEqual(['updating'])
})
