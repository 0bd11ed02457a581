// Applies proposed changes in a copy of the cluster, and repeats the experiments that they affect.
import type { KubeObject } from '../../api/object'
import type { ClusterSpec } from '../../lab/spec/spec'
import { groupBy } from '../../std/group-by'
import { withField } from '../../std/plain-object'
import { createLine, kubectl, objectArgs } from '../../transfer/remedies/obstacle'
import { type Pool, TrialError } from '../pool'
import {
  type Change,
  compareOutcomes,
  type Experiment,
  type Fix,
  type Outcome,
  type Report,
  type Row,
} from '../report'
import type { Survey } from '../trial'
import { editsOf } from './changes'
import { proposeChanges } from './propose'

/** Proposals are measured, for the worst rows first, until they affect about this many experiments. */
const repeatsMax = 48
/** A change can uncover another symptom. A second replica is ready too early without a probe. */
const roundsMax = 4
/** Two outcomes differ only if one has this many times the failed visits, because timing varies. */
const clearRatio = 1.5

const keyOf = (changes: readonly Change[]) =>
  changes
    .map(({ workload, kind }) => `${workload} ${kind}`)
    .sort()
    .join()

const touches = ({ workloads }: Experiment, changes: readonly Change[]) =>
  changes.some(({ workload }) => workloads.includes(workload))

/** Whether `a` is worse than `b` in any respect. */
function hasDrawback(a: Outcome, b: Outcome): boolean {
  return (
    (b.recovered && !a.recovered) ||
    (b.finished && !a.finished) ||
    a.lostData.some((id) => !b.lostData.includes(id)) ||
    (a.failed > b.failed * clearRatio && (b.failed === 0 || a.failed > b.failed + 4))
  )
}

/** Keeping the data is worth a longer outage, as long as the app recovers. */
function improves(before: Outcome, after: Outcome): boolean {
  const keepsData =
    after.lostData.length < before.lostData.length && after.recovered && after.finished
  return keepsData || (hasDrawback(before, after) && !hasDrawback(after, before))
}

/**
 * Returns the rows of the machines from which a fix's rollout may have moved pods to the machine of
 * `one`. `affected` has the experiments that hit a changed workload after that rollout.
 */
export function possibleOrigins(
  one: Experiment,
  changes: readonly Change[],
  rows: readonly Row[],
  affected: readonly Experiment[],
): readonly Row[] {
  const hosts = rows.filter(
    ({ experiment }) => experiment.kind === one.kind && touches(experiment, changes),
  )
  const isNewHost = !hosts.some(({ experiment }) => experiment.id === one.id)
  // These changes use more machines on purpose, so a new host is their own drawback.
  const spreads = changes.some(({ kind }) => ['replicas', 'spread', 'zone spread'].includes(kind))
  if (isNewHost && !spreads) return hosts
  return hosts.filter(({ experiment }) => !affected.some(({ id }) => id === experiment.id))
}

/** Calls `setRow` for each row that gets a fix. */
export async function measureFixes(
  pool: Pool,
  spec: ClusterSpec,
  report: Report,
  setRow: (row: Row) => void,
): Promise<void> {
  const bench = new FixBench(pool, spec, report)
  const proposed = report.rows.flatMap((row) => {
    const changes = row.outcome ? proposeChanges(row.experiment, row.outcome, report.workloads) : []
    return changes.length > 0 ? { row, changes } : []
  })
  let repeatCount = 0
  const chosen = [...groupBy(proposed, ({ changes }) => keyOf(changes)).values()].filter(
    ([first]) => {
      const hasRoom = repeatCount < repeatsMax
      const affected = report.rows.filter(({ experiment }) =>
        touches(experiment, first?.changes ?? []),
      )
      repeatCount += affected.length
      return hasRoom
    },
  )
  const offer = async ({ row, changes }: (typeof proposed)[number]) => {
    try {
      const fix = await bench.findFix(row, changes)
      if (fix) setRow({ ...row, fix })
    } catch (error) {
      // A fix that couldn't be measured isn't offered.
      if (!(error instanceof TrialError)) throw error
    }
  }
  // If all proposals shared the pool at once, the worst row's fix would come as late as the last.
  const queue = chosen.values()
  const work = async () => {
    for (const group of queue) await Promise.all(group.map(offer))
  }
  await Promise.all([work(), work()])
}

/** Runs each survey and experiment once, because rows share their changes. */
class FixBench {
  readonly #pool: Pool
  readonly #spec: ClusterSpec
  readonly #report: Report
  readonly #surveys = new Map<string, Promise<Survey | undefined>>()
  readonly #outcomes = new Map<string, Promise<Outcome>>()

  constructor(pool: Pool, spec: ClusterSpec, report: Report) {
    this.#pool = pool
    this.#spec = spec
    this.#report = report
  }

