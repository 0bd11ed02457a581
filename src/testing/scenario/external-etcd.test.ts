import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { NODES, PODS } from '#engine/api/resources'
import { etcdctlLine } from '#engine/lab/commands/etcd-commands'
import { minutes, seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { type Scenario, scenario } from './scenario'

const external = { masters: 2, workers: 1, etcdMachines: 3 } as const

const create = (c: Scenario, name: string) =>
  c.send({
    method: 'POST',
    path: '/api/v1/namespaces',
    body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
  }).ok

it('external etcd runs on dedicated machines, and the masters run no members', () => {
  const c = scenario(external)
  c.boot()
  expect(c.state.etcd.map(({ machine }) => machine)).toEqual(['etcd-1', 'etcd-2', 'etcd-3'])
  expect(c.state.machines.filter(({ role }) => role === 'etcd').length).toBe(3)
  expect(c.get(NODES, 'etcd-1')).toBeUndefined()
  const pods = c.list<Pod>(PODS, 'kube-system')
  expect(pods.filter(({ metadata }) => metadata.name.startsWith('etcd-'))).toEqual([])
  const server = pods.find(({ metadata }) => metadata.name === 'kube-apiserver-master-2')
  expect(server?.spec.containers[0]?.command).toContain(
    '--etcd-servers=https://192.168.0.32:2379,https://192.168.0.33:2379,https://192.168.0.31:2379',
  )
  const { type } = workstationAt(c)
  expect(type(`ssh etcd-1 ${etcdctlLine} member list`).stdout).toContain(
    ', started, etcd-2, https://192.168.0.32:2380, https://192.168.0.32:2379, false',
  )
  expect(type('ssh etcd-1 journalctl -u etcd').stdout).toContain('Started etcd.service')
  expect(type('ssh etcd-1 systemctl is-active etcd').stdout).toBe('active\n')
})

it('external etcd tolerates the loss of one member of three, and loses quorum with the second', () => {
  const c = scenario(external)
  c.boot()
  const leader = c.expectLeader()
  c.machine(leader).powerOff('abrupt')
  c.until('writes succeed', () => create(c, 'first'), minutes(1))
  c.settle()
  const next = c.expectLeader()
  expect(next).not.toBe(leader)
  c.machine(next).powerOff('abrupt')
  c.advance(seconds(5))
  expect(create(c, 'second')).toBe(false)
  c.settle()
  c.machine(next).powerOn()
  c.until('writes succeed again', () => create(c, 'third'), minutes(2))
})

it('with external etcd, writes succeed when all masters but one are off', () => {
  const c = scenario({ ...external, masters: 3 })
  c.boot()
  for (const master of ['master-1', 'master-2']) c.machine(master).powerOff('abrupt')
  c.until('writes succeed', () => create(c, 'first'), minutes(1))
})
