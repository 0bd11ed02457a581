import type { DownloadResult } from '#engine/lab/host/download'
import { validateInput } from '#engine/lab/runs/input-checks'
import type { RunInput, UntimedInput } from '#engine/lab/runs/run'
import { type Downloader, refuseDownload } from '../download/downloader'

export const isDownload = (input: UntimedInput): boolean =>
  'command' in input && input.command.type === 'finishDownload'

/**
 * Returns a downloader that answers from a stored journal, in each URL's order. A restore needs it,
 * because another engine's programs request their files at other times.
 */
export function storedDownloader(inputs: readonly RunInput[]): Downloader {
  const results = new Map<string, DownloadResult[]>()
  for (const input of inputs) {
    if (!('command' in input) || input.command?.type !== 'finishDownload') continue
    if (validateInput(input, 'input') !== undefined) continue
    const { url, result } = input.command
    results.set(url, [...(results.get(url) ?? []), result])
  }
  return (url) => Promise.resolve(results.get(url)?.shift() ?? refuseDownload(url))
}
