import { expect, it } from 'vitest'
import type { NetworkGroups } from '#engine/lab/commands/commands'
import { cut, lab, machine } from './lab-fixture'
import { defaultGroups, isAcross, splitVotes } from './split'

const masters = (...numbers: number[]) => numbers.map((number) => `master-${number}`)

/** The votes of a split of `count` masters and a worker, in which master-1 is the leader. */
function votes(count: number, split: NetworkGroups, off?: string) {
  const ids = [...masters(1, 2, 3, 4, 5).slice(0, count), 'worker-1']
  const machines = ids.map((id) =>
    machine(id, {
      power: id === off ? 'off' : 'on',
      links: cut(...ids.filter((other) => isAcross(split, id, other))),
    }),
  )
  return splitVotes(lab(machines, { split }))?.map(({ text }) => text)
}

it('counts the running members on each side', () => {
  expect(votes(4, [masters(1, 2), masters(3, 4)])).toEqual(
    Array(2).fill("2 votes, 3 needed: can't write"),
  )
  expect(votes(5, [masters(1, 3, 5), masters(2, 4)])).toEqual([
    '3 votes, 3 needed: can write',
    "2 votes, 3 needed: can't write",
  ])
  expect(votes(3, [masters(1, 2), masters(3)], 'master-2')?.[0]).toBe(
    "1 vote, 2 needed: can't write",
  )
})

it('lets a side with a majority write only when it has the leader', () => {
  expect(votes(3, [masters(1), masters(2, 3)])?.[1]).toBe('2 votes, 2 needed: no leader')
  expect(votes(3, [masters(1), masters(3)])).toEqual([
    '2 votes, 2 needed: can write',
    '2 votes, 2 needed: no leader',
  ])
  expect(votes(3, [masters(1, 2, 3), ['worker-1']])?.[1]).toBe('no etcd member')
})

it.each([
  ['master-1 master-2 master-3 worker-1', 'master-1 | master-2 master-3'],
  ['master-1 master-2 etcd-1 etcd-2 etcd-3', 'master-1 etcd-1 | master-2 etcd-2 etcd-3'],
  ['master-1 worker-1 worker-2', 'worker-1 | worker-2'],
  ['master-1 worker-1', 'master-1 | worker-1'],
])('suggests to split %s into %s', (ids, expected) => {
  const groups = defaultGroups(ids.split(' ').map((id) => machine(id)))
  expect(groups.map((group) => group.join(' ')).join(' | ')).toBe(expected)
})
