// Builds and compares verdicts.

import type { TimerSetting } from '../../api/deadline'
import type { KubeObject } from '../../api/object'
import type { Cause } from '../../lab/diagnosis/causes'
import type { Entry, FieldPath, Source, Verdict, WaitType } from '../../lab/diagnosis/diagnosis'
import type { StepObject } from '../../sim/causes'
import type { Micros } from '../../sim/time'

export const ok: Verdict = { state: 'ok' }

/** The verdict of something that still does its job. */
export const remark = (cause: Cause, source?: Source): Verdict => ({
  state: 'ok',
  cause,
  ...(source && { source }),
})

export function waiting(
  cause: Cause,
  type: WaitType,
  until?: Micros,
  timer?: TimerSetting,
): Verdict {
  const wait = { type, ...(until !== undefined && { until }), ...(timer && { timer }) }
  return { state: 'waiting', cause, wait }
}

export function stuck(cause: Cause, source?: Source, message?: string): Verdict {
  return { state: 'stuck', cause, ...(source && { source }), ...(message && { message }) }
}

/** Returns the verdict of the entry `id` as that of an entry which depends on it. Undefined for `ok`. */
export function inherit(verdict: Verdict | undefined, id: string): Verdict | undefined {
  if (!verdict || verdict.state === 'ok') return undefined
  const { counts: _, ...inherited }: Verdict & Pick<Entry, 'counts'> = verdict
  return { ...inherited, via: id }
}

const severities = { ok: 0, unknown: 1, waiting: 2, stuck: 3 }

/** Ranks a verdict by its state. Within a state, a known source ranks higher, and then a known deadline. */
const weightOf = ({ state, source, wait }: Verdict) =>
  4 * severities[state] + (source ? 2 : 0) + (wait?.until === undefined ? 0 : 1)

/** Returns the most serious verdict, or among equals the one whose wait ends first. Undefined if all are `ok`. */
export function worst(verdicts: Iterable<Verdict | undefined | false>): Verdict | undefined {
  let found: Verdict | undefined
  for (const verdict of verdicts) {
    if (!verdict || verdict.state === 'ok') continue
    const difference = found ? weightOf(verdict) - weightOf(found) : 1
    const isEarlier = (verdict.wait?.until ?? 0) < (found?.wait?.until ?? 0)
    if (difference > 0 || (difference === 0 && isEarlier)) found = verdict
  }
  return found
}

export const machineSource = (machine: string): Source => ({ type: 'machine', machine })

export function nameOf({ kind = '', metadata }: KubeObject): StepObject {
  return { kind, namespace: metadata.namespace ?? '', name: metadata.name }
}

function existingPart(object: KubeObject, path: FieldPath): FieldPath {
  let value: unknown = object
  const missing = path.findIndex((key) => {
    value = (value as { readonly [key: string]: unknown } | undefined)?.[key]
    return value === undefined || value === null
  })
  return missing < 0 ? path : path.slice(0, missing)
}

/** Blames the first of `fields` that the object has. If it has none, blames the first's nearest existing parent. */
export function fieldSource(object: KubeObject, ...fields: readonly FieldPath[]): Source {
  const existing = fields.find((field) => existingPart(object, field) === field)
  const field = existing ?? existingPart(object, fields[0] ?? [])
  return { type: 'object', object: nameOf(object), field }
}
