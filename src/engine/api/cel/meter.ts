/** The cost limit of one evaluation: the API server's `PerCallLimit`. */
const COST_LIMIT = 1_000_000

/** The cost budget of one custom resource or policy binding: `RuntimeCELCostBudget`. */
export const COST_BUDGET = 10_000_000

/** How many steps of `chargeSteps` count as one unit of cost. */
const stepsPerUnit = 8

export const COST_LIMIT_MESSAGE = 'operation cancelled: actual cost limit exceeded'
export const OUT_OF_BUDGET_MESSAGE =
  'validation failed due to running out of cost budget, no further validation rules will be run'

/**
 * Ends an evaluation that has exceeded the cost limit. Unlike an `ErrorValue`, nothing absorbs it.
 */
export class CostLimitExceeded extends Error {}

/** Counts the cost of one evaluation: cel-go's `CostTracker`. */
export class CostMeter {
  #cost = 0
  #patterns: Set<string> | undefined

  /** The cost so far. An operation that the limit prevented counts as just over the limit. */
  get cost(): number {
    return Math.min(Math.floor(this.#cost), COST_LIMIT + 1)
  }

  /** The number of steps that `chargeSteps` would still accept. */
  get stepsLeft(): number {
    return (COST_LIMIT - this.#cost) * stepsPerUnit
  }

  charge(cost: number): void {
    this.#cost += cost
    if (this.#cost > COST_LIMIT) throw new CostLimitExceeded(COST_LIMIT_MESSAGE)
  }

  /** Charges for compiling a pattern, unless this evaluation has used the pattern before. */
  chargeCompilation(pattern: string, steps: number): void {
    this.#patterns ??= new Set()
    if (!this.#patterns.has(pattern)) this.chargeSteps(steps)
    this.#patterns.add(pattern)
  }

  /**
   * Charges for work that cel-go's cost model ignores, such as comparing nested lists. The API
   * server bounds that work with a request timeout, which virtual time can't provide.
   */
  chargeSteps(steps: number): void {
    this.charge(steps / stepsPerUnit)
  }
}
