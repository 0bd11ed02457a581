// The steps that a check has played, with their causes and the gaps that they led to later.
import { distinctGaps } from '../../lab/inspections/gaps'
import type { GapEntry } from '../../sim/gap-record'
import { type EarlierStep, findCause } from './evidence'
import { type Finding, isObstacle, type ReachedGap } from './judge'
import { type Conclusion, type Judgment, type StepReport, worstConclusion } from './report'

export interface LedgerStep extends EarlierStep {
  readonly mayFollowFrom?: string
  /** What it reached after it had ended, as in the pods that it created. */
  readonly laterGaps: ReachedGap[]
}

export class Ledger {
  readonly #steps: LedgerStep[] = []
  readonly #byAction = new Map<number, LedgerStep>()

  /** Adds a step. If it failed for want of an earlier one, its finding follows from that step's. */
  add(step: EarlierStep): LedgerStep {
    const { text, finding } = step
    const cause =
      finding.verdict === 'failed' && finding.conclusion === 'look-at-it'
        ? findCause(text, finding.errorOutput ?? '', this.#steps)
        : undefined
    const added: LedgerStep = {
      ...step,
      ...(cause && {
        mayFollowFrom: cause.step.place,
        lacks: cause.lacks,
        finding: follow(finding, cause.step.finding),
      }),
      laterGaps: [],
    }
    this.#steps.push(added)
    if (finding.action !== undefined) this.#byAction.set(finding.action, added)
    return added
  }

  /** Gives each entry to the step whose action led to it. Returns the entries of no step. */
  assign(entries: readonly GapEntry[]): GapEntry[] {
    return entries.filter((entry) => {
      const step = this.#byAction.get(entry.action ?? 0)
      const isKnown = step?.finding.gaps.some(({ name }) => name === entry.name)
      if (!isKnown) step?.laterGaps.push(entry)
      return !step
    })
  }

  /** Call this after switching to a new cluster, whose action numbers start again at 1. */
  forgetActions(): void {
    this.#byAction.clear()
  }
}

function follow(finding: Finding, cause: Finding): Finding {
  if (cause.verdict === 'needs-input' && cause.conclusion !== 'cannot-be-finished')
    return { ...finding, verdict: 'needs-input', conclusion: cause.conclusion }
  const isStopped = cause.verdict === 'not-simulated' || cause.conclusion === 'cannot-be-finished'
  return isStopped ? { ...finding, conclusion: 'cannot-be-finished' } : finding
}

/** A refused field, such as a volume's type, keeps its pod from starting, although no command fails. */
export function concludeFromGaps(gaps: readonly ReachedGap[]): Conclusion {
  if (gaps.some((gap) => gap.kind === 'field' && isObstacle(gap))) return 'cannot-be-finished'
  return gaps.length > 0 ? 'works-with-differences' : 'works'
}

export function reportOf(step: LedgerStep, page: number): Judgment & StepReport {
  const { finding, laterGaps, mayFollowFrom, lacks } = step
  return {
    page,
    verdict: finding.verdict,
    detail: finding.detail,
    gaps: distinctGaps([...finding.gaps, ...laterGaps]),
    mayFollowFrom,
    lacks,
    conclusion: worstConclusion([finding, { conclusion: concludeFromGaps(laterGaps) }]),
  }
}
