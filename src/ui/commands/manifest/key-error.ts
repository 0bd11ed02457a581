import { isCollection, isPair, isScalar, type Node } from 'yaml'
import { HELM_TEMPLATE, ODD_SPACE, ODD_SPACE_MESSAGE } from './syntax-error'

export interface KeyError {
  readonly message: string
  readonly key: Node
}

/** Top-level keys of an object. If one repeats, a `---` separator is probably missing. */
const TOP_LEVEL_KEYS = ['apiVersion', 'kind', 'metadata', 'spec']

/**
 * Finds the first bad key of a map: a duplicate, a Helm template expression, or a key with a
 * non-breaking or invisible space.
 */
export function findKeyError(items: readonly unknown[], isTopLevel: boolean): KeyError | undefined {
  const seen = new Set<string>()
  for (const item of items) {
    if (!isPair(item)) continue
    // YAML parses `{{ .Values.name }}` as a map whose key is a map.
    if (isCollection(item.key)) return { message: HELM_TEMPLATE, key: item.key }
    if (!isScalar(item.key) || item.key.value === '<<') continue
    const key = String(item.key.value)
    if (ODD_SPACE.test(key)) return { message: ODD_SPACE_MESSAGE, key: item.key }
    if (seen.has(key)) {
      const message =
        isTopLevel && TOP_LEVEL_KEYS.includes(key)
          ? 'Another object starts here. Separate objects with ---.'
          : `key "${key}" already set in map`
      return { message, key: item.key }
    }
    seen.add(key)
  }
  return undefined
}
