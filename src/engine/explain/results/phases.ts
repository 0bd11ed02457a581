// Records what the user's actions wait for, for the timeline's phases and for a result's sentences about time.

import type { Entry } from '../../lab/diagnosis/diagnosis'
import { phaseTones } from '../../lab/diagnosis/phases'
import { problemsOf } from '../../lab/diagnosis/text'
import { type NamedWait, namedWaitMin, type SpentWait } from '../../lab/explanations/result'
import type { Phase } from '../../lab/inspections/history'
import { type Micros, seconds } from '../../sim/time'
import { groupBy } from '../../std/group-by'
import { namesOrCount } from '../captions/narrator'
import type { Facts } from '../diagnosis/facts'
import type { MaybeStatement } from '../statements/statement'
import { type PhaseWait, waitOf } from './waits'

const spansMax = 1000
const phasesMax = 200
const longWaitMin = seconds(10)
/** Two phases with the same label are merged if the gap between them is shorter, as between a Job's pods. */
const pauseMax = seconds(2)
/** A timer counts as having run out this long before its end, because timestamps have whole seconds. */
const expiryTolerance = seconds(1.5)

/** A time range. `rest` is the wait to report for those parts of it in which the diagnosis shows no wait. */
export interface Period {
  readonly from: Micros
  readonly to: Micros
  readonly rest?: NamedWait | undefined
}

/** A stretch of time during which the action waited for one thing. */
interface Span {
  readonly from: Micros
  readonly wait: PhaseWait | undefined
  /** When the wait's timer expires. Undefined if no timer is running. */
  at?: Micros | undefined
  /** How often the wait's timer has expired during this span. */
  expiryCount: number
}

export class ActionPhases {
  /** The latest phases, oldest first. */
  readonly all: Phase[] = []
  /** The phases' waits. Each lasts until the next begins, and is undefined between two phases. */
  readonly #spans: Span[] = []

  /** Ends the open phase at `time`, and begins the next, unless the problems are of the same kind. */
  update(problems: readonly Entry[], facts: Facts, time: Micros): void {
    const { all } = this
    const [next, wait] = phaseOf(problems, facts)
    this.#follow(wait, time)
    const open = all.at(-1)?.to === undefined ? all.at(-1) : undefined
    if (open?.label === next?.label) return
    if (open) all.pop()
    if (open && open.from < time) all.push({ ...open, to: time })
    const last = all.at(-1)
    const resumes = last?.label === next?.label && time < (last?.to ?? 0) + pauseMax
    if (next) all.push({ ...next, from: resumes ? all.pop()!.from : time })
    if (all.length > phasesMax) all.shift()
  }

  #follow(wait: PhaseWait | undefined, time: Micros): void {
    let span = this.#spans.at(-1)
    const isOver = (at: Micros) => at <= time + expiryTolerance
    if (span?.at !== undefined && isOver(span.at)) {
      span.expiryCount++
      span.at = undefined
    }
    if (!span || span.wait?.purpose !== wait?.purpose || span.wait?.setting !== wait?.setting) {
      span = { from: time, wait, expiryCount: 0 }
      if (this.#spans.push(span) > spansMax) this.#spans.shift()
    }
    if (wait?.at !== undefined && !isOver(wait.at)) span.at = wait.at
  }

  /** Adds up a period's waits by purpose and setting. A setting whose timer never expired isn't named. */
  spentIn({ from, to, rest }: Period): readonly SpentWait[] {
    const spans: readonly Span[] = [{ from: 0, wait: undefined, expiryCount: 0 }, ...this.#spans]
    const parts = spans.flatMap(({ from: start, wait = rest, at, expiryCount }, index) => {
      const micros = Math.min(to, spans[index + 1]?.from ?? to) - Math.max(from, start)
      if (!wait || micros <= 0) return []
      const setting = at === undefined || expiryCount > 0 ? wait.setting : undefined
      return { owner: wait.owner, purpose: wait.purpose, setting, micros, expiryCount }
    })
    return [...groupBy(parts, ({ purpose }) => purpose).values()]
      .flatMap((alike) => {
        const totals = [...groupBy(alike, ({ setting }) => setting).values()].map(sumOf)
        // Short waits, such as the moments before and after a timer, are added to the longest wait with their purpose.
        const [longest, ...others] = totals.sort((a, b) => b.micros - a.micros)
        const brief = others.filter(({ micros }) => micros < namedWaitMin)
        const main = { ...longest!, micros: sumOf([longest!, ...brief]).micros }
        return [main, ...others]
      })
      .filter(({ micros }) => micros >= namedWaitMin)
  }
}

const sumOf = (parts: readonly SpentWait[]): SpentWait => ({
  ...(parts[0] as SpentWait),
  micros: parts.reduce((sum, { micros }) => sum + micros, 0),
  expiryCount: parts.reduce((sum, { expiryCount }) => sum + expiryCount, 0),
})

/** Long waits can be in the result line. Short ones, and the settings behind several waits, appear under "More". */
export function waitStatements(spent: readonly SpentWait[]): readonly MaybeStatement[] {
  const totals = [...groupBy(spent, ({ purpose }) => purpose).values()].map((alike) =>
    alike[1] ? { ...sumOf(alike), setting: undefined } : alike[0]!,
  )
  const long = totals.filter(({ micros }) => micros >= longWaitMin)
  const brief = totals.filter((one) => !long.includes(one))
  const isNamed = (wait: SpentWait) =>
    [long, brief].some((all) => all.length === 1 && all[0] === wait)
  const timers = spent.filter((one) => one.setting && !isNamed(one))
  return [
    long[0] && { kind: 'waited', waits: long },
    brief[0] && { kind: 'waitedBriefly', waits: brief, isFurther: long.length > 0 },
    timers[0] && { kind: 'timers', waits: timers },
  ]
}

/** Returns the most serious phase, with its wait. Empty if there is no problem. */
function phaseOf(
  problems: readonly Entry[],
  facts: Facts,
): readonly [Omit<Phase, 'from'>?, PhaseWait?] {
  const waits = problemsOf({ entries: problems }).map((entry) => waitOf(entry, facts))
  for (const [kind, tone] of Object.entries(phaseTones)) {
    const found = waits.filter(({ phase }) => phase === kind)
    if (!found[0]) continue
    const subjects = [...new Set(found.flatMap((one) => one.subjects ?? []))].sort()
    const label = `${kind} ${namesOrCount(subjects, 'node')}`.trim()
    // The timer that ends last holds up the action.
    const timed = found.filter(({ setting }) => setting).sort((a, b) => (b.at ?? 0) - (a.at ?? 0))
    return [{ label, tone, isWait: kind === 'waiting for' }, timed[0] ?? found[0]]
  }
  return []
}
