// CEL for admission policies and match conditions. It is part of the engine's lazily loaded bundle,
// so the API server imports only the `Cel` type, and receives the value from `cluster/extras.ts`.

import { compileErrors } from './admission/compile-errors'
import { matchConditions } from './admission/evaluator'
import { mutateWithPolicies } from './admission/mutating'
import { typeCheckPolicy } from './admission/type-checking'
import { validateWithPolicies } from './admission/validating'
import { deviceSelectorErrors } from './device-selector'

export const cel = {
  compileErrors,
  deviceSelectorErrors,
  matchConditions,
  mutateWithPolicies,
  validateWithPolicies,
  typeCheckPolicy,
}

export type Cel = typeof cel
