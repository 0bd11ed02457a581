// One run of the diagnosis swarm: bursts of overlapping actions, each followed by a quiet period in
// which the diagnosis is sampled, and which shows whether it was true. One burst of a seed is followed
// for the full fifteen minutes of DG5. The others end after two minutes, unless something is
// `waiting`, or is healthy after it was `stuck`.

import { createNarration } from '#engine/cluster/create-narration'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { Diagnosis } from '#engine/lab/diagnosis/diagnosis'
import type { HistoryInspection } from '#engine/lab/inspections/history'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { type Random, randomStream } from '#engine/sim/random'
import { type Micros, millis, minutes, seconds } from '#engine/sim/time'
import { deadlineTolerance, quietMin, shortHorizon } from '../../checkers/diagnosis-exemptions'
import { DiagnosisRules, stuckHorizon, waitMax } from '../../checkers/diagnosis-rules'
import { InvariantReporter, Violation } from '../../checkers/reporter'
import { ResultRules } from '../../checkers/result-rules'
import { VisitRules } from '../../checkers/visit-rules'
import { formatSeconds } from '../../scenario/failure'
import { type Scenario, scenario } from '../../scenario/scenario'
import { pick } from '../faults'
import { reportOf, type SeedReport } from '../run-seed'
import { app, cloudFaults, edits, faults, machineFaults, repairs, type SwarmInput } from './actions'

const burstCount = 3
/** Long enough for an eviction from a lost node. */
const followedMax = minutes(7)

const clusters: readonly Partial<ClusterSpec>[] = [
  { masters: 5 },
  { masters: 1 },
  { masters: 3 },
  { masters: 1, provider: 'cloud' },
  { masters: 1 },
  { masters: 3 },
  { masters: 1, workers: 2 },
  { masters: 3, provider: 'cloud' },
]

/** Runs one seed. Throws if the diagnosis says something false. */
export function runDiagnosisSeed(seed: number): SeedReport {
  const run = new DiagnosisRun({ seed, ...clusters[seed % clusters.length] })
  run.harmOneMachine()
  run.observe(shortHorizon)
  for (let burst = 0; burst < burstCount; burst++) {
    run.burst(burst)
    run.observe(burst === seed % burstCount ? stuckHorizon : shortHorizon)
  }
  return run.report()
}

/** A short run for the results' accounts: a fault and an edit, and then all repairs. */
export function runAccountsSeed(seed: number): SeedReport {
  const run = new DiagnosisRun({ seed, masters: seed % 4 === 0 ? 3 : 1 })
  run.harmOneMachine()
  run.followResult([pick(randomStream(seed, 'swarm/accounts'), edits)].slice(seed % 2))
  run.followResult(repairs)
  return run.report()
}

function machinesOf(command: LabCommand): readonly string[] | undefined {
  if (command.type === 'cutLink') return [command.from, command.to]
  return 'machine' in command && command.machine ? [command.machine] : undefined
}

export class DiagnosisRun {
  readonly #c: Scenario
  readonly #random: Random
  readonly #reporter: InvariantReporter
  readonly #rules: DiagnosisRules
  readonly #results: ResultRules
  readonly #visits: VisitRules
  readonly #narration: ReturnType<typeof createNarration>
  readonly #inputs: { readonly time: Micros; readonly text: string }[] = []
  #openRequestCount = 0
  /** The machines that the only input so far names. Undefined after a second input. */
  #harmed: readonly string[] | undefined

  constructor(spec: Partial<ClusterSpec>) {
    const c = scenario({ storage: true, calls: true, ...spec }, { freezes: false })
    this.#c = c
    this.#random = randomStream(c.spec.seed, 'swarm/diagnosis')
    this.#reporter = new InvariantReporter(c.sim)
    this.#rules = new DiagnosisRules(this.#reporter, c)
    this.#results = new ResultRules(this.#reporter, c)
    this.#visits = new VisitRules(this.#reporter, c)
    this.#narration = createNarration(c.cluster)
    c.boot()
    c.apply(app)
    c.advance(minutes(1))
    c.perform({ type: 'startTraffic', from: 'outside', url: 'http://web.default', perSecond: 1 })
  }

