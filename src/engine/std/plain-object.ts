/** A JSON object whose fields have not been validated. */
export type Fields = { readonly [field: string]: unknown }

/** Whether a parsed value is an object, as opposed to a list, a scalar or null. */
export function isPlainObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Returns a field. Undefined if it is absent or only inherited, or if `value` isn't an object. */
export function fieldOf(value: unknown, name: string): unknown {
  return isPlainObject(value) && Object.hasOwn(value, name) ? value[name] : undefined
}

export function omitUndefined(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))
}

/** Returns a copy of `parent` with a value at a path. Missing objects on the path are added. */
export function withField(
  parent: unknown,
  [step, ...rest]: readonly (string | number)[],
  value: unknown,
): unknown {
  if (step === undefined) return value
  if (Array.isArray(parent))
    return parent.toSpliced(+step, 1, withField(parent[+step], rest, value))
  return { ...(parent as object), [step]: withField(fieldOf(parent, `${step}`), rest, value) }
}

/** Takes one step of a path through parsed data. Undefined if there is no such field or item. */
export function childAt(value: unknown, step: string | number): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, step)) return undefined
  return (value as Fields)[step]
}
