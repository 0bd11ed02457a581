// Protects the values of a real cluster's Secrets, which the page receives as `redactedValue`.
import type { Secret } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { redactedValue } from '#engine/lab/host/attachment'
import { formatList } from '../../base/words'

/** The diff's stand-in for a value that the user wrote. */
const writtenValue = '<your value>'

export function isSecret(object: object | undefined): object is Secret {
  const { apiVersion, kind } = (object ?? {}) as Partial<KubeObject>
  return apiVersion === 'v1' && kind === 'Secret'
}

type Values = { readonly [key: string]: unknown } | undefined

const valuesOf = ({ data, stringData }: Secret): NonNullable<Values> => ({ ...data, ...stringData })

/** Returns why a Secret of a manifest can't be applied as it is written. Undefined if it can. */
export function placeholderProblem(written: Secret): string | undefined {
  if (!JSON.stringify(written).includes(redactedValue)) return undefined
  return `Secret ${written.metadata?.name} still contains ${redactedValue}, which would replace its hidden values. Give each key a new value, or use Edit in the YAML tab of Details.`
}

/**
 * Returns the problem that a write omits keys of the live Secret. Undefined if it omits none.
 * `kubectl apply` deletes omitted keys that it applied before, and the page can't see which those are.
 */
export function omittedKeysProblem(written: Secret, live: Secret): string | undefined {
  const values = valuesOf(written)
  const omitted = Object.keys(live.data ?? {}).filter((key) => typeof values[key] !== 'string')
  if (omitted.length === 0) return undefined
  const { name } = live.metadata
  return `Secret ${name} could lose its hidden ${omitted.length === 1 ? 'value' : 'values'} for ${formatList(omitted)}. Keep every key. To remove one, use kubectl edit.`
}

/**
 * Marks the values that the user wrote in the result of a dry run. Both sides of the diff would
 * otherwise have the placeholder, as if nothing changed.
 */
export function withWrittenValues(result: Secret, written: Secret): Secret {
  const mark = (values: Values, given: Values) =>
    values &&
    Object.fromEntries(
      Object.entries(values).map(([key, value]) => {
        const isWritten = given?.[key] !== undefined && given[key] !== redactedValue
        return [key, isWritten && value === redactedValue ? writtenValue : String(value)]
      }),
    )
  const annotations = mark(result.metadata.annotations, written.metadata?.annotations)
  const data = mark(result.data, valuesOf(written))
  return { ...result, metadata: { ...result.metadata, annotations }, data }
}
