// The content of large files as a list of extents. Zeros and random bytes are generated when they
// are read, so a file of many gigabytes takes no memory in the browser.
import type { Bytes } from '../../std/bytes'
import type { Extent, RegularFile } from './node'
import { peekContent } from './watched-file'

/** The space that a file takes on the simulated disk, and in the browser's memory. */
export interface FileUsage {
  readonly allocatedBytes: number
  readonly storedBytes: number
}

export const dataExtent = (bytes: Bytes): Extent => ({ kind: 'data', length: bytes.length, bytes })

const lengthOf = (extents: readonly Extent[]): number =>
  extents.reduce((sum, { length }) => sum + length, 0)

/** Returns all extents of a file, starting with its `content`. */
export function extentsOf({ content, extents = [] }: RegularFile): readonly Extent[] {
  return content === '' ? extents : [dataExtent(content), ...extents]
}

/** Replaces the whole content of a file. */
export function setExtents(file: RegularFile, extents: readonly Extent[]): void {
  const [first] = extents
  const rest = first?.kind === 'data' ? extents.slice(1) : extents
  file.content = first?.kind === 'data' ? first.bytes : ''
  file.extents = rest.length > 0 ? rest : undefined
}

export function fileSize(file: RegularFile): number {
  return peekContent(file).length + (file.extents ? lengthOf(file.extents) : 0)
}

export function fileUsage(file: RegularFile): FileUsage {
  return usageOf([dataExtent(peekContent(file)), ...(file.extents ?? [])])
}

export function usageOf(extents: readonly Extent[]): FileUsage {
  return {
    allocatedBytes: lengthOf(extents.filter(({ kind }) => kind !== 'hole')),
    storedBytes: lengthOf(extents.filter(({ kind }) => kind === 'data')),
  }
}

/** Returns the extents of the bytes from `start` up to `end`. */
export function sliceExtents(extents: readonly Extent[], start: number, end: number): Extent[] {
  const parts: Extent[] = []
  let position = 0
  for (const extent of extents) {
    const from = Math.max(0, start - position)
    const to = Math.min(extent.length, end - position)
    position += extent.length
    if (to <= from) continue
    const length = to - from
    if (length === extent.length) parts.push(extent)
    else if (extent.kind === 'data') parts.push(dataExtent(extent.bytes.slice(from, to)))
    else if (extent.kind === 'random')
      parts.push({ ...extent, length, offset: extent.offset + from })
    else parts.push({ kind: extent.kind, length })
  }
  return parts
}

/** Overwrites the bytes at a position. A position beyond the end leaves a hole. */
export function overwrite(extents: readonly Extent[], position: number, extent: Extent): Extent[] {
  const hole: Extent = { kind: 'hole', length: Math.max(0, position - lengthOf(extents)) }
  const after = sliceExtents(extents, position + extent.length, Number.POSITIVE_INFINITY)
  return mergeAdjacent([...sliceExtents(extents, 0, position), hole, extent, ...after])
}

/** Turns the holes from `start` up to `end` into zeros, and extends the file to `end`. */
export function allocate(extents: readonly Extent[], start: number, end: number): Extent[] {
  const all = overwrite(extents, end, { kind: 'hole', length: 0 })
  const filled = sliceExtents(all, start, end).map(
    (extent): Extent => (extent.kind === 'hole' ? { ...extent, kind: 'zeros' } : extent),
  )
  const after = sliceExtents(all, end, Number.POSITIVE_INFINITY)
  return mergeAdjacent([...sliceExtents(all, 0, start), ...filled, ...after])
}

function mergeAdjacent(extents: readonly Extent[]): Extent[] {
  const merged: Extent[] = []
  for (const extent of extents) {
    if (extent.length === 0) continue
    const last = merged.at(-1)
    const joined = last && join(last, extent)
    if (joined) merged[merged.length - 1] = joined
    else merged.push(extent)
  }
  return merged
}

/** Returns one extent for two adjacent ones. Undefined if they can't be joined. */
function join(a: Extent, b: Extent): Extent | undefined {
  if (a.kind === 'data') return b.kind === 'data' ? dataExtent(a.bytes + b.bytes) : undefined
  const isContinued =
    a.kind === 'random' && b.kind === 'random'
      ? a.seed === b.seed && a.offset + a.length === b.offset
      : a.kind === b.kind
  return isContinued ? { ...a, length: a.length + b.length } : undefined
}

/** Returns the bytes that an extent reads as. */
export function contentOf(extent: Extent): Bytes {
  if (extent.kind === 'data') return extent.bytes
  if (extent.kind !== 'random') return '\0'.repeat(extent.length)
  const { seed, offset, length } = extent
  let bytes = ''
  while (bytes.length < length) {
    const codes = new Array<number>(Math.min(chunkSize, length - bytes.length))
    for (let i = 0; i < codes.length; i++) codes[i] = randomByte(seed, offset + bytes.length + i)
    bytes += String.fromCharCode(...codes)
  }
  return bytes
}

/** How many random bytes are converted to a string at once. */
const chunkSize = 4_096

/** Hashes a seed and a position with the finalizer of MurmurHash3. */
function randomByte(seed: number, position: number): number {
  let hash = seed + Math.imul(position, 0x9e3779b9)
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) & 255
}
