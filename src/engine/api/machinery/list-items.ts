/** The items of a List, which kubectl sends one by one. Undefined for any other value. */
export function listItems(value: unknown): readonly unknown[] | undefined {
  const { kind, items } = (value ?? {}) as { kind?: unknown; items?: unknown }
  return String(kind).endsWith('List') && Array.isArray(items) ? items : undefined
}
