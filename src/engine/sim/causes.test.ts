import { describe, expect, it } from 'vitest'
import { CauseRecord, causesPerStepMax, mergeCauses, unknownCause } from './causes'
import type { ProcessEnv } from './process'
import { Simulation } from './simulation'
import { Future, wait } from './task'
import { millis } from './time'

const input = (verb: string) => ({ actor: 'user', verb, machine: '' })

/** Boots three machines, each with one idle process named `app`. */
function boot() {
  const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 100 })
  const envs: ProcessEnv[] = []
  const machines = ['a', 'b', 'c'].map((id, index) =>
    sim.addMachine({
      id,
      ip: `10.0.0.${index + 1}`,
      bootMicros: 1,
      boot: (host) =>
        void host.start('app', (env) => {
          envs.push(env)
          return { start: () => {} }
        }),
    }),
  )
  for (const machine of machines) machine.powerOn()
  sim.runUntil(millis(1))
  const act = (verb: string, action: () => void) =>
    sim.inject('test', () => {
      sim.causes.enter(input(verb))
      action()
    })
  const verbOf = (cause = sim.causes.current) => sim.causes.step(cause.steps[0] ?? 0)?.verb
  return { sim, envs, machines, act, verbOf }
}

describe('the cause record', () => {
  it('K26 yields the steps with a key newest first, as far as they are recorded', () => {
    const record = new CauseRecord(() => 0, 6)
    for (let id = 1; id <= 9; id++) record.add(input('step'), [id, id % 2 ? 'odd' : 'even'])
    const ids = (key: string) => [...record.history(key)].map(({ id }) => id)
    expect([ids('odd'), ids('even'), ids('other')]).toEqual([[9, 7, 5], [8, 6, 4], []])
  })

  it('K26 forgets the oldest steps and their keys', () => {
    const record = new CauseRecord(() => 0, 3)
    for (let id = 1; id <= 5; id++) record.add(input(`step ${id}`), [id, 'latest'])
    expect([2, 3, 5, 6].map((id) => record.step(id)?.verb)).toEqual([
      undefined,
      'step 3',
      'step 5',
      undefined,
    ])
    expect([record.find(2), record.find('latest')]).toEqual([unknownCause, { steps: [5] }])
    expect(record.keyCount).toBe(4)
  })

  it('records an attempt before its effects, and not at all if it fails', () => {
    const record = new CauseRecord(() => 0)
    expect(record.attempt(input('typo'), () => 'no such machine')).toBe('no such machine')
    record.attempt(input('kill'), () => void record.add(input('exit')))
    expect([record.step(1), record.step(2)]).toMatchObject([
      { verb: 'kill', because: [] },
      { verb: 'exit', because: [1] },
    ])
  })

  it('merges causes without duplicates, up to a bound', () => {
    expect(mergeCauses({ steps: [2, 1] }, { steps: [1, 3] }).steps).toEqual([2, 1, 3])
    const many = { steps: Array.from({ length: 20 }, (_, index) => index + 1) }
    expect(mergeCauses({ steps: [30] }, many).steps).toHaveLength(causesPerStepMax)
  })

  it('K27 passes the cause to timers and messages', () => {
    const { sim, envs, act, verbOf } = boot()
    const [a, b] = envs as [ProcessEnv, ProcessEnv]
    const seen: unknown[] = []
    b.network.listen(80, { onDatagram: () => seen.push(verbOf()) })
    act('send', () => a.clock.after(millis(1), () => a.network.send('b:80', 'hello')))
    act('other', () => {})
    sim.runUntil(millis(10))
    expect(seen).toEqual(['send'])
  })

  it('K27 lets a task and a callback keep their cause, whatever resolves their future', () => {
    const { envs, act, verbOf } = boot()
    const [env] = envs as [ProcessEnv]
    const future = new Future<void>()
    const seen: unknown[] = []
    function* task() {
      env.causes.enter(input('task'))
      yield* wait(future)
      seen.push(verbOf())
    }
    act('spawn', () => {
      env.spawn(task())
      env.whenDone(future, () => seen.push(verbOf()))
    })
    act('resolve', () => future.resolve())
    expect(seen).toEqual(['task', 'spawn'])
  })

  it('K28 explains a silent machine by the fault that it has now', () => {
    const { sim, machines, act, verbOf } = boot()
    const [a, b, c] = machines as [(typeof machines)[0], (typeof machines)[0], (typeof machines)[0]]
    const faultOfA = () => verbOf(sim.causes.faults.present('a', ['app']) ?? unknownCause)
    act('cut one link', () => sim.links.setFault(b, a, { cut: true }))
    act('isolate', () => {
      for (const other of [b, c]) sim.links.setFault(a, other, { cut: true })
    })
    expect(faultOfA()).toBe('isolate')
    act('kill', () => a.process('app')?.kill())
    expect(faultOfA()).toBe('processExit')
    act('power off', () => a.powerOff('abrupt'))
    act('power off again', () => a.powerOff('abrupt'))
    expect(faultOfA()).toBe('power off')
    act('power on', () => a.powerOn())
    sim.runUntil(millis(10))
    expect(faultOfA()).toBe('isolate')
  })
})
