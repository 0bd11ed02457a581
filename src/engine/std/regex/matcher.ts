import type { Bytes } from '../bytes'
import { setContains } from './bracket'
import { characterAt, isWordCode, widthOf } from './characters'
import type { RegexStep } from './steps'
import type { Boundary } from './syntax'

/**
 * The maximum number of (branch point, position) states that one regex search memoizes. A search
 * that would need more covers only a prefix of the text.
 */
const statesMax = 1 << 24
/**
 * The maximum number of branches and submatches that a regex search tries when it cannot memoize
 * states, as with back references.
 */
const attemptsMax = 1 << 20
/** The maximum number of steps of one regex search, which take about a second of CPU time. */
const stepsMax = 1 << 26
/** PCRE2's default match limit: the backtracking points that one starting position may use. */
const matchLimit = 10_000_000
/**
 * Encodes a marker on the backtracking stack: the entry `forkEnd - state` is popped once both
 * branches of that `fork` state have failed.
 */
const forkEnd = -(1 << 20)
/** How many bytes a lookbehind such as `(?<=x)` can span. */
const lookbehindMax = 255

/**
 * The (branch point, position) states that the current regex search has visited. All searches reuse
 * this buffer, each with a new `stamp`, so it does not have to be cleared.
 */
let visited = new Uint32Array(1 << 12)
let stamp = 0

export interface CompiledPattern {
  readonly steps: readonly RegexStep[]
  readonly forks: number
  readonly groups: number
  readonly isMultiline: boolean
  /** Whether the longest match wins, as POSIX requires, rather than the first one found. */
  readonly isLongest: boolean
  /**
   * Whether the regex has back references, lookarounds or atomic groups. The result at a position
   * then depends on how the matcher got there, so it cannot be memoized.
   */
  readonly isPathDependent: boolean
}

/**
 * The options for matching the body of a lookaround or an atomic group: its first instruction and
 * the captures so far.
 */
interface Submatch {
  readonly step: number
  readonly captures: readonly number[]
  /**
   * The offset at which the submatch must end, for a lookbehind. Undefined if it may end anywhere.
   */
  readonly end?: number
}

/**
 * Runs one regex search on one string, by backtracking. Like RE2's `BitState`, it tries each branch
 * point (a `fork` step) only once at each position.
 */
export class Matcher {
  readonly #compiled: CompiledPattern
  readonly #text: Bytes
  readonly #from: number
  readonly end: number
  stepsMax = stepsMax
  #attempts = 0
  #steps = 0
  /**
   * The number of backtracks that a matcher without memoization, such as PCRE, would have made from
   * the current starting position.
   */
  #backtracks = 0
  /**
   * The number of backtracks that PCRE would spend on each failed (branch point, position) state.
   * Undefined if the search has no match limit.
   */
  readonly #costs: Map<number, number> | undefined

  /**
   * With `hasMatchLimit`, the search fails on inputs that would exceed PCRE's match limit. It
   * counts PCRE's backtracks without performing all of them.
   */
  constructor(compiled: CompiledPattern, text: Bytes, from: number, hasMatchLimit = false) {
    this.#costs = hasMatchLimit ? new Map() : undefined
    this.#compiled = compiled
    this.#text = text
    this.#from = from
    const forks = Math.max(1, compiled.forks)
    this.end = Math.min(text.length, from + Math.floor(statesMax / forks) - 1)
    const states = (this.end - from + 1) * forks
    if (states > visited.length) {
      visited = new Uint32Array(Math.min(statesMax, states * 2))
      stamp = 0
    }
    if (++stamp > 0xfffffff0) {
      visited.fill(0)
      stamp = 1
    }
  }

  get steps(): number {
    return this.#steps
  }

  get hasGivenUp(): boolean {
    return (
      this.#attempts > attemptsMax || this.#steps > this.stepsMax || this.#backtracks > matchLimit
    )
  }

