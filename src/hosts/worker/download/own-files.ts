import { baseName } from '#engine/import-export/app/paths'
import { parseCloneUrl } from '#engine/lab/host/clone'
import type { DownloadResult } from '#engine/lab/host/download'
import { fromByteArray } from '#engine/std/bytes'
import { isOwnRepository, resolveLink } from '#teaching/workshops/format/links'
import type { WorkshopFiles } from '#teaching/workshops/format/workshop'
import { packClone } from './clone'

/** Answers a download from a workshop's own repository with its files. Undefined for any other URL. */
export async function downloadOwnFile(
  source: WorkshopFiles,
  url: string,
): Promise<DownloadResult | undefined> {
  const read = (path: string) => fromByteArray(source.files.get(path)!)
  const clone = parseCloneUrl(url)
  if (
    clone &&
    /^(HEAD|main|master)$/.test(clone.ref) &&
    isOwnRepository(source, baseName(clone.name))
  ) {
    const listed = [...source.files].map(([path, { length }]) => ({ path, size: length }))
    return packClone(listed, async (paths) => new Map(paths.map((path) => [path, read(path)])))
  }
  const path = /\braw\b/.test(url) && resolveLink(source, '', url)
  return path ? { status: 200, contentType: 'text/plain', body: read(path) } : undefined
}
