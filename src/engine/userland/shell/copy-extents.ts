// Copies gigabytes between files without generating their bytes, like Linux's `copy_file_range`.
import { type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import type { Errno } from '../files/errno'
import { sliceExtents } from '../files/extents'
import type { Extent } from '../files/node'
import { inlineBytesMax, type OpenFile } from '../files/open-file'
import type { Process } from './process'

/** The speed at which a program writes a large file. */
const bytesPerSecond = 512 * 2 ** 20
/** The bytes written between two pauses. It is less than the kubelet's eviction thresholds. */
const stepBytes = 32 * 2 ** 20

export interface CopyRequest {
  /** The open files behind the two streams. Undefined for a pipe or a terminal. */
  readonly from: OpenFile | undefined
  readonly to: OpenFile | undefined
  /** The most bytes to copy. Defaults to all. */
  readonly length?: number
  /** Whether holes stay holes, as with GNU `cp`. By default they are written as zeros. */
  readonly keepsHoles?: boolean
}

export interface Copied {
  readonly bytes: number
  /** The error of the write that ended the copy. Undefined on success. */
  readonly error?: Errno
}

/**
 * Copies from `/dev/zero`, `/dev/urandom` or a file with extents to a regular file. Undefined for
 * any other source or target, or a short length: the caller then copies the bytes itself.
 */
export function* copyExtents(process: Process, request: CopyRequest): Task<Copied | undefined> {
  const { from, to, length = Number.POSITIVE_INFINITY, keepsHoles } = request
  if (!from || to?.node.type !== 'file' || to.node.isLive || from.node === to.node) return undefined
  const read = length > inlineBytesMax ? readerOf(process, from) : undefined
  if (!read) return undefined
  let bytes = 0
  while (bytes < length) {
    const source = read(Math.min(stepBytes, length - bytes))
    if (!source) break
    const extent: Extent =
      source.kind === 'hole' && !keepsHoles ? { ...source, kind: 'zeros' } : source
    const written = writeAsMuchAsFits(to, extent)
    bytes += written.bytes
    if (written.error) return { bytes, error: written.error }
    const diskBytes = extent.kind === 'hole' ? 0 : extent.length
    yield* wait(process.computer.sleep(Math.ceil(seconds(diskBytes / bytesPerSecond))))
  }
  return { bytes }
}

/** Like `copyExtents` to standard output. A failed write ends the process, as in `Process.write`. */
export function* printExtents(
  process: Process,
  from: OpenFile | undefined,
  length?: number,
): Task<boolean> {
  const copied = yield* copyExtents(process, { from, to: process.output.file, length })
  // The next byte fails with the same error, which `write` reports.
  if (copied?.error) yield* process.write('\0')
  return copied !== undefined
}

type ExtentReader = (max: number) => Extent | undefined

/** Returns a function that reads a file's next extent. Undefined if the file has only plain bytes. */
function readerOf({ computer }: Process, file: OpenFile): ExtentReader | undefined {
  const { node } = file
  if (node.type === 'file') return node.extents && ((max) => file.readExtent(max))
  const kind = node.type === 'device' ? node.device.generates : undefined
  if (kind !== 'random') return kind && ((length) => ({ kind, length }))
  const seed = computer.random(0xffffffff)
  let end = 0
  return (length) => {
    end += length
    return { kind, length, seed, offset: end - length }
  }
}

function writeAsMuchAsFits(file: OpenFile, extent: Extent): Copied {
  const result = file.writeExtent(extent)
  if (result.ok) return { bytes: extent.length }
  const [part] = result.error === 'ENOSPC' ? sliceExtents([extent], 0, file.availableBytes) : []
  return { bytes: part && file.writeExtent(part).ok ? part.length : 0, error: result.error }
}
