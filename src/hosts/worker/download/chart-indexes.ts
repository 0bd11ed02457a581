import {
  type DownloadResult,
  downloadBytesMax,
  isChartIndex,
  tooLarge,
} from '#engine/lab/host/download'
import { type Bytes, bytesOf, textOf } from '#engine/std/bytes'

/** A smaller index enters the run unchanged. */
const wholeBytesMax = 256 * 1024

/** Shortens a Helm repository's large index. Returns other results unchanged, and never rejects. */
export async function shortenIfIndex(url: string, result: DownloadResult): Promise<DownloadResult> {
  if ('reason' in result || result.body.length <= wholeBytesMax) return result
  // An index that can't be shortened is a file like any other.
  const body = isChartIndex(url) ? await shorten(result.body).catch(() => result.body) : result.body
  return body.length > downloadBytesMax ? tooLarge(downloadBytesMax) : { ...result, body }
}

async function shorten(index: Bytes): Promise<Bytes> {
  const { shortenIndex } = await import('./shorten-index')
  const shortened = shortenIndex(textOf(index))
  return shortened === undefined ? index : bytesOf(shortened)
}
