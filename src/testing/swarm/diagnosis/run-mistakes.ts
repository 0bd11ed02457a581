// One run of planted mistakes. Each has a namespace in one cluster, and the seed chooses its
// workload's kind, its container, and whether it is in the first apply or in an update.
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { type KubeObject, keyOf, resourcePath } from '#engine/api/object'
import { PODS, RESOURCEQUOTAS } from '#engine/api/resources'
import { type Diagnosis, type Entry, entryOf } from '#engine/lab/diagnosis/diagnosis'
import { newClusterDefaults } from '#engine/lab/spec/spec'
import { type Random, randomStream } from '#engine/sim/random'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { describeEntry } from '../../checkers/diagnosis-rules'
import { HealthCheck } from '../../checkers/health'
import { refOf, type Scenario, scenario } from '../../scenario/scenario'
import { pick } from '../faults'
import { reportOf, type SeedReport } from '../run-seed'
import { workloadKinds } from './app'
import { mistakes, type PlantedMistake } from './mistakes'
import { containerPaths, isSourceOf, type Planted, plant } from './plant'

/** By then every mistake must be `stuck`: the slowest needs three kills by a probe. */
const noticeTime: Micros = minutes(4)
/** Longer than the back-offs that have built up by the time a mistake is restored. */
const recoveryTime: Micros = minutes(10)

interface Case extends Planted {
  readonly title: string
  readonly namespace: string
  readonly isUpdate: boolean
  readonly mistake: PlantedMistake
}

function caseOf(name: string, namespace: string, random: Random): Case {
  const mistake = mistakes[name] as PlantedMistake
  const kind = pick(random, mistake.kinds ?? workloadKinds)
  const container = pick(random, containerPaths)
  const planted = plant(mistake, { kind, name: 'web', container, namespace })
  const isMutable = !/^(job|pod)\//.test(planted.sources[0] ?? '') && !mistake.isFirstOnly
  const isUpdate = isMutable && random.chance(500)
  const title = `${name}, ${isUpdate ? 'updated' : 'applied'} at ${planted.sources[0]}`
  return { ...planted, title, namespace, isUpdate, mistake }
}

type StuckListener = (cases: readonly Planted[], diagnosis: Diagnosis) => void

/** Plants the named mistakes, by default all. Throws with every rule that one of them breaks. */
export function runMistakes(
  seed: number,
  names = Object.keys(mistakes),
  onStuck?: StuckListener,
): SeedReport {
  return new MistakesRun(seed, names).run(onStuck)
}

class MistakesRun {
  readonly #c: Scenario
  readonly #random: Random
  readonly #health: HealthCheck
  readonly #cases: readonly Case[]
  /** The first violation of each case. */
  readonly #violations = new Map<Case, string>()

  constructor(seed: number, names: readonly string[]) {
    const size = { masters: 1, workers: 2, workerCpu: '16', workerMemory: '64Gi' }
    this.#c = scenario({ seed, ...size, ...newClusterDefaults }, { freezes: false })
    this.#random = randomStream(seed, 'swarm/mistakes')
    this.#health = new HealthCheck(this.#c)
    this.#cases = names.map((name, index) => caseOf(name, `m${index}`, this.#random))
  }

