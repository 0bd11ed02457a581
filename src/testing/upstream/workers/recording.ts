// The summary of one play of a scenario, and the differences between two.
import fs from 'node:fs'
import path from 'node:path'
import { diffArrays } from 'diff'
import { parse, stringify } from 'yaml'
import { groupBy } from '#engine/std/group-by'
import type { TimerBounds, WorkerObservation, WorkerScript } from './script'
import { type TimelineLine, timelineOf } from './timeline'

type BySubject = { readonly [subject: string]: readonly string[] }

export interface Recording {
  /** In order. A state in parentheses was brief, so another play may miss it. */
  readonly states: BySubject
  readonly events: BySubject
  /** The reasons and messages in statuses. */
  readonly messages: BySubject
  readonly outputs: BySubject
  /** In seconds. Null if the timer's start or end didn't happen. */
  readonly timers: { readonly [name: string]: number | null }
}

/** A shorter state depends on the speed of the node. */
const lastingSecondsMin = 6

const fileOf = (name: string) => path.join(import.meta.dirname, 'recordings', `${name}.yaml`)

export const readRecording = (name: string): Recording =>
  parse(fs.readFileSync(fileOf(name), 'utf8'))

export function writeRecording(name: string, recording: Recording, source: string): void {
  fs.writeFileSync(fileOf(name), `# ${source}\n${stringify(recording, { lineWidth: 0 })}`)
}

export function summarize(
  name: string,
  script: WorkerScript,
  observations: readonly WorkerObservation[],
): Recording {
  const lines = timelineOf(name, script, observations)
  const distinct = (own: readonly TimelineLine[]) => [...new Set(own.map(({ text }) => text))]
  const bySubject = (kind: TimelineLine['kind'], textsOf = distinct): BySubject => {
    const groups = groupBy(
      lines.filter((line) => line.kind === kind),
      ({ subject }) => subject,
    )
    return Object.fromEntries([...groups].map(([subject, own]) => [subject, textsOf(own)]))
  }
  const timers = Object.entries(script.timers ?? {})
  return {
    states: bySubject('state', statesOf),
    events: bySubject('event'),
    messages: bySubject('message'),
    outputs: bySubject('output'),
    timers: Object.fromEntries(timers.map(([what, timer]) => [what, measure(lines, timer)])),
  }
}

function statesOf(lines: readonly TimelineLine[]): string[] {
  const changes = lines.filter(({ text }, index) => text !== lines[index - 1]?.text)
  return changes.map(({ at, text }, index) =>
    (changes[index + 1]?.at ?? Infinity) - at < lastingSecondsMin ? `(${text})` : text,
  )
}

function measure(lines: readonly TimelineLine[], [from, to]: TimerBounds): number | null {
  const matches = (pattern: RegExp) => (line: TimelineLine) =>
    pattern.test(`${line.subject} ${line.text}`)
  const start = lines.find(matches(from))
  const end = start && lines.slice(lines.indexOf(start) + 1).find(matches(to))
  return start && end ? Math.round(end.at - start.at) : null
}

/** Returns one line for each difference, such as `pod/a: only real event: Normal Killing: …`. */
export function compare(script: WorkerScript, real: Recording, simulated: Recording): string[] {
  const timers = Object.entries(script.timers ?? {}).flatMap(([what, [, , tolerance]]) => {
    const [a, b] = [real.timers[what] ?? NaN, simulated.timers[what] ?? NaN]
    return Math.abs(a - b) <= tolerance ? [] : `timer: ${what}: real ${a} s, simulated ${b} s`
  })
  return [...onlyIn('real', real, simulated), ...onlyIn('simulated', simulated, real), ...timers]
}

function onlyIn(side: string, own: Recording, other: Recording): string[] {
  return (['state', 'event', 'message', 'output'] as const).flatMap((kind) =>
    Object.entries(own[`${kind}s`]).flatMap(([subject, texts]) => {
      const others = other[`${kind}s`][subject] ?? []
      const missing =
        kind === 'state'
          ? missingStates(texts, others)
          : texts.filter((text) => !others.includes(text))
      return missing.map((text) => `${subject}: only ${side} ${kind}: ${text}`)
    }),
  )
}

/** Each lasting state must be among the other's states, in the same order. */
function missingStates(own: readonly string[], other: readonly string[]): string[] {
  const lasting = own.filter((text) => !text.startsWith('('))
  const all = other.map((text) => text.replace(/^\((.*)\)$/, '$1'))
  return diffArrays(lasting, all).flatMap(({ removed, value }) => (removed ? value : []))
}
