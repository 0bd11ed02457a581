// What `always`, `ever` and `atStart` remember of an expression during a step.
import { fail, type Value } from '../../api/cel/values'

export type CheckResult = { readonly value: Value } | { readonly error: string }

export const historyFunctions = ['always', 'ever', 'atStart'] as const
export type HistoryFunction = (typeof historyFunctions)[number]

interface TrackedExpression {
  /** Whether it reads only API objects, so that it can be evaluated at a past revision of etcd. */
  readonly readsOnlyObjects: boolean
  evaluate(): CheckResult
}

/** The result of one call of a history function, over all samples so far. */
export class CheckHistory {
  readonly name: HistoryFunction
  readonly expression: TrackedExpression
  /** Undefined until the first sample. */
  #result: CheckResult | undefined
  #isFinal = false

  constructor(name: HistoryFunction, expression: TrackedExpression) {
    this.name = name
    this.expression = expression
  }

  /** Evaluates the expression, unless no sample can change the result any more. */
  sample(): CheckResult {
    if (this.#result && this.#isFinal) return this.#result
    const result = this.expression.evaluate()
    const holds = 'value' in result && result.value === true
    this.#isFinal = this.name === 'atStart' || holds === (this.name === 'ever')
    this.#result = this.name === 'atStart' ? result : { value: holds }
    return this.#result
  }

  read(): Value {
    const result = this.#result ?? this.sample()
    return 'error' in result ? fail(result.error) : result.value
  }
}
