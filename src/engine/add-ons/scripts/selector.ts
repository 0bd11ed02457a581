import {
  formatRequirements,
  parseLabelSelector,
  type Requirements,
  selectorRequirements,
} from '../../api/machinery/selectors'
import { CallError, fieldsOf, requireFields, requireString } from './values'

const selectorLengthMax = 16_384

/** Parses text as for `kubectl -l`, an object of labels, or a workload's `spec.selector`. */
export function parseSelector(selector: unknown): Requirements {
  const text =
    typeof selector === 'string' ? selector : formatRequirements(requirementsOf(selector))
  if (text.length > selectorLengthMax) {
    throw new CallError(`labelSelector is longer than ${selectorLengthMax} characters`)
  }
  const parsed = parseLabelSelector(text)
  if (!parsed.ok) throw new CallError(parsed.error)
  return parsed.selector
}

function requirementsOf(selector: unknown): Requirements {
  const { matchLabels, matchExpressions, ...plain } = requireFields(selector, 'labelSelector')
  const labels = Object.entries({ ...plain, ...requireFields(matchLabels ?? {}, 'matchLabels') })
  const expressions = [matchExpressions ?? []].flat().map(fieldsOf)
  const requirements = selectorRequirements({
    matchLabels: Object.fromEntries(labels.map(([key, value]) => [key, labelValue(value)])),
    matchExpressions: expressions.map(({ key, operator, values }) => ({
      key: requireString(key, 'a key in matchExpressions'),
      operator: requireString(operator, 'an operator in matchExpressions'),
      values: [values ?? []].flat().map(labelValue),
    })),
  })
  if (requirements) return requirements
  throw new CallError('an operator in matchExpressions must be In, NotIn, Exists or DoesNotExist')
}

const labelValue = (value: unknown): string =>
  value === '' ? value : requireString(value, 'a value in labelSelector')
