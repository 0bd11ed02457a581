// One run of the narrator's swarm: a lecture of ordinary actions, during which every statement is checked.
import type { StatementKind } from '#engine/explain/statements/statement'
import { formatReport } from '#engine/lab/explanations/result'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { randomStream } from '#engine/sim/random'
import { type Micros, millis, minutes, seconds } from '#engine/sim/time'
import { InvariantReporter, Violation } from '../../checkers/reporter'
import { StatementRules } from '../../checkers/statements/statement-rules'
import { formatSeconds } from '../../scenario/failure'
import { type Scenario, scenario } from '../../scenario/scenario'
import { pick } from '../faults'
import { reportOf, type SeedReport } from '../run-seed'
import { type TeacherAction, teacherActions } from './actions'
import { type Apps, appNames, objectsOf } from './apps'

const actionCount = 8
/** Long enough for an eviction from a lost node. */
const followedMax = minutes(7)
/** A result stays on the screen this long before the teacher goes on. */
const readingTime = seconds(12)

/** Runs one seed. Throws if the narrator says something false, or leaves out what it must say. */
export function runNarratorSeed(seed: number): SeedReport {
  const random = randomStream(seed, 'swarm/narrator')
  const lecture = new Lecture({ seed, masters: seed % 5 === 0 ? 3 : 1 }, pick(random, appNames))
  const undoable: TeacherAction[] = []
  for (let count = 0; count < actionCount; count++) {
    const isUrgent = undoable.length > 1 || undoable.some(({ mayStopApi }) => mayStopApi)
    const undo = random.chance(isUrgent ? 650 : 300) ? undoable.pop()?.undo : undefined
    const action: TeacherAction = undo
      ? { line: undo }
      : pick(random, teacherActions)({ ...lecture.stage, random })
    lecture.type(action.line)
    if (action.undo) undoable.push(action)
    // A paused clock runs just long enough for a command to arrive.
    if (random.chance(150)) lecture.watch(millis(300))
    else if (random.chance(400)) lecture.watch(millis(random.between(500, 20_000)))
    else lecture.awaitResult()
  }
  lecture.awaitResult()
  return lecture.report()
}

/** Keeps of a manifest what the swarm has drawn. */
const briefLine = (line: string) =>
  line.includes('\n')
    ? `apply ${line.match(/(?<="(kind|replicas|image)":)[^,}]+|"ingress":\[./g)}`
    : line

export class Lecture {
  readonly #c: Scenario
  readonly #reporter: InvariantReporter
  readonly #rules: StatementRules
  readonly #lines: string[] = []
  readonly stage: { readonly apps: Apps; readonly masters: readonly string[] }
  #typedAt: Micros = 0

  constructor(spec: Partial<ClusterSpec>, apps: Apps) {
    const c = scenario({ storage: true, ...spec }, { freezes: false })
    this.#c = c
    this.#reporter = new InvariantReporter(c.sim)
    const masters = Array.from({ length: c.spec.masters }, (_, index) => `master-${index + 1}`)
    this.stage = { apps, masters }
    c.boot()
    void c.cluster.results
    this.#rules = new StatementRules(this.#reporter, c.cluster)
    c.apply(
      objectsOf(apps)
        .map((one) => JSON.stringify(one))
        .join('\n---\n'),
    )
    c.advance(seconds(40))
    c.perform({
      type: 'startTraffic',
      from: 'outside',
      url: `http://${apps.web}.default`,
      perSecond: 0.5,
    })
  }

  get shownKinds(): ReadonlySet<StatementKind> {
    return this.#rules.shownKinds
  }

  /** What `lab result` prints now, in one line. */
  get result(): string {
    const { cluster } = this.#c
    return formatReport(cluster.results.report(cluster.diagnose())).replaceAll('\n', ' ')
  }

  /** Each line has its own terminal, so it doesn't wait for the one before. */
  type(line: string): void {
    const c = this.#c
    const session = `${this.#lines.push(`${formatSeconds(c.now)}  ${briefLine(line)}`) % 4}`
    this.#typedAt = c.now
    c.inject('swarm.line', () => c.cluster.type({ session, line }))
  }

  /** Checks the narrator for a time. Returns whether its latest line is progress. */
  watch(duration: Micros): boolean {
    const c = this.#c
    let isOpen = true
    for (const end = c.now + duration; c.now < end;) {
      // Samples are dense after an action.
      const pause = Math.min(seconds(10), millis(20) + (c.now - this.#typedAt) / 6)
      c.advance(Math.ceil(Math.min(pause, end - c.now)))
      isOpen = this.#sample()
    }
    return isOpen
  }

  awaitResult(): void {
    const end = this.#c.now + followedMax
    while (this.watch(readingTime) && this.#c.now < end);
  }

  report(): SeedReport {
    const report = reportOf(this.#c, this.#reporter)
    return { ...report, counts: new Map([...this.shownKinds].map((kind) => [kind, 1])) }
  }

  #sample(): boolean {
    const { cluster } = this.#c
    const account = cluster.results.resultSummary(cluster.diagnose())
    try {
      this.#rules.sample(account)
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      throw new Error([error.message, ...this.#lines].join('\n  '), { cause: error })
    }
    return account?.isOpen === true
  }
}
