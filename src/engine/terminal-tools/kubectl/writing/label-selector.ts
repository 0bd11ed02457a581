import type { LabelSelector } from '../../../api/generated/meta-v1'
import type { Requirements } from '../../../api/machinery/selectors'
import { goQuote } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'

const operators: { readonly [operator: string]: string } = {
  in: 'In',
  notin: 'NotIn',
  exists: 'Exists',
  '!': 'DoesNotExist',
}

/**
 * Converts parsed requirements such as `app=web,tier in (a,b)` to a `LabelSelector`, like
 * apimachinery's `ParseToLabelSelector`. Throws for operators that a `LabelSelector` can't express,
 * such as `!=`.
 */
export function toLabelSelector(requirements: Requirements): LabelSelector {
  const matchLabels: { [key: string]: string } = {}
  const matchExpressions: { key: string; operator: string; values?: readonly string[] }[] = []
  for (const { key, operator, values } of requirements) {
    if (operator === '=' || operator === '==') {
      matchLabels[key] = values[0] ?? ''
      continue
    }
    const apiOperator = operators[operator]
    if (!apiOperator)
      throw new CliFailure(`${goQuote(operator)} is not a valid label selector operator`)
    matchExpressions.push({ key, operator: apiOperator, ...(values.length > 0 ? { values } : {}) })
  }
  return {
    ...(Object.keys(matchLabels).length > 0 ? { matchLabels } : {}),
    ...(matchExpressions.length > 0 ? { matchExpressions } : {}),
  }
}
