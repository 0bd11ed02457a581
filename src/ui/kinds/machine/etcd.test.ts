import { expect, it } from 'vitest'
import { etcdFaults, quorumView } from './etcd'
import { lab, machine } from './lab-fixture'

const off = { power: 'off' } as const
const threeMasters = lab([machine('master-1'), machine('master-2', off), machine('master-3', off)])

it('counts only voting members for the quorum', () => {
  const etcd = threeMasters.etcd.map((member, index) =>
    index === 0 ? member : { ...member, nonVoter: 'not a member' as const },
  )
  expect(quorumView(threeMasters)).toMatchObject({ members: 3, alive: 1, leader: undefined })
  const recovered = quorumView({ ...threeMasters, etcd, etcdVoterCount: 1 })
  expect(recovered).toMatchObject({ members: 1, needed: 1, leader: { machine: 'master-1' } })
})

it('names a full database, and a member that no machine runs', () => {
  const etcd = threeMasters.etcd.map((member) => ({ ...member, isOutOfSpace: true as const }))
  expect(etcdFaults(threeMasters)).toEqual([])
  expect(etcdFaults({ ...threeMasters, etcd, etcdVoterCount: 4 })).toEqual([
    'etcd has exceeded its space quota, so it accepts only reads and deletions.',
    'etcd counts 1 member that no machine runs (3 of 4 needed).',
  ])
})
