import { WireFault } from './fault'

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
const chunk = 4096

/** Reads protobuf's wire format. `end` is the offset at which the current message ends. */
export class WireReader {
  readonly #bytes: Uint8Array
  at = 0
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
      if (this.at >= this.end) throw new WireFault('unexpected EOF')
      const byte = bytes[this.at++]!
      low += (byte & 0x7f) * scale
      if (byte < 0x80) return low
      scale *= 128
    }
    throw new WireFault('proto: integer overflow')
  }

  /** Reads a 64-bit two's complement varint. Exact within JavaScript's safe integers. */
  int64(): number {
    const start = this.at
    const value = this.varint()
    if (value <= Number.MAX_SAFE_INTEGER) return value
    let exact = 0n
    for (let i = this.at - 1; i >= start; i--) {
      exact = (exact << 7n) | BigInt(this.#bytes[i]! & 0x7f)
    }
    return Number(BigInt.asIntN(64, exact))
  }

  int32(): number {
    return this.int64() | 0
  }

  double(): number {
    this.#need(8)
    const { buffer, byteOffset } = this.#bytes
    const value = new DataView(buffer, byteOffset + this.at).getFloat64(0, true)
    this.at += 8
    return value
  }

  /** Reads the length prefix of a string, a byte field or a message. */
  length(): number {
    const length = this.varint()
    if (length >= TWO_32 * (TWO_32 / 2)) {
      throw new WireFault('proto: negative length found during unmarshaling')
    }
    this.#need(length)
    return length
  }

  bytes(): Uint8Array {
    const length = this.length()
    this.at += length
    return this.#bytes.subarray(this.at - length, this.at)
  }

  text(): string {
    const length = this.length()
    this.at += length
    return utf8(this.#bytes, this.at - length, this.at)
  }

  /**
   * Enters a nested message. Returns the end of the outer message, which the caller passes to
   * `leave`.
   */
  enter(): number {
    const length = this.length()
    if (++this.#depth > depthMax) throw new WireFault('exceeded max depth')
    const outer = this.end
    this.end = this.at + length
    return outer
  }

  leave(outer: number): void {
    this.#depth--
    this.end = outer
  }

  /** Skips the value of an unknown field. */
  passOver(wireType: number): void {
    let groups = 0
    for (let type = wireType; ; type = this.varint() & 7) {
      if (type === VARINT) this.varint()
      else if (type === FIXED64) this.#pass(8)
      else if (type === BYTES) this.#pass(this.length())
      else if (type === GROUP) groups++
      else if (type === END_GROUP) groups--
      else if (type === FIXED32) this.#pass(4)
      else throw new WireFault(`proto: illegal wireType ${type}`)
      if (groups < 0) throw new WireFault('proto: unexpected end of group')
      if (groups === 0) return
    }
  }

  #pass(length: number): void {
    this.#need(length)
    this.at += length
  }

  #need(length: number): void {
    if (this.at + length > this.end) throw new WireFault('unexpected EOF')
  }
}

/** Decodes UTF-8. Invalid bytes become U+FFFD, as in Go's JSON encoder. */
export function utf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  let text = ''
  for (let from = start; from < end; from += chunk) {
    const part = bytes.subarray(from, Math.min(end, from + chunk))
    if (part.some((byte) => byte >= 0x80)) return text + anyUtf8(bytes, from, end)
    text += String.fromCharCode.apply(null, part as unknown as number[])
  }
  return text
}

function anyUtf8(bytes: Uint8Array, start: number, end: number): string {
  let text = ''
  for (let i = start; i < end; ) {
    const first = bytes[i]!
    const length = first < 0x80 ? 1 : first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4
    let code = length === 1 ? first : first & (0xff >> (length + 1))
    let good = length > 0 && first < 0xf5 && i + length <= end
    for (let k = 1; good && k < length; k++) {
      const byte = bytes[i + k]!
      good = (byte & 0xc0) === 0x80
      code = (code << 6) | (byte & 0x3f)
    }
    good &&= code <= 0x10ffff && !(code >= 0xd800 && code < 0xe000) && code >= least[length]!
    text += good ? String.fromCodePoint(code) : '\ufffd'
    i += good ? length : 1
  }
  return text
}

/**
 * The smallest code point for each length of a UTF-8 sequence. A smaller one is an overlong
 * encoding.
 */
const least = [0, 0, 0x80, 0x800, 0x1_0000]
