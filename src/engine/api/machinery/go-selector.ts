import { compareText } from '../../std/go-text'
import type { LabelSelector } from '../generated/meta-v1'

/** Formats a label selector as the generated `String` method of `metav1.LabelSelector` does. */
export function formatSelectorAsGo({ matchLabels, matchExpressions }: LabelSelector): string {
  const labels = Object.entries(matchLabels ?? {})
    .sort((a, b) => compareText(a[0], b[0]))
    .map(([key, value]) => `${key}: ${value},`)
  const requirements = (matchExpressions ?? []).map(
    ({ key, operator, values }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${(values ?? []).join(' ')}],},`,
  )
  const expressions = `[]LabelSelectorRequirement{${requirements.join('')}}`
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:${expressions},}`
}
