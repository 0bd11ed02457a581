/**
 * apimachinery's `intstr.IntOrString`, used for ports and percentages. The generated API types
 * write it as `number | string`.
 */
export type IntOrString = number | string

const PERCENT = /^[0-9]+%$/

/** Whether a value is a percentage, such as `25%`. */
export function isPercent(value: IntOrString): boolean {
  return typeof value === 'string' && PERCENT.test(value)
}

/**
 * Resolves a number, or a percentage of `total`, as `GetScaledValueFromIntOrPercent` does.
 * Undefined for a string that is not a percentage, where Go returns an error.
 */
export function scaledValue(
  value: IntOrString,
  total: number,
  round: 'up' | 'down',
): number | undefined {
  if (typeof value === 'number') return value
  if (!PERCENT.test(value)) return undefined
  const exact = (Number(value.slice(0, -1)) * total) / 100
  return round === 'up' ? Math.ceil(exact) : Math.floor(exact)
}
