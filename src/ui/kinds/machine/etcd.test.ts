import { expect, it } from 'vitest'
import { quorumOf } from '#engine/lab/quorum'
import { etcdFaults } from './etcd'
import { lab, machine } from './lab-fixture'

const off = { power: 'off' } as const
const threeMasters = lab([machine('master-1'), machine('master-2', off), machine('master-3', off)])

it('counts only voting members for the quorum', () => {
  const etcd = threeMasters.etcd.map((member, index) =>
    index === 0 ? member : { ...member, nonVoter: 'not a member' as const },
  )
  expect(quorumOf(threeMasters)).toMatchObject({ members: 3, alive: 1, leader: undefined })
  const recovered = quorumOf({ ...threeMasters, etcd, etcdVoterCount: 1 })
  expect(recovered).toMatchObject({ members: 1, needed: 1, leader: { machine: 'master-1' } })
})

it('names a member that no machine runs', () => {
  expect(etcdFaults(threeMasters)).toEqual([])
  expect(etcdFaults({ ...threeMasters, etcdVoterCount: 4 })).toEqual([
    'etcd counts 1 member that no machine runs (3 of 4 needed).',
  ])
})
