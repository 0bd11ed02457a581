// Lists and unpacks zip and tar archives in steps, so that the caller can show progress and cancel.
import { Gunzip, type UnzipFileInfo, unzipSync } from 'fflate'
import { type Bytes, fromByteArray, textOf, toByteArray } from '../../std/bytes'
import { joinPath } from '../../std/go-path'
import { readTarHeaders } from '../../std/tar-format'
import { checkArchiveSize, checkEntries, fileBytesMax, OpenError } from './limits'

export interface ArchiveFile {
  readonly path: string
  readonly size: number
  /** Undefined unless the caller asked for this file. */
  readonly data?: Uint8Array | undefined
}

/** Yields the finished share of the work, from 0 to 1. */
export type ArchiveScan = Generator<number, readonly ArchiveFile[]>

/** Deflate expands this input to 32 MB at most. */
const gzipStepBytes = 32 * 1024
const zipStepBytes = 4 * 2 ** 20

const damaged = (): OpenError =>
  new OpenError(
    "It's damaged, encrypted, or not a zip or tar archive. Unpack it, and open the folder.",
  )

/** Returns the ending for an archive's first bytes. Undefined for any other file. */
export function archiveEnding(head: Bytes): string | undefined {
  if (head.startsWith('PK\x03\x04') || head.startsWith('PK\x05\x06')) return '.zip'
  if (head.startsWith('\x1f\x8b')) return '.tgz'
  return /^ustar[\0 ]/.test(head.slice(257, 263)) && head.includes('\0') ? '.tar' : undefined
}

/** Lists an archive's regular files, and unpacks only the `wanted` ones. Throws an `OpenError`. */
export function scanArchive(archive: Uint8Array, wanted: ReadonlySet<string>): ArchiveScan {
  const ending = archiveEnding(fromByteArray(archive.subarray(0, 4)))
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
  const unzip = (filter: (entry: UnzipFileInfo) => boolean) => {
    try {
      return unzipSync(archive, { filter })
    } catch (error) {
      throw error instanceof OpenError ? error : damaged()
    }
  }
  const files = new Map<string, ArchiveFile>()
  const steps = new Map<string, number>()
  let [count, totalBytes, wantedBytes] = [0, 0, 0]
  unzip(({ name, size: packedSize, originalSize: size }) => {
    count += 1
    totalBytes += size
    checkEntries(count)
    checkArchiveSize(totalBytes)
    const path = innerPath(zipName(name))
    if (/[/\\]$/.test(name)) return false
    files.set(name, { path, size })
    if (!wanted.has(path)) return false
    // Deflate adds only a few bytes, so this entry understates its size.
    if (packedSize > size * 1.1 + 64) throw damaged()
    steps.set(name, Math.floor(wantedBytes / zipStepBytes))
    wantedBytes += size
    return false
  })
  for (const step of new Set(steps.values())) {
    yield (step * zipStepBytes) / (wantedBytes || 1)
    for (const [name, data] of Object.entries(unzip((entry) => steps.get(entry.name) === step))) {
      files.set(name, { ...files.get(name)!, data })
    }
  }
  return [...files.values()]
}

/** macOS writes names as UTF-8 without the flag for it, so fflate decodes them as Latin-1. */
function zipName(name: string): string {
  const decoded = textOf(name)
  return decoded.includes('\ufffd') ? name : decoded
}

function* scanTar(stream: TarStream, wanted: ReadonlySet<string>): ArchiveScan {
  const files: ArchiveFile[] = []
  const headers = readTarHeaders((length) => stream.take(length))
  for (let count = 1; ; count += 1) {
    const { done, value } = headers.next()
    if (done && value) throw damaged()
    if (done) return files
    const { size, type } = value
    checkEntries(count)
    checkArchiveSize(stream.takenBytes + size)
    const path = innerPath(value.path)
    const data = type === 'file' && wanted.has(path) ? toByteArray(stream.take(size)) : undefined
    if (type === 'file') files.push({ path, size, data })
    let left = size - (data?.length ?? 0)
    do {
      left -= stream.next(left).length
      yield stream.progress
    } while (left > 0)
  }
}

/** The bytes of a tar archive. If it is compressed, only one step's output is in memory. */
class TarStream {
  takenBytes = 0
  readonly #archive: Uint8Array
  readonly #gunzip: Gunzip | undefined
  readonly #chunks: Uint8Array[] = []
  #offset = 0

  constructor(archive: Uint8Array, isGzipped: boolean) {
    this.#archive = archive
    this.#gunzip = isGzipped ? new Gunzip((chunk) => this.#chunks.push(chunk)) : undefined
  }

  get progress(): number {
    return Math.min(1, this.#offset / this.#archive.length)
  }

  take(length: number): Bytes {
    if (length > fileBytesMax) throw damaged()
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
    if (this.#offset >= this.#archive.length) throw damaged()
    const input = this.#archive.subarray(this.#offset, this.#offset + gzipStepBytes)
    this.#offset += gzipStepBytes
    try {
      if (this.#gunzip) this.#gunzip.push(input, this.#offset >= this.#archive.length)
      else this.#chunks.push(input)
    } catch {
      // bsdtar pads its compressed output with zeros. Real damage shows as an early end.
      this.#offset = this.#archive.length
    }
  }
}
