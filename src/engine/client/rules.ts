// The rules that components record with their decisions. `explain/statements` words them.
import type { StepObject } from '../sim/causes'

/** A limit of a rolling update: as the manifest gives it, and in pods. */
export interface RollingLimit {
  readonly given: string | number | undefined
  readonly count: number
}

type WorkloadRule =
  | {
      readonly kind: 'rollingLimits'
      readonly surge: RollingLimit
      readonly unavailable: RollingLimit
    }
  | { readonly kind: 'recreates' | 'highestFirst' | 'inOrder' }
  | { readonly kind: 'jobPace'; readonly completions: number; readonly parallelism: number }
  | { readonly kind: 'historyLimit'; readonly field: string; readonly limit: number }
  | { readonly kind: 'jobExpired'; readonly seconds: number }

/** The scheduler's plugins that leave out nodes because of a pod's own constraints. */
export const constraintPlugins = [
  'NodeAffinity',
  'InterPodAffinity',
  'PodTopologySpread',
  'NodePorts',
] as const

export type DecisionRule =
  | (WorkloadRule & { readonly workload: StepObject })
  | { readonly kind: 'constraint'; readonly plugin: (typeof constraintPlugins)[number] }

/** The figures of a kind of rule. */
export type RuleOf<Kind extends DecisionRule['kind']> = DecisionRule & { readonly kind: Kind }