  run(onStuck?: StuckListener): SeedReport {
    const c = this.#c
    const updates = this.#cases.filter(({ isUpdate }) => isUpdate)
    c.boot()
    c.advance(minutes(1))
    for (const one of updates) this.#applyInAnyOrder(one)
    this.#awaitOk(updates, 'DG3')
    for (const { isUpdate, healthy, broken } of this.#cases) {
      if (isUpdate) this.#replace(broken.filter((object) => !healthy.includes(object)))
      else c.apply(this.#prepareNamespace(broken))
    }
    this.#expectStuck()
    onStuck?.(this.#cases, c.cluster.diagnose())
    this.#restore()
    this.#awaitOk(this.#cases, 'DG2')
    const violations = [...this.#violations.values()]
    if (violations.length > 0) throw new Error(`${violations.join('\n')} (seed ${c.spec.seed})`)
    return reportOf(c)
  }

  #assert(holds: boolean, rule: string, one: Case, entry?: Entry): void {
    if (holds || this.#violations.has(one)) return
    const found = entry ? describeEntry(entry, this.#c.now) : `there is no ${one.entry}`
    this.#violations.set(one, `${rule}: ${one.title}: ${found}`)
  }

  /** Diagnoses the cluster, and returns each case with the entries of its namespace. */
  #diagnose(cases: readonly Case[]): readonly (readonly [Case, readonly Entry[]])[] {
    const { entries } = this.#c.cluster.diagnose()
    return cases.map((one) => [one, entries.filter((e) => e.object?.namespace === one.namespace)])
  }

  #expectNotStuck(cases: readonly Case[], rule: string): void {
    for (const [one, entries] of this.#diagnose(cases))
      for (const entry of entries) this.#assert(entry.state !== 'stuck', rule, one, entry)
  }

  /**
   * Applies an app's namespace and quota, and returns its other objects. As upstream, a pod that is
   * created before its quota has a status may go uncounted until the controller's next resync.
   */
  #prepareNamespace(app: readonly KubeObject[]): KubeObject[] {
    const c = this.#c
    const first = app.filter(({ kind }) => kind === 'Namespace' || kind === 'ResourceQuota')
    c.apply(first)
    c.until('the quota is enforced', () => c.list(RESOURCEQUOTAS).every((one) => one.status?.used))
    return app.filter((object) => !first.includes(object))
  }

  #applyInAnyOrder(one: Case): void {
    const objects = this.#prepareNamespace(one.healthy)
    while (objects.length > 0) {
      const [object] = objects.splice(this.#random.below(objects.length), 1) as [KubeObject]
      // The API server refuses a bare pod whose ServiceAccount doesn't exist yet.
      if (object.kind === 'Pod' && objects.some(({ kind }) => kind === 'ServiceAccount'))
        objects.push(object)
      else this.#c.apply(object)
      this.#expectNotStuck([one], 'DG3')
    }
  }

  #awaitOk(cases: readonly Case[], rule: string): void {
    const c = this.#c
    const isOk = ({ state }: Entry) => state === 'ok'
    for (const end = c.now + recoveryTime; c.now < end;) {
      c.advance(seconds(this.#random.between(2, 8)))
      this.#expectNotStuck(cases, rule)
      const open = cases.filter((one) => !this.#violations.has(one))
      if (this.#diagnose(open).every(([, entries]) => entries.every(isOk))) break
    }
    c.advance(seconds(5))
    for (const [one, entries] of this.#diagnose(cases))
      for (const entry of entries) this.#assert(isOk(entry), rule, one, entry)
    for (const [one, entry, { failure }] of this.#checkHealth(cases))
      this.#assert(failure === undefined, rule, one, entry)
  }

  /** Returns each case with its entry and that entry's health, once the requests have ended. */
  #checkHealth(cases: readonly Case[]) {
    const diagnosis = this.#c.cluster.diagnose()
    this.#health.refresh()
    const checks = cases.map((one) => {
      const entry = entryOf(diagnosis, one.entry)
      const health = entry ? this.#health.check(entry) : { failure: 'no entry', isWhole: false }
      return [one, entry, health] as const
    })
    this.#c.advance(seconds(6))
    return checks
  }

  /** No entry ever blames another field, and from `noticeTime` on, the broken one stays `stuck`. */
  #expectStuck(): void {
    const c = this.#c
    const from = c.now + noticeTime
    const wasBroken = new Set<Case>()
    while (c.now < from + minutes(1)) {
      c.advance(seconds(this.#random.between(3, 20)))
      for (const [one, entries] of this.#diagnose(this.#cases)) {
        for (const entry of entries.filter(({ state }) => state === 'stuck'))
          this.#assert(!entry.source || isSourceOf(one, entry.source), 'DG1', one, entry)
        const entry = entries.find(({ id }) => id === one.entry)
        const isFound = entry?.state === 'stuck' && Boolean(entry.source ?? one.mistake.isObscure)
        this.#assert(isFound || c.now < from, 'DG1', one, entry)
      }
      if (c.now < from) continue
      for (const [one, , { isWhole }] of this.#checkHealth(this.#cases))
        if (!isWhole) wasBroken.add(one)
    }
    for (const one of this.#cases.filter((one) => !wasBroken.has(one)))
      this.#violations.set(one, `${one.title}: the mistake breaks nothing`)
  }

  /** Updates the objects, or deletes and creates those whose changed field is immutable. */
  #replace(objects: readonly KubeObject[]): void {
    const c = this.#c
    const pathOf = (object: KubeObject) => resourcePath(refOf(object), object.metadata)
    const refused = objects.filter(
      (body) => !c.send({ method: 'PUT', path: pathOf(body), body }).ok,
    )
    const body = { propagationPolicy: 'Background' }
    for (const object of refused) c.send({ method: 'DELETE', path: pathOf(object), body })
    for (const object of refused)
      c.until(`${keyOf(object)} is created again`, () => !c.get(refOf(object), keyOf(object)))
    c.apply(refused)
  }

  #restore(): void {
    const c = this.#c
    this.#replace(
      this.#cases.flatMap(({ healthy, broken }) => healthy.filter((one) => !broken.includes(one))),
    )
    c.advance(seconds(2))
    // As upstream, a StatefulSet doesn't replace a pod that has never become ready.
    const isBlocking = (pod: Pod) =>
      pod.metadata.ownerReferences?.[0]?.kind === 'StatefulSet' &&
      !isReady(pod) &&
      !pod.metadata.deletionTimestamp
    for (const pod of c.list(PODS).filter(isBlocking)) c.delete(PODS, keyOf(pod))
  }
}
