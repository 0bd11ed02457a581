import { expect, it } from 'vitest'
import { minutes, seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { type Scenario, scenario } from './scenario'

const managed = { workers: 1, hosted: true, provider: 'cloud', managed: 'gke' } as const

const versionOf = (c: Scenario) => {
  const { body } = c.sendRaw({ method: 'GET', path: '/version' })
  return (body as { readonly gitVersion?: string }).gitVersion
}

/**
 * Samples the cluster every 5 seconds, and returns the largest number of machines that were down at
 * once.
 */
function maxMachinesDown(c: Scenario, samples: number): number {
  let off = 0
  for (let sample = 0; sample < samples; sample++) {
    c.advance(seconds(5))
    off = Math.max(off, c.state.machines.filter(({ power }) => power !== 'on').length)
  }
  return off
}

it('a managed offering restarts lost masters', () => {
  const c = scenario(managed)
  c.boot()
  for (const name of ['master-1', 'master-2']) c.machine(name).powerOff('abrupt')
  c.advance(minutes(1))
  expect(c.state.machines.filter(({ power }) => power === 'off').length).toBe(2)
  c.until('all are on', () => c.state.machines.every(({ power }) => power === 'on'), minutes(4))
  c.until('the cluster is ready', () => c.cluster.ready())
})

it('a managed offering upgrades its masters one at a time', () => {
  const c = scenario(managed)
  c.boot()
  expect(versionOf(c)).toBe('v1.36.3-gke.1000')
  c.perform({ type: 'upgradeMasters' })
  const again = c.inject('again', () => c.tryPerform({ type: 'upgradeMasters' }))
  expect(again).toMatch(/upgrading the masters already/)
  expect(maxMachinesDown(c, 40)).toBe(1)
  expect(versionOf(c)).toBe('v1.36.4-gke.1000')
})

it('an upgrade takes no master down while another is lost', () => {
  const c = scenario(managed)
  c.boot()
  c.machine('master-3').powerOff('abrupt')
  c.perform({ type: 'upgradeMasters' })
  expect(maxMachinesDown(c, 75)).toBe(1)
  expect(versionOf(c)).toBe('v1.36.4-gke.1000')
})

it('managed masters refuse ssh connections', () => {
  const c = scenario(managed)
  c.boot()
  const masters = c.state.machines.filter(({ role }) => role === 'master')
  const names = masters.flatMap(({ processes }) => processes.map(({ name }) => name))
  expect(names).toContain('kube-apiserver')
  expect(names).not.toContain('sshd')
  const { type } = workstationAt(c)
  expect(type('ssh master-1 hostname')).toMatchObject({
    stderr: 'ssh: connect to host master-1 port 22: Connection refused\n',
    exitCode: 255,
  })
})

it('upgradeMasters is rejected for self-managed masters, with a hint to use kubeadm', () => {
  const c = scenario({ masters: 1, workers: 0, provider: 'cloud' })
  const error = c.inject('upgrade', () => c.tryPerform({ type: 'upgradeMasters' }))
  expect(error).toMatch(/kubeadm upgrade/)
})
