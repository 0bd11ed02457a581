import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import type { LabCommand } from '../../lab/commands/commands'
import { minutes } from '../../sim/time'
import { scenario } from './scenario'

const rounds = 12

test.each<LabCommand & { machine: string }>([
  { type: 'restart', machine: 'worker-1' },
  { type: 'restart', machine: 'master-1' },
  { type: 'crashProcess', machine: 'worker-1', process: 'kubelet' },
])('most processes that $type ends on $machine leave the memory', async (fault) => {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  c.settle()
  const kubelets: WeakRef<object>[] = []
  for (let round = 0; round < rounds; round++) {
    // A kubelet refers to the runtime, and so to every container of its machine.
    kubelets.push(new WeakRef(c.cluster.machine(fault.machine)!.process('kubelet')!))
    c.perform(fault)
    c.advance(minutes(1))
  }
  // The trace names the processes of its latest entries.
  c.advance(minutes(60))
  // A `WeakRef` keeps its target until the current task ends.
  await setImmediate()
  setFlagsFromString('--expose-gc')
  runInNewContext('gc')()
  expect(kubelets.filter((kubelet) => kubelet.deref()).length).toBeLessThan(rounds / 2)
  expect(c.cluster.ready()).toBe(true)
})
