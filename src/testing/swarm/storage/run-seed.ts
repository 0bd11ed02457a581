// One run of the storage swarm: pods write to their disks in a small cluster with random storage
// faults, and the cluster then must converge.
import { type Random, randomStream } from '#engine/sim/random'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { InvariantReporter } from '../../checkers/reporter'
import { DiskRules, storageFindings } from '../../checkers/storage-rules'
import { type Scenario, scenario } from '../../scenario/scenario'
import { healAll } from '../faults'
import { reportOf, type SeedReport } from '../run-seed'
import { healStorage, storageFaults } from './faults'
import { storageActions, writers, writtenClaims } from './workload'

const checkInterval: Micros = seconds(2)
const healInterval: Micros = seconds(10)
/** Longer than a forced detach, followed by the longest backoffs of the attacher and the kubelet. */
const convergeTimeout: Micros = minutes(20)

/** Runs one seed. Throws if an invariant is violated or the cluster does not converge. */
export function runStorageSeed(seed: number): SeedReport {
  return new StorageRun(seed).run()
}

class StorageRun {
  readonly #random: Random
  readonly #c: Scenario
  readonly #reporter: InvariantReporter
  readonly #rules: DiskRules
  /** The names of all PersistentVolumes that have existed. */
  readonly #volumeNames = new Set<string>()
  #recordCounts: ReadonlyMap<string, number> = new Map()
  #heals: { readonly at: Micros; readonly undo: () => void }[] = []

  constructor(seed: number) {
    this.#random = randomStream(seed, 'swarm/storage')
    const cloud = { provider: 'cloud', workers: 4, zones: ['a', 'b'] } as const
    const masters = seed % 10 === 0 ? 3 : 1
    this.#c = scenario({ seed, storage: true, masters, ...(seed % 4 === 0 ? cloud : {}) })
    this.#reporter = new InvariantReporter(this.#c.sim)
    this.#rules = new DiskRules(this.#reporter, this.#c.cluster)
    this.#c.sim.causes.subscribe(({ verb, object }) => {
      if (verb === 'create' && object?.kind === 'PersistentVolume')
        this.#volumeNames.add(object.name)
    })
  }

  run(): SeedReport {
    const c = this.#c
    c.boot()
    c.apply(writers)
    this.#injectFaults()
    c.inject('swarm.heal', () => healAll(c))
    this.#converge()
    return reportOf(c, this.#reporter)
  }

  #advance(duration: Micros): void {
    this.#c.advance(duration)
    this.#rules.check()
  }

  #injectFaults(): void {
    const c = this.#c
    const random = this.#random
    const pick = <T>(all: readonly T[]) => all[random.below(Math.max(1, all.length))]
    const faults = Object.values(storageFaults).filter(() => random.chance(600))
    const actions = Object.values(storageActions).filter(() => random.chance(700))
    const heal = (after: Micros, undo: () => void) => this.#heals.push({ at: c.now + after, undo })
    // A quarter of the runs last long enough for the six-minute wait to end while a node is lost.
    const end = c.now + minutes(random.chance(250) ? 11 : 4)
    while (c.now < end) {
      this.#advance(checkInterval)
      const due = this.#heals.filter(({ at }) => at <= c.now)
      this.#heals = this.#heals.filter(({ at }) => at > c.now)
      for (const { undo } of due) c.inject('swarm.heal', undo)
      const fault = random.chance(60) ? pick(faults) : undefined
      if (fault) c.inject('swarm.break', () => fault(c, random, heal))
      const request = random.chance(80) ? pick(actions)?.(c.cluster.objects(), random) : undefined
      if (request) c.inject('swarm.request', () => c.cluster.outside.send(request))
    }
  }

  #converge(): void {
    const c = this.#c
    const end = c.now + convergeTimeout
    // A machine that has just been powered on still has the status from before its outage.
    for (let passes = 0; passes < 3;) {
      c.inject('swarm.heal', () => healStorage(c))
      this.#advance(healInterval)
      const findings = storageFindings(c.cluster, this.#volumeNames)
      passes = findings.length === 0 && this.#areWritersActive() ? passes + 1 : 0
      const [rule = ''] = (findings[0] ?? 'ST3').split(':')
      const message = () => `does not converge: ${findings.join('; ') || 'a writer is stuck'}`
      this.#reporter.assert(c.now < end, rule, message)
    }
  }

  /** Whether every claim that must have a writer has new records since the previous call. */
  #areWritersActive(): boolean {
    const before = this.#recordCounts
    const now = this.#rules.recordCounts()
    this.#recordCounts = now
    return writtenClaims.every((claim) => (now.get(claim) ?? 0) > (before.get(claim) ?? 0))
  }
}
