import type { Process } from '../../../process'
import { parseAction } from './find-actions'
import {
  alwaysTrue,
  type ExpressionReader,
  FindExpressionError,
  type FindPredicate,
  type FindSearch,
} from './find-search'
import { parseTest } from './find-tests'

/** Parses the expression of a `find` command. Returns an error message if it is invalid. */
export function parseExpression(process: Process, args: readonly string[]): FindSearch | string {
  try {
    return new Parser(process, args).parse()
  } catch (error) {
    if (error instanceof FindExpressionError) return error.message
    throw error
  }
}

class Parser implements ExpressionReader {
  readonly process: Process
  readonly #isGnu: boolean
  readonly #remaining: string[]
  #hasAction = false
  readonly search: FindSearch = {
    test: alwaysTrue,
    depthMin: 0,
    depthMax: Number.POSITIVE_INFINITY,
    isDepthFirst: false,
    followsSymlinks: false,
    hasQuit: false,
    deferredCommands: [],
  }

  constructor(process: Process, args: readonly string[]) {
    this.process = process
    this.#isGnu = process.style === 'gnu'
    this.#remaining = args.toReversed()
  }

  parse(): FindSearch {
    const test = this.#remaining.length > 0 ? this.#parseOr() : alwaysTrue
    if (this.#remaining.length > 0) this.#throwUnrecognized(this.#remaining.at(-1) as string)
    const print = parseAction('-print', this) as FindPredicate
    this.search.test = this.#hasAction ? test : and(test, print)
    return this.search
  }

  next(): string | undefined {
    return this.#remaining.pop()
  }

  value(name: string): string {
    const value = this.next()
    if (value !== undefined) return value
    const text = this.#isGnu ? `missing argument to \`${name}'` : `${name} requires an argument`
    throw new FindExpressionError(text)
  }

  #parseOr(): FindPredicate {
    let test = this.#parseAnd()
    while (/^-(o|or)$/.test(this.#remaining.at(-1) ?? '')) {
      const token = this.next()
      if (this.#remaining.length === 0) {
        if (!this.#isGnu) return alwaysFalse
        throw new FindExpressionError(`expected an expression after '${token}'`)
      }
      const [first, second] = [test, this.#parseAnd()]
      test = function* (found) {
        return (yield* first(found)) || (yield* second(found))
      }
    }
    return test
  }

  #parseAnd(): FindPredicate {
    let test = this.#parseUnary()
    for (;;) {
      const token = this.#remaining.at(-1)
      if (token === undefined || /^(-o|-or|\)|,)$/.test(token)) return test
      if (/^-(a|and)$/.test(token)) this.next()
      test = and(test, this.#parseUnary())
    }
  }

  #parseUnary(): FindPredicate {
    const token = this.next() ?? ''
    if (token === '!' || token === '-not') {
      const test = this.#parseUnary()
      return function* (found) {
        return !(yield* test(found))
      }
    }
    if (token === '(') {
      const test = this.#parseOr()
      if (this.next() === ')') return test
      const gnuMessage =
        "invalid expression; I was expecting to find a ')' somewhere but did not see one."
      throw new FindExpressionError(this.#isGnu ? gnuMessage : "unpaired '('")
    }
    const action = parseAction(token, this)
    if (action) {
      if (token !== '-prune') this.#hasAction = true
      return action
    }
    return parseTest(token, this) ?? this.#throwUnrecognized(token)
  }

  #throwUnrecognized(token: string): never {
    const problem = token.startsWith('-') ? 'unknown predicate' : 'paths must precede expression:'
    throw new FindExpressionError(this.#isGnu ? `${problem} \`${token}'` : `unrecognized: ${token}`)
  }
}

// biome-ignore lint/correctness/useYield: a predicate is a task, but a constant never waits
const alwaysFalse: FindPredicate = function* () {
  return false
}

function and(first: FindPredicate, second: FindPredicate): FindPredicate {
  return function* (found) {
    return (yield* first(found)) && (yield* second(found))
  }
}
