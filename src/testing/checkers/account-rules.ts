import type { ActionReport } from '#engine/lab/explanations/result'
import { durationText } from '#engine/lab/explanations/words'
import { type Micros, seconds } from '#engine/sim/time'
import type { Scenario } from '../scenario/scenario'
import type { InvariantReporter } from './reporter'

/** The named waits must cover this share of a longer action. */
const longAction = seconds(30)
const coveredShareMin = 4 / 5
/** Requests still fail if the latest one did, at most this long ago. */
const failureAgeMax = seconds(5)

/** The reasons for which a pod comes or goes just because the user asked for that. */
const askedReasons = /^(added|placed) |^ended (deleted|count|template|succeeded|failed)$/

/** Checks a result's accounts of the pods, the time and the requests. DG15 checks its list of effects. */
export class AccountRules {
  readonly #reporter: InvariantReporter
  readonly #c: Scenario
  /** When the latest request ended. Undefined if it succeeded. */
  #failedAt: Micros | undefined

  constructor(reporter: InvariantReporter, c: Scenario) {
    this.#reporter = reporter
    this.#c = c
    c.cluster.visitListeners.add(({ responses }) => {
      const hasFailed = responses.some(({ status }) => status === 0 || status >= 500)
      this.#failedAt = hasFailed ? c.now : undefined
    })
  }

  sample({ text, detail, effects, spent, micros = 0, tone, actedAt }: ActionReport): void {
    const place = `${text} ${detail}`
    const check = (holds: boolean, rule: 'DG17' | 'DG18' | 'DG19', fault: string) =>
      this.#reporter.assert(holds, rule, `"${place}" ${fault}`)
    let counted = 0
    for (const { type, reason, mention, count } of effects) {
      if (type === 'joined' || type === 'left') continue
      const isIn = mention === 'implied' ? askedReasons.test(`${type} ${reason}`) : !!mention
      check(isIn, 'DG17', `leaves out the effect "${type} ${reason}"`)
      if (mention === 'counted') counted += count
    }
    check(
      counted === 0 || place.includes(` ${counted} `),
      'DG17',
      `doesn't count ${counted} effects`,
    )

    const named = spent.filter(
      (one) => place.includes(durationText(one.micros)) && place.includes(one.setting ?? ''),
    )
    const covered = named.reduce((sum, one) => sum + one.micros, 0)
    if (micros > longAction) {
      this.#reporter.sometimes('a result accounted for a long action')
      const isCovered = coveredShareMin * micros <= covered && covered <= micros
      check(isCovered, 'DG18', `names waits of ${durationText(covered)}`)
    }

    const isFailing = (this.#failedAt ?? 0) > Math.max(actedAt, this.#c.now - failureAgeMax)
    check(tone !== 'good' || !isFailing, 'DG19', 'is green while requests fail')
  }
}
