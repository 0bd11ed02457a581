import { distinctName, type NameIndex } from '../../lab/explanations/distinct-names'
import { isPlainObject } from '../../std/plain-object'
import type { StatementSubject } from './kind'

const isSubject = (value: object): value is StatementSubject =>
  'kind' in value && 'namespace' in value && 'name' in value

/** Returns a copy of a statement's data in which ambiguous names include their namespace. Use it only for text. */
export function withDistinctSubjects<T>(data: T, index: NameIndex): T {
  if (Array.isArray(data)) return data.map((one) => withDistinctSubjects(one, index)) as T
  if (!isPlainObject(data)) return data
  if (isSubject(data)) return { ...data, name: distinctName(data, index) }
  const fields = Object.entries(data).map(([key, one]) => [key, withDistinctSubjects(one, index)])
  return Object.fromEntries(fields)
}
