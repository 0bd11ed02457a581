import { type Bytes, bytesOf, textOf } from './bytes'

/** One entry of a tar archive. */
export interface TarMember {
  /** The member's path in the archive. A directory's path ends with a slash. */
  readonly path: string
  readonly type: 'file' | 'folder' | 'link' | 'hard link' | 'other'
  readonly mode: number
  readonly uid: number
  readonly gid: number
  readonly user: string
  readonly group: string
  /** In microseconds since the epoch. */
  readonly modified: number
  /** The target of a symbolic or hard link. Empty for other members. */
  readonly target: string
  readonly content: Bytes
}

export const blockBytes = 512
const nameMax = 100
const secondMicros = 1_000_000
const flags = { file: '0', 'hard link': '1', link: '2', folder: '5', other: '3' }

/**
 * Encodes a member as its header and padded content. A path or link target that is too long for the
 * header goes into a preceding `././@LongLink` member, which is owned by `root` in GNU tar and has
 * no owner name in busybox.
 */
export function encodeTarMember(member: TarMember, isGnu: boolean): Bytes {
  const path = bytesOf(member.path)
  const target = bytesOf(member.target)
  const before =
    (target.length > nameMax ? longLinkMember('K', target, isGnu) : '') +
    (path.length > nameMax ? longLinkMember('L', path, isGnu) : '')
  const header = headerOf({ ...member, path, target }, member.content.length, flags[member.type])
  return before + header + padToBlock(member.content)
}

type HeaderFields = Omit<TarMember, 'content' | 'type'>

function longLinkMember(flag: string, text: Bytes, isGnu: boolean): Bytes {
  const owner = isGnu ? 'root' : ''
  const metadata = { uid: 0, gid: 0, user: owner, group: owner, modified: 0, target: '' }
  const head = { ...metadata, mode: isGnu ? 0o644 : 0, path: '././@LongLink' }
  const content = `${text}\0`
  return headerOf(head, content.length, flag) + padToBlock(content)
}

function padToBlock(content: Bytes): Bytes {
  return content + '\0'.repeat((blockBytes - (content.length % blockBytes)) % blockBytes)
}

function headerOf(head: HeaderFields, size: number, flag: string): Bytes {
  const text = (value: string, width: number) => value.slice(0, width).padEnd(width, '\0')
  const octal = (value: number, width: number) => `${value.toString(8).padStart(width - 1, '0')}\0`
  const { path, mode, uid, gid, user, group, modified, target } = head
  const start = [
    text(path, nameMax),
    octal(mode, 8),
    octal(uid, 8),
    octal(gid, 8),
    octal(size, 12),
    octal(Math.max(0, Math.floor(modified / secondMicros)), 12),
  ].join('')
  const names = text(user, 32) + text(group, 32)
  const end = text(`${flag}${text(target, nameMax)}ustar  \0${names}`, 356)
  let sum = 8 * 32
  for (const part of [start, end]) {
    for (let i = 0; i < part.length; i++) sum += part.charCodeAt(i)
  }
  return `${start}${sum.toString(8).padStart(6, '0')}\0 ${end}`
}

/** The reason why a tar archive could not be parsed to its end. */
export type TarError = 'no archive' | 'cut off'

/**
 * Parses a tar archive with V7, GNU or POSIX headers. For a damaged archive, returns the members
 * before the damage together with the error.
 */
export function parseTarArchive(archive: Bytes): {
  members: readonly TarMember[]
  error?: TarError
} {
  const members: TarMember[] = []
  let index = 0
  const take = (length: number) => {
    index += length
    return archive.slice(index - length, index)
  }
  const headers = readTarHeaders(take)
  for (;;) {
    const { done, value } = headers.next()
    if (done) return value ? { members, error: value } : { members }
    const { size, ...member } = value
    const content = take(size)
    if (content.length < size) return { members, error: 'cut off' }
    members.push({ ...member, content: member.type === 'file' ? content : '' })
  }
}

/** The fields that a long name or a pax header sets for the next member. */
type Overrides = { path?: string; target?: string; size?: number; modified?: number }

