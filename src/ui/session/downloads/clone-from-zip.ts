import { scanArchive } from '#engine/import-export/app/archive'
import { checkArchiveSize } from '#engine/import-export/app/limits'
import type { DownloadResult } from '#engine/lab/host/download'
import { fromByteArray } from '#engine/std/bytes'
import { packClone } from '#hosts/worker/download/clone'

/** Answers `git clone` from GitHub's zip, which has one top directory. Throws an `OpenError`. */
export async function cloneFromZip(
  zip: Pick<Blob, 'size' | 'arrayBuffer'>,
): Promise<DownloadResult> {
  checkArchiveSize(zip.size)
  const archive = new Uint8Array(await zip.arrayBuffer())
  const scan = (wanted: readonly string[]) => {
    const steps = scanArchive(archive, new Set(wanted))
    for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value
  }
  const inner = (path: string) => path.slice(path.indexOf('/') + 1)
  const files = new Map(scan([]).map((file) => [inner(file.path), file]))
  const listed = [...files].map(([path, { size }]) => ({ path, size }))
  return packClone(listed, async (paths) => {
    const read = scan(paths.map((path) => files.get(path)!.path))
    return new Map(
      read.flatMap(({ path, data }) => (data ? [[inner(path), fromByteArray(data)]] : [])),
    )
  })
}
