import { nodeDeletionCause } from '#engine/client/causes'
import type { Diagnosis, Entry } from '#engine/lab/diagnosis/diagnosis'
import { type ActionReport, placesText } from '#engine/lab/explanations/result'
import type { Micros } from '#engine/sim/time'
import type { Scenario } from '../scenario/scenario'
import { AccountRules } from './account-rules'
import { mayOutlastResult, resultDelayMax } from './diagnosis-exemptions'
import { EffectRules } from './effect-rules'
import type { InvariantReporter } from './reporter'

/** What would be wrong with a report, and whether the report is free of that. */
type Claim = readonly [fault: string, holds: boolean]

function* formOf(report: ActionReport): Generator<Claim> {
  const { text, detail, problem } = report
  const line = placesText(report)
  yield ['has no headline', text !== '']
  const causes = problem ? [placesText(problem), ...problem.more] : []
  yield ['repeats a cause', !causes.some((one) => `${text} ${detail}`.includes(one))]
  yield ['lacks a figure', !/undefined|NaN|Infinity|\s-\d/.test(line.replace(/“.*?”/g, ''))]
}

function* claimsOf(
  report: ActionReport,
  entries: readonly Entry[],
  { sim }: Scenario,
): Generator<Claim> {
  const { tone, outcome, waits } = report
  const broken = entries.find(({ type, state }) => type !== 'machine' && state === 'stuck')
  yield [`is good news, but ${broken?.id} is stuck`, tone !== 'good' || !broken]
  yield ['is an alarm, but nothing is stuck', tone !== 'bad' || !!broken]
  yield [
    'comes before a lost pod is replaced',
    outcome !== 'healed' || !entries.some(({ counts }) => counts?.lost),
  ]
  for (const { until } of waits)
    yield ['counts down to nothing', entries.some(({ wait }) => wait && wait.until === until)]
  for (const { id, type, state, cause } of entries) {
    if (type !== 'machine' || !report.entries.includes(id)) continue
    const name = id.replace('machine/', '')
    const machine = sim.machine(name)
    if (cause?.type === 'off') yield [`is wrong about ${name}`, machine?.power === 'off']
    if (state === 'ok') yield [`is wrong about ${name}`, machine?.power === 'on']
    if (cause?.type !== 'joining') continue
    const deletion = sim.causes.step(nodeDeletionCause(sim.causes, name).steps[0] ?? 0)
    const startedAt = machine?.process('kubelet')?.startedAt ?? 0
    yield ['is about a deleted Node', !deletion || deletion.time < startedAt]
  }
}

/** Checks the report of the latest action against a diagnosis, which the other rules have checked. */
export class ResultRules {
  readonly #reporter: InvariantReporter
  readonly #c: Scenario
  readonly #effects: EffectRules
  readonly #accounts: AccountRules
  /** The first sample after the latest input or wait. Undefined while there is a wait. */
  #quietSince: Micros | undefined
  /** The user's actions since the latest sample at which all was `ok`. */
  readonly #actions = new Set<unknown>()

  constructor(reporter: InvariantReporter, c: Scenario) {
    this.#reporter = reporter
    this.#c = c
    this.#effects = new EffectRules(reporter, c.sim)
    this.#accounts = new AccountRules(reporter, c)
    c.sim.causes.subscribe(({ actor, action }) => actor === 'user' && this.#actions.add(action))
  }

  sample(report: ActionReport | undefined, { entries }: Diagnosis): void {
    if (!report) {
      const isCalm = entries.every(({ state }) => state === 'ok')
      this.#reporter.assert(isCalm, 'DG11', 'a problem has no report')
      return
    }
    const { now } = this.#c
    const { isOpen, actedAt } = report
    const line = placesText(report)
    const check = (rule: 'DG11' | 'DG12', [fault, holds]: Claim) =>
      this.#reporter.assert(holds, rule, `"${line}" ${fault}`)
    const waiting = entries.filter(({ state }) => state === 'waiting')
    this.#quietSince = waiting[0] ? undefined : Math.max(actedAt, this.#quietSince ?? now)
    check('DG11', ['is no result', !isOpen || now < (this.#quietSince ?? now) + resultDelayMax])
    // What an earlier action still causes isn't part of a result.
    const isAlone = this.#actions.size <= 1
    const isOwn = ({ id }: Entry) => isAlone || report.entries.includes(id)
    const awaited = waiting.find((entry) => isOwn(entry) && !mayOutlastResult(entry))
    check('DG11', [`is a result, but ${awaited?.id} is waiting`, isOpen || !awaited])
    for (const claim of [...formOf(report), ...claimsOf(report, entries, this.#c)])
      check('DG12', claim)
    this.#effects.sample(report, isAlone)
    this.#accounts.sample(report)
    if (!isOpen && entries.every(({ state }) => state === 'ok')) this.#actions.clear()
  }
}
