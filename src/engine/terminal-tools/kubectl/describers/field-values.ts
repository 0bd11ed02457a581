import type { Container, Pod, ResourceFieldSelector } from '../../../api/generated/core-v1'
import { mustQuantity, quantityMilliValue, quantityValue } from '../../../api/machinery/quantity'
import { compareText, goQuote } from '../../../std/go-text'

/** Resolves a downward API `fieldRef` against a pod, like kubectl's `ExtractFieldPathAsString`. */
export function fieldValue(pod: Pod, path: string): string {
  const [, map, key] = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path) ?? []
  if (map && key) return pod.metadata[map as 'labels' | 'annotations']?.[key] ?? ''
  if (path === 'status.podIPs') {
    return (pod.status.podIPs ?? []).map(({ ip }) => ip).join(',')
  }
  let value: unknown = pod
  for (const part of path.split('.')) value = (value as Record<string, unknown> | undefined)?.[part]
  if (value === undefined || value === null) return ''
  if (typeof value !== 'object') return String(value)
  const pairs = Object.entries(value).sort(([a], [b]) => compareText(a, b))
  return pairs.map(([name, text]) => `${name}=${goQuote(String(text))}`).join('\n')
}

/**
 * Resolves a `resourceFieldRef`, in units of its divisor. An unset limit resolves to `node
 * allocatable`, and an unset request to `0`. kubectl's `ExtractContainerResourceValue`.
 */
export function resourceValue(
  { resources }: Container,
  { resource, divisor }: ResourceFieldSelector,
): string {
  const [kind = '', name = ''] = resource.split('.')
  const amount = resources?.[kind as 'limits' | 'requests']?.[name]
  if (amount === undefined) return kind === 'limits' ? 'node allocatable' : '0'
  const unit = mustQuantity(divisor && String(divisor) !== '0' ? divisor : '1')
  const quantity = mustQuantity(amount)
  if (name === 'cpu') {
    return String(Math.ceil(quantityMilliValue(quantity) / quantityMilliValue(unit)))
  }
  return String(Math.ceil(quantityValue(quantity) / quantityValue(unit)))
}
