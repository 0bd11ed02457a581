import { parseGitHubUrl } from '#engine/std/github-url'

/** Where the user is in a workshop. It is stored with the run, and the workshop's files beside the runs. */
export interface WorkshopProgress {
  /** A hash of the workshop's files. */
  readonly id: string
  /** The ids of the versions that the user had before, the oldest first. */
  readonly earlierIds?: readonly string[]
  readonly title: string
  /** The directory of a Killercoda scenario. Undefined for a course in Markdown. */
  readonly scenario?: string | undefined
  /** The URL of the link that opened it, so that the link also works offline. */
  readonly url?: string | undefined
  /** Identifies one start in a new cluster, across runs and versions. Undefined up to version 1.2. */
  readonly startId?: string
  /** The editor's tabs from before the workshop, by `tabVersion`. They are no files until they change. */
  readonly earlierTabs: readonly string[]
  readonly page: number
  readonly scrollTop?: number
  /** Where a new shell starts, from the home directory. If undefined, it is where the last one was. */
  readonly startDirectory?: string | undefined
  /**
   * In virtual time, when the `files` were copied, a page's scripts began, and a changed file was
   * updated or kept (`file PATH`).
   */
  readonly preparedAt: { readonly [part: string]: number }
  /** For each file that a later version changed, the checksums that it has if it is unedited. */
  readonly earlierChecksums?: { readonly [location: string]: readonly string[] } | undefined
  /** For each command that was typed, the id of the run's last line before it. */
  readonly typedAfter?: { readonly [command: string]: number }
  /** The pages whose latest check passed. */
  readonly passed?: readonly number[]
}

/** Equal for the spellings of a URL, and for the pages of one folder on GitHub. */
export function canonicalUrl(url: string): string {
  const { name, view, rest = '' } = parseGitHubUrl(url) ?? {}
  const folder = view === 'blob' && /^(.*)\/.*\.(md|markdown|mdx)$/i.exec(rest)?.[1]
  if (folder) return `github.com/${name}/tree/${folder}`
  return url.replace(/^(https?:\/\/)?(www\.)?|(\.git)?\/?(#.*)?$/g, '')
}

/** Equal for all runs of one workshop, whichever version of its files they have. */
export const workshopIdentity = ({
  url,
  earlierIds,
  id,
  scenario,
}: Pick<WorkshopProgress, 'url' | 'earlierIds' | 'id' | 'scenario'>): string =>
  JSON.stringify([url ? canonicalUrl(url) : (earlierIds?.[0] ?? id), scenario])

/** The progress in a new cluster. A scenario's steps build on each other, so it begins again. */
export const restartedProgress = (progress: WorkshopProgress): WorkshopProgress => ({
  ...progress,
  ...(progress.scenario !== undefined && { page: 0, scrollTop: 0 }),
  preparedAt: {},
  earlierChecksums: undefined,
  typedAfter: {},
  passed: [],
})