  async findFix({ experiment, outcome }: Row, first: readonly Change[]): Promise<Fix | undefined> {
    let best: { changes: readonly Change[]; after: Outcome } | undefined
    let changes = first
    for (let round = 0; round < roundsMax; round++) {
      const survey = await this.#survey(changes)
      const after = survey && (await this.#repeat(experiment, changes, survey))
      if (!survey || !after) break
      if (improves(best?.after ?? (outcome as Outcome), after)) best = { changes, after }
      const more = proposeChanges(experiment, after, survey.workloads).filter(
        (next) => !changes.some((one) => keyOf([one]) === keyOf([next])),
      )
      if (more.length === 0) break
      changes = [...changes, ...more]
    }
    const worse = best && (await this.#findWorse(experiment, best.changes))
    const blocks = worse?.some(({ before, after }) => before.finished && !after.finished)
    return best && worse && !blocks ? { ...best, worse } : undefined
  }

  /**
   * Returns the outcome to compare a row with. Changed pods may have left the row's machine, which would
   * look like a cure. So the same fault also hits their new machines, and the worst outcome counts.
   */
  async #repeat(experiment: Experiment, changes: readonly Change[], survey: Survey) {
    const own = survey.experiments.find(({ id }) => id === experiment.id)
    if (!own) return undefined
    const isChanged = (id: string) => changes.some(({ workload }) => workload === id)
    const isOfMachines = experiment.kind !== 'delete-pod' && experiment.kind !== 'rollout'
    const others = this.#affected(changes, survey).filter(
      (one) => isOfMachines && one.kind === experiment.kind && one !== own,
    )
    const [result, ...rest] = await Promise.all(
      [own, ...others].map((one) => this.#measure(one, changes, survey)),
    )
    const related = rest.filter(({ culprits }) =>
      culprits.every(({ workload }) => isChanged(workload)),
    )
    return [result as Outcome, ...related].sort(compareOutcomes)[0]
  }

  async #findWorse({ id }: Experiment, changes: readonly Change[]): Promise<Fix['worse']> {
    const survey = (await this.#survey(changes)) as Survey
    const affected = this.#affected(changes, survey)
    const rows = this.#report.rows
    const pairs = await Promise.all(
      affected.map(async (one) => {
        const after = await this.#measure(one, changes, survey)
        const before = rows.find(({ experiment }) => experiment.id === one.id)?.outcome
        if (one.id === id || !before || !hasDrawback(after, before)) return []
        // If the pods have only moved, their old machine had the same outcome.
        const hasMoved = possibleOrigins(one, changes, rows, affected).some(
          ({ outcome }) => outcome && !hasDrawback(after, outcome),
        )
        return hasMoved ? [] : [{ title: one.title, before, after }]
      }),
    )
    return pairs.flat()
  }

  /** Returns the report's experiments that hit a changed workload. */
  #affected(changes: readonly Change[], { experiments }: Survey): readonly Experiment[] {
    return experiments.filter(
      (one) =>
        touches(one, changes) &&
        this.#report.rows.some(({ experiment }) => experiment.id === one.id),
    )
  }

  /** Undefined if the app doesn't work with the changes. */
  #survey(changes: readonly Change[]): Promise<Survey | undefined> {
    const { start: past, visit } = this.#report
    return once(this.#surveys, keyOf(changes), async () => {
      const lines = this.#linesOf(changes)
      const survey = await this.#pool.run({ type: 'survey', spec: this.#spec, past, visit, lines })
      return 'refusal' in survey ? undefined : survey
    })
  }

  #measure(experiment: Experiment, changes: readonly Change[], { start, workloads }: Survey) {
    return once(this.#outcomes, `${keyOf(changes)} ${experiment.id}`, () =>
      this.#pool.run({ type: 'measure', spec: this.#spec, past: start, workloads, experiment }),
    )
  }

  #linesOf(changes: readonly Change[]): readonly string[] {
    const updates: string[] = []
    const waits: string[] = []
    for (const [id, own] of groupBy(changes, ({ workload }) => workload)) {
      let object = this.#report.workloads.find((one) => one.id === id)?.object as KubeObject
      for (const change of own) {
        const { fields, objects = [] } = editsOf(change, object)
        for (const { path, value } of fields) object = withField(object, path, value) as KubeObject
        updates.push(...objects.map(createLine))
      }
      const target = objectArgs((object.kind ?? '').toLowerCase(), object)
      const patch = [{ op: 'replace', path: '/spec', value: Reflect.get(object, 'spec') }]
      updates.push(kubectl('patch', ...target, '--type=json', '-p', JSON.stringify(patch)))
      waits.push(kubectl('rollout', 'status', ...target, '--timeout=5m'))
    }
    return [...updates, ...waits]
  }
}

function once<T>(cache: Map<string, T>, key: string, create: () => T): T {
  const value = cache.get(key) ?? create()
  cache.set(key, value)
  return value
}
