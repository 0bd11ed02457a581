import { expect, it } from 'vitest'
import { machine } from './lab-fixture'
import { machineLabel, shortMachineName, withShortNames } from './names'

it.each([
  ['worker-12', 'worker-12'],
  ['10.0.1.5', '10.0.1.5'],
  ['kind-control-plane', 'kind-control-plane'],
  ['ip-10-0-143-201.eu-central-1.compute.internal', 'ip-10-0-143-201'],
  ['gke-prod-default-pool-1a2b3c4d-x7k9', 'prod-default-pool…x7k9'],
  ['aks-nodepool1-12345678-vmss000000', 'nodepool1…vmss000000'],
])('shortens %s to %s', (name, short) => {
  expect(shortMachineName(name)).toBe(short)
})

it('keeps the full names of machines that would get the same label', () => {
  const ids = ['node.rack-1.example.com', 'node.rack-2.example.com', 'gpu.rack-1.example.com']
  const machines = ids.map((id) => machine(id))
  expect(ids.map((id) => machineLabel(id, machines))).toEqual([ids[0], ids[1], 'gpu'])
})

it("shortens a machine's name in a sentence, and no other word", () => {
  const id = 'gke-kubarium-default-pool-1a2b3c4d-x7k2'
  const machines = [{ id }] as unknown as Parameters<typeof withShortNames>[1]
  expect(withShortNames(`etcd-${id} is on ${id}.`, machines)).toBe(
    `etcd-${id} is on ${shortMachineName(id)}.`,
  )
})
