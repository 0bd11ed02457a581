import { toJson } from '../../api/cel/json-values'
import { CostLimitExceeded, CostMeter } from '../../api/cel/meter'
import { ErrorValue, Optional, type Value } from '../../api/cel/values'

/** Formats a value as JSON, but a string without quotes, as `jq -r` does. */
export function formatValue(value: Value): string | { readonly error: string } {
  try {
    const json = toJson(value instanceof Optional ? (value.value ?? null) : value, new CostMeter())
    return typeof json === 'string' ? json : JSON.stringify(json, null, 2)
  } catch (error) {
    if (error instanceof ErrorValue || error instanceof CostLimitExceeded) {
      return { error: error.message }
    }
    throw error
  }
}
