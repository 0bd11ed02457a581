import { expect, it } from 'vitest'
import type { LabChannel } from '../../lab/lab'
import type { LabState, MachineState } from '../../lab/state'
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
function watched(id: string) {
  const seen = { times: 0 }
  const one: MachineState = Object.defineProperty({ ...machine(id) }, 'ip', {
    enumerable: true,
    get() {
      seen.times += 1
      return '10.0.0.1'
    },
  })
  return { one, seen }
}

function opened() {
  let listener: (state: LabState) => void = () => {}
  const channel = {
    state: () => new Promise(() => {}),
    subscribe(one: typeof listener) {
      listener = one
      return () => {}
    },
  } as unknown as LabChannel
  return { store: openLabStore(channel), tell: (state: LabState) => listener(state) }
}

it('compares an unchanged machine only once across states', () => {
  const { store, tell } = opened()
  const { one, seen } = watched('worker-1')
  tell(lab([machine('worker-1', { ip: '10.0.0.1' }), machine('worker-2')]))
  const [known] = store.get()!.machines
  tell(lab([one, machine('worker-2')], 1))
  expect(store.get()?.machines[0]).toBe(known)
  const { times } = seen
  expect(times).toBeGreaterThan(0)
  for (let time = 2; time < 9; time += 1) {
    tell(lab([one, machine('worker-2', { since: time })], time))
  }
  expect(store.get()?.machines[0]).toBe(known)
  expect(store.get()?.machines[1]?.since).toBe(8)
  expect(seen.times).toBe(times)
  store.close()
})

it('throttles states that are slow to render', async () => {
  const { store, tell } = opened()
  let shown = 0
  store.subscribe(() => {
    shown += 1
    const end = performance.now() + 30
    while (performance.now() < end);
  })
  tell(lab([], 1))
  tell(lab([], 2))
  tell(lab([], 3))
  expect([shown, store.get()?.time]).toEqual([1, 1])
  await expect.poll(() => store.get()?.time).toBe(3)
  expect(shown).toBe(2)
  store.close()
})
