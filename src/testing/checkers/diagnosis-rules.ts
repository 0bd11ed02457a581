// Checks the statements of the diagnosis against what the cluster does while it gets no input.
import type { Diagnosis, Entry } from '#engine/lab/diagnosis/diagnosis'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import { formatSeconds } from '../scenario/failure'
import type { Scenario } from '../scenario/scenario'
import {
  blamesSlowMachine,
  deadlineTolerance,
  isNextBackOff,
  propagationTime,
  racesWithEndpoints,
} from './diagnosis-exemptions'
import { type Health, HealthCheck } from './health'
import type { InvariantReporter } from './reporter'

const healthyTime: Micros = minutes(5)
/** How long after a `stuck` its subject must not be healthy for `healthyTime`. */
export const stuckHorizon: Micros = minutes(15)
/** Longer than an eviction, a forced detach and the longest back-off in a row. */
export const waitMax: Micros = minutes(25)

interface Sample {
  readonly time: Micros
  readonly entry: Entry
  readonly health: Health
}

export const describeEntry = (entry: Entry, time: Micros): string =>
  `at ${formatSeconds(time)}, "${formatDiagnosis({ entries: [entry] }, time).trim()}"`

/** Identifies a wait, whatever its deadline. */
const waitKey = ({ wait, source, pod }: Entry) => JSON.stringify([wait?.type, source, pod])

export class DiagnosisRules {
  readonly #reporter: InvariantReporter
  readonly #c: Scenario
  readonly health: HealthCheck
  /** When each write to an EndpointSlice happened. */
  readonly #endpointChanges: Micros[] = []
  #samples: Sample[] = []

  constructor(reporter: InvariantReporter, c: Scenario) {
    this.#reporter = reporter
    this.#c = c
    this.health = new HealthCheck(c)
    c.sim.causes.subscribe(({ object, time }) => {
      if (object?.kind === 'EndpointSlice') this.#endpointChanges.push(time)
    })
  }

  /**
   * Checks the counts and sources, and records each entry with its subject's health. It sends requests.
   * `harmed` is the machine of the only fault so far, or its link's ends. Undefined after other inputs.
   */
  sample({ entries }: Diagnosis, harmed?: readonly string[]): void {
    this.health.refresh()
    const time = this.#c.now
    const missing = this.health.expectedIds().filter((id) => !entries.some((one) => one.id === id))
    this.#reporter.assert(missing.length === 0, 'DG4', `there is no entry for ${missing}`)
    for (const entry of entries) {
      if (harmed) this.#checkSource(entry, harmed)
      if (entry.counts) this.#checkCounts(entry)
      this.#samples.push({ time, entry, health: this.health.check(entry) })
      this.#reporter.assert(entry.state !== 'unknown', 'DG4', () => describeEntry(entry, time))
    }
  }

  /** Whether something that was `stuck` has just been found healthy, and may yet break DG5. */
  isStuckHealthy(): boolean {
    const { now } = this.#c
    const stuck = this.#samples.filter(({ entry }) => entry.state === 'stuck')
    const ids = new Set(stuck.map(({ entry }) => entry.id))
    const recent = this.#samples.filter(({ time }) => now - minutes(1) < time && time < now)
    return recent.some(({ entry, health }) => health.isWhole && ids.has(entry.id))
  }

