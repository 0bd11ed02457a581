// The files in a member's data directory, and snapshot files. They hold what etcd's bbolt database
// and WAL hold, in a simpler format.

import {
  decrypt,
  encrypt,
  encryptionKeyOf,
  type KeyId,
} from '../../api/machinery/encryption-at-rest'
import { hash32 } from '../../sim/random'
import { decodeBase64, encodeBase64 } from '../../std/base64'
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import type { RaftLogEntry } from '../raft'
import { proposalOf } from './applier'
import { pageBytes } from './database-size'
import type { Database, LogTail } from './member-data'
import { fromVersions, toVersions } from './mvcc/versions'
import type { KeyValue } from './rpc'

/** The paths of a member's files, relative to its data directory. */
export const databasePath = 'member/snap/db'
export const walPath = 'member/wal/0000000000000000-0000000000000000.wal'

/** The size up to which a file's free pages are written out, as zeros. */
const paddedBytesMax = 64 * 2 ** 20
const header = /^kubarium-etcd (db|wal) (\d{1,12}) (\d{1,10})\n/

type VersionRecord = [
  key: string,
  createRevision: number,
  modRevision: number,
  version: number,
  lease: number,
  isJson: boolean,
  length: number,
  encryptionKey?: KeyId,
]

/** Encodes a database. The result is a whole number of pages long. */
export function encodeDatabase({ state, ...fields }: Database): Bytes {
  const { versions, ...store } = toVersions(state.store)
  const first = JSON.stringify({ ...fields, state: { ...state, store } })
  const file = frame('db', `${bytesOf(first)}\n${versions.map(encodeVersion).join('')}`)
  const length = Math.max(file.length, Math.min(fields.bytes, paddedBytesMax))
  return file.padEnd(Math.ceil(length / pageBytes) * pageBytes, '\0')
}

/** Decodes a database or a snapshot. Undefined if the file is neither, or is damaged. */
export function decodeDatabase(file: Bytes): Database | undefined {
  return parseFrame('db', file, (body) => {
    let position = 0
    const readLine = () => {
      const start = position
      position = body.indexOf('\n', start) + 1
      return JSON.parse(textOf(body.slice(start, position)))
    }
    const { state, ...fields } = readLine()
    const versions: KeyValue[] = []
    while (position < body.length) {
      const record = readLine() as VersionRecord
      const [key, createRevision, modRevision, version, lease, isJson, length, encryptionKey] =
        record
      const stored = body.slice(position, position + length)
      const bytes = encryptionKey ? decrypt(stored, encryptionKey) : stored
      position += length + 1
      const json = isJson ? mapSecretData(JSON.parse(textOf(bytes)), encodeBase64) : bytes
      const value = version > 0 ? json : undefined
      versions.push({ key, value, createRevision, modRevision, version, lease })
    }
    return { ...fields, state: { ...state, store: fromVersions({ ...state.store, versions }) } }
  })
}

export function encodeWal({ identity, hardState, entries }: LogTail): Bytes {
  const tail: LogTail = { identity, hardState, entries: entries.map(withoutOrigin) }
  return frame('wal', bytesOf(JSON.stringify(tail)))
}

/** Decodes a WAL. Undefined if the file is damaged. */
export function decodeWal(file: Bytes): LogTail | undefined {
  return parseFrame('wal', file, (body) => JSON.parse(textOf(body)))
}

function encodeVersion(kv: KeyValue): Bytes {
  const { key, value = '', createRevision, modRevision, version, lease } = kv
  const isJson = typeof value !== 'string'
  const plain = isJson ? bytesOf(JSON.stringify(mapSecretData(value, decodeBase64))) : value
  const encryptionKey = encryptionKeyOf(value)
  const bytes = encryptionKey ? encrypt(plain, encryptionKey) : plain
  const fields = [key, createRevision, modRevision, version, lease, isJson, bytes.length] as const
  const record = encryptionKey ? [...fields, encryptionKey] : fields
  return `${bytesOf(JSON.stringify(record))}\n${bytes}\n`
}

/**
 * Converts the values of a Secret. The API server stores them as plain bytes, not in base64, so
 * `grep` finds a password in a snapshot.
 */
function mapSecretData(value: unknown, convert: (text: string) => string): unknown {
  const { apiVersion, kind, data } = (value ?? {}) as { [field: string]: unknown }
  if (apiVersion !== 'v1' || kind !== 'Secret' || !data) return value
  const entries = Object.entries(data).map(([name, text]) => [name, convert(String(text))])
  return { ...(value as object), data: Object.fromEntries(entries) }
}

/** Removes the part of an entry that only the cause record reads. */
function withoutOrigin(entry: RaftLogEntry): RaftLogEntry {
  const proposal = proposalOf(entry)
  if (proposal?.request.type !== 'txn') return entry
  return { ...entry, data: { ...proposal, request: { ...proposal.request, origin: undefined } } }
}

function frame(kind: 'db' | 'wal', body: Bytes): Bytes {
  return `kubarium-etcd ${kind} ${body.length} ${hash32(body) >>> 0}\n${body}`
}

/** Parses a file's body. Undefined unless its header and its checksum are intact. */
function parseFrame<T>(kind: 'db' | 'wal', file: Bytes, parse: (body: Bytes) => T): T | undefined {
  const [line = '', foundKind, length, checksum] = header.exec(file.slice(0, 64)) ?? []
  const body = file.slice(line.length, line.length + Number(length))
  return foundKind === kind && hash32(body) >>> 0 === Number(checksum) ? parse(body) : undefined
}
