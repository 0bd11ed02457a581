import { expect, it } from 'vitest'
import { Actions } from './actions'
import { CauseRecord } from './causes'
import { seconds } from './time'

it('separates marked inputs at one instant, and joins them at any distance', () => {
  let now = 0
  const actions = new Actions(() => now)
  const ids = [actions.of('new', 'commands').id, actions.of('new', 'commands').id]
  now = seconds(60)
  expect([...ids, actions.of('same', 'requests').id]).toEqual([1, 2, 2])
})

it('groups only inputs without a mark by time', () => {
  let now = 0
  const actions = new Actions(() => now)
  const requestAt = (time: number) => {
    now = seconds(time)
    return actions.of(undefined, 'requests').id
  }
  expect([0, 2, 9].map(requestAt)).toEqual([1, 1, 2])
  actions.begin()
  expect(requestAt(9)).toBe(4)
})

it('expects no more writes from a line that has exited, or that only keeps running', () => {
  const line = new Actions(() => 0).begin()
  expect([line.isWriting(seconds(1)), line.isWriting(seconds(9))]).toEqual([true, false])
  line.end()
  expect(line.isWriting(seconds(1))).toBe(false)
})

it('gives a step the latest action among its causes', () => {
  const record = new CauseRecord(() => 0)
  const add = () => record.add({ actor: 'user', verb: 'typeLine', machine: '' })
  for (const _ of [1, 2]) record.within({ steps: [], action: record.actions.begin() }, add)
  for (const steps of [[1], [3, 2], []]) record.within({ steps }, add)
  expect([3, 4, 5].map((id) => record.step(id)?.action?.id)).toEqual([1, 2, undefined])
})
