// Types and message formatting shared by the Pod Security checks.
import type { Container, Pod } from '../../../../generated/core-v1'

/**
 * A failed Pod Security check, like upstream's `CheckResult`. The reason is a short label such as
 * `hostPort`; the detail names the offending containers and values.
 */
export interface SecurityViolation {
  readonly reason: string
  readonly detail: string
}

/** The metadata and spec of a pod or pod template. */
export type PodParts = Pick<Pod, 'metadata' | 'spec'>

export interface SecurityRule {
  readonly name: string
  /** The first Kubernetes minor version whose Pod Security Standards include this rule. */
  readonly since: number
  /**
   * Returns undefined if the pod passes. `minor` is the policy version that the namespace selects.
   */
  readonly check: (pod: PodParts, minor: number) => SecurityViolation | undefined
}

export const namesOf = (containers: readonly Container[]) => containers.map(({ name }) => name)

/** Formats a noun with quoted names: `container "a"` or `containers "a", "b"`. */
export const formatNames = (noun: string, names: readonly string[]) =>
  `${pluralize(noun, names.length)} ${joinQuoted(names)}`

export const pluralize = (noun: string, count: number) => (count === 1 ? noun : `${noun}s`)

export const joinQuoted = (values: readonly string[]) => `"${values.join('", "')}"`

export const sortedUnique = (values: Iterable<string | number | undefined>): readonly string[] =>
  [...new Set([...values].map(String))].sort()

/** Formats the parts of a pod that set a forbidden value, such as `pod and containers "a", "b"`. */
export function formatSetters(isSetOnPod: boolean, containers: readonly Container[]): string {
  const named = containers.length > 0 ? [formatNames('container', namesOf(containers))] : []
  return [...(isSetOnPod ? ['pod'] : []), ...named].join(' and ')
}