  /** Sends a single fault, after which DG16 applies. */
  harmOneMachine(): void {
    for (const input of [pick(this.#random, machineFaults)(this.#c, this.#random)].flat())
      this.send(input)
  }

  /** Sends a few actions, seconds or a minute apart. Later bursts also have repairs. */
  burst(number: number): void {
    const random = this.#random
    const allFaults = this.#c.spec.provider === 'cloud' ? [...faults, ...cloudFaults] : faults
    const breaking = Array.from({ length: random.between(number > 0 ? 0 : 2, 5) }, () =>
      pick(random, random.chance(700) ? allFaults : edits),
    )
    const actions = [...breaking, ...repairs.filter(() => random.chance(number > 0 ? 600 : 150))]
    while (actions.length > 0) {
      this.#c.advance(millis(random.between(100, random.chance(250) ? 70_000 : 5_000)))
      const [action] = actions.splice(random.below(actions.length), 1)
      for (const input of [action?.(this.#c, random) ?? []].flat()) this.send(input)
    }
  }

  /** Sends an input, and ignores its error: a random one may not apply in the current state. */
  send(input: SwarmInput): void {
    const c = this.#c
    this.#rules.health.refresh()
    const isCommand = 'type' in input
    const text = isCommand ? JSON.stringify(input) : `${input.method} ${input.path}`
    this.#harmed = isCommand && this.#inputs.length === 0 ? machinesOf(input) : undefined
    this.#inputs.push({ time: c.now, text })
    this.#visits.noteAction(c.cluster.results.report(c.cluster.diagnose()))
    if (isCommand) return void c.inject('swarm.command', () => c.tryPerform(input))
    this.#openRequestCount++
    c.inject('swarm.request', () => c.cluster.send(input)).onDone(() => this.#openRequestCount--)
  }

  /** Samples the diagnosis until its statements can be judged, and judges them. */
  observe(horizon: Micros): void {
    const c = this.#c
    // A request that is still under way is further input.
    c.until('the requests have ended', () => this.#openRequestCount === 0)
    try {
      this.#sampleUntilQuiet(horizon)
      this.#rules.judge()
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      const inputs = this.#inputs.map(({ time, text }) => `\n  ${formatSeconds(time)}  ${text}`)
      throw new Error(`${error.message}${inputs.join('')}`, { cause: error })
    }
  }

  /** Sends actions, and checks only the report, until that is a result. */
  followResult(actions: typeof repairs): void {
    const c = this.#c
    for (const action of actions)
      for (const input of [action(c, this.#random)].flat()) this.send(input)
    const start = c.now
    for (let isOpen = true; c.now < start + (isOpen ? followedMax : quietMin);) {
      c.advance(Math.min(seconds(20), Math.ceil(seconds(2) + (c.now - start) / 4)))
      const diagnosis = c.cluster.diagnose()
      const result = c.cluster.results.report(diagnosis)
      this.#results.sample(result, diagnosis)
      isOpen = result?.isOpen === true
    }
  }

  report(): SeedReport {
    return reportOf(this.#c, this.#reporter)
  }

  #sampleUntilQuiet(horizon: Micros): void {
    const c = this.#c
    const start = c.now
    let end = start + quietMin
    let lastStates = ''
    let changedAt = start
    while (c.now < end) {
      const diagnosis = this.#sample()
      const states = diagnosis.entries.map(({ state, cause }) => `${state} ${cause?.type}`).join()
      if (states !== lastStates) [lastStates, changedAt] = [states, c.now]
      if (states.includes('stuck')) end = Math.max(end, start + horizon)
      const isOpen = states.includes('waiting') || this.#rules.isStuckHealthy()
      if (isOpen && c.now < start + waitMax + minutes(5)) end = Math.max(end, c.now + quietMin)
      // Samples are dense after a change, and one follows each deadline.
      const pause = Math.min(seconds(30), millis(700) + (c.now - changedAt) / 2)
      const deadlines = diagnosis.entries.map(({ wait }) => (wait?.until ?? 0) + deadlineTolerance)
      const next = Math.min(c.now + pause, ...deadlines.filter((time) => time > c.now))
      c.advance(Math.ceil(next - c.now))
    }
  }

  #sample(): Diagnosis {
    const { cluster, sim, now } = this.#c
    const before = `${sim.traceHash()} ${sim.nextEventTime}`
    const diagnosis = cluster.diagnose()
    const after = `${sim.traceHash()} ${sim.nextEventTime}`
    this.#reporter.assert(before === after, 'DG10', 'the diagnosis has changed the run')
    this.#rules.sample(diagnosis, this.#harmed)
    const history = this.#narration.inspect({ kind: 'history' }, now) as HistoryInspection
    this.#visits.checkTotals(history)
    const result = cluster.results.report(diagnosis)
    this.#results.sample(result, diagnosis)
    if (result) this.#visits.checkResult(result)
    return diagnosis
  }
}
