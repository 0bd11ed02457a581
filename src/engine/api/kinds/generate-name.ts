/**
 * The alphabet of Kubernetes' `rand.String`: no vowels, to avoid forming words, and no easily
 * confused digits.
 */
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'
const suffixLength = 5
const nameLengthMax = 63

/**
 * Appends five random characters to `base`, which is truncated so that the name has at most 63
 * (upstream's `SimpleNameGenerator`). `randomInt(n)` returns an integer in [0, n).
 */
export function generateName(base: string, randomInt: (below: number) => number): string {
  return base.slice(0, nameLengthMax - suffixLength) + randomSuffix(randomInt)
}

/** Returns the five random characters that end a generated name. */
export function randomSuffix(randomInt: (below: number) => number): string {
  let text = ''
  for (let i = 0; i < suffixLength; i++) text += ALPHABET[randomInt(ALPHABET.length)]!
  return text
}
