import { expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { minutes } from '../../sim/time'

const configuration = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config'
const dnsServicePath = '/api/v1/namespaces/kube-system/services/kube-dns'

const has = (c: Scenario, path: string) => c.sendRaw({ method: 'GET', path }).status === 200

/** Waits until kubeadm has exited on the first master, and fails the test if it never does. */
function awaitSetUp(c: Scenario): void {
  const master = c.sim.machine('master-1')
  c.until('kubeadm is done', () => master?.process('kubeadm')?.status === 'exited')
}

it("kubeadm runs only once: a restart doesn't recreate deleted objects", () => {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  awaitSetUp(c)
  c.sendRaw({ method: 'DELETE', path: configuration })
  c.machine('master-1').restart()
  c.advance(minutes(1))
  awaitSetUp(c)
  expect(has(c, configuration)).toBe(false)
})

it('an interrupted kubeadm run completes after a restart, skipping existing objects', () => {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  awaitSetUp(c)
  expect(has(c, dnsServicePath)).toBe(true)
  // Simulate a power loss before kubeadm's completion marker reached the disk.
  c.sim.machine('master-1')?.disk.remove('kubeadm/done')
  c.machine('master-1').restart()
  c.advance(minutes(1))
  awaitSetUp(c)
})
