const initialCapacity = 1024
const INT64_MAX = 0x7fff_ffff_ffff_ffffn
const INT64_MIN = -0x8000_0000_0000_0000n

/**
 * Writes protobuf's wire format back to front, like Kubernetes' generated `MarshalToSizedBuffer`. A
 * message's length is then known by the time that its prefix is written.
 */
export class WireWriter {
  #bytes = new Uint8Array(initialCapacity)
  #position = initialCapacity

  /**
   * The number of bytes written so far. Callers subtract two sizes to get the length of a message.
   */
  get size(): number {
    return this.#bytes.length - this.#position
  }

  finish(): Uint8Array {
    return this.#bytes.subarray(this.#position)
  }

  byte(value: number): void {
    if (this.#position === 0) this.#grow(1)
    this.#bytes[--this.#position] = value
  }

  /** Writes an integer as a varint. A negative value is written in 64-bit two's complement. */
  varint(value: number): void {
    if (value >= 0 && value < 0x80) this.byte(value)
    else if (value >= 0 && value <= Number.MAX_SAFE_INTEGER) {
      const digits = Math.floor(value / 128)
      let length = 1
      for (let rest = digits; rest > 0; rest = Math.floor(rest / 128)) length++
      let index = this.#reserve(length)
      let rest = value
      for (; rest >= 128; rest = Math.floor(rest / 128)) this.#bytes[index++] = (rest % 128) | 0x80
      this.#bytes[index] = rest
    } else this.#bigVarint(value)
  }

  #bigVarint(value: number): void {
    if (!Number.isFinite(value)) {
      this.byte(0)
      return
    }
    const integer = BigInt(Math.trunc(value))
    const clamped = integer > INT64_MAX ? INT64_MAX : integer < INT64_MIN ? INT64_MIN : integer
    let rest = BigInt.asUintN(64, clamped)
    const septets: number[] = []
    for (; rest >= 128n; rest >>= 7n) septets.push(Number(rest & 127n) | 0x80)
    septets.push(Number(rest))
    for (let i = septets.length - 1; i >= 0; i--) this.byte(septets[i]!)
  }

  double(value: number): void {
    const at = this.#reserve(8)
    new DataView(this.#bytes.buffer).setFloat64(at, value, true)
  }

  /** Writes bytes with their length prefix. */
  bytes(value: Uint8Array): void {
    this.raw(value)
    this.varint(value.length)
  }

  raw(value: Uint8Array): void {
    const at = this.#reserve(value.length)
    this.#bytes.set(value, at)
  }

  /** Writes a string as UTF-8, with its length prefix. */
  text(value: string): void {
    const end = this.size
    if (this.#position < value.length * 3) this.#grow(value.length * 3)
    const bytes = this.#bytes
    let at = this.#position
    for (let i = value.length - 1; i >= 0; i--) {
      let code = value.charCodeAt(i)
      if (code < 0x80) {
        bytes[--at] = code
        continue
      }
      if (code >= 0xd800 && code < 0xe000) {
        const pair = i > 0 ? (value.codePointAt(i - 1) ?? 0) : 0
        if (code >= 0xdc00 && pair > 0xffff) {
          code = pair
          i--
        } else code = 0xfffd
      }
      const length = code < 0x800 ? 2 : code < 0x1_0000 ? 3 : 4
      for (let k = 1; k < length; k++, code >>= 6) bytes[--at] = (code & 0x3f) | 0x80
      bytes[--at] = code | (0xf00 >> length)
    }
    this.#position = at
    this.varint(this.size - end)
  }

  /** Reserves `length` bytes in front of the data written so far, and returns their offset. */
  #reserve(length: number): number {
    if (this.#position < length) this.#grow(length)
    this.#position -= length
    return this.#position
  }

  #grow(length: number): void {
    const used = this.size
    const bytes = new Uint8Array(Math.max(this.#bytes.length * 2, used + length))
    bytes.set(this.finish(), bytes.length - used)
    this.#position = bytes.length - used
    this.#bytes = bytes
  }
}
