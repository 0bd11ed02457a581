// Decides which of two fields that must agree is wrong, by counting the fields that agree with each.
// For example, a Deployment's selector has `app: shpo`, while its template and a Service have
// `app: shop`. The selector is the odd one out. The diagnosis and the editor share this rule.

import type { KubeObject } from '../../api/object'
import { closestWord } from '../../std/closest-word'
import { groupBy } from '../../std/group-by'
import { isPlainObject } from '../../std/plain-object'
import { type Agreement, agreementsOf, type LinkedField, wordOf } from './agreements'
import { typeOf } from './object-type'
import { valueAt } from './parts'

export interface OddOneOut {
  readonly field: LinkedField
  readonly value: string
  /** The value of all fields in `others`. */
  readonly expected: string
  /** The fields that agree with each other, but not with `field`. There are at least two. */
  readonly others: readonly LinkedField[]
}

/** Returns the fields of `objects` that differ from several others with which they must agree. */
export function findOddOnesOut(objects: readonly KubeObject[]): readonly OddOneOut[] {
  const groups = groupBy(objects, (one) => `${typeOf(one)} ${one.metadata.namespace ?? ''}`)
  const list = (type: string, namespace: string) => groups.get(`${type} ${namespace}`) ?? []
  const references = objects
    .flatMap((object) => [...agreementsOf(object, list)])
    .flatMap((one) => [one, ...labelKeyAgreements(one)])
    .filter(({ field, isTarget }) => !isTarget && typeof wordOf(field) === 'string')
  const broken = references.filter((one) => !one.choices.some(hasValueOf(one.field)))

  const found = broken.flatMap((reference): OddOneOut | readonly [] => {
    const target = intendedTarget(reference)
    if (!target) return []
    /** Returns the references that could name the target, and have the same value as `field`. */
    const agreeingWith = (field: LinkedField) =>
      references
        .filter((one) => hasValueOf(field)(one.field) && one.choices.some(isField(target)))
        .map((one) => one.field)
    const referring = agreeingWith(reference.field).filter((field) =>
      broken.some((one) => one.field === field),
    )
    const defining = [target, ...agreeingWith(target)]
    if (referring.length === 1 && defining.length > 1)
      return mayBeIntended(reference.field, target) ? [] : oddOneOut(reference.field, defining)
    if (defining.length === 1 && referring.length > 1) return oddOneOut(target, referring)
    return []
  })
  return found.filter((one, at) => found.findIndex(({ field }) => isField(one.field)(field)) === at)
}

/** Each key of a selector must agree with the key of a label that has the same value. */
function labelKeyAgreements({ field, choices, isTarget }: Agreement): readonly Agreement[] {
  const selector = wordOf(field)
  if (isTarget || !isPlainObject(selector)) return []
  return Object.entries(selector).map(([key, value]) => {
    // A label's key can be the intended key only if the selector lacks it, and the labels lack the selector's key.
    const mayBeMeant = ({ object, path }: LinkedField) =>
      path.at(-1) === key ||
      (!Object.hasOwn(selector, path.at(-1)!) && valueAt(object, path.with(-1, key)) === undefined)
    const labels = choices.filter((one) => wordOf(one) === value && mayBeMeant(one))
    return {
      field: { object: field.object, path: [...field.path, key], part: 'key' },
      choices: labels.map((one): LinkedField => ({ ...one, part: 'key' })),
      matches: [],
    }
  })
}

const oddOneOut = (field: LinkedField, others: readonly LinkedField[]): OddOneOut => ({
  field,
  value: String(wordOf(field)),
  expected: String(wordOf(others[0]!)),
  others,
})

/** Whether a reference may be right, although it differs from a target that others agree with. */
function mayBeIntended(field: LinkedField, target: LinkedField): boolean {
  // An expression such as `NotIn` may name labels that no pod has.
  if (field.path.includes('matchExpressions')) return true
  // Unless a mount's name looks like a typo of the volume's name, the user more likely forgot to add another volume.
  const isMount = /^volume(Mounts|Devices)$/.test(`${field.path.at(-3)}`)
  return isMount && closestWord(String(wordOf(field)), [String(wordOf(target))]) === undefined
}

const hasValueOf = (field: LinkedField) => (other: LinkedField) => wordOf(other) === wordOf(field)

const isField = (field: LinkedField) => (other: LinkedField) =>
  other.object === field.object &&
  other.part === field.part &&
  other.path.join('/') === field.path.join('/')

/**
 * Returns the field that a broken reference was meant to name: the one with nearly the same value, or
 * the only possible one in the same object. Undefined if there is none.
 */
function intendedTarget({ field, choices }: Agreement): LinkedField | undefined {
  const named = choices.filter((one) => typeof wordOf(one) === 'string')
  const values = named.map((one) => String(wordOf(one)))
  const closest = closestWord(String(wordOf(field)), values)
  if (closest !== undefined) return named[values.indexOf(closest)]
  const [only, other] = named
  return !other && only?.object === field.object ? only : undefined
}
