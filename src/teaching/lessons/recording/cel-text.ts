// Writes the CEL that compares a field with a recorded value.
import { meaningType } from '#engine/lab/lesson-checks/meaning'
import { isPlainObject, omitUndefined } from '#engine/std/plain-object'

/** A backtick would end the check in the lesson's Markdown. */
export const celString = (text: string): string =>
  `'${JSON.stringify(text).slice(1, -1).replaceAll("'", "\\'").replaceAll('`', '\\x60')}'`

export function celLiteral(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(celLiteral).join(', ')}]`
  if (isPlainObject(value)) {
    const entries = Object.entries(omitUndefined(value))
    return `{${entries.map((entry) => entry.map(celLiteral).join(': ')).join(', ')}}`
  }
  return typeof value === 'string' ? celString(value) : String(value)
}

export const select = (field: string): string =>
  /^(?!(in|true|false|null)$)[a-zA-Z]\w*$/.test(field) ? `.${field}` : `[${celString(field)}]`

/** The lists whose items the learner may name freely. */
export const freelyNamed = /^((initC|c)ontainers|ports|volumes|volumeMounts)$/
/** The objects whose meaning changes with any further field. */
const closedObject = /^\w*[sS]elector$/

/** A check that `expression`, the value at `path`, includes `value`. Lists may have any order. */
export function celMatch(expression: string, value: unknown, path: readonly string[]): string {
  const [field = '', parent = ''] = path.toReversed()
  const type = field === 'exec' ? 'command' : meaningType(value, field, parent)
  if (type) return `meaning('${type}', ${expression}) == meaning('${type}', ${celLiteral(value)})`
  if (Array.isArray(value) && field !== 'command' && field !== 'args') {
    const items = value.map((item) => `${expression}.exists(x, ${celMatch('x', item, path)})`)
    // Admission adds tolerations to a pod.
    if (field === 'tolerations') return items.join(' && ')
    return [`${expression}.size() == ${value.length}`, ...items].join(' && ')
  }
  if (typeof value === 'string' && value.includes('\n'))
    return `${expression}.findAll(r'\\S+').join(' ') == ${celString(value.trim().replace(/\s+/g, ' '))}`
  if (!isPlainObject(value)) return `${expression} == ${celLiteral(value)}`
  const tests = Object.entries(value)
    .filter(([key, inner]) => inner !== undefined && !(key === 'name' && freelyNamed.test(field)))
    .filter(([key, inner]) => !(key === 'operator' && inner === 'Equal'))
    .map(([key, inner]) => celMatch(expression + select(key), inner, [field, key]))
  if (closedObject.test(field)) tests.push(`${expression}.size() == ${tests.length}`)
  return tests.join(' && ') || `${expression} != null`
}
