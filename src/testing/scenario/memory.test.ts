import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { minutes } from '#engine/sim/time'
import { scenario } from './scenario'

const rounds = 16

test.each([
  { machines: ['worker-1', 'master-1', 'master-2', 'master-3'], fault: { type: 'restart' } },
  { machines: ['worker-1'], fault: { type: 'crashProcess', process: 'kubelet' } },
] as const)(
  'the processes that $fault.type has ended leave the memory',
  async ({ machines, fault }) => {
    const c = scenario({ masters: 3, workers: 1 })
    c.boot()
    c.settle()
    const kubelets: WeakRef<object>[] = []
    for (let round = 0; round < rounds; round++) {
      const machine = machines[round % machines.length]!
      // A kubelet refers to the runtime, and so to every container of its machine.
      kubelets.push(new WeakRef(c.cluster.machine(machine)!.process('kubelet')!))
      c.perform({ ...fault, machine })
      c.advance(minutes(1))
    }
    // The trace names the processes of its latest entries.
    c.advance(minutes(60))
    // A `WeakRef` keeps its target until the current task ends.
    await setImmediate()
    setFlagsFromString('--expose-gc')
    runInNewContext('gc')()
    // The latest ones may stay, for example with the log of a previous container.
    const earlier = kubelets.slice(0, rounds / 2)
    expect(earlier.filter((kubelet) => kubelet.deref()).length).toBe(0)
    expect(c.cluster.ready()).toBe(true)
  },
)
