// Kubernetes' `library.SemverLib`, with the parser and the messages of blang/semver.
import { goQuote } from '../../../std/go-text'
import { compareVersions, type SemanticVersion as Version } from '../../../std/semver'
import { Boxed, fail } from '../values'
import { define, type Overload, READS_STRING } from './overload'

declare module './overload' {
  interface NativeTypes {
    'kubernetes.Semver': Boxed<Version>
  }
}

const V = 'kubernetes.Semver'
const PARTS = ['Major', 'Minor', 'Patch']

/** Parses a version. Returns the error message if it is invalid. */
function parse(text: string): Version | string {
  if (text === '') return 'Version string empty'
  const match = /^([^.]*)\.([^.]*)\.([^+-]*)(?:-([^+]*))?(?:\+(.*))?$/s.exec(text)
  if (!match) return 'No Major.Minor.Patch elements found'
  const numbers = match.slice(1, 4)
  for (const [i, part] of numbers.entries()) {
    const name = PARTS[i]!
    if (/\D/.test(part))
      return `Invalid character(s) found in ${name.toLowerCase()} number ${goQuote(part)}`
    if (/^0./.test(part)) return `${name} number must not contain leading zeroes ${goQuote(part)}`
    const why = part === '' ? 'invalid syntax' : 'value out of range'
    if (part === '' || Number(part) >= 2 ** 64)
      return `strconv.ParseUint: parsing ${goQuote(part)}: ${why}`
  }
  const prerelease = match[4]?.split('.') ?? []
  for (const part of prerelease) {
    if (part === '') return 'Prerelease is empty'
    if (/^0\d+$/.test(part))
      return `Numeric PreRelease version must not contain leading zeroes ${goQuote(part)}`
    if (/[^a-z\d-]/i.test(part)) return `Invalid character(s) found in prerelease ${goQuote(part)}`
  }
  for (const part of match[5]?.split('.') ?? []) {
    if (part === '') return 'Build meta data is empty'
    if (/[^a-z\d-]/i.test(part))
      return `Invalid character(s) found in build meta data ${goQuote(part)}`
  }
  return { numbers: numbers.map(BigInt), prerelease }
}

/** Like `parse`, but accepts a `v`, leading zeros, and a missing minor or patch number. */
function parseNormalized(text: string): Version | string {
  const [major = '', minor, ...rest] = text.replace(/^v/, '').split('.')
  if (rest.length === 0 && /[+-]/.test(minor ?? major)) {
    return 'short version cannot contain PreRelease/Build meta data'
  }
  const parts = [major, minor ?? '0', rest.length === 0 ? '0' : rest.join('.')]
  return parse(parts.map((part) => part.replace(/^0+(?=\d)/, '')).join('.'))
}

const read = ([text, normalize]: readonly [string, boolean?]): Version | string =>
  normalize ? parseNormalized(text) : parse(text)

export function semverOf(args: readonly [string, boolean?]): Boxed<Version> {
  const version = read(args)
  if (typeof version === 'string') return fail(version)
  return new Boxed(V, version, `${version.numbers}-${version.prerelease}`)
}

export const semvers = (): readonly Overload[] => [
  define(`semver(string) ${V}`, semverOf, READS_STRING),
  define(`semver(string, bool) ${V}`, semverOf, READS_STRING),
  define('isSemver(string) bool', (args) => typeof read(args) !== 'string', READS_STRING),
  define('isSemver(string, bool) bool', (args) => typeof read(args) !== 'string', READS_STRING),
  define(`(${V}) isGreaterThan(${V}) bool`, ([a, b]) => compareVersions(a.value, b.value) > 0),
  define(`(${V}) isLessThan(${V}) bool`, ([a, b]) => compareVersions(a.value, b.value) < 0),
  define(`(${V}) compareTo(${V}) int`, ([a, b]) => BigInt(compareVersions(a.value, b.value))),
  ...PARTS.map((name, i) =>
    define(`(${V}) ${name.toLowerCase() as '_'}() int`, ([{ value }]) => value.numbers[i]!),
  ),
]
