// Evaluates admission expressions against one request: apiserver's `evaluationActivation`, and its
// `matchconditions.Matcher`.

import { goQuote } from '../../../std/go-text'
import { type AdmissionAttributes, admissionRequestOf } from '../../kinds/admission/attributes'
import type { AdmissionContext } from '../../kinds/admission/context'
import { serializedForm } from '../../kinds/admission/patched-object'
import { aggregateMessages } from '../../machinery/field'
import type { KubeObject } from '../../object'
import { pathAccess, resourceAccess } from '../../rbac/access'
import { serviceAccountUser } from '../../rbac/policy'
import { NAMESPACES } from '../../resources'
import { fromJson } from '../json-values'
import { AUTHORIZER, type Authorize, accessCheck, RESOURCE_CHECK } from '../library/authorization'
import { COST_BUDGET, OUT_OF_BUDGET_MESSAGE } from '../meter'
import { fail, MapValue, type Value } from '../values'
import {
  type CompiledExpression,
  type Compiler,
  compilerOf,
  type ExpressionOwner,
  type UsageName,
} from './environment'

/** The request that expressions see. */
export interface AdmissionInput {
  /** The request as the client sent it. */
  readonly requested: AdmissionAttributes
  /** The request in the API version that the rules select. */
  readonly versioned: AdmissionAttributes
  /** Undefined for a webhook, and for a policy without parameters. */
  readonly params?: KubeObject | undefined
  /** True for match conditions, which have a smaller budget and no `namespaceObject`. */
  readonly isMatching?: true
}

export type CelResult =
  | { readonly value: Value; readonly error?: undefined }
  | { readonly value?: undefined; readonly error: string }

/** The API server's `RuntimeCELCostBudgetMatchConditions`. */
const matchConditionsBudget = 2_500_000

/** Evaluates the expressions of one policy or webhook within one cost budget. */
export class PolicyEvaluator {
  readonly #compiler: Compiler
  readonly #input: AdmissionInput
  readonly #context: AdmissionContext
  readonly #values = new Map<string, Value>()
  #budget: number

  constructor(owner: ExpressionOwner, input: AdmissionInput, context: AdmissionContext) {
    this.#compiler = compilerOf(owner)
    this.#input = input
    this.#context = context
    this.#budget = input.isMatching ? matchConditionsBudget : COST_BUDGET
  }

  get isOutOfBudget(): boolean {
    return this.#budget < 0
  }

  evaluate(source: string, usage: UsageName): CelResult {
    const { program } = this.#compiler.compile(source, usage)
    if (typeof program === 'string') return { error: `compilation error: ${program}` }
    const result = this.#run({ source, program })
    if (this.isOutOfBudget) return { error: OUT_OF_BUDGET_MESSAGE }
    if (result.error === undefined) return result
    return { error: `expression '${source}' resulted in error: ${result.error}` }
  }

  #run({ program }: CompiledExpression): CelResult {
    if (typeof program === 'string') return { error: program }
    if (this.isOutOfBudget) return { error: OUT_OF_BUDGET_MESSAGE }
    const result = program.evaluate((name) => {
      if (!this.#values.has(name)) this.#values.set(name, this.#resolve(name))
      return this.#values.get(name)
    })
    this.#budget -= result.cost
    return result
  }

  #resolve(name: string): Value {
    const { versioned, params } = this.#input
    const { object, oldObject, resource, subresource, namespace } = versioned
    switch (name) {
      case 'object':
        return fromJson(object && serializedForm(versioned, object))
      case 'oldObject':
        return fromJson(oldObject)
      case 'params':
        return fromJson(params)
      case 'request':
        return fromJson(admissionRequestOf(this.#input.requested, this.#input.versioned))
      case 'namespaceObject': {
        const isVisible = resource.namespaced && !this.#input.isMatching
        return fromJson(isVisible ? this.#context.get(NAMESPACES, '', namespace) : null)
      }
      case 'authorizer':
        return accessCheck(AUTHORIZER, this.#authorize, {})
      case 'authorizer.requestResource': {
        const check = { group: resource.group, resource: resource.resource, subresource, namespace }
        return accessCheck(RESOURCE_CHECK, this.#authorize, { ...check, name: versioned.name })
      }
      default:
        return new LazyVariables(this.#compiler, (variable) => this.#run(variable))
    }
  }

  readonly #authorize: Authorize = (verb, { serviceAccount: account, path, ...check }) => {
    const user = account
      ? serviceAccountUser(account.namespace, account.name)
      : this.#input.requested.user
    const access = path ? pathAccess(verb, path) : resourceAccess({ resource: '', ...check, verb })
    return this.#context.authorize(user, access)
  }
}

/** The longest chain of variables that read each other. Each link nests an evaluation. */
const variableDepthMax = 32

/** The `variables` of a policy. Each is evaluated when an expression first reads it. */
class LazyVariables extends MapValue {
  readonly #variables: ReadonlyMap<string, CompiledExpression>
  readonly #run: (variable: CompiledExpression) => CelResult
  readonly #results = new Map<Value, CelResult>()
  #depth = 0

  constructor({ variables }: Compiler, run: (variable: CompiledExpression) => CelResult) {
    super()
    this.#variables = variables
    this.#run = run
  }

  keys(): readonly string[] {
    return [...this.#variables.keys()]
  }

  get(name: Value): Value | undefined {
    const variable = this.#variables.get(name as string)
    if (!variable) return undefined
    if (!this.#results.has(name)) {
      if (this.#depth >= variableDepthMax) fail('variables are nested too deeply')
      this.#depth++
      this.#results.set(name, this.#run(variable))
      this.#depth--
    }
    const { value, error } = this.#results.get(name)!
    if (error === undefined) return value
    return fail(`composited variable ${goQuote(name as string)} fails to evaluate: ${error}`)
  }
}

/**
 * Whether all match conditions of a policy or webhook hold. Returns the errors as a string if some
 * condition fails to evaluate and no other is false.
 */
export function matchConditions(
  owner: ExpressionOwner,
  input: AdmissionInput,
  context: AdmissionContext,
): boolean | string {
  if (!owner.matchConditions?.length) return true
  const evaluator = new PolicyEvaluator(owner, { ...input, isMatching: true }, context)
  const results = owner.matchConditions.map(({ expression }) =>
    evaluator.evaluate(expression, 'matchCondition'),
  )
  if (evaluator.isOutOfBudget) return OUT_OF_BUDGET_MESSAGE
  if (results.some(({ value }) => value === false)) return false
  const errors = results.flatMap(({ error }) => error ?? [])
  return errors.length === 0 || aggregateMessages(errors)
}
