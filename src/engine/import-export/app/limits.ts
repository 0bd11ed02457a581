// The limits on the files that a user opens. Each function throws if its limit is exceeded.
import { baseName } from './paths'

/** Why files can't be opened, and what to do. The message is one or more sentences. */
export class OpenError extends Error {}

export const unreadableArchive = (
  problem = "It's damaged, or not a zip or tar archive",
  advice = 'Unpack it, and open the folder',
): OpenError => new OpenError(`${problem}. ${advice}.`)

const MiB = 2 ** 20

/** The entries of an archive or a folder. Kubernetes' repository has about 35,000. */
export const entriesMax = 200_000
/** The size of an archive, packed or unpacked, with the files that are never read. */
const archiveBytesMax = 1024 * MiB
/** Helm's `MaxDecompressedFileSize`. */
export const fileBytesMax = 5 * MiB
/** Helm's `MaxDecompressedChartSize`. It applies to the files that are read. */
export const readBytesMax = 100 * MiB
/** The limits on the chosen app, because the run and its links store each of its files. */
export const storedFilesMax = 2_000
export const storedBytesMax = 16 * MiB

function check(isWithin: boolean, problem: string): void {
  if (!isWithin) throw new OpenError(`${problem}. Open only the folder with the manifests.`)
}

export const sum = (sizes: readonly number[]): number => sizes.reduce((all, size) => all + size, 0)

export function checkEntries(count: number): void {
  check(count <= entriesMax, `It has more than ${entriesMax / 1000},000 files`)
}

export function checkArchiveSize(bytes: number): void {
  check(bytes <= archiveBytesMax, `It unpacks to more than ${archiveBytesMax / 1024 / MiB} GB`)
}

export function checkReadSizes(sizes: readonly number[]): void {
  check(sum(sizes) <= readBytesMax, `It has more than ${readBytesMax / MiB} MB of YAML and JSON`)
}

export function checkStoredSizes(paths: readonly string[], sizeOf: (path: string) => number): void {
  const large = paths.find((path) => sizeOf(path) > fileBytesMax)
  if (large)
    throw new OpenError(`${baseName(large)} is larger than ${fileBytesMax / MiB} MB. Remove it.`)
  check(paths.length <= storedFilesMax, `The app has more than ${storedFilesMax} files`)
  check(
    sum(paths.map(sizeOf)) <= storedBytesMax,
    `The app has more than ${storedBytesMax / MiB} MB`,
  )
}
