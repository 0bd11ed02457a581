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
