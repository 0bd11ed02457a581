import {
  type Document,
  isAlias,
  isCollection,
  isPair,
  isScalar,
  type Node,
  type Scalar,
  visit,
} from 'yaml'
import { ODD_SPACE, oddSpaceAdvice } from '#engine/std/odd-spaces'
import { HELM_TEMPLATE } from './syntax-error'

interface KeyError {
  readonly message: string
  readonly key: Node
}

/** Finds the first Helm template expression, key with a special space such as U+00A0, or alias without an anchor. */
export function findKeyError(tree: Document.Parsed): KeyError | undefined {
  const anchors = new Set<string | undefined>()
  let found: KeyError | undefined
  visit(tree, {
    Node(position, node) {
      const isKey = position === 'key'
      const [odd] = (isKey && isScalar(node) && ODD_SPACE.exec(String(node.value))) || []
      // YAML parses `{{ .Values.name }}` as a map whose key is a map.
      if (isKey && isCollection(node)) found = { message: HELM_TEMPLATE, key: node }
      else if (odd) found = { message: oddSpaceAdvice(odd, 'here'), key: node }
      else if (isAlias(node) && !anchors.has(node.source))
        found = { message: `unknown anchor '${node.source}' referenced`, key: node }
      anchors.add(node.anchor)
      return found && visit.BREAK
    },
  })
  return found
}

/** Finds the keys of a map that repeat an earlier one. kubectl uses the last value. */
export function findRepeatedKeys(items: readonly unknown[]): readonly Scalar[] {
  const seen = new Set<string>()
  return items.flatMap((item) => {
    if (!isPair(item) || !isScalar(item.key) || typeof item.key.value === 'symbol') return []
    const key = String(item.key.value)
    const isRepeated = seen.has(key) && key !== '<<'
    seen.add(key)
    return isRepeated ? [item.key] : []
  })
}
