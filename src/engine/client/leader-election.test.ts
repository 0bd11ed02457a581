import { describe, expect, it } from 'vitest'
import { type ApiFixture, admin, apiFixture } from '../../testing/fixtures/api-fixture'
import type { Lease } from '../api/generated/coordination-v1'
import { LEASES } from '../api/resources'
import type { Machine } from '../sim/machine'
import type { MachineProcess, ProcessEnv } from '../sim/process'
import { randomStream } from '../sim/random'
import { type Micros, millis, seconds } from '../sim/time'
import { ApiClient } from './api-client'
import { LeaderElection } from './leader-election'

const leaseKey = { namespace: 'kube-system', name: 'test' }

/**
 * A test process that takes part in leader election, and rejoins the election whenever it loses the
 * lease.
 */
class Candidate implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  #election: LeaderElection
  /** The times at which this candidate started and stopped leading, alternating. */
  readonly transitions: Micros[] = []

  constructor(env: ProcessEnv, server: string) {
    this.#env = env
    this.#client = new ApiClient(env, { server, identity: admin, userAgent: env.self.process })
    this.#election = this.#newElection()
  }

  get leading(): boolean {
    return this.#election.leading
  }

  get holder(): string {
    return this.#election.holder
  }

  start(): void {
    this.#election.start()
  }

  #newElection(): LeaderElection {
    const { clock, self } = this.#env
    return new LeaderElection(this.#env, this.#client, {
      ...leaseKey,
      identity: self.process,
      onStartedLeading: () => void this.transitions.push(clock.monotonic()),
      onStoppedLeading: () => {
        this.transitions.push(clock.monotonic())
        this.#election = this.#newElection()
        this.#election.start()
      },
    })
  }
}

/**
 * A cluster of three masters, and a function that starts a candidate on a machine. All candidates
 * use the first master's API server.
 */
function setUp(seed = 1) {
  const api = apiFixture({ masters: 3, seed })
  const candidates = new Map<string, Candidate>()
  const startCandidate = (name: string, machine: string) => {
    const start = (env: ProcessEnv) => {
      const candidate = new Candidate(env, '10.0.0.1:6443')
      candidates.set(name, candidate)
      return candidate
    }
    api.start(name, start, machine)
    return candidates.get(name) as Candidate
  }
  return { api, candidates, stand: startCandidate }
}

function cut(api: ApiFixture, machineA: string, machineB: string, isCut: boolean): void {
  const [a, b] = [api.sim.machine(machineA), api.sim.machine(machineB)] as [Machine, Machine]
  const fault = isCut ? { cut: true } : undefined
  api.sim.links.setFault(a, b, fault)
  api.sim.links.setFault(b, a, fault)
}

function leaseOf(api: ApiFixture): Lease {
  const found = api.runTask(api.clientOf(0).get(LEASES, leaseKey))
  if (!found.ok) throw new Error(found.error.message)
  return found.value
}

