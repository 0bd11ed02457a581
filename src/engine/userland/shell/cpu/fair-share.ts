export interface Claim {
  readonly weight: number
  /** The most that the claim can use. */
  readonly demand: number
}

/**
 * Divides a capacity among claims in proportion to their weights, and passes what one can't use on
 * to the others: weighted max-min fairness, which Linux's scheduler approximates. Returns the
 * shares in the order of the claims.
 */
export function divideFairly(capacity: number, claims: readonly Claim[]): number[] {
  const shares = claims.map(() => 0)
  const smallestFirst = claims
    .map(({ weight, demand }, index) => ({ weight, demand, index }))
    .sort((a, b) => a.demand / a.weight - b.demand / b.weight)
  let weights = claims.reduce((sum, { weight }) => sum + weight, 0)
  let left = capacity
  for (const { weight, demand, index } of smallestFirst) {
    const share = Math.min(demand, (left * weight) / weights)
    shares[index] = share
    left -= share
    weights -= weight
  }
  return shares
}
