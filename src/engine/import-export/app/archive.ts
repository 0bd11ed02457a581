// Lists and unpacks zip and tar archives in steps, so that the caller can show progress and cancel.
import { Gunzip } from 'fflate'
import { type Bytes, fromByteArray, toByteArray } from '../../std/bytes'
import { crc32 } from '../../std/crc32'
import { joinPath } from '../../std/go-path'
import { readTarHeaders } from '../../std/tar-format'
import {
  checkArchiveSize,
  checkEntries,
  fileBytesMax,
  OpenError,
  unreadableArchive,
} from './limits'
import { inflateStepBytes, unpackEntry, zipEntries } from './zip'

export interface ArchiveFile {
  readonly path: string
  readonly size: number
  readonly isLink: boolean
  /** Undefined for a link, and unless the caller asked for this file. */
  readonly data?: Uint8Array | undefined
}

/** Yields the finished share of the work, from 0 to 1. */
export type ArchiveScan = Generator<number, readonly ArchiveFile[]>

/** Matches the ending of an archive's name, also for the formats that are only recognized. */
export const archiveName = /\.(zip|tar|tgz|7z|rar|txz|tbz2?|tar\.(gz|xz|bz2|zst))$/i

/** The first bytes of the formats that can't be read. */
const otherFormats = {
  '7z': '7z\xbc\xaf',
  RAR: 'Rar!',
  xz: '\xfd7zX',
  bzip2: 'BZh',
  zstd: '(\xb5/\xfd',
}
/** How far from the end gzip's checksum may be, because bsdtar pads its output. */
const paddingBytesMax = 64 * 1024

/** Returns the ending for an archive's first bytes. Undefined for any other file. */
export function archiveEnding(head: Bytes): string | undefined {
  if (head.startsWith('PK\x03\x04') || head.startsWith('PK\x05\x06')) return '.zip'
  if (head.startsWith('\x1f\x8b')) return '.tgz'
  return /^ustar[\0 ]/.test(head.slice(257, 263)) && head.includes('\0') ? '.tar' : undefined
}

/** Lists an archive's files and links, and unpacks only the `wanted` ones. Throws an `OpenError`. */
export function scanArchive(archive: Uint8Array, wanted: ReadonlySet<string>): ArchiveScan {
  const head = fromByteArray(archive.subarray(0, 4))
  const [other] = Object.entries(otherFormats).find(([, start]) => head.startsWith(start)) ?? []
  if (other) throw unreadableArchive(`Kubarium reads zip, tar and tar.gz, but not ${other}`)
  const ending = archiveEnding(head)
  if (ending === '.zip') return scanZip(archive, wanted)
  return scanTar(new TarStream(archive, ending === '.tgz'), wanted)
}

/** Normalizes `./a` and `a\b`. Throws if the path leads out of the archive. */
function innerPath(name: string): string {
  const path = joinPath(name.replaceAll('\\', '/'))
  if (!/^(\/|\.\.(\/|$)|[a-z]:\/)/i.test(path)) return path
  throw new OpenError(`The path ${name} leads out of the archive. Pack it with relative paths.`)
}

function* scanZip(archive: Uint8Array, wanted: ReadonlySet<string>): ArchiveScan {
  const files: ArchiveFile[] = []
  let [count, totalBytes, packedBytes] = [0, 0, 0]
  for (const entry of zipEntries(archive)) {
    const { name, size, isLink } = entry
    count += 1
    totalBytes += size
    packedBytes += entry.packed.length
    checkEntries(count)
    checkArchiveSize(totalBytes)
    const path = innerPath(name)
    if (/[/\\]$/.test(name)) continue
    const data = wanted.has(path) && !isLink ? unpackEntry(entry) : undefined
    files.push({ path, size, isLink, data })
    yield packedBytes / archive.length
  }
  return files
}

function* scanTar(stream: TarStream, wanted: ReadonlySet<string>): ArchiveScan {
  const files: ArchiveFile[] = []
  const headers = readTarHeaders((length) => stream.take(length))
  for (let count = 1; ; count += 1) {
    const { done, value } = headers.next()
    if (done && value) throw unreadableArchive()
    if (done) break
    const { size, type } = value
    checkEntries(count)
    checkArchiveSize(stream.takenBytes + size)
    const path = innerPath(value.path)
    const data = type === 'file' && wanted.has(path) ? toByteArray(stream.take(size)) : undefined
    const isLink = type === 'link' || type === 'hard link'
    if (type === 'file' || isLink) files.push({ path, size, isLink, data })
    let left = size - (data?.length ?? 0)
    do {
      left -= stream.next(left).length
      yield stream.progress
    } while (left > 0)
  }
  yield* stream.verify()
  return files
}

/** The bytes of a tar archive. If it is compressed, only one step's output is in memory. */
class TarStream {
  takenBytes = 0
  readonly #archive: Uint8Array
  readonly #gunzip: Gunzip | undefined
  readonly #chunks: Uint8Array[] = []
  #offset = 0
  /** The checksum of each gzip member's output so far. Most archives have one member. */
  readonly #checksums = [0]

  constructor(archive: Uint8Array, isGzipped: boolean) {
    this.#archive = archive
    if (!isGzipped) return
    this.#gunzip = new Gunzip((chunk) => {
      this.#chunks.push(chunk)
      this.#checksums.push(crc32(chunk, this.#checksums.pop()))
    })
    this.#gunzip.onmember = () => this.#checksums.push(0)
  }

  /** Reads to the end, and compares the last gzip member's checksum, which fflate ignores. */
  *verify(): Generator<number, void> {
    if (!this.#gunzip) return
    while (this.progress < 1) {
      this.next(fileBytesMax)
      checkArchiveSize(this.takenBytes)
      yield this.progress
    }
    const crc = this.#checksums.findLast(Boolean) ?? 0
    const expected = String.fromCharCode(...[0, 8, 16, 24].map((shift) => (crc >>> shift) & 255))
    if (!fromByteArray(this.#archive.subarray(-paddingBytesMax)).includes(expected))
      throw unreadableArchive("It's damaged, because it has the wrong checksum", 'Pack it again')
  }

  get progress(): number {
    return Math.min(1, this.#offset / this.#archive.length)
  }

  take(length: number): Bytes {
    if (length > fileBytesMax) throw unreadableArchive()
    let bytes = ''
    while (bytes.length < length) bytes += fromByteArray(this.next(length - bytes.length))
    checkArchiveSize(this.takenBytes)
    return bytes
  }

  /** Returns up to `lengthMax` bytes, and possibly none. Throws at the end of the archive. */
  next(lengthMax: number): Uint8Array {
    if (this.#chunks.length === 0) this.#fill()
    const chunk = this.#chunks.shift() ?? new Uint8Array()
    if (chunk.length > lengthMax) this.#chunks.unshift(chunk.subarray(lengthMax))
    this.takenBytes += Math.min(chunk.length, lengthMax)
    return chunk.subarray(0, lengthMax)
  }

  #fill(): void {
    if (this.#offset >= this.#archive.length) throw unreadableArchive()
    const input = this.#archive.subarray(this.#offset, this.#offset + inflateStepBytes)
    this.#offset += inflateStepBytes
    try {
      if (this.#gunzip) this.#gunzip.push(input, this.#offset >= this.#archive.length)
      else this.#chunks.push(input)
    } catch {
      // bsdtar pads its compressed output with zeros. Real damage shows as an early end.
      this.#offset = this.#archive.length
    }
  }
}
