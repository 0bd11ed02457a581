// The steps that a check has played, with their causes and the gaps that they led to later.
import { distinctGaps } from '#engine/lab/inspections/gaps'
import type { GapEntry } from '#engine/sim/gap-record'
import { type EarlierStep, findCause } from './evidence'
import { isObstacle, type ReachedGap, type WorkshopFinding } from './judge'
import { type CheckedStep, type Conclusion, type Judgment, worstConclusion } from './report'

export interface LedgerStep extends EarlierStep {
  readonly mayFollowFrom?: string
  /** What it reached after it had ended, as in the pods that it created. */
  readonly laterGaps: ReachedGap[]
}

export class Ledger {
  readonly #steps: LedgerStep[] = []
  readonly #byAction = new Map<number, LedgerStep>()

  /** The first step that the check couldn't do, among those that a failure may follow from. */
  #undone: string | undefined

  /** Forgets what the check couldn't do on earlier pages, except for the step at `unsolved`. */
  beginPage(unsolved: string | undefined): void {
    this.#undone = unsolved
  }

  /** Notes a place at which the student changes something, and the check doesn't. */
  noteUndone(place: string): void {
    this.#undone ??= place
  }

  /** Adds a step. If it failed for want of an earlier one, its finding follows from that step's. */
  add(step: EarlierStep): LedgerStep {
    const added: LedgerStep = { ...step, ...this.#explain(step), laterGaps: [] }
    const { finding } = added
    this.#steps.push(added)
    if (finding.action !== undefined) this.#byAction.set(finding.action, added)
    return added
  }

  #explain({ text, finding }: EarlierStep): Partial<LedgerStep> {
    const { verdict, conclusion, errorOutput } = finding
    if (errorOutput === undefined || conclusion !== 'look-at-it') return {}
    if (verdict !== 'failed' && verdict !== 'needs-input') return {}
    const cause = findCause(text, errorOutput, this.#steps)
    if (cause)
      return {
        mayFollowFrom: cause.step.place,
        lacks: cause.lacks,
        finding: follow(finding, cause.step.finding),
      }
    return verdict === 'failed' && this.#undone
      ? { mayFollowFrom: this.#undone, finding: { ...finding, verdict: 'not-tried' } }
      : {}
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

  /** The images that have run as stand-ins. */
  get standIns(): readonly string[] {
    const gaps = this.#steps.flatMap(({ finding, laterGaps }) => [...finding.gaps, ...laterGaps])
    return [...new Set(gaps.filter(({ kind }) => kind === 'image').map(({ name }) => name))]
  }

  /** Call this after switching to a new cluster, whose action numbers start again at 1. */
  forgetActions(): void {
    this.#byAction.clear()
  }
}

function follow(finding: WorkshopFinding, cause: WorkshopFinding): WorkshopFinding {
  const isRefused = cause.verdict === 'not-simulated' && cause.gaps.some(isObstacle)
  if (isRefused || cause.conclusion === 'cannot-be-finished')
    return { ...finding, conclusion: 'cannot-be-finished' }
  return cause.verdict === 'needs-input' ? { ...finding, verdict: 'needs-input' } : finding
}

/** A refused field, such as a volume's type, keeps its pod from starting, although no command fails. */
export function concludeFromGaps(gaps: readonly ReachedGap[]): Conclusion {
  if (gaps.some((gap) => gap.kind === 'field' && isObstacle(gap))) return 'look-at-it'
  return gaps.length > 0 ? 'works-with-differences' : 'works'
}

export function reportOf(step: LedgerStep, page: number): Judgment & CheckedStep {
  const { finding, laterGaps, mayFollowFrom, lacks } = step
  // A command in the background is refused after its line has ended.
  const refusal =
    finding.verdict === 'ok' &&
    laterGaps.find((gap) => isObstacle(gap) && gap.kind === 'program' && !gap.pod)
  return {
    page,
    verdict: refusal ? 'not-simulated' : finding.verdict,
    detail: refusal ? refusal.notice : finding.detail,
    gaps: distinctGaps([...finding.gaps, ...laterGaps]),
    mayFollowFrom,
    lacks,
    conclusion: worstConclusion([
      finding,
      { conclusion: refusal ? 'look-at-it' : concludeFromGaps(laterGaps) },
    ]),
  }
}
