import { parseGitHubUrl } from '#engine/std/github-url'
import type { Repository } from '#hosts/worker/download/github'
import { routeDownload } from '#hosts/worker/download/route'
import { announcedMirrors } from '../../session/downloads/browser-fetch'

/** Undefined unless the text is the URL of a repository, a folder, or an archive without a mirror. */
export function parseRepositoryUrl(text: string): Repository | undefined {
  const parsed = /\s|^\w*(@|(git|ssh):)/.test(text.trim()) ? undefined : parseGitHubUrl(text.trim())
  if (!parsed?.name) return undefined
  const { name, view, rest } = parsed
  const tree = view === 'tree' ? rest : undefined
  const archive = view === 'archive' ? /^(.+)\.(?:zip|tar\.gz)$/i.exec(rest)?.[1] : undefined
  if (view && !tree && !archive) return undefined
  const url = `https://github.com/${parsed.path}`
  const route = routeDownload(url, announcedMirrors())
  if ('reason' in route || (archive && route.isMirrored)) return undefined
  // Unlike `decodeURIComponent`, this accepts a stray percent sign.
  const query = `path=${(tree ?? archive ?? '').replace(/[+&]/g, encodeURIComponent)}`
  const path = new URLSearchParams(query).get('path')!.replace(/^refs\/(heads|tags)\//, '')
  if (/\/\.\.?\//.test(`${name}/${path}/`)) return undefined
  return { url, name, parts: archive ? [path] : (path.match(/[^/]+/g) ?? ['HEAD']) }
}
