// Decides where a host fetches a URL: from a mirror, from an address that browsers may read, or not
// at all. The page and the `kubarium` command share these rules.

import type { DownloadFailure } from '#engine/lab/host/download'
import { parseGitHubUrl } from '#engine/std/github-url'

/** A `--mirror PREFIX=URL` flag. Neither part ends with a slash. */
export interface DownloadMirror {
  readonly prefix: string
  readonly target: string
}

export interface DownloadRoute {
  /** The URL to request. */
  readonly url: URL
  readonly isMirrored: boolean
}

const rawGitHub = 'https://raw.githubusercontent.com'

/** Some servers send no CORS headers. Returns the address of the same file that has them. */
function readableUrl(href: string): string {
  const { name, view, rest } = parseGitHubUrl(href) ?? {}
  const isFile = name && rest && (view === 'blob' || view === 'raw') && !href.startsWith(rawGitHub)
  if (isFile) return `${rawGitHub}/${name}/${rest}`
  return href.replace(
    /^https:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/examples\//,
    `${rawGitHub}/kubernetes/website/main/content/en/examples/`,
  )
}

/** The names that RFC 2606 reserves for examples and tests. Only a mirror can serve them. */
const reservedName = /\.(example|test|invalid|example\.(com|net|org))$/
/** An IP address, or a name in a private network. `URL` has already normalized addresses. */
const privateHost = /^([^.]*|[\d.]+|.*\.(localhost|local|internal|lan|arpa))\.?$/

const deny = (message: string): DownloadFailure => ({ reason: 'denied', message })

/** Undefined if the text is not an HTTP or HTTPS URL. */
export function parseHttpUrl(text: string): URL | undefined {
  try {
    const url = new URL(text)
    return /^https?:$/.test(url.protocol) ? url : undefined
  } catch {
    return undefined
  }
}

/** Returns the rest of a URL after a prefix of whole path segments. Undefined if it has none. */
export function stripPrefix(href: string, prefix: string): string | undefined {
  const rest = href.slice(prefix.length)
  return href.startsWith(prefix) && /^([/?]|$)/.test(rest) ? rest : undefined
}

/** Undefined if no prefix matches. The longest prefix wins. */
function mirroredUrl(href: string, mirrors: readonly DownloadMirror[]): URL | undefined {
  for (const { prefix, target } of mirrors.toSorted((a, b) => b.prefix.length - a.prefix.length)) {
    const rest = stripPrefix(href, prefix)
    // A server that decodes `..%2f` would leave the mirror's directory.
    if (rest !== undefined && !/^[^?]*%(2f|5c)/i.test(rest)) return new URL(target + rest)
  }
  return undefined
}

/** k8s.io redirects to kubernetes.io, so a mirror of either serves both. */
function withOtherKubernetesHost(href: string): string {
  return href.replace(/^https:\/\/(k8s|kubernetes)\.io\//, (_, name) =>
    name === 'k8s' ? 'https://kubernetes.io/' : 'https://k8s.io/',
  )
}

/** Returns the URL to request for one that the user wrote. Plain HTTP is upgraded to HTTPS. */
export function routeDownload(
  text: string,
  mirrors: readonly DownloadMirror[],
): DownloadRoute | DownloadFailure {
  const url = parseHttpUrl(text)
  if (!url) return deny('The URL is invalid. It must start with https://.')
  if (url.username || url.password) return deny('Kubarium sends no credentials to the internet.')
  url.protocol = 'https:'
  url.hash = ''
  const { href, hostname } = url
  const readable = readableUrl(href)
  for (const candidate of [href, withOtherKubernetesHost(href), readable]) {
    const mirrored = mirroredUrl(candidate, mirrors)
    if (mirrored) return { url: mirrored, isMirrored: true }
  }
  if (reservedName.test(hostname)) {
    return { reason: 'unresolved', message: `The name ${hostname} doesn't exist.` }
  }
  if (privateHost.test(hostname)) return deny(`${hostname} isn't the name of a public site.`)
  return { url: new URL(readable), isMirrored: false }
}
