import type { IncomingMessage, ServerResponse } from 'node:http'
import { mirrorMetaName, mirrorPath } from '#engine/lab/host/download-mirror'
import type { DownloadMirror } from '../../worker/download/route'
import { sendJson } from '../respond'
import { nodeDownloader } from './node-downloader'

export const isForMirror = ({ method, url = '' }: IncomingMessage): boolean =>
  method === 'GET' && url.startsWith(`${mirrorPath}?`)

/** Fetches a URL for the page. Only the mirrors are contacted, so the server is not an open proxy. */
export async function handleMirrorRequest(
  mirrors: readonly DownloadMirror[],
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const query = new URLSearchParams(request.url?.slice(mirrorPath.length))
  const closed = new AbortController()
  response.on('close', () => closed.abort())
  const download = nodeDownloader({ allowsInternet: false, mirrors })
  const result = await download(query.get('url') ?? '', closed.signal)
  response.setHeader('cache-control', 'no-store')
  sendJson(response, 200, result)
}

/** The `<meta>` elements that announce the mirrors to the page, by name. It learns no targets. */
export function mirrorMeta(mirrors: readonly DownloadMirror[]): {
  readonly [name: string]: string
} {
  const prefixes = mirrors.map(({ prefix }) => prefix).join(' ')
  return prefixes === '' ? {} : { [mirrorMetaName]: prefixes }
}
