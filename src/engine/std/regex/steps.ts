import type { CharacterSet } from './bracket'
import { otherCase } from './characters'
import { BadExpression, type Boundary, nestingMax, type RegexNode } from './syntax'

interface Fork {
  readonly do: 'fork'
  /**
   * The index of the regex instruction to try first. If that branch fails, the matcher backtracks
   * to `or`.
   */
  to: number
  or: number
  /**
   * The branch point's serial number in the regex. The matcher uses it to memoize the text
   * positions at which it has tried this branch point.
   */
  readonly number: number
  /**
   * Whether this branch point chooses between repeating and leaving an unbounded repetition such as
   * `*` or `+`.
   */
  readonly isLoop: boolean
}

interface Lookaround {
  readonly do: 'look'
  readonly isBehind: boolean
  readonly isNegated: boolean
  /** The index of the regex instruction that follows the lookaround's body. */
  to: number
}

interface Atomic {
  readonly do: 'atomic'
  /** The index of the regex instruction that follows the atomic group. */
  to: number
}

/**
 * One instruction of a compiled regular expression. `to` and `or` are indexes into the list of
 * steps.
 */
export type RegexStep =
  | { readonly do: 'character'; readonly code: number; readonly other: number }
  | { readonly do: 'any' }
  | { readonly do: 'set'; readonly set: CharacterSet }
  | { readonly do: 'border'; readonly border: Boundary }
  | { readonly do: 'same'; readonly number: number }
  | { readonly do: 'save'; readonly slot: number }
  | { readonly do: 'keep' }
  | { readonly do: 'go'; to: number }
  | { readonly do: 'found' }
  | Fork
  | Lookaround
  | Atomic

const stepsMax = 50_000
/**
 * The maximum number of syntax nodes to compile for one regex. `stepsMax` is not enough, because a
 * pattern such as `(?:(?:){9999}){9999}` emits no instructions.
 */
const partsMax = 4 * stepsMax
/**
 * The maximum depth of a regex syntax tree. Each level of parentheses adds at most five nodes: a
 * repetition, an atomic group, a group, a choice and a sequence.
 */
const depthMax = 6 * nestingMax

/** Compiles the syntax tree of a regular expression to the matcher's steps. */
export class StepCompiler {
  readonly steps: RegexStep[] = []
  readonly #ignoreCase: boolean
  #parts = 0
  #depth = 0
  forks = 0

  constructor(part: RegexNode, ignoreCase: boolean) {
    this.#ignoreCase = ignoreCase
    this.#compile(part)
    this.#add({ do: 'found' })
  }

  #add<S extends RegexStep>(step: S): S {
    if (this.steps.length >= stepsMax) throw new BadExpression('Regular expression too big')
    this.steps.push(step)
    return step
  }

  #compile(part: RegexNode): void {
    if (++this.#parts > partsMax || ++this.#depth > depthMax) {
      throw new BadExpression('Regular expression too big')
    }
    switch (part.is) {
      case 'character': {
        const other = (part.ignoreCase ?? this.#ignoreCase) ? otherCase(part.code) : part.code
        this.#add({ do: 'character', code: part.code, other })
        break
      }
      case 'any':
      case 'keep':
        this.#add({ do: part.is })
        break
      case 'set':
        this.#add({ do: 'set', set: part.set })
        break
      case 'border':
        this.#add({ do: 'border', border: part.border })
        break
      case 'same':
        this.#add({ do: 'same', number: part.number })
        break
      case 'group':
        this.#add({ do: 'save', slot: part.number * 2 })
        this.#compile(part.part)
        this.#add({ do: 'save', slot: part.number * 2 + 1 })
        break
      case 'look': {
        const { isBehind, isNegated } = part
        const lookaround = this.#add<Lookaround>({ do: 'look', isBehind, isNegated, to: 0 })
        this.#compile(part.part)
        this.#add({ do: 'found' })
        lookaround.to = this.steps.length
        break
      }
      case 'atomic': {
        const atomic = this.#add<Atomic>({ do: 'atomic', to: 0 })
        this.#compile(part.part)
        this.#add({ do: 'found' })
        atomic.to = this.steps.length
        break
      }
      case 'sequence':
        for (const item of part.parts) this.#compile(item)
        break
      case 'choice':
        this.#choice(part.parts)
        break
      case 'repeat':
        this.#repeat(part)
    }
    this.#depth--
  }

  #fork(isLoop = false): Fork {
    const number = this.forks++
    return this.#add({ do: 'fork', to: this.steps.length + 1, or: 0, number, isLoop })
  }

  #choice(parts: readonly RegexNode[]): void {
    const ends: { to: number }[] = []
    parts.forEach((part, i) => {
      const isLast = i === parts.length - 1
      const fork = isLast ? undefined : this.#fork()
      this.#compile(part)
      if (!isLast) ends.push(this.#add({ do: 'go', to: 0 }))
      if (fork) fork.or = this.steps.length
    })
    for (const end of ends) end.to = this.steps.length
  }

  #repeat({ part, min, max, isLazy }: Extract<RegexNode, { is: 'repeat' }>): void {
    for (let i = 0; i < min; i++) this.#compile(part)
    const isUnbounded = max === Number.POSITIVE_INFINITY
    const forks: Fork[] = []
    for (let i = min; i < (isUnbounded ? min + 1 : max); i++) {
      const at = this.steps.length
      forks.push(this.#fork(isUnbounded))
      this.#compile(part)
      if (isUnbounded) this.#add({ do: 'go', to: at })
    }
    for (const fork of forks) {
      fork.or = this.steps.length
      if (isLazy) [fork.to, fork.or] = [fork.or, fork.to]
    }
  }
}
