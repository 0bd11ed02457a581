// Kubernetes' protobuf envelope, a magic prefix and a `runtime.Unknown`: apimachinery's
// `serializer/protobuf`.

import type { Fields } from '../../std/plain-object'
import { string } from './codec'
import { codecOf, readMessage } from './message-codec'
import { messageOfKind } from './messages'
import { ProtobufError } from './protobuf-error'
import { BYTES, WireReader } from './reader'
import { WireWriter } from './writer'

export interface VersionedKind {
  readonly apiVersion: string
  readonly kind: string
}

type ProtobufResult =
  | { readonly ok: true; readonly object: Fields }
  /**
   * Decoding failed. `kind` is set if the protobuf envelope was valid but the object inside it was
   * not.
   */
  | { readonly ok: false; readonly error: string; readonly kind?: VersionedKind }

/** The magic number of the envelope: `k8s`, then a zero byte for the encoding style. */
const magicPrefix = [0x6b, 0x38, 0x73, 0]

/**
 * Decodes an enveloped protobuf object into its JSON form. If the envelope omits the kind or the
 * version, `expected` supplies them. A kind that has no protobuf message is returned with only
 * `apiVersion` and `kind`.
 */
export function readProtobuf(bytes: Uint8Array, expected?: VersionedKind): ProtobufResult {
  if (bytes.length === 0) return { ok: false, error: 'empty data' }
  if (magicPrefix.some((byte, i) => bytes[i] !== byte)) {
    const detail = `expected prefix [${magicPrefix.join(' ')}]`
    const error = `provided data does not appear to be a protobuf message, ${detail}`
    return { ok: false, error }
  }
  if (bytes.length === magicPrefix.length) return { ok: false, error: 'empty body' }
  let kind: VersionedKind | undefined
  try {
    const { raw, ...found } = readEnvelope(bytes.subarray(magicPrefix.length))
    kind = {
      apiVersion: found.apiVersion || (expected?.apiVersion ?? ''),
      kind: found.kind || (expected?.kind ?? ''),
    }
    const message = messageOfKind(kind.apiVersion, kind.kind)
    if (message === undefined) return { ok: true, object: { ...kind } }
    return { ok: true, object: { ...kind, ...readMessage(message, raw) } }
  } catch (error) {
    if (error instanceof ProtobufError) return { ok: false, error: error.message, kind }
    throw error
  }
}

const TYPE_META = (1 << 3) | BYTES
const RAW = (2 << 3) | BYTES
const CONTENT_ENCODING = (3 << 3) | BYTES
const CONTENT_TYPE = (4 << 3) | BYTES

function readEnvelope(bytes: Uint8Array): VersionedKind & { readonly raw: Uint8Array } {
  const reader = new WireReader(bytes)
  let typeMeta: Partial<VersionedKind> = {}
  let raw: Uint8Array = new Uint8Array(0)
  while (reader.position < reader.end) {
    const key = reader.varint()
    if (key === TYPE_META)
      typeMeta = codecOf('pkg.runtime.TypeMeta').read(reader, typeMeta) as VersionedKind
    else if (key === RAW) raw = reader.bytes()
    else reader.skipField(key & 7)
  }
  return { apiVersion: typeMeta.apiVersion ?? '', kind: typeMeta.kind ?? '', raw }
}

/** Encodes an object in the protobuf envelope. Undefined if its kind has no protobuf message. */
export function writeProtobuf(object: Fields): Uint8Array | undefined {
  const writer = new WireWriter()
  return writeObject(writer, object) ? writer.finish() : undefined
}

function writeObject(writer: WireWriter, object: Fields): boolean {
  const { apiVersion = '', kind = '' } = object as Partial<VersionedKind>
  const message = messageOfKind(apiVersion, kind)
  if (message === undefined) return false
  for (const key of [CONTENT_TYPE, CONTENT_ENCODING]) {
    string.write(writer, '')
    writer.byte(key)
  }
  codecOf(message).write(writer, object)
  writer.byte(RAW)
  codecOf('pkg.runtime.TypeMeta').write(writer, { apiVersion, kind })
  writer.byte(TYPE_META)
  writer.raw(Uint8Array.from(magicPrefix))
  return true
}

/**
 * Encodes one watch event: a four-byte length, then a WatchEvent that contains the enveloped
 * object. Undefined if the kind has no protobuf message.
 */
export function writeWatchFrame(event: {
  readonly type: string
  readonly object: unknown
}): Uint8Array | undefined {
  const writer = new WireWriter()
  if (!writeObject(writer, event.object as Fields)) return undefined
  for (const key of [RAW_OBJECT, EVENT_OBJECT]) {
    writer.varint(writer.size)
    writer.byte(key)
  }
  string.write(writer, event.type)
  writer.byte(EVENT_TYPE)
  const { size } = writer
  for (let shift = 0; shift < 32; shift += 8) writer.byte((size >>> shift) & 0xff)
  return writer.finish()
}

const EVENT_TYPE = (1 << 3) | BYTES
const EVENT_OBJECT = (2 << 3) | BYTES
const RAW_OBJECT = (1 << 3) | BYTES