/**
 * Parses a stream, of which `take` returns the next bytes. After each header, the caller must remove
 * the member's `size` bytes from the stream.
 */
export function* readTarHeaders(
  take: (length: number) => Bytes,
): Generator<Omit<TarMember, 'content'> & { readonly size: number }, TarError | undefined> {
  let overrides: Overrides = {}
  for (let isFirst = true; ; isFirst = false) {
    const header = take(blockBytes)
    if (/^\0*$/.test(header)) return undefined
    if (header.length < blockBytes) return isFirst ? 'no archive' : 'cut off'
    if (!hasValidChecksum(header)) return 'no archive'
    const size = overrides.size ?? numberAt(header, 124, 12)
    if (!(size >= 0)) return 'no archive'
    const flag = header[156] as string
    if ('LKxg'.includes(flag)) {
      const content = take(size)
      if (content.length < size) return 'cut off'
      if (flag === 'L') overrides.path = untilZero(content)
      if (flag === 'K') overrides.target = untilZero(content)
      if (flag === 'x') overrides = { ...overrides, ...parsePaxRecords(content) }
    } else {
      yield { ...parseHeader(header, overrides), size }
      overrides = {}
    }
    take((blockBytes - (size % blockBytes)) % blockBytes)
  }
}

function parseHeader(header: Bytes, overrides: Overrides): Omit<TarMember, 'content'> {
  const textAt = (index: number, width: number) => untilZero(header.slice(index, index + width))
  const prefix = header.slice(257, 263) === 'ustar\0' ? textAt(345, 155) : ''
  const path = overrides.path ?? (prefix ? `${prefix}/` : '') + textAt(0, nameMax)
  const flag = header[156] as string
  const type = types[flag] ?? (path.endsWith('/') ? 'folder' : 'file')
  return {
    path: type === 'folder' && !path.endsWith('/') ? `${path}/` : path,
    type,
    mode: numberAt(header, 100, 8) & 0o7777,
    uid: numberAt(header, 108, 8),
    gid: numberAt(header, 116, 8),
    user: textAt(265, 32),
    group: textAt(297, 32),
    modified: overrides.modified ?? numberAt(header, 136, 12) * secondMicros,
    target: overrides.target ?? textAt(157, nameMax),
  }
}

const types: { readonly [flag: string]: TarMember['type'] } = {
  1: 'hard link',
  2: 'link',
  3: 'other',
  4: 'other',
  5: 'folder',
  6: 'other',
}

/** Parses the records of a pax extended header, each of the form `LENGTH key=value\n`. */
function parsePaxRecords(content: Bytes): Overrides {
  const overrides: Overrides = {}
  for (let index = 0; index < content.length;) {
    const length = Number.parseInt(content.slice(index), 10)
    if (!(length > 0)) break
    const [, key, value = ''] =
      /^\d+ ([^=]+)=([\s\S]*)\n$/.exec(content.slice(index, index + length)) ?? []
    if (key === 'path') overrides.path = textOf(value)
    if (key === 'linkpath') overrides.target = textOf(value)
    if (key === 'size') overrides.size = Number(value)
    if (key === 'mtime') overrides.modified = Math.floor(Number(value) * secondMicros)
    index += length
  }
  return overrides
}

function hasValidChecksum(header: Bytes): boolean {
  let sum = 8 * 32
  for (let i = 0; i < blockBytes; i++) if (i < 148 || i > 155) sum += header.charCodeAt(i)
  return sum === numberAt(header, 148, 8)
}

function untilZero(bytes: Bytes): string {
  const end = bytes.indexOf('\0')
  return textOf(end < 0 ? bytes : bytes.slice(0, end))
}

/**
 * Parses a numeric header field: octal digits or, for large values, a binary number after a byte
 * with its highest bit set.
 */
function numberAt(header: Bytes, index: number, width: number): number {
  const field = header.slice(index, index + width)
  if (field.charCodeAt(0) < 128) return Number.parseInt(field.replace(/\0/g, ' ').trim() || '0', 8)
  let value = 0
  for (let i = 1; i < width; i++) value = value * 256 + field.charCodeAt(i)
  return value
}
