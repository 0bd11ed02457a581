import type { Repository } from '../../../hosts/engine/download/github'
import { routeDownload } from '../../../hosts/engine/download/route'
import { announcedMirrors } from '../../session/downloads/browser-fetch'

const REPOSITORY_URL =
  /^(?:https?:\/\/)?(?:www\.)?(github\.com\/([\w-]+\/[\w.-]+?)(?:\.git)?(?:\/tree\/([^?#\s]+)|\/archive\/([^?#\s]+)\.(?:zip|tar\.gz))?)\/?(?:[?#]\S*)?$/i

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
