import {
  type DownloadFailure,
  type DownloadResult,
  downloadTimeoutMs,
  fetchLimitOf,
  timedOut,
  tooLarge,
} from '#engine/lab/host/download'
import { mirrorMetaName, mirrorPath } from '#engine/lab/host/download-mirror'
import { fromByteArray } from '#engine/std/bytes'
import type { DownloadMirror, DownloadRoute } from '#hosts/worker/download/route'
import { anySignal } from '../../base/any-signal'

/** The mirrors that the page's server has announced. Only the server knows their targets. */
export function announcedMirrors(): readonly DownloadMirror[] {
  const meta = document.querySelector<HTMLMetaElement>(`meta[name="${mirrorMetaName}"]`)
  return meta?.content.split(' ').map((prefix) => ({ prefix, target: prefix })) ?? []
}

const networkFailure = (message: string): DownloadFailure => ({ reason: 'network', message })

export interface FetchOptions {
  readonly bytesMax?: number | undefined
  /** Only for fixed hosts whose redirects the author of a link can't choose. */
  readonly followsRedirects?: boolean
  /** Isn't called for a mirrored URL. */
  readonly onHeaders?: (headers: Headers) => void
}

/** Fetches a routed URL within the limits on size and time. Never rejects. */
export async function browserFetch(
  { url, isMirrored }: DownloadRoute,
  signal: AbortSignal,
  options: FetchOptions = {},
): Promise<DownloadResult> {
  const timeout = AbortSignal.timeout(downloadTimeoutMs)
  const either = anySignal([signal, timeout])
  try {
    return await (isMirrored
      ? fetchThroughServer(url, either)
      : fetchFromSite(url, either, options))
  } catch {
    if (timeout.aborted) return timedOut
    if (isMirrored)
      return networkFailure("Kubarium's server, which has the mirror, didn't respond.")
    if (!navigator.onLine) return networkFailure('The browser is offline.')
    // Browsers don't reveal to a page whether CORS or the network made a request fail.
    return networkFailure(`${url.host} is unreachable, or doesn't let web pages read it (CORS).`)
  }
}

async function fetchThroughServer(url: URL, signal: AbortSignal): Promise<DownloadResult> {
  const response = await fetch(`.${mirrorPath}?${new URLSearchParams({ url: url.href })}`, {
    signal,
  })
  if (!response.ok) throw new Error(`status ${response.status}`)
  return (await response.json()) as DownloadResult
}

async function fetchFromSite(
  url: URL,
  signal: AbortSignal,
  { bytesMax = fetchLimitOf(url.href), followsRedirects, onHeaders }: FetchOptions,
): Promise<DownloadResult> {
  // A page can't check a redirect's target before the browser follows it, so the default is manual.
  const response = await fetch(url, {
    credentials: 'omit',
    referrerPolicy: 'no-referrer',
    redirect: followsRedirects ? 'follow' : 'manual',
    signal,
  })
  if (response.type === 'opaqueredirect') {
    return networkFailure("The URL redirects, and the page doesn't follow redirects.")
  }
  onHeaders?.(response.headers)
  const reader = response.body?.getReader()
  let body = ''
  for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
    body += fromByteArray(part.value)
    if (body.length <= bytesMax) continue
    await reader?.cancel()
    return tooLarge(bytesMax)
  }
  return { status: response.status, contentType: response.headers.get('content-type') ?? '', body }
}
