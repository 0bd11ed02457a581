/**
 * Recursively freezes plain data, so that code that mutates it throws. Stops at objects that are
 * already frozen, so shared structure is visited only once.
 */
export function deepFreeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return
  if (ArrayBuffer.isView(value)) return
  Object.freeze(value)
  for (const part of Object.values(value)) deepFreeze(part)
}
