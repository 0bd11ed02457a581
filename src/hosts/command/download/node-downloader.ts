import type { LookupAddress } from 'node:dns'
import dns from 'node:dns/promises'
import { parseCloneUrl } from '#engine/lab/host/clone'
import {
  type DownloadFailure,
  type DownloadResult,
  downloadTimeoutMs,
  timedOut,
} from '#engine/lab/host/download'
import { shortenIfIndex } from '../../worker/download/chart-indexes'
import { cloneFromGitHub } from '../../worker/download/clone'
import { type Downloader, interrupted } from '../../worker/download/downloader'
import { type DownloadRoute, routeDownload, stripPrefix } from '../../worker/download/route'
import type { DownloadPolicy } from './flags'
import { type GetResult, httpGet } from './http-get'
import { isPublicAddress } from './public-address'

/** The real network, which tests replace. */
export interface HostNetwork {
  resolve(hostname: string): Promise<readonly LookupAddress[]>
  readonly get: typeof httpGet
}

const realNetwork: HostNetwork = {
  resolve: (hostname) => dns.lookup(hostname, { all: true }),
  get: httpGet,
}

const redirectsMax = 5
const downloadsOff =
  'Downloads are off. Start Kubarium with --allow-downloads, or with a --mirror for this URL.'

const deny = (message: string): DownloadFailure => ({ reason: 'denied', message })

/** Creates the downloader of the `kubarium` command. */
export function nodeDownloader(policy: DownloadPolicy, network = realNetwork): Downloader {
  async function request(route: DownloadRoute, signal: AbortSignal): Promise<GetResult> {
    const { url, isMirrored } = route
    if (!isMirrored && !policy.allowsInternet) return deny(downloadsOff)
    try {
      const addresses = isMirrored ? undefined : await network.resolve(url.hostname)
      if (addresses?.some(({ address }) => !isPublicAddress(address))) {
        return deny(`${url.hostname} has a private address. Only a --mirror may have one.`)
      }
      return await network.get(url, { addresses, signal })
    } catch (error) {
      const { code = 'unknown error' } = error as NodeJS.ErrnoException
      const server = isMirrored ? 'the mirror' : url.hostname
      const reason = code === 'ENOTFOUND' && !isMirrored ? 'unresolved' : 'network'
      return { reason, message: `The connection to ${server} failed: ${code}.` }
    }
  }

  async function follow(url: string, signal: AbortSignal): Promise<DownloadResult> {
    let route = routeDownload(url, policy.mirrors)
    for (let redirects = 0; redirects <= redirectsMax; redirects++) {
      if ('reason' in route) return route
      const result = await request(route, signal)
      if (!('location' in result)) return shortenIfIndex(url, result)
      route = routeRedirect(route, result.location, policy)
    }
    return { reason: 'network', message: `The URL redirects more than ${redirectsMax} times.` }
  }

  const download: Downloader = (url, signal) =>
    new Promise((resolve) => {
      const controller = new AbortController()
      const finish = (result: DownloadResult) => {
        clearTimeout(timer)
        controller.abort()
        resolve(result)
      }
      const timer = setTimeout(() => finish(timedOut), downloadTimeoutMs)
      signal.addEventListener('abort', () => controller.abort(), { signal: controller.signal })
      void follow(url, controller.signal).then(finish)
    })

  return (url, signal) => {
    const clone = parseCloneUrl(url)
    if (!clone) return download(url, signal)
    return cloneFromGitHub(clone, async (part) =>
      signal.aborted ? interrupted : download(part, signal),
    )
  }
}

/** A mirror may redirect within its target. Any other redirect has the rules of a new URL. */
function routeRedirect(
  from: DownloadRoute,
  location: string,
  { mirrors }: DownloadPolicy,
): DownloadRoute | DownloadFailure {
  if (!URL.canParse(location, from.url.href)) return deny('The URL redirects to an invalid URL.')
  const url = new URL(location, from.url)
  const isInMirror = mirrors.some(({ target }) => stripPrefix(url.href, target) !== undefined)
  if (from.isMirrored && isInMirror) return { url, isMirrored: true }
  if (url.protocol !== 'https:') return deny("The URL redirects to one that doesn't use HTTPS.")
  return routeDownload(url.href, mirrors)
}
