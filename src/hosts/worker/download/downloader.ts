import type { DownloadResult } from '#engine/lab/host/download'
import { routeDownload } from './route'

/** Fetches a URL for the simulation. It never rejects. `signal` aborts when no program waits anymore. */
export type Downloader = (url: string, signal: AbortSignal) => Promise<DownloadResult>

/** The result of a download on a host that never fetches, such as the lesson bot. */
export function refuseDownload(url: string): DownloadResult {
  const route = routeDownload(url, [])
  return 'reason' in route ? route : { reason: 'denied', message: 'Downloads are off in this run.' }
}

/** The result of a download whose page was closed or reloaded. */
export const interrupted: DownloadResult = {
  reason: 'network',
  message: 'The download was interrupted. Run the command again.',
}
