import { expect, it, vi } from 'vitest'
import { seconds } from '#engine/sim/time'
import { StoryRunner } from './story-runner'

it('follows 1,000 pods in a few rows, and reads each step once', () => {
  const runner = new StoryRunner({ masters: 1, workers: 12 })
  const { scenario, stories } = runner
  const { causes } = scenario.sim
  const line = 'kubectl create deployment many --image=nginx:1.27 --replicas=1000'
  scenario.advance(1)
  const request = { question: 'follow', anchor: { type: 'input', since: scenario.now } } as const
  scenario.inject('lab.command', () => scenario.cluster.type({ session: 'a', line }))
  const firstId = causes.lastId
  let reads = 0
  for (let second = 0; second < 90; second++) {
    scenario.advance(seconds(1))
    const read = vi.spyOn(causes, 'step')
    stories.story(request)
    reads += read.mock.calls.length
    read.mockRestore()
  }
  const rows = stories.story(request)?.rows ?? []
  const stepsOf = (text: RegExp) =>
    rows.filter((row) => text.test(row.text)).reduce((sum, { count }) => sum + count, 0)
  expect(stepsOf(/ chose /)).toBe(1000)
  expect(stepsOf(/ as ready/)).toBe(1000)
  expect(rows.length).toBeLessThanOrEqual(20)
  expect(reads).toBeLessThan((causes.lastId - firstId) * 1.1)
})
