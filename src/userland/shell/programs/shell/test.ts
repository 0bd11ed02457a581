import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'
import { binaryHolds, numeric, unaryHolds } from './conditions'

/** The implementation of `test` to emulate: that of busybox, dash, bash or GNU coreutils. */
export type TestStyle = 'ash' | 'dash' | 'bash' | 'gnu'

class TestFault {
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
}

const textual = ['=', '==', '!=', '<', '>', '-nt', '-ot', '-ef']
const unary = /^-[abcdefghkLnOGprsStuwxz]$/

/**
 * `test` and `[`. Exits with 0 if the expression is true, 1 if it is false and 2 if it is
 * malformed.
 */
export function test(process: Process): Task<number> {
  return testAs(process, process.style === 'gnu' ? 'gnu' : 'ash')
}

/** Runs `test` in the given style. `isSet` implements `-v`, which only bash supports. */
export function* testAs(
  process: Process,
  style: TestStyle,
  isSet?: (name: string) => boolean,
): Task<number> {
  const words = process.args.slice(1)
  try {
    if (process.args[0]?.endsWith('[') && words.pop() !== ']') {
      throw new TestFault(
        style === 'bash' ? "missing `]'" : style === 'gnu' ? "missing ']'" : 'missing ]',
      )
    }
    return new Question(process, words, { style, isSet }).answer() ? 0 : 1
  } catch (thrown) {
    if (!(thrown instanceof TestFault)) throw thrown
    yield* process.reportError(thrown.text)
    return 2
  }
}

interface Asker {
  readonly style: TestStyle
  readonly isSet: ((name: string) => boolean) | undefined
}

class Question {
  readonly #process: Process
  readonly #words: readonly string[]
  readonly #style: TestStyle
  #at = 0

  readonly #isSet: ((name: string) => boolean) | undefined

  constructor(process: Process, words: readonly string[], { style, isSet }: Asker) {
    this.#isSet = isSet
    this.#process = process
    this.#words = words
    this.#style = style
  }

  /**
   * Evaluates the expression. POSIX defines short expressions by their number of arguments, even if
   * an operand resembles an operator.
   */
  answer(): boolean {
    const words = this.#words
    const [a = '', b = ''] = words
    if (words.length === 0) return false
    if (words.length === 1) return a !== ''
    if (words.length === 2) {
      if (a === '!') return b === ''
      if (this.#isUnary(a)) return this.#unary(a, b)
      throw this.#odd(a, b)
    }
    if (words.length === 3 && this.#isBinary(b)) return this.#binary()
    if (words.length === 3 && a !== '!' && a !== '(' && !/^-[ao]$/.test(b))
      throw this.#isUnary(a) ? this.#odd(b, words[2] ?? '', true) : this.#odd(a, b, true)
    const is = this.#or()
    const rest = words[this.#at]
    if (rest === undefined) return is
    throw this.#odd(words[this.#at - 1] ?? '', rest, true)
  }

  #or(): boolean {
    let is = this.#and()
    while (this.#takes('-o')) is = this.#and() || is
    return is
  }

  #and(): boolean {
    let is = this.#not()
    while (this.#takes('-a')) is = this.#not() && is
    return is
  }

  #not(): boolean {
    const isBinary = this.#isBinary(this.#words[this.#at + 1])
    if (!isBinary && this.#takes('!')) return !this.#not()
    if (!isBinary && this.#takes('(')) {
      const is = this.#or()
      if (!this.#takes(')'))
        throw new TestFault(this.#style === 'bash' ? "`)' expected" : 'closing paren expected')
      return is
    }
    if (isBinary) return this.#binary()
    const word = this.#words[this.#at]
    if (word === undefined) throw new TestFault('argument expected')
    const operand = this.#words[this.#at + 1]
    if (this.#isUnary(word) && operand !== undefined) {
      this.#at += 2
      return this.#unary(word, operand)
    }
    this.#at++
    return word !== ''
  }

  #takes(word: string): boolean {
    if (this.#words[this.#at] !== word) return false
    this.#at++
    return true
  }

  #isBinary(word: string | undefined): boolean {
    if (word === undefined || (word === '==' && this.#style === 'dash')) return false
    return word in numeric || textual.includes(word)
  }

  #binary(): boolean {
    const [left = '', operator = '', right] = this.#words.slice(this.#at, this.#at + 3)
    if (right === undefined) throw new TestFault(`${operator}: argument expected`)
    this.#at += 3
    const compare = numeric[operator]
    if (compare) return compare(this.#number(left), this.#number(right))
    return binaryHolds(this.#process, operator, left, right) ?? false
  }

  #isUnary(word: string): boolean {
    return unary.test(word) || (word === '-v' && this.#style === 'bash')
  }

  #unary(operator: string, operand: string): boolean {
    if (operator === '-v') return this.#isSet?.(operand) ?? false
    return unaryHolds(this.#process, operator, operand) ?? false
  }

  #number(text: string): bigint {
    if (/^\s*[-+]?\d+\s*$/.test(text)) return BigInt(text.trim().replace('+', ''))
    throw new TestFault(
      {
        ash: text === '' ? 'bad number' : `${text}: bad number`,
        dash: `Illegal number: ${text}`,
        bash: `${text}: integer expression expected`,
        gnu: `invalid integer '${text}'`,
      }[this.#style],
    )
  }

  /** Creates the error for two adjacent arguments that do not form an expression. */
  #odd(before: string, word: string, isLong = false): TestFault {
    if (this.#isBinary(word) && this.#style !== 'bash') {
      return new TestFault(`${word}: argument expected`)
    }
    const inBash = isLong ? `${word}: binary` : `${before}: unary`
    return new TestFault(
      {
        ash: `${word}: unknown operand`,
        dash: `${before}: unexpected operator`,
        bash: `${inBash} operator expected`,
        gnu: `extra argument '${word}'`,
      }[this.#style],
    )
  }
}
