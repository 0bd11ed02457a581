// One run of the swarm of mutants. A mutant is a working app with one change. Each has a namespace
// in one cluster, next to an unchanged copy of its app.
import type { KubeObject } from '#engine/api/object'
import { NAMESPACES } from '#engine/api/resources'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { longText, sourceText } from '#engine/lab/diagnosis/text'
import { newClusterDefaults } from '#engine/lab/spec/spec'
import { type Random, randomStream } from '#engine/sim/random'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { Evidence } from '../../checkers/statements/evidence'
import { Witness } from '../../checkers/statements/witness'
import { type Scenario, scenario } from '../../scenario/scenario'
import { workstationAt } from '../../workstation/workstation'
import { pick } from '../faults'
import { reportOf, type SeedReport } from '../run-seed'
import { findFailure, hasHeldObject } from './app-health'
import { type BrokenApp, checksIn, galleryApps, objectsIn, ownApps } from './apps'
import { type AppObservation, type AppOutcome, findFalsehood, grade, verdictsOf } from './judge'
import { type LiveChange, liveChangesOf } from './live-changes'
import { type Slip, slipsOf, withSlip } from './slips'

const startTime: Micros = minutes(2)
/** By then the diagnosis must know the cause. */
const noticeTime: Micros = minutes(6)
/** A wait that lasts this much longer is false. */
const waitTimeMax: Micros = minutes(15)

interface Size {
  readonly ownApps: number
  /** How many of the gallery's apps are tried. Only those that work get mutants. */
  readonly galleryApps: number
  readonly mutants: number
}

/** An app in a namespace. */
interface Copy {
  readonly app: BrokenApp
  readonly namespace: string
}

interface Mutant extends Copy {
  readonly name: string
  /** Whether the unchanged app runs first. */
  readonly isUpdate: boolean
  readonly slip?: Slip
  readonly liveChange?: LiveChange
}

export const runMutantsSeed = (
  seed: number,
  size: Size = { ownApps: 3, galleryApps: 5, mutants: 50 },
): SeedReport => new MutantsRun(seed).run(size)

class MutantsRun {
  readonly #c: Scenario
  readonly #random: Random
  readonly #witness: Witness
  readonly #observations = new Map<Copy, AppObservation>()
  /** Why the diagnosis of a copy is false. */
  readonly #falsehoods = new Map<Copy, string>()

  constructor(seed: number) {
    const size = { masters: 1, workers: 4, workerCpu: '64', workerMemory: '256Gi' }
    this.#c = scenario({ seed, ...size, ...newClusterDefaults }, { freezes: false })
    this.#random = randomStream(seed, 'swarm/mutants')
    this.#c.boot()
    this.#witness = new Witness(this.#c.cluster)
  }

  run(size: Size): SeedReport {
    const c = this.#c
    const apps = [
      ...this.#draw(ownApps, size.ownApps),
      ...this.#draw(galleryApps, size.galleryApps),
    ]
    const originals = this.#startOriginals(apps)
    const drawn = this.#drawMutants(originals, size.mutants)
    for (const mutant of drawn) {
      this.#createNamespace(mutant)
      if (mutant.isUpdate) this.#apply(mutant, objectsIn(mutant.app, mutant.namespace))
    }
    c.advance(startTime)
    const mutants = drawn.filter((mutant) => this.#mutate(mutant))
    c.advance(noticeTime)
    for (const copy of [...originals, ...mutants]) this.#observe(copy)
    this.#outlastWaits()
    return this.#report(originals, mutants)
  }

  get #evidence(): Evidence {
    return new Evidence(this.#witness, 0, this.#c.now)
  }

  #draw<T>(from: readonly T[], count: number): readonly T[] {
    const left = [...from]
    return from.slice(0, count).flatMap(() => left.splice(this.#random.below(left.length), 1))
  }

  /** Returns whether a command line succeeds. Each `kubectl` that begins a command gets the namespace. */
  #type({ namespace }: Copy, line: string): boolean {
    const scoped = line.replace(/(^|&& )kubectl /g, `$&-n ${namespace} `)
    return workstationAt(this.#c).type(scoped).exitCode === 0
  }

  #apply(copy: Copy, items: readonly KubeObject[], flags = ''): boolean {
    const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
    this.#c.perform({ type: 'writeFile', path: 'app.json', text })
    return this.#type(copy, `kubectl apply -f app.json ${flags}`)
  }

  #createNamespace({ namespace }: Copy): void {
    this.#c.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } })
  }

