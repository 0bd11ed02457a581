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
  ['an empty node before a node with pods', [node('1', a, 'p'), node('2', a)], { a: 1 }, ['2']],
  ['all unneeded empty nodes', [node('1', a), node('2', b), node('3', b)], {}, '123'],
  ['no more nodes than a group can spare', [node('1', a), node('2', a)], { a: 1 }, ['1']],
  [
    'a node with pods if no empty node can be spared',
    [node('1', a), node('2', b, 'p')],
    { a: 0 },
    ['2'],
  ],
  ['nodes with pods one at a time', [node('1', a, 'p'), node('2', b, 'q')], {}, ['1']],
])('removes %s', (_, due, spare: { readonly [group: string]: number }, names) => {
  const removed = nextRemovals(due, ({ name }) => spare[name] ?? 9, false)
  expect(removed.map(({ name }) => name)).toEqual([...names])
})

it('removes empty nodes during a drain, but starts no second drain', () => {
  const removed = (...due: readonly ReturnType<typeof node>[]) =>
    nextRemovals(due, () => 9, true).map(({ name }) => name)
  expect(removed(node('1', a, 'p'))).toEqual([])
  expect(removed(node('1', a, 'p'), node('2', a))).toEqual(['2'])
})
