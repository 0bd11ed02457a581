// Shell arithmetic, `$((…))`: bash's `expr.c`, with the error messages of ash and dash too.
import { ShellError } from './control'
import type { Dialect } from './messages'

/** The shell variables that an arithmetic expression reads and assigns. */
export interface ArithmeticScope {
  readonly dialect: Dialect
  /**
   * Returns a variable's value, or undefined if it is unset. `key` is the subscript of an array
   * element.
   */
  readOperand(name: string, key: string | undefined): string | undefined
  assign(name: string, key: string | undefined, value: string): void
}

/** The binary operators by precedence, lowest first. */
const precedenceLevels = [
  ['||'],
  ['&&'],
  ['|'],
  ['^'],
  ['&'],
  ['==', '!='],
  ['<=', '>=', '<', '>'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
] as const

const tokenPattern =
  /\s*(?:(\d+#[\w@]+|0[xX][\da-fA-F]+|\d\w*)|([A-Za-z_]\w*)|(<<=|>>=|\*\*|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|[-+*/%&|^<>=!~?:,()[\]])|(\S))/y

interface Token {
  readonly kind: 'number' | 'name' | 'sign' | 'end'
  readonly text: string
  readonly at: number
}

interface Lvalue {
  readonly name: string
  readonly key: string | undefined
}

/** The recursion limit for variables whose values are themselves expressions. */
const depthMax = 64

/** Evaluates the expression in `$((…))` with signed 64-bit integers that wrap around. */
export function evaluate(scope: ArithmeticScope, text: string, depth = 0): bigint {
  return new ArithmeticEvaluator(scope, text, depth).value()
}

class ArithmeticEvaluator {
  readonly #scope: ArithmeticScope
  readonly #text: string
  readonly #depth: number
  #token: Token = { kind: 'end', text: '', at: 0 }
  #at = 0
  /**
   * Whether the evaluator is in a short-circuited operand of `&&`, `||` or `?:`, where variables
   * are neither read nor assigned.
   */
  #isSkipping = false

  constructor(scope: ArithmeticScope, text: string, depth: number) {
    this.#scope = scope
    this.#text = text
    this.#depth = depth
    if (depth > depthMax) throw this.#syntaxError('expression recursion level exceeded')
    this.#next()
  }

  value(): bigint {
    if (this.#is('end')) return 0n
    const value = this.#list()
    if (!this.#is('end')) throw this.#syntaxError('syntax error in expression', 'expecting EOF')
    return value
  }

  #is(kind: Token['kind']): boolean {
    return this.#token.kind === kind
  }

  #next(): Token {
    const token = this.#token
    tokenPattern.lastIndex = this.#at
    const [whole, number, name, sign, other] = tokenPattern.exec(this.#text) ?? ['']
    const text = number ?? name ?? sign ?? other ?? ''
    const kind = number ? 'number' : name ? 'name' : text ? 'sign' : 'end'
    this.#at += whole.length
    this.#token = { kind, text, at: this.#at - text.length }
    return token
  }

  #consume(sign: string): boolean {
    if (!this.#is('sign') || this.#token.text !== sign) return false
    this.#next()
    return true
  }

  #list(): bigint {
    let value = this.#assignment()
    const hasLists = this.#scope.dialect !== 'dash'
    while (hasLists && this.#consume(',')) value = this.#assignment()
    return value
  }

  #assignment(): bigint {
    if (!this.#is('name')) return this.#conditional()
    const before = { token: this.#token, at: this.#at }
    const lvalue = this.#lvalue()
    const operator = this.#token.text
    const isAssignment = /^([-+*/%&|^]|<<|>>)?=$/.test(operator)
    if (!this.#is('sign') || !isAssignment) {
      this.#token = before.token
      this.#at = before.at
      return this.#conditional()
    }
    this.#next()
    const operand = this.#assignment()
    if (operator === '=') return this.#assign(lvalue, operand)
    return this.#assign(lvalue, this.#apply(operator.slice(0, -1), this.#read(lvalue), operand))
  }

  #conditional(): bigint {
    const test = this.#binary(0)
    if (!this.#consume('?')) return test
    const then = this.#skipIf(test === 0n, () => this.#assignment())
    if (!this.#consume(':')) throw this.#syntaxError("`:' expected for conditional expression")
    const otherwise = this.#skipIf(test !== 0n, () => this.#assignment())
    return test === 0n ? otherwise : then
  }

  #skipIf(isSkipped: boolean, read: () => bigint): bigint {
    const before = this.#isSkipping
    this.#isSkipping ||= isSkipped
    const value = read()
    this.#isSkipping = before
    return value
  }

  #binary(level: number): bigint {
    const signs: readonly string[] | undefined = precedenceLevels[level]
    if (!signs) return this.#power()
    let left = this.#binary(level + 1)
    while (this.#is('sign') && signs.includes(this.#token.text)) {
      const sign = this.#next().text
      const isShortCircuit = (sign === '&&' && left === 0n) || (sign === '||' && left !== 0n)
      const right = this.#skipIf(isShortCircuit, () => this.#binary(level + 1))
      left = this.#apply(sign, left, right)
    }
    return left
  }

  #power(): bigint {
    const base = this.#unary()
    if (!this.#consume('**')) return base
    if (this.#scope.dialect === 'dash') throw this.#syntaxError('')
    const exponent = this.#power()
    if (exponent < 0n) throw this.#syntaxError('exponent less than 0')
    let value = 1n
    let factor = base
    for (let rest = exponent; rest > 0n; rest >>= 1n) {
      if (rest & 1n) value = BigInt.asIntN(64, value * factor)
      factor = BigInt.asIntN(64, factor * factor)
    }
    return value
  }

  #unary(): bigint {
    if (this.#consume('!')) return this.#unary() === 0n ? 1n : 0n
    if (this.#consume('~')) return ~this.#unary()
    for (const [sign, step] of [
      ['++', 1n],
      ['--', -1n],
    ] as const) {
      if (!this.#consume(sign)) continue
      // Unless a variable follows, `++` and `--` are two unary signs that cancel out.
      if (!this.#is('name')) return this.#unary()
      const lvalue = this.#lvalue()
      return this.#assign(lvalue, this.#read(lvalue) + step)
    }
    if (this.#consume('-')) return BigInt.asIntN(64, -this.#unary())
    if (this.#consume('+')) return this.#unary()
    return this.#primary()
  }

  #primary(): bigint {
    if (this.#consume('(')) {
      const value = this.#list()
      if (!this.#consume(')')) throw this.#syntaxError("missing `)'", "expecting ')'")
      return value
    }
    if (this.#is('number')) return this.#number(this.#next().text)
    if (!this.#is('name')) {
      throw this.#syntaxError('syntax error: operand expected', 'expecting primary')
    }
    const lvalue = this.#lvalue()
    const value = this.#read(lvalue)
    if (this.#consume('++')) this.#assign(lvalue, value + 1n)
    else if (this.#consume('--')) this.#assign(lvalue, value - 1n)
    return value
  }

  #lvalue(): Lvalue {
    const name = this.#next().text
    if (this.#token.text !== '[' || this.#scope.dialect !== 'bash') return { name, key: undefined }
    const from = this.#at
    let depth = 1
    while (depth > 0 && this.#at < this.#text.length) {
      const character = this.#text[this.#at++]
      if (character === '[') depth++
      else if (character === ']') depth--
    }
    const key = this.#text.slice(from, this.#at - 1)
    this.#next()
    return { name, key }
  }

  #read({ name, key }: Lvalue): bigint {
    if (this.#isSkipping) return 0n
    const text = this.#scope.readOperand(name, key)?.trim() ?? ''
    if (/^-?\d+$/.test(text) && !/^-?0\d/.test(text)) return BigInt.asIntN(64, BigInt(text))
    return text === '' ? 0n : evaluate(this.#scope, text, this.#depth + 1)
  }

  #assign({ name, key }: Lvalue, value: bigint): bigint {
    const wrapped = BigInt.asIntN(64, value)
    if (!this.#isSkipping) this.#scope.assign(name, key, String(wrapped))
    return wrapped
  }

  #number(text: string): bigint {
    const [, base, digits] = /^(\d+)#([\w@]+)$/.exec(text) ?? []
    if (base !== undefined && digits !== undefined) return this.#parseInBase(Number(base), digits)
    if (/^0[xX]/.test(text)) return BigInt.asIntN(64, BigInt(text))
    if (/^0\d*$/.test(text)) {
      if (/[89]/.test(text))
        throw this.#syntaxError('value too great for base', 'expecting EOF', text)
      return BigInt.asIntN(64, BigInt(`0o0${text}`))
    }
    if (!/^\d+$/.test(text))
      throw this.#syntaxError('value too great for base', 'expecting EOF', text)
    return BigInt.asIntN(64, BigInt(text))
  }

  #parseInBase(base: number, digits: string): bigint {
    const alphabet = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_'
    let value = 0n
    for (const digit of base <= 36 ? digits.toLowerCase() : digits) {
      const digitValue = alphabet.indexOf(digit)
      if (digitValue < 0 || digitValue >= base) throw this.#syntaxError('value too great for base')
      value = value * BigInt(base) + BigInt(digitValue)
    }
    return BigInt.asIntN(64, value)
  }

  #apply(sign: string, left: bigint, right: bigint): bigint {
    if ((sign === '/' || sign === '%') && right === 0n) {
      if (this.#isSkipping) return 0n
      throw this.#divisionError()
    }
    return BigInt.asIntN(64, operators[sign]?.(left, right) ?? 0n)
  }

  #divisionError(): ShellError {
    const text = this.#text.trim()
    const { dialect } = this.#scope
    if (dialect === 'ash') return new ShellError('divide by zero', 2)
    if (dialect === 'dash')
      return new ShellError(`arithmetic expression: division by zero: "${text}"`, 2)
    const token = /[^\s/%]+\s*$/.exec(this.#text.slice(0, this.#token.at))?.[0] ?? ''
    return new ShellError(`${text}: division by 0 (error token is "${token}")`, 1, true)
  }

  #syntaxError(bashMessage: string, dashMessage = 'expecting primary', token?: string): ShellError {
    const { dialect } = this.#scope
    if (dialect === 'ash') return new ShellError('arithmetic syntax error', 2)
    if (dialect === 'dash')
      return new ShellError(`arithmetic expression: ${dashMessage}: "${this.#text}"`, 2)
    const before = this.#text.slice(0, this.#token.at).trimEnd()
    const rest = this.#is('end') ? before.slice(-1) : this.#text.slice(this.#token.at)
    const message = `${this.#text.trimStart()}: ${bashMessage} (error token is "${token ?? rest}")`
    return new ShellError(message, 1, true)
  }
}

const truth = (is: boolean) => (is ? 1n : 0n)

const operators: { readonly [sign: string]: (a: bigint, b: bigint) => bigint } = {
  '||': (a, b) => truth(a !== 0n || b !== 0n),
  '&&': (a, b) => truth(a !== 0n && b !== 0n),
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '&': (a, b) => a & b,
  '==': (a, b) => truth(a === b),
  '!=': (a, b) => truth(a !== b),
  '<=': (a, b) => truth(a <= b),
  '>=': (a, b) => truth(a >= b),
  '<': (a, b) => truth(a < b),
  '>': (a, b) => truth(a > b),
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
}
