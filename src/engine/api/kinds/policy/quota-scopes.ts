// Validates the scopes of a ResourceQuota: `validateResourceQuotaScopes` and `validateScopeSelector`.
import type { ResourceQuotaSpec, ScopedResourceSelectorRequirement } from '../../generated/core-v1'
import { type FieldError, invalid, Path, required } from '../../machinery/field'
import { internalForm } from '../internal-form'

const podResources = /^(pods|((requests|limits)\.)?(cpu|memory))$/

/** The standard resources that each scope can limit. */
const scopeResources = new Map([
  ['Terminating', podResources],
  ['NotTerminating', podResources],
  ['BestEffort', /^pods$/],
  ['NotBestEffort', podResources],
  ['CrossNamespacePodAffinity', podResources],
  ['PriorityClass', podResources],
  ['VolumeAttributesClass', /^(persistentvolumeclaims|requests\.storage)$/],
])

const SELECTOR = Path.of('spec', 'scopeSelector', 'matchExpressions')

export function checkQuotaScopes(spec: ResourceQuotaSpec, errors: FieldError[]): void {
  const { scopes, scopeSelector, hard = {} } = spec
  const standard = Object.keys(hard).filter((name) => !name.includes('/'))
  const misfits = (scope: string) =>
    standard.filter((name) => scopeResources.get(scope)?.test(name) === false)
  const reject = (path: Path, value: unknown, detail: string) =>
    errors.push(invalid(path, value, detail))

  const path = Path.of('spec', 'scopes')
  for (const scope of scopes ?? []) {
    if (!scopeResources.has(scope)) reject(path, scopes, 'unsupported scope')
    for (const _ of misfits(scope)) reject(path, scopes, 'unsupported scope applied to resource')
  }
  if (hasConflict(scopes ?? [])) reject(path, scopes, 'conflicting scopes')

  const expressions = scopeSelector?.matchExpressions ?? []
  for (const expression of expressions) {
    const { scopeName } = expression
    if (!scopeResources.has(scopeName))
      reject(SELECTOR.child('scopeName'), scopeName, 'unsupported scope')
    for (const _ of misfits(scopeName)) {
      reject(
        SELECTOR,
        internalForm('ScopeSelector', scopeSelector),
        'unsupported scope applied to resource',
      )
    }
    checkOperator(expression, errors)
  }
  if (hasConflict(expressions.map(({ scopeName }) => scopeName))) {
    reject(SELECTOR, scopes ?? null, 'conflicting scopes')
  }
}

const hasConflict = (scopes: readonly string[]) =>
  scopes.some((scope) => scopes.includes(`Not${scope}`))

function checkOperator(
  { scopeName, operator, values = [] }: ScopedResourceSelectorRequirement,
  errors: FieldError[],
): void {
  if (scopeResources.has(scopeName) && !scopeName.endsWith('Class') && operator !== 'Exists') {
    const detail =
      "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"
    errors.push(invalid(SELECTOR.child('operator'), operator, detail))
  }
  if (operator === 'In' || operator === 'NotIn') {
    const detail =
      "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
    if (values.length === 0) errors.push(required(SELECTOR.child('values'), detail))
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    const detail =
      "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
    if (values.length > 0) errors.push(invalid(SELECTOR.child('values'), values, detail))
  } else errors.push(invalid(SELECTOR.child('operator'), operator, 'not a valid selector operator'))
}
