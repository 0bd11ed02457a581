import type { SchedulerPlugin } from './framework'
import { defaultPlugins } from './plugins'

/** The plugins for the pods of one `schedulerName`: upstream's `framework.Framework`. */
export interface Profile {
  readonly name: string
  readonly filters: readonly SchedulerPlugin[]
  readonly scorers: readonly SchedulerPlugin[]
  /** The names of the enabled plugins that the scheduler calls directly. */
  readonly preEnqueue: readonly string[]
  readonly postFilter: readonly string[]
  /** Zero selects a percentage that depends on the cluster's size. */
  readonly percentageOfNodesToScore: number
}

export const defaultProfile: Profile = {
  name: 'default-scheduler',
  filters: defaultPlugins,
  scorers: defaultPlugins,
  preEnqueue: ['SchedulingGates', 'DynamicResources'],
  postFilter: ['DynamicResources', 'DefaultPreemption'],
  percentageOfNodesToScore: 0,
}
