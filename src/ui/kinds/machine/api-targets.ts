import type { BalancerTargetState } from '#engine/lab/state'

/** Formats the results of a load balancer's health checks, such as `2 of 3 healthy`. */
export function healthText(targets: readonly BalancerTargetState[]): string {
  const { length } = targets.filter(({ isHealthy }) => isHealthy)
  return length === 0 ? 'none healthy' : `${length} of ${targets.length} healthy`
}
