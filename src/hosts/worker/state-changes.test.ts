import { describe, expect, it } from 'vitest'
import type { LabState, MachineState } from '#engine/lab/state'
import { applyStateChange, StateChanges } from './state-changes'

const machine = (id: string, since = 0) => ({ id, since }) as MachineState
const state = (...machines: MachineState[]) => ({ time: 1, machines }) as unknown as LabState

describe('state changes', () => {
  const [a, b, c] = [machine('a'), machine('b'), machine('c')]
  const b2 = machine('b', 5)

  it.each<[string, LabState, LabState, string[]]>([
    ['nothing', state(a, b), state(a, b), []],
    ['one machine', state(a, b), state(a, b2), ['b']],
    ['one more', state(a, b), state(a, b, c), ['c']],
    ['one less', state(a, b, c), state(a, c), []],
    ['one gone, another here', state(a, b), state(a, c), ['c']],
    ['another order', state(a, b), state(b, a), []],
    ['none left', state(a), state(), []],
  ])('carry only the difference, and reuse unchanged machines: %s', (_, first, second, sent) => {
    const changes = new StateChanges()
    const before = applyStateChange(undefined, changes.since(first))
    expect(before).toEqual(first)
    const change = changes.since(second)
    expect(change.machines.map(({ id }) => id)).toEqual(sent)
    const after = applyStateChange(before, change)
    expect(after).toEqual(second)
    expect(after.machines.every((machine) => second.machines.includes(machine))).toBe(true)
  })

  it('carry request counts only when they change', () => {
    const changes = new StateChanges()
    const counted = { ...state(a), requests: [] }
    const before = applyStateChange(undefined, changes.since(counted))
    const change = changes.since(counted)
    expect(change.state.requests).toBeUndefined()
    expect(applyStateChange(before, change).requests).toBe(counted.requests)
    expect(applyStateChange(before, changes.since(state(a))).requests).toBeUndefined()
  })

  it('reuse the list of machines when no machine has changed', () => {
    const changes = new StateChanges()
    const both = state(a, b)
    const before = applyStateChange(undefined, changes.since(both))
    expect(applyStateChange(before, changes.since({ ...both, time: 2 })).machines).toBe(
      before.machines,
    )
  })
})