  /** Returns the match that starts exactly at `start`. Undefined if there is none. */
  matchAt(start: number, sub?: Submatch): number[] | undefined {
    if (sub && ++this.#attempts > attemptsMax) return undefined
    const costs = this.#costs
    const end = sub?.end
    this.#backtracks = 0
    const { steps, forks, groups, isMultiline, isLongest, isPathDependent } = this.#compiled
    const text = this.#text
    const loops = (groups + 1) * 2
    const saved: number[] = new Array(loops + (isPathDependent ? forks : 0)).fill(-1)
    this.#steps += saved.length
    if (sub) for (let slot = 2; slot < loops; slot++) saved[slot] = sub.captures[slot] as number
    saved[0] = start
    /**
     * The regex backtracking stack. Each entry is a pair: an instruction index and the text
     * position to retry at, or a complemented capture slot (`~slot`) and the value to restore.
     */
    const stack: number[] = [sub?.step ?? 0, start]
    let longest: number[] | undefined
    while (stack.length > 0) {
      let index = stack.pop() as number
      let next = stack.pop() as number
      if (next <= forkEnd) {
        costs?.set(forkEnd - next, this.#backtracks - index)
        continue
      }
      if (next < 0) {
        saved[~next] = index
        continue
      }
      trail: for (;;) {
        if (++this.#steps > this.stepsMax) return longest
        const step = steps[next++] as RegexStep
        switch (step.do) {
          case 'character': {
            if (index >= this.end) break trail
            const code = characterAt(text, index)
            if (code !== step.code && code !== step.other) break trail
            index += widthOf(code)
            break
          }
          case 'any':
            if (index >= this.end) break trail
            index += widthOf(characterAt(text, index))
            break
          case 'set': {
            if (index >= this.end) break trail
            const code = characterAt(text, index)
            this.#steps += (step.set.ranges.length + step.set.classes.length) >> 3
            if (!setContains(step.set, code)) break trail
            index += widthOf(code)
            break
          }
          case 'border':
            if (!isAtBoundary(step.border, text, index, isMultiline)) break trail
            break
          case 'same': {
            const [start = -1, stop = -1] = saved.slice(step.number * 2, step.number * 2 + 2)
            const part = text.slice(start, stop)
            this.#steps += part.length >> 4
            if (start < 0 || stop < 0 || !text.startsWith(part, index)) break trail
            index += part.length
            break
          }
          case 'look':
          case 'atomic': {
            const isLook = step.do === 'look'
            const body = { step: next, captures: saved }
            const found =
              isLook && step.isBehind ? this.#matchBehind(index, body) : this.matchAt(index, body)
            if (this.hasGivenUp) return longest
            if ((found !== undefined) === (isLook && step.isNegated)) break trail
            for (let slot = 2; found && slot < loops; slot++) {
              if (found[slot] === saved[slot]) continue
              stack.push(~slot, saved[slot] as number)
              saved[slot] = found[slot] as number
            }
            if (!isLook) index = found?.[1] as number
            next = step.to
            break
          }
          case 'keep':
          case 'save': {
            const slot = step.do === 'keep' ? 0 : step.slot
            stack.push(~slot, saved[slot] as number)
            saved[slot] = index
            break
          }
          case 'fork': {
            if (isPathDependent) {
              if (++this.#attempts > attemptsMax) return longest
              const slot = loops + step.number
              if (step.isLoop) {
                // The last iteration matched the empty string, so leave the loop.
                if (saved[slot] === index) {
                  next = Math.max(step.to, step.or)
                  break
                }
                stack.push(~slot, saved[slot] as number)
                saved[slot] = index
              }
            } else {
              const state = (index - this.#from) * forks + step.number
              if (visited[state] === stamp) {
                this.#backtracks += costs?.get(state) ?? 0
                if (this.#backtracks > matchLimit) return undefined
                break trail
              }
              visited[state] = stamp
              if (costs) stack.push(forkEnd - state, this.#backtracks++)
            }
            stack.push(step.or, index)
            next = step.to
            break
          }
          case 'go':
            next = step.to
            break
          case 'found':
            if (end !== undefined && index !== end) break trail
            if (!longest || index > (longest[1] as number)) {
              longest = saved.slice(0, loops)
              longest[1] = index
            }
            if (!isLongest || index >= this.end) return longest
            break trail
        }
      }
    }
    return longest
  }

  #matchBehind(end: number, body: Submatch): number[] | undefined {
    for (let start = end; start >= Math.max(0, end - lookbehindMax); start--) {
      const found = this.matchAt(start, { ...body, end })
      if (found) return found
    }
    return undefined
  }
}

function isAtBoundary(border: Boundary, text: Bytes, index: number, isMultiline: boolean): boolean {
  switch (border) {
    case 'line begin':
      return index === 0 || (isMultiline && text[index - 1] === '\n')
    case 'line end':
      return index === text.length || (isMultiline && text[index] === '\n')
    case 'text begin':
      return index === 0
    case 'text end':
      return index === text.length
    case 'last line end':
      return index === text.length || (index === text.length - 1 && text[index] === '\n')
    case 'word begin':
      return !isWordBefore(text, index) && isWordAt(text, index)
    case 'word end':
      return isWordBefore(text, index) && !isWordAt(text, index)
    case 'word border':
      return isWordBefore(text, index) !== isWordAt(text, index)
    case 'no border':
      return isWordBefore(text, index) === isWordAt(text, index)
    case 'no word before':
      return !isWordBefore(text, index)
    case 'no word after':
      return !isWordAt(text, index)
  }
}

function isWordAt(text: Bytes, at: number): boolean {
  return at < text.length && isWordCode(characterAt(text, at))
}

function isWordBefore(text: Bytes, at: number): boolean {
  if (at === 0) return false
  let start = at - 1
  while (start > 0 && (text.charCodeAt(start) & 0xc0) === 0x80) start--
  return isWordCode(characterAt(text, start))
}
