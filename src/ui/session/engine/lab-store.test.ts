import { expect, it } from 'vitest'
import type { LabChannel } from '#engine/lab/lab'
import type { LabState, MachineState } from '#engine/lab/state'
import { openLabStore } from './lab-store'

const machine = (id: string, changes: Partial<MachineState> = {}): MachineState => ({
  id,
  role: 'worker',
  power: 'on',
  ip: '',
  cpu: '4',
  memory: '8Gi',
  since: 0,
  processes: [],
  links: [],
  ...changes,
})
const lab = (machines: readonly MachineState[], time = 0) =>
  ({ time, machines, etcd: [], leases: [] }) as unknown as LabState

/** A machine state that counts how often its `ip` is read. */
function spiedMachine(id: string) {
  const reads = { times: 0 }
  const spied: MachineState = Object.defineProperty({ ...machine(id) }, 'ip', {
    enumerable: true,
    get() {
      reads.times += 1
      return '10.0.0.1'
    },
  })
  return { one: spied, seen: reads }
}

function openStore() {
  let listener: (state: LabState) => void = () => {}
  const channel = {
    state: () => new Promise(() => {}),
    subscribe(one: typeof listener) {
      listener = one
      return () => {}
    },
  } as unknown as LabChannel
  return { store: openLabStore(channel), publish: (state: LabState) => listener(state) }
}

it('compares an unchanged machine only once across states', () => {
  const { store, publish } = openStore()
  const { one, seen: reads } = spiedMachine('worker-1')
  publish(lab([machine('worker-1', { ip: '10.0.0.1' }), machine('worker-2')]))
  const [first] = store.get()!.machines
  publish(lab([one, machine('worker-2')], 1))
  expect(store.get()?.machines[0]).toBe(first)
  const { times } = reads
  expect(times).toBeGreaterThan(0)
  for (let time = 2; time < 9; time += 1) {
    publish(lab([one, machine('worker-2', { since: time })], time))
  }
  expect(store.get()?.machines[0]).toBe(first)
  expect(store.get()?.machines[1]?.since).toBe(8)
  expect(reads.times).toBe(times)
  store.close()
})

it('throttles states that are slow to render', async () => {
  const { store, publish } = openStore()
  let renderCount = 0
  store.subscribe(() => {
    renderCount += 1
    const end = performance.now() + 30
    while (performance.now() < end);
  })
  publish(lab([], 1))
  publish(lab([], 2))
  publish(lab([], 3))
  expect([renderCount, store.get()?.time]).toEqual([1, 1])
  await expect.poll(() => store.get()?.time).toBe(3)
  expect(renderCount).toBe(2)
  store.close()
})
