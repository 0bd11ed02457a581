import type { Process } from '../../process'
import { newAction } from './find-actions'
import { always, ExpressionFault, type Search, type Test, type Words } from './find-search'
import { newTest } from './find-tests'

/** Parses the expression of a `find` command. Returns an error message if it is invalid. */
export function parseExpression(process: Process, args: readonly string[]): Search | string {
  try {
    return new Parser(process, args).parse()
  } catch (fault) {
    if (fault instanceof ExpressionFault) return fault.message
    throw fault
  }
}

class Parser implements Words {
  readonly process: Process
  readonly #isGnu: boolean
  readonly #rest: string[]
  #hasAction = false
  readonly search: Search = {
    test: always,
    depthMin: 0,
    depthMax: Number.POSITIVE_INFINITY,
    isDeepFirst: false,
    follows: false,
    isOver: false,
    finishers: [],
  }

  constructor(process: Process, args: readonly string[]) {
    this.process = process
    this.#isGnu = process.style === 'gnu'
    this.#rest = args.toReversed()
  }

  parse(): Search {
    const test = this.#rest.length > 0 ? this.#either() : always
    if (this.#rest.length > 0) this.#refuse(this.#rest.at(-1) as string)
    const print = newAction('-print', this) as Test
    this.search.test = this.#hasAction ? test : both(test, print)
    return this.search
  }

  next(): string | undefined {
    return this.#rest.pop()
  }

  value(name: string): string {
    const value = this.next()
    if (value !== undefined) return value
    const text = this.#isGnu ? `missing argument to \`${name}'` : `${name} requires an argument`
    throw new ExpressionFault(text)
  }

  #either(): Test {
    let test = this.#all()
    while (/^-(o|or)$/.test(this.#rest.at(-1) ?? '')) {
      const word = this.next()
      if (this.#rest.length === 0) {
        if (!this.#isGnu) return never
        throw new ExpressionFault(`expected an expression after '${word}'`)
      }
      const [first, second] = [test, this.#all()]
      test = function* (found) {
        return (yield* first(found)) || (yield* second(found))
      }
    }
    return test
  }

  #all(): Test {
    let test = this.#one()
    for (;;) {
      const word = this.#rest.at(-1)
      if (word === undefined || /^(-o|-or|\)|,)$/.test(word)) return test
      if (/^-(a|and)$/.test(word)) this.next()
      test = both(test, this.#one())
    }
  }

  #one(): Test {
    const word = this.next() ?? ''
    if (word === '!' || word === '-not') {
      const test = this.#one()
      return function* (found) {
        return !(yield* test(found))
      }
    }
    if (word === '(') {
      const test = this.#either()
      if (this.next() === ')') return test
      const gnu = "invalid expression; I was expecting to find a ')' somewhere but did not see one."
      throw new ExpressionFault(this.#isGnu ? gnu : "unpaired '('")
    }
    const action = newAction(word, this)
    if (action) {
      if (word !== '-prune') this.#hasAction = true
      return action
    }
    return newTest(word, this) ?? this.#refuse(word)
  }

  #refuse(word: string): never {
    const what = word.startsWith('-') ? 'unknown predicate' : 'paths must precede expression:'
    throw new ExpressionFault(this.#isGnu ? `${what} \`${word}'` : `unrecognized: ${word}`)
  }
}

// biome-ignore lint/correctness/useYield: a predicate is a task, but a constant never waits
const never: Test = function* () {
  return false
}

function both(first: Test, second: Test): Test {
  return function* (found) {
    return (yield* first(found)) && (yield* second(found))
  }
}
