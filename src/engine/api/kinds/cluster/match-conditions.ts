import type { MatchCondition } from '../../generated/admissionregistration-v1'
import { duplicate, type FieldError, type Path, required, tooMany } from '../../machinery/field'
import { checkQualifiedName } from '../checks'

const matchConditionsMax = 64

/** Upstream's `validateMatchConditions`, except that it doesn't compile the expressions. */
export function validateMatchConditions(
  conditions: readonly MatchCondition[] = [],
  path: Path,
  errors: FieldError[],
): void {
  if (conditions.length > matchConditionsMax)
    errors.push(tooMany(path, conditions.length, matchConditionsMax))
  const names = new Set<string>()
  for (const [i, { name, expression }] of conditions.entries()) {
    const at = path.index(i)
    if (!expression?.trim()) errors.push(required(at.child('expression')))
    if (!name) errors.push(required(at.child('name')))
    else checkQualifiedName(name, at.child('name'), errors)
    if (name && names.has(name)) errors.push(duplicate(at.child('name'), name))
    names.add(name)
  }
}
