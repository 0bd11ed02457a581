/** Where the user is in a workshop. It is stored with the run, and the workshop's files beside the runs. */
export interface WorkshopProgress {
  /** A hash of the workshop's files. */
  readonly id: string
  /** The `id` of the first version that the user opened. Undefined until the files change. */
  readonly firstId?: string | undefined
  readonly title: string
  /** The directory of a Killercoda scenario. Undefined for a course in Markdown. */
  readonly scenario?: string | undefined
  /** The URL of the link that opened it, so that the link also works offline. */
  readonly url?: string | undefined
  /** The editor's tabs from before the workshop, by `tabVersion`. They are no files until they change. */
  readonly earlierTabs: readonly string[]
  readonly page: number
  readonly scrollTop?: number
  /** The virtual time at which the `files` were copied, and at which each page's scripts began. */
  readonly preparedAt: { readonly [part: string]: number }
  /** For each command that was typed, the id of the run's last line before it. */
  readonly typedAfter?: { readonly [command: string]: number }
  /** The pages whose latest check passed. */
  readonly passed?: readonly number[]
}

/** Equal for all runs of one workshop, whichever version of its files they have. */
export const workshopIdentity = ({
  url,
  firstId,
  id,
  scenario,
}: Pick<WorkshopProgress, 'url' | 'firstId' | 'id' | 'scenario'>): string =>
  JSON.stringify([url ?? firstId ?? id, scenario])

/** The progress in a new cluster. A scenario's steps build on each other, so it begins again. */
export const restartedProgress = (progress: WorkshopProgress): WorkshopProgress => ({
  ...progress,
  ...(progress.scenario !== undefined && { page: 0, scrollTop: 0 }),
  preparedAt: {},
  typedAfter: {},
  passed: [],
})
