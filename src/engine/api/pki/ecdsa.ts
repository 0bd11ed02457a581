// Verifies ECDSA signatures on P-256 and P-384, for the certificate requests of tools such as cfssl:
// `VerifyASN1` in Go's `crypto/ecdsa`.
import type { Bytes } from '../../std/bytes'
import { oidOf, partsOf } from '../../std/der'
import { bytesToBigInt, parseSequence } from './asn1'
import { modInverse } from './modular'

interface Point {
  readonly x: bigint
  readonly y: bigint
}

/** A curve `y² = x³ - 3x + b` over the prime `p`, with its base point and that point's order `n`. */
interface Curve extends Point {
  readonly p: bigint
  readonly n: bigint
}

const curves: { readonly [oid: string]: Curve } = {
  '1.2.840.10045.3.1.7': {
    p: 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n,
    n: 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n,
    x: 0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296n,
    y: 0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5n,
  },
  '1.3.132.0.34': {
    p: 2n ** 384n - 2n ** 128n - 2n ** 96n + 2n ** 32n - 1n,
    n: 0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973n,
    x: 0xaa87ca22be8b05378eb1c71ef320ad746e1d3b628ba79b9859f741e082542a385502f25dbf55296c3a545e3872760ab7n,
    y: 0x3617de4a96262c6f5d9e98bf9292dc29f8f41dbd289a147ce9da3113b5f0b8c00a60b1ce1d7e819d7a431d7c90ea0e5fn,
  },
}

/** Adds two points. Undefined is the point at infinity. */
function add(a: Point | undefined, b: Point | undefined, p: bigint): Point | undefined {
  if (!a || !b) return a ?? b
  const reduce = (value: bigint) => ((value % p) + p) % p
  const isDoubling = a.x === b.x
  if (isDoubling && reduce(a.y + b.y) === 0n) return undefined
  const [rise, run] = isDoubling ? [3n * a.x * a.x - 3n, 2n * a.y] : [b.y - a.y, b.x - a.x]
  const slope = reduce(rise * modInverse(reduce(run), p))
  const x = reduce(slope * slope - a.x - b.x)
  return { x, y: reduce(slope * (a.x - x) - a.y) }
}

/** Whether a signature of a hash is valid. Undefined if the key is not on a supported curve. */
export function verifyEcdsa(publicKey: Bytes, hash: Bytes, signature: Bytes): boolean | undefined {
  const [algorithm, bits] = parseSequence(publicKey)
  const curve = curves[oidOf(partsOf(algorithm)[1]?.content ?? '')]
  if (!curve || !bits) return undefined
  const { p, n } = curve
  const size = n.toString(16).length / 2
  const [r = 0n, s = 0n] = parseSequence(signature).map(({ content }) => bytesToBigInt(content))
  if (bits.content.length !== 2 + 2 * size || r < 1n || s < 1n || r >= n || s >= n) return false
  const coordinate = (from: number) => bytesToBigInt(bits.content.slice(from, from + size))
  const key = { x: coordinate(2), y: coordinate(2 + size) }
  const w = modInverse(s, n)
  const [u1, u2] = [(bytesToBigInt(hash.slice(0, size)) * w) % n, (r * w) % n]
  // Compute `u1 * base + u2 * key` in one pass over the bits of both factors.
  const summands = [undefined, curve, key, add(curve, key, p)]
  let sum: Point | undefined
  for (let bit = BigInt(size * 8 - 1); bit >= 0n; bit--) {
    const index = Number(((u1 >> bit) & 1n) + 2n * ((u2 >> bit) & 1n))
    sum = add(add(sum, sum, p), summands[index], p)
  }
  return sum !== undefined && sum.x % n === r
}
