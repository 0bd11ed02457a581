// Versions and constraints, as Masterminds/semver parses and checks them.
import { compareVersions, type SemanticVersion } from '../../../std/semver'

export { compareVersions }

export interface TemplateVersion extends SemanticVersion {
  /** The build metadata, which follows `+`. */
  readonly metadata: string
}

const versionLengthMax = 256
const constraintLengthMax = 512

const identifiers = String.raw`[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*`
const suffixes = `(?:-(${identifiers}))?(?:\\+(${identifiers}))?`
const versionPattern = new RegExp(String.raw`^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?${suffixes}$`)
const termPattern = new RegExp(
  String.raw`^(!=|[<>]=?|=[<>]?|~>?|\^|)v?((?:\d+|[xX*])(?:\.(?:\d+|[xX*])){0,2})${suffixes}$`,
)

/** Parses a version, which may have a `v` and may omit numbers. Undefined if it is invalid. */
export function parseVersion(text: string): TemplateVersion | undefined {
  const match = text.length <= versionLengthMax && versionPattern.exec(text)
  if (!match) return undefined
  const prerelease = match[4]?.split('.') ?? []
  if (prerelease.some((part) => /^0\d+$/.test(part))) return undefined
  const numbers = match.slice(1, 4).map((part) => BigInt(part ?? 0))
  return { numbers, prerelease, metadata: match[5] ?? '' }
}

export function formatVersion({ numbers, prerelease, metadata }: TemplateVersion): string {
  const suffix = prerelease.length > 0 ? `-${prerelease.join('.')}` : ''
  return `${numbers.join('.')}${suffix}${metadata && `+${metadata}`}`
}

/** One comparison of a constraint, such as `>=1.2`. */
interface Term {
  readonly operator: string
  readonly bound: SemanticVersion
  /** How many of the three numbers are given. The others are wildcards. */
  readonly given: number
}

/** Parses a constraint such as `>=1.2, <2 || ^3`. Undefined if it is invalid. */
export function parseConstraint(text: string): ((version: TemplateVersion) => boolean) | undefined {
  if (text.length > constraintLengthMax) return undefined
  const alternatives: Term[][] = []
  for (const alternative of text.split('||')) {
    const terms = alternative
      .replace(/([\w.*+-]+)\s+-\s+/g, '>=$1 <=')
      .replace(/([=<>~^])\s+/g, '$1')
      .trim()
      .split(/\s*,\s*|\s+/)
      .map(parseTerm)
    if (!terms.every((term) => term !== undefined)) return undefined
    alternatives.push(terms)
  }
  const isRelease = ({ prerelease }: SemanticVersion) => prerelease.length === 0
  // A prerelease satisfies only an alternative that mentions a prerelease.
  return (version) =>
    alternatives
      .filter((terms) => isRelease(version) || terms.some(({ bound }) => !isRelease(bound)))
      .some((terms) => terms.every((term) => satisfies(version, term)))
}

function parseTerm(text: string): Term | undefined {
  const [, operator = '', digits, prerelease] = termPattern.exec(text) ?? []
  if (digits === undefined) return undefined
  const parts = digits.replace(/[xX*].*/, '').match(/\d+/g) ?? []
  const numbers = [0, 1, 2].map((index) => BigInt(parts[index] ?? 0))
  const bound = { numbers, prerelease: prerelease?.split('.') ?? [] }
  return { operator: operator.replace(/^=([<>])/, '$1='), bound, given: parts.length }
}

function satisfies(version: TemplateVersion, { operator, bound, given }: Term): boolean {
  const order = compareVersions(version, bound)
  const sharesNumbers = (count: number) =>
    bound.numbers.slice(0, count).every((number, index) => number === version.numbers[index])
  const isWithin = given === 3 || given === 0 ? order === 0 : sharesNumbers(given)
  const firstNonZero = bound.numbers.findIndex((number) => number > 0)
  if (operator === '!=') return !isWithin
  if (operator === '<') return order < 0
  if (operator === '<=') return order < 0 || isWithin
  if (order < 0) return false
  if (operator === '>') return !isWithin
  if (operator === '>=') return true
  if (operator === '^') return sharesNumbers(firstNonZero < 0 ? given || 3 : firstNonZero + 1)
  if (given < 3) return sharesNumbers(given)
  return operator.startsWith('~') ? firstNonZero < 0 || sharesNumbers(2) : isWithin
}
