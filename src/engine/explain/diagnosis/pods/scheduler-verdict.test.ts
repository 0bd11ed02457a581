import { expect, it } from 'vitest'
import { readVerdict } from './scheduler-verdict'

const masters = '3 node(s) had untolerated taint(s)'

it.each([
  'no new claims to deallocate, preemption: 0/6 nodes are available: 6 No preemption victims.',
  'still not schedulable, preemption: not eligible.',
  'preemption: 0/6 nodes are available: 6 Preemption is not helpful for scheduling.',
])('drops the part “%s”', (rest) => {
  const summary = `0/6 nodes are available: 3 Insufficient cpu, ${masters}.`
  expect(readVerdict(`${summary} ${rest}`)).toEqual({
    summary,
    filters: ['cpu', 'taint'],
    clause: '3 nodes have too little unrequested CPU',
  })
})

it.each([
  [masters, "3 nodes have taints that it doesn't tolerate"],
  [
    `1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules, ${masters}`,
    '1 node is cordoned and 2 run pods it must keep away from',
  ],
  ['persistentvolumeclaim "data" not found', "claim data doesn't exist"],
  ['6 node(s) failed a plugin of your own', 'no node fits'],
])('words “%s”', (reasons, clause) => {
  expect(readVerdict(`0/6 nodes are available: ${reasons}.`).clause).toBe(clause)
})
