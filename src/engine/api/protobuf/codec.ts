import { BYTES, VARINT, type WireReader } from './reader'
import type { WireWriter } from './writer'

/** Converts the values of one type between protobuf and their JSON form. */
export interface Codec {
  readonly wireType: number
  /**
   * Reads a value; the reader is just past the field's tag. `previous` is the value from an earlier
   * occurrence of the same field, into which a message is merged.
   */
  read(reader: WireReader, previous?: unknown): unknown
  /** Writes a value without its tag. A length-delimited value includes its length. */
  write(writer: WireWriter, value: unknown): void
  /** The value that is written when an object lacks a non-pointer field of this type. */
  readonly zero: unknown
}

export const string: Codec = {
  wireType: BYTES,
  read: (reader) => reader.text(),
  write: (writer, value) => writer.text(typeof value === 'string' ? value : ''),
  zero: '',
}

const integerCodec = (read: (reader: WireReader) => number): Codec => ({
  wireType: VARINT,
  read,
  write: (writer, value) => writer.varint(typeof value === 'number' ? value : 0),
  zero: 0,
})

export const int32 = integerCodec((reader) => reader.int32())
export const int64 = integerCodec((reader) => reader.int64())

export const bool: Codec = {
  wireType: VARINT,
  read: (reader) => reader.varint() !== 0,
  write: (writer, value) => writer.byte(value === true ? 1 : 0),
  zero: false,
}

/**
 * The codec of a message whose JSON form is not an object, such as a Time. The callbacks read and
 * write the message's fields, and this codec handles the length prefix.
 */
export function wrapperCodec(
  readFields: (reader: WireReader) => unknown,
  writeFields: (writer: WireWriter, value: unknown) => void,
  zero?: unknown,
): Codec {
  return {
    wireType: BYTES,
    read(reader) {
      const outer = reader.enter()
      const value = readFields(reader)
      reader.leave(outer)
      return value
    },
    write(writer, value) {
      const end = writer.size
      writeFields(writer, value)
      writer.varint(writer.size - end)
    },
    zero,
  }
}
