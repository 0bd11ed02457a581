import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'
import { evaluateBinaryTest, evaluateUnaryTest, integerComparisons } from './conditions'

/** The implementation of `test` to emulate: that of busybox, dash, bash or GNU coreutils. */
export type TestStyle = 'ash' | 'dash' | 'bash' | 'gnu'

class TestSyntaxError {
  readonly text: string
  constructor(text: string) {
    this.text = text
  }
}

const nonNumericOperators = ['=', '==', '!=', '<', '>', '-nt', '-ot', '-ef']
const unaryOperator = /^-[abcdefghkLnOGprsStuwxz]$/

/**
 * `test` and `[`. Exits with 0 if the expression is true, 1 if it is false and 2 if it is
 * malformed.
 */
export function test(process: Process): Task<number> {
  return testAs(process, process.style === 'gnu' ? 'gnu' : 'ash')
}

/**
 * Runs `test` as busybox, dash, bash or GNU coreutils implements it, depending on `style`. `isSet`
 * implements `-v`, which only bash supports.
 */
export function* testAs(
  process: Process,
  style: TestStyle,
  isSet?: (name: string) => boolean,
): Task<number> {
  const args = process.args.slice(1)
  try {
    if (process.args[0]?.endsWith('[') && args.pop() !== ']') {
      throw new TestSyntaxError(
        style === 'bash' ? "missing `]'" : style === 'gnu' ? "missing ']'" : 'missing ]',
      )
    }
    return new TestEvaluator(process, args, { style, isSet }).evaluate() ? 0 : 1
  } catch (thrown) {
    if (!(thrown instanceof TestSyntaxError)) throw thrown
    yield* process.reportError(thrown.text)
    return 2
  }
}

interface EvaluatorOptions {
  readonly style: TestStyle
  readonly isSet: ((name: string) => boolean) | undefined
}

class TestEvaluator {
  readonly #process: Process
  readonly #args: readonly string[]
  readonly #style: TestStyle
  #at = 0

  readonly #isSet: ((name: string) => boolean) | undefined

  constructor(process: Process, args: readonly string[], { style, isSet }: EvaluatorOptions) {
    this.#isSet = isSet
    this.#process = process
    this.#args = args
    this.#style = style
  }

  /**
   * Evaluates the arguments of `test`. POSIX defines the meaning of short expressions by their
   * number of arguments, even if an operand resembles an operator.
   */
  evaluate(): boolean {
    const args = this.#args
    const [a = '', b = ''] = args
    if (args.length === 0) return false
    if (args.length === 1) return a !== ''
    if (args.length === 2) {
      if (a === '!') return b === ''
      if (this.#isUnary(a)) return this.#unary(a, b)
      throw this.#unexpectedArgument(a, b)
    }
    if (args.length === 3 && this.#isBinary(b)) return this.#binary()
    if (args.length === 3 && a !== '!' && a !== '(' && !/^-[ao]$/.test(b))
      throw this.#isUnary(a)
        ? this.#unexpectedArgument(b, args[2] ?? '', true)
        : this.#unexpectedArgument(a, b, true)
    const result = this.#or()
    const rest = args[this.#at]
    if (rest === undefined) return result
    throw this.#unexpectedArgument(args[this.#at - 1] ?? '', rest, true)
  }

  #or(): boolean {
    let result = this.#and()
    while (this.#consume('-o')) result = this.#and() || result
    return result
  }

  #and(): boolean {
    let result = this.#not()
    while (this.#consume('-a')) result = this.#not() && result
    return result
  }

  #not(): boolean {
    const isBinary = this.#isBinary(this.#args[this.#at + 1])
    if (!isBinary && this.#consume('!')) return !this.#not()
    if (!isBinary && this.#consume('(')) {
      const result = this.#or()
      if (!this.#consume(')'))
        throw new TestSyntaxError(
          this.#style === 'bash' ? "`)' expected" : 'closing paren expected',
        )
      return result
    }
    if (isBinary) return this.#binary()
    const arg = this.#args[this.#at]
    if (arg === undefined) throw new TestSyntaxError('argument expected')
    const operand = this.#args[this.#at + 1]
    if (this.#isUnary(arg) && operand !== undefined) {
      this.#at += 2
      return this.#unary(arg, operand)
    }
    this.#at++
    return arg !== ''
  }

  #consume(arg: string): boolean {
    if (this.#args[this.#at] !== arg) return false
    this.#at++
    return true
  }

  #isBinary(arg: string | undefined): boolean {
    if (arg === undefined || (arg === '==' && this.#style === 'dash')) return false
    return arg in integerComparisons || nonNumericOperators.includes(arg)
  }

  #binary(): boolean {
    const [left = '', operator = '', right] = this.#args.slice(this.#at, this.#at + 3)
    if (right === undefined) throw new TestSyntaxError(`${operator}: argument expected`)
    this.#at += 3
    const compare = integerComparisons[operator]
    if (compare) return compare(this.#number(left), this.#number(right))
    return evaluateBinaryTest(this.#process, operator, left, right) ?? false
  }

  #isUnary(arg: string): boolean {
    return unaryOperator.test(arg) || (arg === '-v' && this.#style === 'bash')
  }

  #unary(operator: string, operand: string): boolean {
    if (operator === '-v') return this.#isSet?.(operand) ?? false
    return evaluateUnaryTest(this.#process, operator, operand) ?? false
  }

  #number(text: string): bigint {
    if (/^\s*[-+]?\d+\s*$/.test(text)) return BigInt(text.trim().replace('+', ''))
    throw new TestSyntaxError(
      {
        ash: text === '' ? 'bad number' : `${text}: bad number`,
        dash: `Illegal number: ${text}`,
        bash: `${text}: integer expression expected`,
        gnu: `invalid integer '${text}'`,
      }[this.#style],
    )
  }

  /** Creates the error for two adjacent arguments that do not form an expression. */
  #unexpectedArgument(before: string, arg: string, isLong = false): TestSyntaxError {
    if (this.#isBinary(arg) && this.#style !== 'bash') {
      return new TestSyntaxError(`${arg}: argument expected`)
    }
    const bashMessage = isLong ? `${arg}: binary` : `${before}: unary`
    return new TestSyntaxError(
      {
        ash: `${arg}: unknown operand`,
        dash: `${before}: unexpected operator`,
        bash: `${bashMessage} operator expected`,
        gnu: `extra argument '${arg}'`,
      }[this.#style],
    )
  }
}
