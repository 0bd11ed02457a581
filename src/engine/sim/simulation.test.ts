import { describe, expect, it } from 'vitest'
import { EventQueue, type QueuedEvent } from './event-queue'
import type {
  MachineHost,
  MachineProcess,
  ProcessEnv,
  ProcessFactory,
  ReadOnlyEnv,
} from './process'
import { randomStream } from './random'
import { Callback } from './runnable'
import { Simulation } from './simulation'
import { type Task, wait } from './task'
import { millis, minutes, seconds, toKernelTime } from './time'

class Echo implements MachineProcess {
  readonly env: ProcessEnv
  constructor(env: ProcessEnv) {
    this.env = env
  }
  start() {
    this.#serve(this.env)
    this.#serve(this.env.readOnly)
  }
  #serve({ network, clock }: ProcessEnv) {
    network.listen(80, {
      onCall: (request, reply) => reply(`echo ${String(request)}`),
      onStream: (_request, stream) => {
        let n = 0
        const tick = () => {
          stream.send(n++)
          clock.after(seconds(1), tick)
        }
        tick()
      },
    })
  }
}

function createClientAndServer(seed = 7) {
  const sim = new Simulation({ seed, epochMs: 0, latencyMicros: 500 })
  const log: string[] = []
  const server = sim.addMachine({
    id: 'server',
    ip: '10.0.0.1',
    bootMicros: millis(100),
    boot: (host) => void host.start('echo', (env) => new Echo(env)),
  })
  const client = sim.addMachine({
    id: 'client',
    ip: '10.0.0.2',
    bootMicros: millis(200),
    boot: (host) => void host.start('caller', (env) => ({ env, start: () => run(env) })),
  })
  function run(env: ProcessEnv) {
    env.spawn(
      (function* () {
        for (let i = 0; ; i++) {
          const response = yield* wait(env.network.call('10.0.0.1:80', i, seconds(5)))
          log.push(response.ok ? String(response.value) : response.error)
          yield* wait(env.clock.sleep(seconds(1)))
        }
      })(),
    )
    const stream = env.network.stream('server:80', 'watch')
    stream.onMessage = (message) => log.push(`s${String(message)}`)
    stream.onClose = (reason) => log.push(reason)
  }
  server.powerOn()
  client.powerOn()
  return { sim, server, client, log }
}

