// Lists a public repository with "Get a tree" of GitHub's REST API, and downloads single files.
// Browsers may not read GitHub's archives (CORS).

import { OpenError } from '#engine/import-export/app/limits'
import type { DownloadResult } from '#engine/lab/host/download'
import { type Bytes, textOf } from '#engine/std/bytes'

export const apiOrigin = 'https://api.github.com'
export const rawOrigin = 'https://raw.githubusercontent.com'
/** The most parts in a branch's name. Trying each takes a request from the rate limit. */
const refPartsMax = 4
/** The most files that are downloaded from one repository. */
export const downloadsMax = 2_000
const parallelDownloads = 6
export const linkMode = '120000'

/** Sends one GET, and never rejects. A host that knows the response's headers passes them on. */
export type GitHubGet = (
  url: string,
  onHeaders: (headers: Headers) => void,
) => Promise<DownloadResult>

export interface Repository {
  readonly url: string
  /** `owner/name`. */
  readonly name: string
  /** The ref, then the folder. A URL doesn't show where a ref with slashes ends. */
  readonly parts: readonly string[]
}

interface Tree {
  readonly sha: string | undefined
  readonly truncated: boolean
  readonly tree: readonly { path: string; mode: string; type: string; sha: string; size?: number }[]
}

export interface RepositoryListing {
  readonly ref: string
  /**
   * The listing's `sha`, which keeps the files consistent if the branch moves. GitHub doesn't document
   * that it is the commit's, and a mirror may have only branches, so `ref` is the fallback.
   */
  readonly commit: string | undefined
  readonly folder: string
  readonly entries: Tree['tree']
}

/** A failure that opening the repository's zip may avoid. */
export class GitHubError extends OpenError {}

const encodePath = (path: string): string => path.replace(/[^/]+/g, encodeURIComponent)

export const zipUrl = (name: string, ref: string): string =>
  `https://github.com/${name}/archive/${encodePath(ref)}.zip`

/** Undefined if it doesn't exist, or is private. */
async function fetchFromGitHub(url: string, get: GitHubGet): Promise<Bytes | undefined> {
  let headers = new Headers()
  const result = await get(url, (received) => {
    headers = received
  })
  if ('reason' in result) throw new GitHubError(result.message)
  const { status, body } = result
  if (status === 200) return body
  if (status === 404 || status === 422) return undefined
  const isLimited = status === 429 || (status === 403 && /rate limit/i.test(body))
  throw new GitHubError(isLimited ? rateLimitText(headers) : `GitHub responded with ${status}.`)
}

function rateLimitText(headers: Headers): string {
  const resetAt = headers.get('x-ratelimit-remaining') === '0' && headers.get('x-ratelimit-reset')
  const waitSeconds = Number(headers.get('retry-after') ?? Number(resetAt) - Date.now() / 1000)
  const when = waitSeconds > 0 ? `in ${Math.ceil(waitSeconds / 60)} min` : 'later'
  return `Your network has reached GitHub's rate limit, which a classroom shares. Retry ${when}, or use the zip.`
}

/** Lists the whole repository, or only the folder if GitHub truncates that. Throws a `GitHubError`. */
export async function listRepository(
  { name, parts }: Omit<Repository, 'url'>,
  get: GitHubGet,
): Promise<RepositoryListing> {
  const list = async (id: string, query = '?recursive=1') => {
    const url = `${apiOrigin}/repos/${name}/git/trees/${encodePath(id)}${query}`
    const body = await fetchFromGitHub(url, get)
    return body === undefined ? undefined : parseTree(body)
  }
  // Git can't have both the branches `a` and `a/b`, so the first match is the only one.
  for (let count = 1; count <= Math.min(parts.length, refPartsMax); count += 1) {
    const [ref, folder] = [parts.slice(0, count).join('/'), parts.slice(count).join('/')]
    const whole = await list(ref)
    if (!whole) continue
    if (!whole.truncated) return { ref, commit: whole.sha, folder, entries: whole.tree }
    let id: string | undefined = ref
    for (const part of parts.slice(count))
      id &&= (await list(id, ''))?.tree.find(({ path }) => path === part)?.sha
    const own = folder === '' ? whole : id ? await list(id) : undefined
    if (own?.truncated)
      throw new GitHubError(
        "GitHub can't list so many files. Use a smaller folder's URL, or the zip.",
      )
    const entries = own?.tree.map((entry) => ({ ...entry, path: `${folder}/${entry.path}` })) ?? []
    return { ref, commit: whole.sha, folder, entries }
  }
  throw new GitHubError(
    `${name} is private, or the repository or branch doesn't exist. Check the URL, or sign in to GitHub for the zip.`,
  )
}

function parseTree(body: Bytes): Tree {
  try {
    const { sha, truncated, tree } = JSON.parse(textOf(body)) as Tree
    return { sha, truncated, tree: [...tree] }
  } catch {
    throw new GitHubError("The response isn't a list of files. A proxy may have replaced it.")
  }
}

/**
 * The files of the latest read that failed, by their URL at a commit. A retry after a rate limit then
 * requests only the rest.
 */
let resumeCache = new Map<string, Bytes>()

/** Downloads the files of a listing, with one request for each distinct content. */
export class RepositoryFiles {
  readonly #name: string
  readonly #ref: string
  readonly #get: GitHubGet
  readonly #entries: ReadonlyMap<string, Tree['tree'][number]>
  readonly #bySha = new Map<string, Promise<Bytes>>()
  readonly #byUrl = new Map<string, Bytes>()
  #commit: string | undefined

  constructor(name: string, { ref, commit, entries }: RepositoryListing, get: GitHubGet) {
    this.#name = name
    this.#ref = ref
    this.#commit = commit
    this.#get = get
    this.#entries = new Map(entries.map((entry) => [entry.path, entry]))
  }

  /** Starts no further request after a failure. Throws a `GitHubError`. */
  async read(
    paths: readonly string[],
    onProgress?: (share: number) => unknown,
  ): Promise<Map<string, Bytes>> {
    const contents = new Map<string, Bytes>()
    const readOne = async (path: string) => {
      const { sha = path, size } = this.#entries.get(path)!
      if (size !== 0 && !this.#bySha.has(sha)) this.#bySha.set(sha, this.#download(path))
      contents.set(path, (await this.#bySha.get(sha)) ?? '')
    }
    for (let done = 0; done < paths.length; done += parallelDownloads) {
      await onProgress?.(done / paths.length)
      const batch = await Promise.allSettled(
        paths.slice(done, done + parallelDownloads).map(readOne),
      )
      const failure = batch.find((result) => result.status === 'rejected')
      if (!failure) continue
      resumeCache = this.#byUrl
      throw failure.reason
    }
    return contents
  }

  async #download(path: string): Promise<Bytes> {
    const commit = this.#commit
    const url = `${rawOrigin}/${this.#name}/${encodePath(`${commit ?? this.#ref}/${path}`)}`
    const body = resumeCache.get(url) ?? (await fetchFromGitHub(url, this.#get))
    if (body !== undefined && commit) this.#byUrl.set(url, body)
    if (body !== undefined) return body
    if (!commit) throw new GitHubError(`GitHub no longer has ${path}.`)
    this.#commit = undefined
    return this.#download(path)
  }
}
