// The primes of every RSA key that Kubarium generates. A search for new ones would take seconds, so
// they are precomputed, and keys made from them are not secret.
import { sha256 } from '@noble/hashes/sha2.js'
import { fromByteArray, toByteArray } from '../../std/bytes'
import { bytesToBigInt } from './asn1'

export type KeyBits = 2048 | 3072 | 4096

/** By key size, the distance from each starting point of `prime` to the next suitable prime. */
const primeOffsets: { readonly [bits in KeyBits]: readonly number[] } = {
  2048: [
    40, 208, 332, 68, 1970, 692, 398, 1054, 130, 32, 414, 122, 618, 484, 704, 338, 696, 264, 812,
    142, 4352, 2174, 3644, 632, 668, 1382, 332, 196, 1420, 388, 42, 346, 1062, 404, 162, 208, 630,
    328, 602, 296, 332, 20, 298, 984, 94, 1200, 1304, 172, 174, 2184, 54, 310, 670, 144, 948, 268,
    6, 226, 860, 228, 530, 580, 1524, 152, 214, 32, 920, 2030, 952, 618, 2348, 1316, 1008, 202, 66,
    2776, 104, 100, 218, 684, 1174, 166, 300, 218, 1740, 2520, 56, 710, 1674, 418, 204, 622, 600,
    46, 1990, 22, 1662, 356, 2586, 234, 408, 3070, 320, 1170, 2236, 588, 540, 596, 352, 342, 248,
    1050, 1082, 86, 372, 628, 134, 724, 24, 522, 362, 726, 1754, 390, 826, 188, 74, 1750, 154, 348,
    1084, 520, 2584, 1492, 1266, 506, 566, 414, 514, 852, 1826, 362, 964, 396, 212, 1092, 916, 284,
    282, 1182, 1148, 524, 56, 182, 290, 756, 1432, 1078, 68, 94, 136, 42, 1880, 1088, 366, 114, 504,
    1350, 1988, 214, 1872, 1444, 2158, 328, 930, 92, 3634, 486, 396, 516, 524, 638, 162, 286, 34,
    376, 194, 868, 318, 128, 684, 150, 508, 330, 600, 608, 280, 198, 800, 1030,
  ],
  3072: [978, 1032, 108, 590, 1126, 906, 208, 944, 1936, 1236, 274, 3010],
  4096: [2778, 2794, 1964, 192, 162, 410, 328, 460, 2828, 2408, 1856, 780],
}

export const isKeyBits = (bits: number): bits is KeyBits => bits in primeOffsets

export const primeCount = (bits: KeyBits): number => primeOffsets[bits].length

/** Returns one of the primes for a key size. It has half as many bits as the key. */
export function prime(keyBits: KeyBits, index: number): bigint {
  const bits = keyBits / 2
  let bytes = ''
  for (let block = 0; block < bits / 256; block++) {
    bytes += fromByteArray(sha256(toByteArray(`${bits}/${index}/${block}`)))
  }
  // With the two top bits set, the product of two primes has exactly `keyBits` bits.
  const start = bytesToBigInt(bytes) | (3n << BigInt(bits - 2)) | 1n
  return start + BigInt(primeOffsets[keyBits][index] ?? 0)
}
