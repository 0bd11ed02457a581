import {
  boolean,
  type Check,
  type Checks,
  count,
  listOf,
  optional,
  validateFields,
} from '#engine/lab/commands/checks'
import { isPlainObject } from '#engine/std/plain-object'
import type { CopyRecord } from '../session/runs/copy-record'

const text: Check = (value) => (typeof value === 'string' ? undefined : 'must be a string')
/** Checks an object's fields, and ignores those that a later version added. */
const fields =
  (checks: Checks): Check =>
  (value) =>
    isPlainObject(value)
      ? validateFields('', value, checks, ...Object.keys(value))
      : 'must be an object'

const notes = listOf(fields({ text, subjects: listOf(text) }))
const record = fields({
  source: text,
  report: fields({
    namespaces: listOf(text),
    copied: listOf(fields({ kind: text, count })),
    guessed: notes,
    leftOut: notes,
  }),
  replicas: listOf(
    fields({
      kind: text,
      namespace: text,
      name: text,
      desired: count,
      ready: optional(count),
      readyInCopy: count,
      isSame: boolean,
    }),
  ),
})

const damagedRecord: CopyRecord = {
  source: 'an unknown cluster',
  report: { namespaces: [], copied: [], guessed: [], leftOut: [] },
  replicas: [],
}

/**
 * Parses the report in an untrusted run file. Undefined if the file has none. A malformed report
 * becomes an empty one, so that the run still counts as a copy.
 */
export function parseCopyRecord(value: unknown): CopyRecord | undefined {
  if (value === undefined) return undefined
  return record(value) === undefined ? (value as CopyRecord) : damagedRecord
}
