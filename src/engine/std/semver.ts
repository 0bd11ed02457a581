import { compareText } from './go-text'

export interface SemanticVersion {
  /** The major, minor and patch numbers. */
  readonly numbers: readonly bigint[]
  readonly prerelease: readonly string[]
}

/** Compares versions by the precedence of Semantic Versioning 2.0. Returns -1, 0 or 1. */
export function compareVersions(a: SemanticVersion, b: SemanticVersion): number {
  for (const [i, number] of a.numbers.entries()) {
    if (number !== b.numbers[i]) return number < b.numbers[i]! ? -1 : 1
  }
  const [x, y] = [a.prerelease, b.prerelease]
  if (x.length === 0 || y.length === 0) return Math.sign(y.length - x.length)
  for (const [i, part] of x.entries()) {
    const other = y[i]
    if (other === undefined) return 1
    const [isNumber, isOtherNumber] = [/^\d+$/.test(part), /^\d+$/.test(other)]
    if (isNumber !== isOtherNumber) return isNumber ? -1 : 1
    const order = (isNumber && part.length - other.length) || compareText(part, other)
    if (order !== 0) return Math.sign(order)
  }
  return x.length < y.length ? -1 : 0
}
