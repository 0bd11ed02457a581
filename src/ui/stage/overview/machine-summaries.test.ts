import { expect, it } from 'vitest'
import type { EtcdState } from '#engine/lab/state'
import { componentNames } from '../../kinds/machine/components'
import { lab, machine } from '../../kinds/machine/lab-fixture'
import { sessionFixture } from '../../session/owners/session-fixture'
import { machineSummaries } from './machine-summaries'

it("has the components' states of a master without a quorum, whose processes all run", () => {
  const processes = componentNames.map((name) => ({ name, state: 'running' as const }))
  const member = { machine: 'master-3', role: 'pre-candidate', term: 2, leader: '' } as EtcdState
  const state = lab([{ ...machine('master-3'), processes }])
  const { session } = sessionFixture({ ...state, etcd: [member], etcdVoterCount: 3 })
  expect(machineSummaries(session).get().get('master-3')?.components).toMatchObject([
    { label: 'API server', state: 'starting' },
    { label: 'etcd', state: 'starting' },
    { label: 'controllers', standby: true },
    { label: 'scheduler', standby: true },
  ])
})