describe('the simulation kernel', () => {
  it('K1 K2 replays the same run from the same seed', () => {
    const [a, b, c] = [createClientAndServer(), createClientAndServer(), createClientAndServer(8)]
    for (const { sim } of [a, b, c]) sim.runUntil(seconds(60))
    expect(a.sim.traceHash()).toBe(b.sim.traceHash())
    expect(a.log).toEqual(b.log)
    expect(a.sim.traceHash()).not.toBe(c.sim.traceHash())
    expect(a.log.slice(0, 4)).toEqual(['echo 0', 's0', 's1', 'echo 1'])
  })

  it('K25 keeps kernel time outside the range of small integers, and reports only virtual time', () => {
    const { sim } = createClientAndServer()
    expect(sim.kernelTime).toBeGreaterThan(2 ** 32)
    expect(sim.nextEventTime).toBeLessThan(seconds(1))
    sim.runUntil(seconds(3))
    expect(sim.now).toBe(seconds(3))
    expect(sim.kernelTime).toBe(seconds(3) + minutes(120))
    for (const { time } of sim.trace(0, 100)) expect(time).toBeLessThanOrEqual(seconds(3))
  })

  it('K6 a dead machine sends no errors, so its peers detect it by timeouts', () => {
    const { sim, server, log } = createClientAndServer()
    sim.runUntil(seconds(3))
    server.powerOff('abrupt')
    log.length = 0
    sim.runUntil(seconds(60))
    expect(new Set(log)).toEqual(new Set(['timeout']))
    server.powerOn()
    log.length = 0
    sim.runUntil(seconds(70))
    expect(log.some((line) => line.startsWith('echo'))).toBe(true)
  })

  it('K7 a cut link delays reliable messages and preserves their order', () => {
    const { sim, server, client, log } = createClientAndServer()
    sim.runUntil(seconds(3))
    sim.links.setFault(server, client, { cut: true })
    sim.runUntil(seconds(6))
    const before = log.filter((line) => line.startsWith('s')).length
    sim.links.setFault(server, client, undefined)
    sim.runUntil(seconds(20))
    const numbers = log.filter((line) => line.startsWith('s')).map((line) => Number(line.slice(1)))
    expect(numbers.length).toBeGreaterThan(before + 10)
    expect(numbers).toEqual(numbers.map((_, i) => i))
  })

  it('K8 the connections of a killed process are reset immediately', () => {
    const { sim, server, log } = createClientAndServer()
    sim.runUntil(seconds(3) + millis(500))
    server.process('echo')?.kill()
    log.length = 0
    sim.runUntil(seconds(5))
    expect(log.slice(0, 2)).toEqual(['reset', 'refused'])
  })

  it('K3 a random stream depends only on the seed and its name', () => {
    const draw = (sim: Simulation, name: string) => {
      const random = sim.random(name)
      return [random.next32(), random.next32()]
    }
    const expected = draw(createClientAndServer().sim, 'server/disk')
    const { sim } = createClientAndServer()
    sim.runUntil(seconds(5))
    expect(draw(sim, 'client/disk')).not.toEqual(expected)
    expect(draw(sim, 'server/disk')).toEqual(expected)
    expect(draw(createClientAndServer(8).sim, 'server/disk')).not.toEqual(expected)
  })

  it.each([
    ['keeps running', ['timer', 'task']],
    ['is killed', []],
    ['loses power', []],
  ])('K5 the timers and tasks of a process that %s: %j run', (fate, expected) => {
    const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 500 })
    const ran: string[] = []
    const program: ProcessFactory = (env) => ({
      start() {
        function* task(): Task<void> {
          yield* wait(env.clock.sleep(seconds(3)))
          ran.push('task')
        }
        env.clock.after(seconds(2), () => ran.push('timer'))
        env.spawn(task())
      },
    })
    const boot = (host: MachineHost) => void host.start('sleeper', program)
    const machine = sim.addMachine({ id: 'm', ip: '10.0.0.1', bootMicros: 0, boot })
    machine.powerOn()
    sim.runUntil(seconds(1))
    if (fate === 'is killed') machine.process('sleeper')?.kill()
    if (fate === 'loses power') machine.powerOff('abrupt')
    sim.runUntil(seconds(10))
    expect(ran).toEqual(expected)
  })

  it('K11 K12 K13 a power cut keeps all synced writes and a prefix of the others', () => {
    const { sim, server } = createClientAndServer()
    sim.runUntil(seconds(1))
    for (let i = 0; i < 5; i++) server.disk.append('log', i)
    const synced = server.disk.sync()
    sim.runUntil(seconds(2))
    expect(synced.done).toBe(true)
    for (let i = 5; i < 50; i++) server.disk.append('log', i)
    server.powerOff('abrupt')
    const recovered = server.disk.read('log') ?? []
    expect(recovered.slice(0, 5)).toEqual([0, 1, 2, 3, 4])
    expect(recovered).toEqual(recovered.map((_, i) => i))
  })

  it("K4 an event's id is recorded as the cause of the events that it schedules", () => {
    const { sim } = createClientAndServer()
    sim.runUntil(seconds(2))
    const entries = sim.trace(0, 1_000)
    const ids = new Set(entries.map(({ id }) => id))
    const reply = entries.find(({ kind }) => kind === 'net.reply')
    const call = reply && sim.traceEntry(reply.cause)
    expect(call?.kind).toBe('net.call')
    expect(entries.every(({ cause, id }) => cause < id && (cause === 0 || ids.has(cause)))).toBe(
      true,
    )
  })

  it('K15 a graceful power-off lets processes exit and keeps their writes', () => {
    const { sim, server } = createClientAndServer()
    sim.runUntil(seconds(1))
    server.disk.append('log', 'last words')
    server.powerOff('graceful')
    sim.runUntil(seconds(2))
    expect(server.power).toBe('off')
    expect(server.disk.read('log')).toEqual(['last words'])
  })

  it('K16 an exception in a handler is reported with the seed, time, machine and event', () => {
    const { sim, client } = createClientAndServer()
    sim.runUntil(seconds(1))
    const fail = new Callback(() => {
      throw new Error('boom')
    })
    sim.inject('test', () => sim.schedule(client, client.bootOwner, millis(1), 'bad', fail))
    expect(() => sim.runUntil(seconds(2))).toThrow(
      /boom \(seed 7, t=1001000 µs, client, event bad\)/,
    )
  })

  it.each([true, false])('K24 a process receives its own exceptions (caught: %s)', (isCaught) => {
    const options = { seed: 1, epochMs: 0, latencyMicros: 500, catchesProgramErrors: isCaught }
    const sim = new Simulation(options)
    const messages: string[] = []
    const fail = (where: string) => () => {
      throw new Error(where)
    }
    const program: ProcessFactory = (env) => {
      env.onUncaught((error) => messages.push(env.reportProgramError('broken', error)))
      function* task(): Task<void> {
        yield* wait(env.clock.sleep(2))
        fail('task')()
      }
      env.clock.after(1, fail('timer'))
      env.spawn(task())
      env.whenDone(env.clock.sleep(3), fail('continuation'))
      return { start: fail('start') }
    }
    const boot = (host: MachineHost) => void host.start('broken', program)
    sim.addMachine({ id: 'm', ip: '10.0.0.1', bootMicros: 0, boot }).powerOn()
    const run = () => sim.runUntil(seconds(1))
    if (isCaught) run()
    else expect(run).toThrow(/^start \(seed 1/)
    const origins = messages.map((message) => message.split(' ').at(-1))
    expect(origins).toEqual(isCaught ? ['start', 'timer', 'task', 'continuation'] : [])
  })

  it('K2 K9 the queue returns events in order, whichever events are cancelled', () => {
    const queue = new EventQueue<QueuedEvent>()
    const random = randomStream(3, 'queue')
    const events = Array.from({ length: 500 }, (_, sequence) => ({
      time: toKernelTime(random.below(50)),
      source: random.below(3),
      sequence,
      position: -1,
    }))
    for (const event of events) queue.push(event)
    const cancelled = events.filter(() => random.chance(300))
    for (const event of cancelled) queue.remove(event)
    const order: QueuedEvent[] = []
    for (let next = queue.pop(); next; next = queue.pop()) order.push(next)
    expect(order.length + cancelled.length).toBe(events.length)
    const key = (e: QueuedEvent) => e.time * 1e6 + e.source * 1e4 + e.sequence
    expect(order.map(key)).toEqual(order.map(key).sort((a, b) => a - b))
  })

  it('K17 a sent message is immutable if the simulation freezes messages', () => {
    const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 500, freezes: true })
    const sent = { list: [{ n: 1 }] }
    sim.markImmutable(sent)
    expect(() => {
      ;(sent.list[0] as { n: number }).n = 2
    }).toThrow(TypeError)
  })

  it.each([0, 2_000])(
    'K10 no message is faster than the latency, with %d µs of extra latency',
    (remoteMicros) => {
      const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 500 })
      const server = sim.addMachine({
        id: 'a',
        ip: '10.0.0.1',
        bootMicros: 0,
        boot: (host) =>
          void host.start('clock', ({ network, clock }) => ({
            start: () =>
              network.listen(80, { onCall: (_request, reply) => reply(clock.monotonic()) }),
          })),
      })
      const oneWayTimes: number[] = []
      const client = sim.addMachine({
        id: 'b',
        ip: '10.0.0.2',
        bootMicros: millis(1),
        remoteMicros,
        boot: (host) =>
          void host.start('caller', ({ network, clock, spawn }) => ({
            start: () =>
              void spawn(
                (function* () {
                  for (;;) {
                    const sent = clock.monotonic()
                    const response = yield* wait(network.call('10.0.0.1:80', '', seconds(5)))
                    if (!response.ok) return
                    const serverTime = Number(response.value)
                    oneWayTimes.push(serverTime - sent, clock.monotonic() - serverTime)
                  }
                })(),
              ),
          })),
      })
      for (const machine of [server, client]) machine.powerOn()
      sim.runUntil(seconds(1))
      expect(oneWayTimes.length).toBeGreaterThan(300)
      expect(Math.min(...oneWayTimes)).toBeGreaterThanOrEqual(500 + remoteMicros)
    },
  )

  it("K29 an observer is called at its time, and doesn't affect the run", () => {
    const [unobserved, { sim }] = [createClientAndServer(), createClientAndServer()]
    const times: number[] = []
    for (const time of [seconds(1) + 7, seconds(2)]) sim.observeAt(time, () => times.push(sim.now))
    for (const each of [unobserved.sim, sim]) each.runUntil(seconds(3))
    expect(times).toEqual([seconds(1) + 7, seconds(2)])
    expect(sim.traceHash()).toBe(unobserved.sim.traceHash())
  })

  it("K21 the mirror responds immediately, shows the same failures, and doesn't affect the run", () => {
    const [unobserved, observed] = [createClientAndServer(), createClientAndServer()]
    for (const { sim } of [unobserved, observed]) sim.runUntil(seconds(3))
    const { sim, client } = observed
    let readOnly: ReadOnlyEnv | undefined
    sim.runReadOnly(() => {
      const program = client.process('caller')?.program as unknown as { env: ProcessEnv }
      ;({ readOnly } = program.env)
    })
    const { network, clock } = readOnly as unknown as ReadOnlyEnv
    const received: string[] = []
    const sendRequest = () =>
      sim.runReadOnly(() => {
        network.call('server:80', 'look', seconds(5)).onDone((response) => {
          const at = clock.monotonic() / seconds(1)
          received.push(`${at} s: ${response.ok ? response.value : response.error}`)
        })
      })
    sendRequest()
    expect(received).toEqual(['3 s: echo look'])
    expect(network.findReachable('server:80')).toBeDefined()
    sim.runReadOnly(() => {
      const stream = network.stream('server:80', 'look')
      stream.onMessage = (message) => received.push(`s${String(message)}`)
      stream.onClose = (reason) => received.push(reason)
    })
    for (const item of [unobserved, observed]) item.sim.runUntil(seconds(5))
    for (const item of [unobserved, observed]) item.server.process('echo')?.kill()
    for (const item of [unobserved, observed]) item.sim.runUntil(seconds(6))
    sendRequest()
    for (const item of [unobserved, observed]) item.server.powerOff('abrupt')
    sendRequest()
    for (const item of [unobserved, observed]) item.sim.runUntil(seconds(90))
    expect(received.slice(1)).toEqual(['s0', 's1', 's2', 'reset', '6 s: refused', '11 s: timeout'])
    expect(network.findReachable('server:80')).toBeUndefined()
    expect(sim.traceHash()).toBe(unobserved.sim.traceHash())
    expect(sim.eventsHandled).toBe(unobserved.sim.eventsHandled)
  })

  it('K14 a restarted process has only the state that is on disk', () => {
    const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 500 })
    const starts: { readonly inMemory: number; readonly onDisk: number }[] = []
    const machine = sim.addMachine({
      id: 'm',
      ip: '10.0.0.1',
      bootMicros: millis(1),
      boot: (host) =>
        void host.start('counter', ({ disk }) => {
          let inMemory = 0
          return {
            start() {
              disk.append('starts', ++inMemory)
              disk.sync()
              starts.push({ inMemory, onDisk: disk.read('starts')?.length ?? 0 })
            },
          }
        }),
    })
    for (let boot = 1; boot <= 3; boot++) {
      machine.powerOn()
      sim.runUntil(seconds(boot))
      machine.powerOff('abrupt')
    }
    expect(starts).toEqual([1, 2, 3].map((onDisk) => ({ inMemory: 1, onDisk })))
  })

  it('K19 a removed machine stops responding, its name stays taken, and its events stay in the trace hash', () => {
    const { sim, server, log } = createClientAndServer()
    sim.runUntil(seconds(3))
    server.powerOff('abrupt')
    const hash = sim.traceHash()
    sim.removeMachine(server)
    expect(sim.traceHash()).toBe(hash)
    expect(sim.machines).not.toContain(server)
    expect(() => sim.addMachine(server.spec)).toThrow('exists already, or did')
    log.length = 0
    sim.runUntil(seconds(60))
    expect(log.some((line) => line.startsWith('echo'))).toBe(false)
  })
})
