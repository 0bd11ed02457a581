/** A piece of DER (ITU-T X.690): its tag, where its content begins and where it ends. */
export interface Piece {
  readonly tag: number
  readonly from: number
  readonly to: number
}

export type Bytes = readonly number[]

export const sequence = 0x30
export const setOf = 0x31

/** One value with its tag and length. */
export function der(tag: number, ...parts: readonly Bytes[]): Bytes {
  const content = parts.flat()
  const { length } = content
  if (length < 0x80) return [tag, length, ...content]
  const size = length < 0x100 ? [length] : [length >> 8, length & 255]
  return [tag, 0x80 | size.length, ...size, ...content]
}

/** An object identifier by the bytes of its content. */
export const identifier = (...content: Bytes): Bytes => der(0x06, content)
export const integer = (...content: Bytes): Bytes => der(0x02, content)
export const octets = (...parts: readonly Bytes[]): Bytes => der(0x04, ...parts)
export const text = (value: string): Bytes => der(0x13, ascii(value))
export const ascii = (value: string): Bytes => Array.from(value, (char) => char.charCodeAt(0))

/** A distinguished name that has only a common name. */
export function commonName(name: string): Bytes {
  return der(sequence, der(setOf, der(sequence, identifier(0x55, 4, 3), text(name))))
}

/** The values in a stretch of DER; undefined when it is none. */
export function piecesOf(bytes: Bytes, from: number, to: number): readonly Piece[] | undefined {
  const pieces: Piece[] = []
  for (let at = from; at < to; ) {
    const [tag = 0, first = 0] = bytes.slice(at, at + 2)
    let begin = at + 2
    let length = first
    if (first >= 0x80) {
      const count = first & 0x7f
      length = 0
      for (const byte of bytes.slice(begin, begin + count)) length = length * 256 + byte
      begin += count
    }
    if (begin + length > to || first === 0x80) return undefined
    pieces.push({ tag, from: begin, to: begin + length })
    at = begin + length
  }
  return pieces
}