describe('leader election', () => {
  it('C15 C17 a standby takes over once the lease has not changed for its duration', () => {
    const { api, stand: startCandidate } = setUp()
    const first = startCandidate('a', 'client')
    api.until(() => first.leading)
    const second = startCandidate('b', 'master-3')
    api.advance(seconds(30))
    expect(second.leading).toBe(false)
    expect(second.holder).toBe('a')
    const before = leaseOf(api)
    expect(before.spec).toMatchObject({ holderIdentity: 'a', leaseTransitions: 0 })
    expect(before.spec.acquireTime).not.toBe(before.spec.renewTime)
    const killedAt = api.sim.now
    api.sim.inject('test', () => api.sim.machine('client')?.process('a')?.kill())
    api.until(() => second.leading)
    const waited = api.sim.now - killedAt
    expect(waited).toBeGreaterThanOrEqual(seconds(15) - seconds(2))
    expect(waited).toBeLessThan(seconds(15) + seconds(9))
    const after = leaseOf(api)
    expect(after.spec).toMatchObject({ holderIdentity: 'b', leaseTransitions: 1 })
    expect(after.spec.acquireTime).toBe(after.spec.renewTime)
  })

  it.each([
    ['C15 respects the duration that the holder wrote', { leaseDurationSeconds: 40 }, 40, 45],
    ['C15 ignores the timestamps in the lease', { leaseDurationSeconds: 15 }, 15, 20],
    ['C15 takes a lease without a holder at once', { holderIdentity: '' }, 0, 1],
    ['C15 takes its own lease at once', { holderIdentity: 'b' }, 0, 1],
  ])('%s', (_, spec, atLeast, below) => {
    const { api, stand: startCandidate } = setUp()
    const old = '2000-01-01T00:00:00.000000Z'
    const common = { holderIdentity: 'a', leaseDurationSeconds: 15, renewTime: old }
    const lease = { metadata: leaseKey, spec: { ...common, ...spec } }
    expect(api.runTask(api.client.create(LEASES, lease))).toMatchObject({ ok: true })
    const startedAt = api.sim.now
    const candidate = startCandidate('b', 'client')
    api.until(() => candidate.leading)
    expect(api.sim.now - startedAt).toBeGreaterThanOrEqual(seconds(atLeast))
    expect(api.sim.now - startedAt).toBeLessThan(seconds(below))
  })

  it('C16 a leader whose renewal hangs stops before another candidate can lead', () => {
    const { api, stand: startCandidate } = setUp()
    const first = startCandidate('a', 'client')
    api.until(() => first.leading)
    const second = startCandidate('b', 'master-3')
    api.advance(seconds(7))
    const cutAt = api.sim.now
    cut(api, 'client', 'master-1', true)
    api.until(() => !first.leading)
    expect(api.sim.now - cutAt).toBeLessThanOrEqual(seconds(10) + millis(100))
    expect(second.leading).toBe(false)
    api.until(() => second.leading)
    const [, stoppedAt] = first.transitions as [Micros, Micros]
    expect(second.transitions[0]).toBeGreaterThan(stoppedAt)
  })

  it('C16 one rejected renewal does not end leadership', () => {
    const { api, stand: startCandidate } = setUp()
    const first = startCandidate('a', 'client')
    api.until(() => first.leading)
    const patch = { metadata: { labels: { touched: 'yes' } } }
    expect(api.runTask(api.client.patch(LEASES, leaseKey, 'merge', patch))).toMatchObject({
      ok: true,
    })
    api.advance(seconds(20))
    expect(first.transitions).toHaveLength(1)
    expect(leaseOf(api)).toMatchObject({ metadata: patch.metadata, spec: { leaseTransitions: 0 } })
  })

  it('C16 an acquisition whose response arrives too late does not count', () => {
    const { api, stand: startCandidate } = setUp()
    const [client, server] = [api.sim.machine('client'), api.sim.machine('master-1')]
    const [from, to] = [server as Machine, client as Machine]
    api.sim.links.setFault(from, to, { extraLatencyMicros: seconds(6) })
    const slow = startCandidate('a', 'client')
    api.advance(seconds(30))
    expect(slow.transitions).toEqual([])
    api.sim.links.setFault(from, to, undefined)
    api.until(() => slow.leading)
  })

  it.each([1, 2, 3])(
    'C16 never has two leaders under random partitions and latency (seed %i)',
    (seed) => {
      const { api, candidates, stand: startCandidate } = setUp(seed)
      const random = randomStream(seed, 'faults')
      const machines = { a: 'client', b: 'master-3', c: 'master-2' }
      for (const [name, machine] of Object.entries(machines)) startCandidate(name, machine)
      for (let round = 0; round < 40; round++) {
        const machine = Object.values(machines)[random.below(3)] as string
        const [from, to] = random.chance(500) ? [machine, 'master-1'] : ['master-1', machine]
        const kinds = [{ cut: true }, { extraLatencyMicros: seconds(random.below(8)) }, undefined]
        const fault = kinds[random.below(3)]
        api.sim.links.setFault(
          api.sim.machine(from) as Machine,
          api.sim.machine(to) as Machine,
          fault,
        )
        const until = api.sim.now + seconds(1 + random.below(20))
        while (api.sim.now < until) {
          api.advance(millis(100))
          expect([...candidates.values()].filter(({ leading }) => leading).length).toBeLessThan(2)
        }
      }
      for (const machine of Object.values(machines)) cut(api, machine, 'master-1', false)
      api.until(() => [...candidates.values()].some(({ leading }) => leading))
      const transitions = [...candidates.values()].map((candidate) => candidate.transitions.length)
      expect(transitions.reduce((sum, n) => sum + n)).toBeGreaterThan(2)
    },
  )
})
