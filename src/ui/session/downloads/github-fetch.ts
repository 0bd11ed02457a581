// The page's requests to GitHub.

import { readBytesMax } from '#engine/import-export/app/limits'
import { apiOrigin, type GitHubGet, rawOrigin } from '#hosts/worker/download/github'
import { type DownloadRoute, routeDownload } from '#hosts/worker/download/route'
import { announcedMirrors, browserFetch } from './browser-fetch'

/** The routes for which reading a repository needs consent. */
export const repositoryRoutes = (name: string): DownloadRoute[] =>
  [`${apiOrigin}/repos/${name}`, `${rawOrigin}/${name}`]
    .map((prefix) => routeDownload(prefix, announcedMirrors()))
    .filter((route) => 'url' in route)

/** Follows the redirect of a renamed repository. */
export function gitHubGet(signal: AbortSignal): GitHubGet {
  return async (url, onHeaders) => {
    const route = routeDownload(url, announcedMirrors())
    const options = { followsRedirects: true, onHeaders, bytesMax: readBytesMax }
    return 'reason' in route ? route : browserFetch(route, signal, options)
  }
}
