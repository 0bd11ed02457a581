import { describe, expect, it } from 'vitest'
import type { EtcdState, LabState } from '#engine/lab/state'
import { healthText } from './api-targets'
import { componentViews, nodeComponentStatus, withActualHealth } from './components'
import { isEtcdSteady } from './etcd'
import { cut, lab, machine } from './lab-fixture'

const running = (...names: string[]) => names.map((name) => ({ name, state: 'running' as const }))
const processes = running('kube-apiserver', 'etcd')
const masters = ['master-1', 'master-2', 'master-3'].map((id) => machine(id, { processes }))

function componentOfFirstMaster(name: string, state: LabState) {
  const views = componentViews(masters[0]!, {}, { holders: {}, acting: {} })
  return withActualHealth(views.find((view) => view.name === name)!, 'master-1', state)
}

function withFirstMember(changes: Partial<EtcdState>): LabState {
  const state = lab(masters)
  return { ...state, etcd: state.etcd.with(0, { ...state.etcd[0]!, ...changes }) }
}

describe('an API server whose process runs', () => {
  it("isn't ready, and isn't counted, if it fails the load balancer's health check", () => {
    const apiTargets = masters.map(({ id }) => ({ machine: id, isHealthy: id !== 'master-1' }))
    expect(healthText(apiTargets)).toBe('2 of 3 healthy')
    expect(componentOfFirstMaster('kube-apiserver', lab(masters, { apiTargets }))).toMatchObject({
      state: 'starting',
      sentence: "kube-apiserver is running, but fails the load balancer's health check.",
    })
  })

  it("follows etcd's quorum while the load balancer is off", () => {
    expect(componentOfFirstMaster('kube-apiserver', lab(masters)).state).toBe('running')
    const off = ['master-2', 'master-3'].map((id) => machine(id, { power: 'off' }))
    const state = lab([masters[0]!, ...off])
    expect(componentOfFirstMaster('kube-apiserver', state).state).toBe('starting')
  })
})

describe('an etcd member', () => {
  it('explains the role pre-candidate', () => {
    const state = withFirstMember({ role: 'pre-candidate', leader: '' })
    expect(componentOfFirstMaster('etcd', state)).toMatchObject({
      state: 'starting',
      sentence: expect.stringMatching(/no leader\. As a pre-candidate, it checks whether/),
    })
  })

  it('is marked as deposed while it leads an earlier term', () => {
    expect(componentOfFirstMaster('etcd', withFirstMember({ term: 1 })).deposed).toBe(true)
  })

  it('is steady only while all members are connected and follow one leader', () => {
    expect(isEtcdSteady(lab(masters))).toBe(true)
    expect(isEtcdSteady(withFirstMember({ role: 'candidate', leader: '' }))).toBe(false)
    const isolated = machine('master-3', { links: cut('master-1', 'master-2') })
    expect(isEtcdSteady(lab(masters.with(2, isolated)))).toBe(false)
  })
})

it("takes the state of a worker's components from their processes", () => {
  const crashed = { name: 'kubelet', state: 'crashed' } as const
  const worker = machine('worker-1', { processes: [crashed, ...running('crio')] })
  expect(nodeComponentStatus(worker, 'kubelet').state).toBe('down')
  expect(nodeComponentStatus(worker, 'kube-proxy').state).toBe('down')
  expect(nodeComponentStatus(worker, 'runtime')).toEqual({
    state: 'running',
    sentence: 'crio is running.',
  })
})