  /** Starts each app unchanged, and returns the copies that work. */
  #startOriginals(apps: readonly BrokenApp[]): readonly Copy[] {
    const copies = apps.map((app, index) => ({ app, namespace: `original-${index}` }))
    const applied = copies.filter((copy) => {
      this.#createNamespace(copy)
      return this.#apply(copy, objectsIn(copy.app, copy.namespace))
    })
    this.#c.advance(startTime)
    return copies.filter((copy) => {
      const failure = applied.includes(copy) ? this.#findFailure(copy) : 'it is refused'
      if (!failure) return true
      if (copy.app.isOwn) throw new Error(`${copy.app.name} doesn't work unchanged: ${failure}`)
      this.#c.delete(NAMESPACES, copy.namespace)
      return false
    })
  }

  /** A larger app gets more mutants, and a quarter of all are changes to live objects. */
  #drawMutants(originals: readonly Copy[], count: number): readonly Mutant[] {
    const parsed = originals.map((copy) => ({ copy, objects: objectsIn(copy.app, copy.namespace) }))
    const slips = parsed.flatMap((one) => slipsOf(one.objects).map((slip) => ({ ...one, slip })))
    const changes = parsed.flatMap(({ copy, objects }) =>
      liveChangesOf(objects).map((liveChange) => ({ app: copy.app, liveChange })),
    )
    const mutants: Omit<Mutant, 'namespace'>[] = this.#draw(changes, count / 4).map((one) => ({
      ...one,
      name: one.liveChange.name,
      isUpdate: true,
    }))
    for (const { copy, objects, slip } of this.#draw(slips, slips.length)) {
      if (mutants.length >= count) break
      // A slip that the API server refuses tests nothing. An immutable field can still be new.
      const object = withSlip(objects, slip)[slip.index] as KubeObject
      const renamed = { ...object, metadata: { ...object.metadata, name: 'new' } }
      const isUpdate = pick(this.#random, [false, true])
      if (!object.metadata.name) continue
      if (!this.#apply(copy, [isUpdate ? object : renamed], '--dry-run=server')) continue
      const name = isUpdate ? `${slip.name}, as an update` : slip.name
      mutants.push({ app: copy.app, name, isUpdate, slip })
    }
    return mutants.map((mutant, index) => ({ ...mutant, namespace: `m${index}` }))
  }

  /** Returns false if the cluster refuses the change. */
  #mutate(mutant: Mutant): boolean {
    const { app, namespace, slip, liveChange } = mutant
    if (slip) return this.#apply(mutant, withSlip(objectsIn(app, namespace), slip))
    const line = liveChange?.lineFor(this.#evidence, namespace)
    return line !== undefined && this.#type(mutant, line)
  }

  #findFailure(copy: Copy): string | undefined {
    const failure = findFailure(this.#c, this.#evidence, copy.namespace)
    const line = checksIn(copy.app, copy.namespace).find((one) => !this.#type(copy, one))
    return failure ?? (line && `${line} fails`)
  }

  #observe(copy: Copy): void {
    const failure = this.#findFailure(copy)
    const { entries } = this.#c.cluster.diagnose()
    const verdicts = verdictsOf(entries.filter((one) => one.object?.namespace === copy.namespace))
    this.#observations.set(copy, { failure, verdicts })
    const e = this.#evidence
    const mayBeStuck = failure !== undefined || hasHeldObject(e, copy.namespace)
    const falsehood = findFalsehood(verdicts, e, mayBeStuck)
    if (falsehood) this.#falsehoods.set(copy, falsehood)
  }

  /** A wait is false if its entry has the same wait after `waitTimeMax`, and was never `ok`. */
  #outlastWaits(): void {
    const c = this.#c
    let waits = [...this.#observations].flatMap(([copy, { verdicts }]) =>
      verdicts.filter(({ state }) => state === 'waiting').map((entry) => ({ copy, entry })),
    )
    let entries: readonly Entry[] = []
    const running = new Set(this.#observations.keys())
    for (const end = c.now + waitTimeMax; waits.length > 0 && c.now < end;) {
      // The other apps would only cost time.
      for (const copy of running) {
        if (waits.some((wait) => wait.copy === copy)) continue
        running.delete(copy)
        c.delete(NAMESPACES, copy.namespace)
      }
      c.advance(seconds(this.#random.between(10, 50)))
      entries = c.cluster.diagnose().entries
      const open = new Set(entries.filter(({ state }) => state !== 'ok').map(({ id }) => id))
      waits = waits.filter(({ entry }) => open.has(entry.id))
    }
    for (const { copy, entry } of waits) {
      const last = entries.find(({ id }) => id === entry.id)
      if (last?.state === 'waiting' && last.cause?.type === entry.cause?.type)
        this.#falsehoods.set(copy, `${entry.id} still waits 15 minutes later`)
    }
  }

  #report(originals: readonly Copy[], mutants: readonly Mutant[]): SeedReport {
    const counts = new Map<string, number>()
    const count = (event: string) => counts.set(event, (counts.get(event) ?? 0) + 1)
    const findings: string[] = []
    for (const original of originals) {
      const { app } = original
      const { failure, verdicts: remarks } = this.#observations.get(original) as AppObservation
      if (this.#falsehoods.has(original)) findings.push(this.#describe('false', original))
      // Some of the gallery's apps break by themselves after a while.
      const graded = failure ? [] : mutants.filter((mutant) => mutant.app === app)
      for (const mutant of graded) {
        const seen = this.#observations.get(mutant) as AppObservation
        const objects = objectsIn(app, mutant.namespace)
        const isFalse = this.#falsehoods.has(mutant)
        const outcome = isFalse ? 'false' : grade(seen, { objects, remarks }, mutant.slip)
        count(outcome)
        for (const type of new Set(seen.verdicts.flatMap(({ cause }) => cause?.type ?? [])))
          count(`cause ${type}`)
        if (outcome !== 'harmless' && outcome !== 'found')
          findings.push(this.#describe(outcome, mutant, mutant.name))
      }
    }
    const isFalse = findings.some((line) => line.startsWith('false'))
    const failure = isFalse ? 'the diagnosis gave a false verdict' : undefined
    return { ...reportOf(this.#c), counts, findings, failure }
  }

  #describe(outcome: AppOutcome, copy: Copy, change = 'unchanged'): string {
    const { failure, verdicts } = this.#observations.get(copy) as AppObservation
    const said = verdicts
      .filter(({ via }) => !verdicts.some(({ id }) => id === via))
      .map((one) => {
        const source = one.source ? ` [${sourceText(one.source)}]` : ''
        const text = longText(one, Number.POSITIVE_INFINITY)
        return `${one.id} ${one.state} (${one.cause?.type}) ${text}${source}`
      })
    const parts = [`${copy.app.name}: ${change}`, this.#falsehoods.get(copy) ?? failure, ...said]
    return `${outcome.padEnd(9)} ${parts.join(' | ').replace(/\s+/g, ' ')}`
  }
}
