import { decodeBase64, encodeBase64 } from '../../std/base64'
import { fromByteArray, toByteArray } from '../../std/bytes'
import { formatGoDuration, parseGoDuration } from '../../std/go-duration'
import { parseJson } from '../../std/json'
import { formatMicroTime, formatTime, parseTime } from '../machinery/time'
import { type Codec, int32, int64, string, wrapperCodec } from './codec'
import { ProtobufError } from './protobuf-error'
import { BYTES, decodeUtf8, FIXED64, VARINT, type WireReader } from './reader'
import type { WireWriter } from './writer'

/** The tag of a field. It fits in one byte for field numbers up to 15. */
const tag = (field: number, wireType: number): number => (field << 3) | wireType

/**
 * Reads a protobuf message into an array: field number n is decoded with `codecs[n - 1]`. Other
 * fields are skipped.
 */
function readFields(reader: WireReader, codecs: readonly Codec[]): unknown[] {
  const values: unknown[] = []
  while (reader.position < reader.end) {
    const key = reader.varint()
    const codec = codecs[(key >>> 3) - 1]
    if (codec?.wireType === (key & 7)) values[(key >>> 3) - 1] = codec.read(reader)
    else reader.skipField(key & 7)
  }
  return values
}

function writeField(writer: WireWriter, field: number, codec: Codec, value: unknown): void {
  codec.write(writer, value)
  writer.byte(tag(field, codec.wireType))
}

export const bytes: Codec = {
  wireType: BYTES,
  read: (reader) => encodeBase64(fromByteArray(reader.bytes())),
  write: (writer, value) =>
    writer.bytes(toByteArray(decodeBase64(typeof value === 'string' ? value : ''))),
  zero: undefined,
}

export const double: Codec = {
  wireType: FIXED64,
  read: (reader) => reader.double(),
  write: (writer, value) => writer.double(typeof value === 'number' ? value : 0),
  zero: 0,
}

const second = 1_000_000

/**
 * The protobuf codec of a Time or MicroTime. A zero time is an empty message. It is decoded as
 * absent, which in a request is equivalent to JSON's `null`.
 */
const time = (format: (micros: number) => string, nanosOf: (micros: number) => number): Codec =>
  wrapperCodec(
    (reader) => {
      if (reader.position === reader.end) return undefined
      const [seconds = 0, nanos = 0] = readFields(reader, [int64, int32]) as (number | undefined)[]
      return format(seconds * second + Math.floor(nanos / 1000))
    },
    (writer, value) => {
      const micros = typeof value === 'string' ? parseTime(value) : undefined
      if (micros === undefined) return
      const seconds = Math.floor(micros / second)
      writeField(writer, 2, int32, nanosOf(micros - seconds * second))
      writeField(writer, 1, int64, seconds)
    },
  )

const quantity = wrapperCodec(
  (reader) => readFields(reader, [string])[0] ?? '0',
  (writer, value) => writeField(writer, 1, string, value),
  '0',
)

const intOrString = wrapperCodec(
  (reader) => {
    const [type = 0, number = 0, text = ''] = readFields(reader, [int64, int32, string])
    return type === 1 ? text : number
  },
  (writer, value) => {
    writeField(writer, 3, string, value)
    writeField(writer, 2, int32, value)
    writeField(writer, 1, int64, typeof value === 'string' ? 1 : 0)
  },
  0,
)

const duration = wrapperCodec(
  (reader) => formatGoDuration((readFields(reader, [int64])[0] as number | undefined) ?? 0),
  (writer, value) => {
    const micros = typeof value === 'string' ? parseGoDuration(value) : 0
    writeField(writer, 1, int64, typeof micros === 'number' ? Math.round(micros * 1000) : 0)
  },
  '0s',
)

const jsonText: Codec = {
  wireType: BYTES,
  read(reader) {
    const text = decodeUtf8(reader.bytes())
    if (text === '') return undefined
    const parsed = parseJson(text)
    if (!parsed.ok) throw new ProtobufError(parsed.error)
    return parsed.value
  },
  write: (writer, value) => writer.text(JSON.stringify(value)),
  zero: undefined,
}

/** The codec of a message that holds arbitrary JSON as a string. */
const json = wrapperCodec(
  (reader) => readFields(reader, [jsonText])[0],
  (writer, value) => {
    if (value !== undefined) writeField(writer, 1, jsonText, value)
  },
)

/**
 * The codec of a string list that is wrapped in a message, because a protobuf map cannot have lists
 * as values.
 */
const stringList = wrapperCodec(
  (reader) => {
    const items: string[] = []
    while (reader.position < reader.end) {
      const key = reader.varint()
      if (key === tag(1, BYTES)) items.push(reader.text())
      else reader.skipField(key & 7)
    }
    return items
  },
  (writer, value) => {
    const items = Array.isArray(value) ? (value as readonly unknown[]) : []
    for (let i = items.length - 1; i >= 0; i--) writeField(writer, 1, string, items[i])
  },
)

/**
 * Returns the protobuf codec of a `JSONSchemaPropsOr…` union, which holds either one schema or else
 * a boolean, a list of schemas or a list of strings.
 */
export function schemaOr(schema: Codec, other: 'bool' | 'schemas' | 'texts'): Codec {
  const isOther = (value: unknown) => (other === 'bool' ? value === true : Array.isArray(value))
  return wrapperCodec(
    (reader) => {
      let found: unknown
      let allowed = false
      const items: unknown[] = []
      while (reader.position < reader.end) {
        const key = reader.varint()
        if (key === tag(1, VARINT) && other === 'bool') allowed = reader.varint() !== 0
        else if (key === tag(other === 'bool' ? 2 : 1, BYTES)) found = schema.read(reader)
        else if (key === tag(2, BYTES)) {
          items.push(other === 'texts' ? reader.text() : schema.read(reader))
        } else reader.skipField(key & 7)
      }
      return items.length > 0 ? items : (found ?? (other === 'bool' ? allowed : undefined))
    },
    (writer, value) => {
      const isSchema = typeof value === 'object' && value !== null && !Array.isArray(value)
      if (other === 'bool') {
        if (isSchema) writeField(writer, 2, schema, value)
        writer.byte(isSchema || isOther(value) ? 1 : 0)
        writer.byte(tag(1, VARINT))
        return
      }
      if (isSchema) writeField(writer, 1, schema, value)
      const items = isOther(value) ? (value as readonly unknown[]) : []
      const codec = other === 'texts' ? string : schema
      for (let i = items.length - 1; i >= 0; i--) writeField(writer, 2, codec, items[i])
    },
  )
}

const zeroNanos = (): number => 0

/** The codecs of the messages that have a custom JSON form, such as times and quantities. */
export const specialTypes: ReadonlyMap<string, Codec> = new Map([
  ['meta.v1.Time', time(formatTime, zeroNanos)],
  ['meta.v1.MicroTime', time(formatMicroTime, (micros) => micros * 1000)],
  ['meta.v1.Duration', duration],
  ['meta.v1.FieldsV1', json],
  ['meta.v1.Verbs', stringList],
  ['api.resource.Quantity', quantity],
  ['util.intstr.IntOrString', intOrString],
  ['pkg.runtime.RawExtension', json],
  ...['v1', 'v1beta1'].flatMap((version): [string, Codec][] => [
    [`apiextensions.${version}.JSON`, json],
    [`authentication.${version}.ExtraValue`, stringList],
    [`authorization.${version}.ExtraValue`, stringList],
    [`certificates.${version}.ExtraValue`, stringList],
  ]),
])
