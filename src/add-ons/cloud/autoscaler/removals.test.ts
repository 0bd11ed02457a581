import { expect, it } from 'vitest'
import type { InstanceGroup } from '../provider/api'
import { nextRemovals } from './removals'

const [a, b] = [{ name: 'a' }, { name: 'b' }] as unknown as readonly [InstanceGroup, InstanceGroup]
const node = (name: string, group: InstanceGroup, ...pods: readonly string[]) => ({
  name,
  group,
  pods,
})

it.each([
  ['an empty one before one with pods', [node('1', a, 'p'), node('2', a)], { a: 1 }, ['2']],
  ['all empty ones that are not needed', [node('1', a), node('2', b), node('3', b)], {}, '123'],
  ['no more than a group can do without', [node('1', a), node('2', a)], { a: 1 }, ['1']],
  ['one with pods where no empty one may go', [node('1', a), node('2', b, 'p')], { a: 0 }, ['2']],
  ['those with pods one by one', [node('1', a, 'p'), node('2', b, 'q')], {}, ['1']],
])('gives back %s', (_, due, spare: { readonly [group: string]: number }, names) => {
  const removed = nextRemovals(due, ({ name }) => spare[name] ?? 9, false)
  expect(removed.map(({ name }) => name)).toEqual([...names])
})

it('drains no second node beside another, but gives empty ones back', () => {
  const removed = (...due: readonly ReturnType<typeof node>[]) =>
    nextRemovals(due, () => 9, true).map(({ name }) => name)
  expect(removed(node('1', a, 'p'))).toEqual([])
  expect(removed(node('1', a, 'p'), node('2', a))).toEqual(['2'])
})
