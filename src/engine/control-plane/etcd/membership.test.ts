import { describe, expect, it } from 'vitest'
import { type InitialCluster, parseInitialCluster } from './initial-cluster'
import { applyMemberChange, checkReconfiguration, type MemberChange } from './membership'
import type { Member } from './rpc'

const flags = {
  name: 'm1',
  peerUrls: ['http://127.0.0.1:18582'],
  cluster: 'm1=http://127.0.0.1:18582,m2=http://127.0.0.1:18584,m3=http://127.0.0.1:18586',
  token: 'etcd-cluster',
}

describe('a new cluster', () => {
  it('EM1 gets the IDs that a real etcd derives from the peer URLs and the token', () => {
    expect(parseInitialCluster(flags)).toMatchObject({
      clusterId: '22ae74fb65d84787',
      memberId: '43e8486f99e884d3',
    })
    const { members } = parseInitialCluster({ ...flags, token: 'second' }) as InitialCluster
    const ids = members.map(({ id }) => id)
    expect(ids).toEqual(['9d12f84299e3afad', '7dbaad97b167eaec', '2d035243d70588f'])
  })

  it.each([
    [{ name: 'm4' }, `couldn't find local name "m4"`],
    [{ peerUrls: ['http://a:1'] }, 'but missing from --initial-advertise-peer-urls=http://a:1'],
    [{ peerUrls: ['a:1'] }, 'URL scheme must be http, https'],
    [{ cluster: `${flags.cluster},m4=http://127.0.0.1:18584` }, 'has duplicate url'],
  ])('is refused with the flags %j', (change, error) => {
    expect(parseInitialCluster({ ...flags, ...change })).toContain(error)
  })
})

const member = (id: string, fields: Partial<Member> = {}): Member => ({
  id,
  name: `m${id}`,
  peerUrls: [`http://m${id}:2380`],
  clientUrls: [],
  isLearner: false,
  ...fields,
})
const add = (id: string, fields: Partial<Member> = {}): MemberChange => ({
  type: 'add',
  member: member(id, fields),
})
const voters = ['1', '2', '3'].map((id) => member(id))

describe('a change of the members', () => {
  const membership = { members: [...voters, member('4', { isLearner: true })], removed: ['9'] }

  it.each<[MemberChange, string]>([
    [add('5', { isLearner: true }), 'too many learners'],
    [add('5', { peerUrls: ['http://m2:2380'] }), 'peer url exists'],
    [add('9'), 'member exists'],
    [{ type: 'promote', id: '1' }, 'member not learner'],
    [{ type: 'remove', id: '9' }, 'member not found'],
  ])('EM3 %j is rejected when it is applied: %s', (change, error) => {
    expect(applyMemberChange(membership, change)).toBe(error)
  })

  it.each<[MemberChange, string, string | undefined]>([
    [add('5'), '123', undefined],
    [add('5'), '12', 'unhealthy'],
    [{ type: 'remove', id: '2' }, '12', 'unhealthy'],
    [{ type: 'remove', id: '3' }, '12', undefined],
    [{ type: 'remove', id: '4' }, '1', undefined],
  ])('EM3 %j with the members %s connected is refused with %s', (change, ids, error) => {
    const connected = new Map([...ids].map((id) => [id, 'steadily'] as const))
    expect(checkReconfiguration(membership, change, connected)).toBe(error)
  })

  it('EM3 never removes the last voter', () => {
    const single = { members: [member('1')], removed: [] }
    expect(applyMemberChange(single, { type: 'remove', id: '1' })).toBe(
      'not enough started members',
    )
  })
})
