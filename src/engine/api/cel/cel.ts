// CEL for admission policies, match conditions, device selectors and the rules of CRDs. Other code
// imports only the `Cel` type, and gets the value from `celModule`.

import { compileErrors } from './admission/compile-errors'
import { matchConditions } from './admission/evaluator'
import { mutateWithPolicies } from './admission/mutating'
import { typeCheckPolicy } from './admission/type-checking'
import { validateWithPolicies } from './admission/validating'
import { deviceSelectorErrors } from './device-selector'
import { evaluateRules } from './rules/object-rules'
import { validateSchemaRules } from './rules/schema-rules'

export const cel = {
  compileErrors,
  deviceSelectorErrors,
  matchConditions,
  mutateWithPolicies,
  validateWithPolicies,
  typeCheckPolicy,
  evaluateRules,
  validateSchemaRules,
}

export type Cel = typeof cel
