// Helpers for awk's built-in string, math and random number functions.

import type { Bytes } from '../../../../../std/bytes'
import { Expression, type Match } from '../../../../../std/regex/expression'
import { cachedAwkRegex } from './fields'

/**
 * Returns `value` as a regular expression. A string is compiled, as awk does for dynamic regexes.
 */
export function patternOf(value: Expression | Bytes): Expression {
  return value instanceof Expression ? value : cachedAwkRegex(value)
}

/**
 * Implements `sub`, `gsub` and `gensub`: returns the new string and the number of replacements. In
 * `replacement`, `&` is the match and `\&` is a literal ampersand.
 */
export function replaceMatches(
  text: Bytes,
  pattern: Expression,
  replacement: Bytes,
  which: 'first' | 'all' | number,
  hasGroups = false,
): { readonly text: Bytes; readonly count: number } {
  let result = ''
  let copied = 0
  let from = 0
  let lastEnd = -1
  let seen = 0
  let count = 0
  while (from <= text.length) {
    const match = pattern.search(text, from)
    if (!match) break
    const [start, end] = match as unknown as readonly [number, number]
    if (!(start === end && start === lastEnd)) {
      seen++
      if (typeof which !== 'number' || seen === which) {
        result += text.slice(copied, start) + expandReplacement(replacement, text, match, hasGroups)
        copied = end
        count++
        if (which !== 'all') break
      }
    }
    lastEnd = end
    from = end > start ? end : end + 1
  }
  return { text: result + text.slice(copied), count }
}

function expandReplacement(
  replacement: Bytes,
  text: Bytes,
  match: Match,
  hasGroups: boolean,
): Bytes {
  if (!/[&\\]/.test(replacement)) return replacement
  const group = (number: number) => {
    const start = match[number * 2] ?? -1
    return start < 0 ? '' : text.slice(start, match[number * 2 + 1])
  }
  return replacement.replace(/\\(\\|&|\d)|&/g, (all, escaped?: string) => {
    if (escaped === undefined) return group(0)
    if (/\d/.test(escaped)) return hasGroups ? group(Number(escaped)) : all
    return escaped
  })
}

/** awk's `substr`. Positions are 1-based and rounded, and a start below 1 is treated as 1. */
export function substr(text: Bytes, start: number, length: number): Bytes {
  const first = Math.max(1, roundHalfToEven(start))
  const end =
    length === Number.POSITIVE_INFINITY
      ? text.length + 1
      : roundHalfToEven(first + roundHalfToEven(length))
  return text.slice(first - 1, Math.max(0, end - 1))
}

function roundHalfToEven(value: number): number {
  const rounded = Math.round(value)
  return Math.abs(value % 1) === 0.5 && rounded % 2 !== 0 ? rounded - 1 : rounded
}

const unaryFunctions: { readonly [name: string]: (value: number) => number } = {
  cos: Math.cos,
  exp: Math.exp,
  int: Math.trunc,
  log: Math.log,
  sin: Math.sin,
  sqrt: Math.sqrt,
  compl: (value) => 2 ** 53 - 1 - value,
}

const binaryFunctions: { readonly [name: string]: (a: number, b: number) => number } = {
  atan2: Math.atan2,
  and: (a, b) => Number(BigInt(Math.trunc(a)) & BigInt(Math.trunc(b))),
  or: (a, b) => Number(BigInt(Math.trunc(a)) | BigInt(Math.trunc(b))),
  xor: (a, b) => Number(BigInt(Math.trunc(a)) ^ BigInt(Math.trunc(b))),
  lshift: (a, b) => a * 2 ** Math.trunc(b),
  rshift: (a, b) => Math.trunc(a / 2 ** Math.trunc(b)),
}

/** Calls a math or bitwise builtin by name. Returns undefined if there is no such function. */
export function callNumericBuiltin(name: string, values: readonly number[]): number | undefined {
  const [first = 0, second = 0] = values
  return unaryFunctions[name]?.(first) ?? binaryFunctions[name]?.(first, second)
}

const modulus = 2 ** 31 - 1

/**
 * The generator behind awk's `rand` and `srand` (MINSTD). The same seed gives the same sequence.
 */
export class AwkRandom {
  #state = 1
  seed = 0

  reseed(seed: number): void {
    this.seed = seed
    this.#state = (Math.abs(Math.trunc(seed)) % (modulus - 1)) + 1
    // Discard the first few numbers, which are similar for similar seeds.
    for (let i = 0; i < 5; i++) this.next()
  }

  /** Returns the next random number, at least 0 and less than 1. */
  next(): number {
    this.#state = (this.#state * 48_271) % modulus
    return (this.#state - 1) / (modulus - 1)
  }
}
