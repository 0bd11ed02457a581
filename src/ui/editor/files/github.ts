// Lists a public repository with "Get a tree" of GitHub's REST API, and downloads single files.
// Browsers may not read GitHub's archives (CORS).
import { routeDownload } from '../../../hosts/engine/download/route'
import { type Bytes, textOf } from '../../../std/bytes'
import { OpenError, readBytesMax } from '../../../transfer/app/limits'
import { announcedMirrors, browserFetch } from '../../session/downloads/browser-fetch'

export const API_ORIGIN = 'https://api.github.com'
export const RAW_ORIGIN = 'https://raw.githubusercontent.com'
/** The most parts in a branch's name. Trying each takes a request from the rate limit. */
const REF_PARTS_MAX = 4
const REPOSITORY_URL =
  /^(?:https?:\/\/)?(?:www\.)?(github\.com\/([\w-]+\/[\w.-]+?)(?:\.git)?(?:\/tree\/([^?#\s]+)|\/archive\/([^?#\s]+)\.(?:zip|tar\.gz))?)\/?(?:[?#]\S*)?$/i

export interface Repository {
  readonly url: string
  /** `owner/name`. */
  readonly name: string
  /** The ref, then the folder. A URL doesn't show where a ref with slashes ends. */
  readonly parts: readonly string[]
}

interface Tree {
  readonly truncated: boolean
  readonly tree: readonly { path: string; mode: string; type: string; sha: string; size?: number }[]
}

export interface RepositoryListing {
  readonly ref: string
  readonly folder: string
  readonly entries: Tree['tree']
}

/** A failure that opening the repository's zip may avoid. */
export class GitHubError extends OpenError {}

/** Undefined unless the text is the URL of a repository, a folder, or an archive without a mirror. */
export function parseRepositoryUrl(text: string): Repository | undefined {
  const [, address, name, tree, archive] = REPOSITORY_URL.exec(text.trim()) ?? []
  if (!name) return undefined
  const url = `https://${address}`
  const route = routeDownload(url, announcedMirrors())
  if ('reason' in route || (archive && route.isMirrored)) return undefined
  // Unlike `decodeURIComponent`, this accepts a stray percent sign.
  const query = `path=${(tree ?? archive ?? '').replace(/[+&]/g, encodeURIComponent)}`
  const path = new URLSearchParams(query).get('path')!.replace(/^refs\/(heads|tags)\//, '')
  if (/\/\.\.?\//.test(`${name}/${path}/`)) return undefined
  return { url, name, parts: archive ? [path] : (path.match(/[^/]+/g) ?? ['HEAD']) }
}

export const encodePath = (path: string): string => path.replace(/[^/]+/g, encodeURIComponent)

/** Undefined if it doesn't exist, or is private. Follows the redirect of a renamed repository. */
export async function fetchFromGitHub(
  url: string,
  signal: AbortSignal,
): Promise<Bytes | undefined> {
  let headers = new Headers()
  const onHeaders = (received: Headers) => {
    headers = received
  }
  const route = routeDownload(url, announcedMirrors())
  const options = { followsRedirects: true, onHeaders, bytesMax: readBytesMax }
  const result = 'reason' in route ? route : await browserFetch(route, signal, options)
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
  { name, parts }: Repository,
  signal: AbortSignal,
): Promise<RepositoryListing> {
  const list = async (id: string, query = '?recursive=1') => {
    const url = `${API_ORIGIN}/repos/${name}/git/trees/${encodePath(id)}${query}`
    const body = await fetchFromGitHub(url, signal)
    return body === undefined ? undefined : parseTree(body)
  }
  // Git can't have both the branches `a` and `a/b`, so the first match is the only one.
  for (let count = 1; count <= Math.min(parts.length, REF_PARTS_MAX); count += 1) {
    const [ref, folder] = [parts.slice(0, count).join('/'), parts.slice(count).join('/')]
    const whole = await list(ref)
    if (!whole) continue
    if (!whole.truncated) return { ref, folder, entries: whole.tree }
    let id: string | undefined = ref
    for (const part of parts.slice(count))
      id &&= (await list(id, ''))?.tree.find(({ path }) => path === part)?.sha
    const own = folder === '' ? whole : id ? await list(id) : undefined
    if (own?.truncated)
      throw new GitHubError(
        "GitHub can't list so many files. Use a smaller folder's URL, or the zip.",
      )
    const entries = own?.tree.map((entry) => ({ ...entry, path: `${folder}/${entry.path}` })) ?? []
    return { ref, folder, entries }
  }
  throw new GitHubError(
    `${name} is private, or the repository or branch doesn't exist. Check the URL, or sign in to GitHub for the zip.`,
  )
}

function parseTree(body: Bytes): Tree {
  try {
    const { truncated, tree } = JSON.parse(textOf(body)) as Tree
    return { truncated, tree: [...tree] }
  } catch {
    throw new GitHubError("The response isn't a list of files. A proxy may have replaced it.")
  }
}
