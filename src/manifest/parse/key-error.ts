import { isCollection, isPair, isScalar, type Node, type Scalar } from 'yaml'
import { ODD_SPACE, oddSpaceAdvice } from '../../std/odd-spaces'
import { HELM_TEMPLATE } from './syntax-error'

export interface KeyError {
  readonly message: string
  readonly key: Node
}

/** Finds the first bad key of a map: a Helm template expression, or one with an odd space. */
export function findKeyError(items: readonly unknown[]): KeyError | undefined {
  for (const { key } of items.filter(isPair)) {
    // YAML parses `{{ .Values.name }}` as a map whose key is a map.
    if (isCollection(key)) return { message: HELM_TEMPLATE, key }
    if (!isScalar(key)) continue
    const [odd] = ODD_SPACE.exec(String(key.value)) ?? []
    if (odd) return { message: oddSpaceAdvice(odd, 'here'), key }
  }
  return undefined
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
