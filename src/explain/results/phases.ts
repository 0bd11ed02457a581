// Records what holds up the user's actions, for the timeline's phases and a result's account of time.

import type { Entry } from '../../lab/diagnosis/diagnosis'
import { phaseTones } from '../../lab/diagnosis/phases'
import { problemsOf } from '../../lab/diagnosis/text'
import { type NamedWait, namedWaitMin, type SpentWait } from '../../lab/explanations/result'
import { capitalize, durationText, formatList } from '../../lab/explanations/words'
import type { Phase } from '../../lab/inspections/history'
import { type Micros, seconds } from '../../sim/time'
import { namesOrCount } from '../captions/narrator'
import type { Facts } from '../diagnosis/facts'
import { waitOf } from './waits'

const spansMax = 1000
const phasesMax = 200
/** A phase goes on after a shorter gap, as between a Job's pods. */
const pauseMax = seconds(2)

/** A duration. `rest` is what fills the parts of it in which the diagnosis has no wait. */
export interface Period {
  readonly from: Micros
  readonly to: Micros
  readonly rest?: NamedWait | undefined
}

export class Phases {
  /** The latest phases, oldest first. */
  readonly all: Phase[] = []
  /** The phases' waits. Each lasts until the next begins, and is undefined between two phases. */
  readonly #spans: { readonly from: Micros; readonly wait: NamedWait | undefined }[] = []

  /** Ends the open phase at `time`, and begins the next, unless the problems are of the same kind. */
  update(problems: readonly Entry[], facts: Facts, time: Micros): void {
    const { all } = this
    const [next, wait] = phaseOf(problems, facts)
    const known = this.#spans.at(-1)?.wait
    if (known?.purpose !== wait?.purpose || known?.setting !== wait?.setting)
      this.#spans.push({ from: time, wait })
    if (this.#spans.length > spansMax) this.#spans.shift()
    const open = all.at(-1)?.to === undefined ? all.at(-1) : undefined
    if (open?.label === next?.label) return
    if (open) all.pop()
    if (open && open.from < time) all.push({ ...open, to: time })
    const last = all.at(-1)
    const resumes = last?.label === next?.label && time < (last?.to ?? 0) + pauseMax
    if (next) all.push({ ...next, from: resumes ? all.pop()!.from : time })
    if (all.length > phasesMax) all.shift()
  }

  /** Adds up the waits of a period by their purpose, without the short ones. */
  spentIn({ from, to, rest }: Period): readonly SpentWait[] {
    const totals = new Map<string, SpentWait>()
    const spans = [{ from: 0, wait: undefined }, ...this.#spans]
    spans.forEach(({ from: start, wait = rest }, index) => {
      const micros = Math.min(to, spans[index + 1]?.from ?? to) - Math.max(from, start)
      if (!wait || micros <= 0) return
      const { owner, purpose } = wait
      const { setting = wait.setting, micros: before = 0 } = totals.get(purpose) ?? {}
      totals.set(purpose, { owner, purpose, setting, micros: before + micros })
    })
    return [...totals.values()].filter(({ micros }) => micros >= namedWaitMin)
  }
}

/** Undefined without waits. */
export function spentText(waits: readonly SpentWait[]): string | undefined {
  const [owner, other] = new Set(waits.map((one) => one.owner))
  const parts = waits.map(
    ({ micros, purpose, setting }) =>
      `${durationText(micros)} ${purpose}${setting ? ` (${setting})` : ''}`,
  )
  return owner && `${other ? 'Kubernetes' : capitalize(owner)} waited ${formatList(parts)}.`
}

/** Returns the most serious phase, with its wait. Empty if there is no problem. */
function phaseOf(
  problems: readonly Entry[],
  facts: Facts,
): readonly [Omit<Phase, 'from'>?, NamedWait?] {
  const waits = problemsOf({ entries: problems }).map((entry) => waitOf(entry, facts))
  for (const [kind, tone] of Object.entries(phaseTones)) {
    const found = waits.filter(({ phase }) => phase === kind)
    if (!found[0]) continue
    const subjects = [...new Set(found.flatMap((one) => one.subjects ?? []))].sort()
    const label = `${kind} ${namesOrCount(subjects, 'node')}`.trim()
    return [
      { label, tone, isWait: kind === 'waiting for' },
      found.find(({ setting }) => setting) ?? found[0],
    ]
  }
  return []
}
