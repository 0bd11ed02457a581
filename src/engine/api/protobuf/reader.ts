import { ProtobufError } from './protobuf-error'

/** The maximum nesting depth of messages. Real objects stay far below it. */
export const depthMax = 1000

export const VARINT = 0
export const FIXED64 = 1
export const BYTES = 2
export const GROUP = 3
export const END_GROUP = 4
export const FIXED32 = 5

const TWO_32 = 0x1_0000_0000
/** How many bytes are passed to one `String.fromCharCode` call. */
const chunkLength = 4096

/** Reads protobuf's wire format. `end` is the offset at which the current message ends. */
export class WireReader {
  readonly #bytes: Uint8Array
  position = 0
  end: number
  #depth = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.end = bytes.length
  }

  /** Reads an unsigned varint. Exact up to 2^53. */
  varint(): number {
    const bytes = this.#bytes
    let low = 0
    let scale = 1
    for (let i = 0; i < 10; i++) {
      if (this.position >= this.end) throw new ProtobufError('unexpected EOF')
      const byte = bytes[this.position++]!
      low += (byte & 0x7f) * scale
      if (byte < 0x80) return low
      scale *= 128
    }
    throw new ProtobufError('proto: integer overflow')
  }

  /** Reads a 64-bit two's complement varint. Exact within JavaScript's safe integers. */
  int64(): number {
    const start = this.position
    const value = this.varint()
    if (value <= Number.MAX_SAFE_INTEGER) return value
    let exact = 0n
    for (let i = this.position - 1; i >= start; i--) {
      exact = (exact << 7n) | BigInt(this.#bytes[i]! & 0x7f)
    }
    return Number(BigInt.asIntN(64, exact))
  }

  int32(): number {
    return this.int64() | 0
  }

  double(): number {
    this.#ensureAvailable(8)
    const { buffer, byteOffset } = this.#bytes
    const value = new DataView(buffer, byteOffset + this.position).getFloat64(0, true)
    this.position += 8
    return value
  }

  /** Reads the length prefix of a string, a byte field or a message. */
  length(): number {
    const length = this.varint()
    if (length >= TWO_32 * (TWO_32 / 2)) {
      throw new ProtobufError('proto: negative length found during unmarshaling')
    }
    this.#ensureAvailable(length)
    return length
  }

  bytes(): Uint8Array {
    const length = this.length()
    this.position += length
    return this.#bytes.subarray(this.position - length, this.position)
  }

  text(): string {
    const length = this.length()
    this.position += length
    return decodeUtf8(this.#bytes, this.position - length, this.position)
  }

  /**
   * Enters a nested message. Returns the end of the outer message, which the caller passes to
   * `leave`.
   */
  enter(): number {
    const length = this.length()
    if (++this.#depth > depthMax) throw new ProtobufError('exceeded max depth')
    const outer = this.end
    this.end = this.position + length
    return outer
  }

  leave(outer: number): void {
    this.#depth--
    this.end = outer
  }

  /** Skips the value of an unknown field. */
  skipField(wireType: number): void {
    let groups = 0
    for (let type = wireType; ; type = this.varint() & 7) {
      if (type === VARINT) this.varint()
      else if (type === FIXED64) this.#skip(8)
      else if (type === BYTES) this.#skip(this.length())
      else if (type === GROUP) groups++
      else if (type === END_GROUP) groups--
      else if (type === FIXED32) this.#skip(4)
      else throw new ProtobufError(`proto: illegal wireType ${type}`)
      if (groups < 0) throw new ProtobufError('proto: unexpected end of group')
      if (groups === 0) return
    }
  }

  #skip(length: number): void {
    this.#ensureAvailable(length)
    this.position += length
  }

  #ensureAvailable(length: number): void {
    if (this.position + length > this.end) throw new ProtobufError('unexpected EOF')
  }
}

/** Decodes UTF-8. Invalid bytes become U+FFFD, as in Go's JSON encoder. */
export function decodeUtf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  let text = ''
  for (let from = start; from < end; from += chunkLength) {
    const part = bytes.subarray(from, Math.min(end, from + chunkLength))
    if (part.some((byte) => byte >= 0x80)) return text + decodeNonAscii(bytes, from, end)
    text += String.fromCharCode.apply(null, part as unknown as number[])
  }
  return text
}

function decodeNonAscii(bytes: Uint8Array, start: number, end: number): string {
  let text = ''
  for (let i = start; i < end;) {
    const first = bytes[i]!
    const length = first < 0x80 ? 1 : first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4
    let code = length === 1 ? first : first & (0xff >> (length + 1))
    let isValid = length > 0 && first < 0xf5 && i + length <= end
    for (let k = 1; isValid && k < length; k++) {
      const byte = bytes[i + k]!
      isValid = (byte & 0xc0) === 0x80
      code = (code << 6) | (byte & 0x3f)
    }
    isValid &&=
      code <= 0x10ffff && !(code >= 0xd800 && code < 0xe000) && code >= minCodePoints[length]!
    text += isValid ? String.fromCodePoint(code) : '\ufffd'
    i += isValid ? length : 1
  }
  return text
}

/**
 * The smallest code point for each length of a UTF-8 sequence. A smaller one is an overlong
 * encoding.
 */
const minCodePoints = [0, 0, 0x80, 0x800, 0x1_0000]