  /** Judges the samples since the last call, and forgets them. Call it before the next input. */
  judge(): void {
    for (const samples of groupBy(this.#samples, ({ entry }) => entry.id).values()) {
      samples.forEach((sample, index) => {
        const later = samples.slice(index)
        if (sample.entry.state === 'ok') this.#checkOk(sample, samples)
        if (sample.entry.state === 'stuck') this.#checkStuck(sample, later)
        if (sample.entry.state === 'waiting') this.#checkWaiting(sample, later)
      })
    }
    this.#samples = []
  }

  #checkOk({ time, entry, health: { failure, failedAt } }: Sample, all: readonly Sample[]): void {
    if (failure === undefined) return
    if (failedAt !== undefined) {
      if (blamesSlowMachine(entry, this.health.slowMachines())) return
      // A request takes time, so the entry must have been `ok` from before it until after it.
      const from = all.findLastIndex((one) => one.time <= time - propagationTime(entry))
      const to = all.findIndex((one) => one.time >= failedAt)
      const around = all.slice(from, to + 1)
      if (from < 0 || to < 0 || around.some((one) => one.entry.state !== 'ok')) return
      if (racesWithEndpoints(time, this.#endpointChanges)) return
    }
    this.#reporter.assert(false, 'DG4', `${describeEntry(entry, time)}, but ${failure}`)
  }

  #checkStuck({ time, entry }: Sample, later: readonly Sample[]): void {
    if (entry.type === 'control-plane') this.#reporter.sometimes('the control plane was stuck')
    if (entry.object) this.#reporter.sometimes('a part of the app was stuck')
    if (blamesSlowMachine(entry, this.health.slowMachines())) return
    let since: Micros | undefined
    for (const sample of later.filter((one) => one.time <= time + stuckHorizon)) {
      since = sample.health.isWhole ? (since ?? sample.time) : undefined
      const message = () =>
        `${describeEntry(entry, time)}, but it is healthy from ${formatSeconds(since ?? 0)}`
      this.#reporter.assert(sample.time - (since ?? sample.time) < healthyTime, 'DG5', message)
    }
  }

  #checkWaiting({ time, entry }: Sample, later: readonly Sample[]): void {
    const lastWhile = (holds: (one: Entry) => boolean): Sample => {
      const end = later.findIndex((one) => one.entry.state !== 'waiting' || !holds(one.entry))
      return later.at(end < 0 ? -1 : end - 1) as Sample
    }
    const until = entry.wait?.until ?? Number.POSITIVE_INFINITY
    const same = lastWhile((one) => waitKey(one) === waitKey(entry) && !isNextBackOff(entry, one))
    const both = (last: Sample) => () =>
      `${describeEntry(entry, time)}, and still ${describeEntry(last.entry, last.time)}`
    this.#reporter.assert(entry.wait !== undefined, 'DG6', () => describeEntry(entry, time))
    this.#reporter.assert(same.time < until + deadlineTolerance, 'DG6', both(same))
    if (same.time > until - seconds(5)) this.#reporter.sometimes('a wait lasted until its deadline')
    const last = lastWhile(() => true)
    this.#reporter.assert(last.time - time < waitMax, 'DG7', both(last))
  }

  #checkSource(entry: Entry, harmed: readonly string[]): void {
    const { source } = entry
    if (!source || source.type === 'object') return
    const isHarmed =
      source.type === 'machine'
        ? harmed.includes(source.machine)
        : harmed.every((id) => id === source.from || id === source.to)
    const message = () => `${describeEntry(entry, this.#c.now)}, but the fault is at ${harmed}`
    this.#reporter.assert(isHarmed, 'DG16', message)
  }

  #checkCounts(entry: Entry): void {
    if (!entry.counts) return
    const { wanted, ready, starting, lost, reportedReady = ready } = entry.counts
    const own = this.health.counts(entry.id)
    const running = own.running.filter((pod) => !own.lost.includes(pod))
    const sound = running.filter((pod) => !own.doubtful.includes(pod))
    const ranges = {
      wanted: [wanted, own.wanted, own.wanted],
      'all pods': [ready + starting + lost, own.total, own.total],
      reportedReady: [reportedReady, own.reportedReady, own.reportedReady],
      ready: [ready, sound.length, running.length],
      lost: [lost, own.lost.length, own.lost.length + own.doubtful.length],
    } as const
    for (const [name, [count, min, max]] of Object.entries(ranges)) {
      const message = () =>
        `${describeEntry(entry, this.#c.now)} counts ${count} as ${name}, not ${min} to ${max}`
      this.#reporter.assert(min <= count && count <= max, 'DG8', message)
    }
  }
}
