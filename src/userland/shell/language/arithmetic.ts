// Shell arithmetic, `$((…))`: bash's `expr.c`, with the error messages of ash and dash too.
import { Fault } from './control'
import type { Dialect } from './words'

/** The shell variables that an arithmetic expression reads and assigns. */
export interface Numbers {
  readonly dialect: Dialect
  /**
   * Returns a variable's value, or undefined if it is unset. `key` is the subscript of an array
   * element.
   */
  valueOf(name: string, key: string | undefined): string | undefined
  assign(name: string, key: string | undefined, value: string): void
}

/** The binary operators by precedence, lowest first. */
const levels = [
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

const tokens =
  /\s*(?:(\d+#[\w@]+|0[xX][\da-fA-F]+|\d\w*)|([A-Za-z_]\w*)|(<<=|>>=|\*\*|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|[-+*/%&|^<>=!~?:,()[\]])|(\S))/y

interface Token {
  readonly kind: 'number' | 'name' | 'sign' | 'end'
  readonly text: string
  readonly at: number
}

interface Place {
  readonly name: string
  readonly key: string | undefined
}

/** The recursion limit for variables whose values are themselves expressions. */
const depthMax = 64

/** Evaluates the expression in `$((…))` with signed 64-bit integers that wrap around. */
export function evaluate(numbers: Numbers, text: string, depth = 0): bigint {
  return new Expression(numbers, text, depth).value()
}

class Expression {
  readonly #numbers: Numbers
  readonly #text: string
  readonly #depth: number
  #token: Token = { kind: 'end', text: '', at: 0 }
  #at = 0
  /** Whether the parser is in a branch that is not taken, where nothing is read or assigned. */
  #isIdle = false

  constructor(numbers: Numbers, text: string, depth: number) {
    this.#numbers = numbers
    this.#text = text
    this.#depth = depth
    if (depth > depthMax) throw this.#wrong('expression recursion level exceeded')
    this.#next()
  }

  value(): bigint {
    if (this.#is('end')) return 0n
    const value = this.#list()
    if (!this.#is('end')) throw this.#wrong('syntax error in expression', 'expecting EOF')
    return value
  }

  #is(kind: Token['kind']): boolean {
    return this.#token.kind === kind
  }

  #next(): Token {
    const token = this.#token
    tokens.lastIndex = this.#at
    const [whole, number, name, sign, other] = tokens.exec(this.#text) ?? ['']
    const text = number ?? name ?? sign ?? other ?? ''
    const kind = number ? 'number' : name ? 'name' : text ? 'sign' : 'end'
    this.#at += whole.length
    this.#token = { kind, text, at: this.#at - text.length }
    return token
  }

  #takes(sign: string): boolean {
    if (!this.#is('sign') || this.#token.text !== sign) return false
    this.#next()
    return true
  }

  #list(): bigint {
    let value = this.#assignment()
    const hasLists = this.#numbers.dialect !== 'dash'
    while (hasLists && this.#takes(',')) value = this.#assignment()
    return value
  }

  #assignment(): bigint {
    if (!this.#is('name')) return this.#choice()
    const before = { token: this.#token, at: this.#at }
    const place = this.#place()
    const operator = this.#token.text
    const isAssignment = /^([-+*/%&|^]|<<|>>)?=$/.test(operator)
    if (!this.#is('sign') || !isAssignment) {
      this.#token = before.token
      this.#at = before.at
      return this.#choice()
    }
    this.#next()
    const given = this.#assignment()
    if (operator === '=') return this.#assign(place, given)
    return this.#assign(place, this.#apply(operator.slice(0, -1), this.#read(place), given))
  }

  #choice(): bigint {
    const test = this.#binary(0)
    if (!this.#takes('?')) return test
    const then = this.#unless(test === 0n, () => this.#assignment())
    if (!this.#takes(':')) throw this.#wrong("`:' expected for conditional expression")
    const otherwise = this.#unless(test !== 0n, () => this.#assignment())
    return test === 0n ? otherwise : then
  }

  #unless(isIdle: boolean, read: () => bigint): bigint {
    const before = this.#isIdle
    this.#isIdle ||= isIdle
    const value = read()
    this.#isIdle = before
    return value
  }

  #binary(level: number): bigint {
    const signs: readonly string[] | undefined = levels[level]
    if (!signs) return this.#power()
    let left = this.#binary(level + 1)
    while (this.#is('sign') && signs.includes(this.#token.text)) {
      const sign = this.#next().text
      const isShort = (sign === '&&' && left === 0n) || (sign === '||' && left !== 0n)
      const right = this.#unless(isShort, () => this.#binary(level + 1))
      left = this.#apply(sign, left, right)
    }
    return left
  }

  #power(): bigint {
    const base = this.#unary()
    if (!this.#takes('**')) return base
    if (this.#numbers.dialect === 'dash') throw this.#wrong('')
    const exponent = this.#power()
    if (exponent < 0n) throw this.#wrong('exponent less than 0')
    let value = 1n
    let factor = base
    for (let rest = exponent; rest > 0n; rest >>= 1n) {
      if (rest & 1n) value = BigInt.asIntN(64, value * factor)
      factor = BigInt.asIntN(64, factor * factor)
    }
    return value
  }

  #unary(): bigint {
    if (this.#takes('!')) return this.#unary() === 0n ? 1n : 0n
    if (this.#takes('~')) return ~this.#unary()
    for (const [sign, step] of [
      ['++', 1n],
      ['--', -1n],
    ] as const) {
      if (!this.#takes(sign)) continue
      // Unless a variable follows, `++` and `--` are two unary signs that cancel out.
      if (!this.#is('name')) return this.#unary()
      const place = this.#place()
      return this.#assign(place, this.#read(place) + step)
    }
    if (this.#takes('-')) return BigInt.asIntN(64, -this.#unary())
    if (this.#takes('+')) return this.#unary()
    return this.#primary()
  }

  #primary(): bigint {
    if (this.#takes('(')) {
      const value = this.#list()
      if (!this.#takes(')')) throw this.#wrong("missing `)'", "expecting ')'")
      return value
    }
    if (this.#is('number')) return this.#number(this.#next().text)
    if (!this.#is('name')) {
      throw this.#wrong('syntax error: operand expected', 'expecting primary')
    }
    const place = this.#place()
    const value = this.#read(place)
    if (this.#takes('++')) this.#assign(place, value + 1n)
    else if (this.#takes('--')) this.#assign(place, value - 1n)
    return value
  }

  #place(): Place {
    const name = this.#next().text
    if (this.#token.text !== '[' || this.#numbers.dialect !== 'bash')
      return { name, key: undefined }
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

  #read({ name, key }: Place): bigint {
    if (this.#isIdle) return 0n
    const text = this.#numbers.valueOf(name, key)?.trim() ?? ''
    if (/^-?\d+$/.test(text) && !/^-?0\d/.test(text)) return BigInt.asIntN(64, BigInt(text))
    return text === '' ? 0n : evaluate(this.#numbers, text, this.#depth + 1)
  }

  #assign({ name, key }: Place, value: bigint): bigint {
    const kept = BigInt.asIntN(64, value)
    if (!this.#isIdle) this.#numbers.assign(name, key, String(kept))
    return kept
  }

  #number(text: string): bigint {
    const [, base, digits] = /^(\d+)#([\w@]+)$/.exec(text) ?? []
    if (base !== undefined && digits !== undefined) return this.#based(Number(base), digits)
    if (/^0[xX]/.test(text)) return BigInt.asIntN(64, BigInt(text))
    if (/^0\d*$/.test(text)) {
      if (/[89]/.test(text)) throw this.#wrong('value too great for base', 'expecting EOF', text)
      return BigInt.asIntN(64, BigInt(`0o0${text}`))
    }
    if (!/^\d+$/.test(text)) throw this.#wrong('value too great for base', 'expecting EOF', text)
    return BigInt.asIntN(64, BigInt(text))
  }

  #based(base: number, digits: string): bigint {
    const known = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_'
    let value = 0n
    for (const digit of base <= 36 ? digits.toLowerCase() : digits) {
      const worth = known.indexOf(digit)
      if (worth < 0 || worth >= base) throw this.#wrong('value too great for base')
      value = value * BigInt(base) + BigInt(worth)
    }
    return BigInt.asIntN(64, value)
  }

  #apply(sign: string, left: bigint, right: bigint): bigint {
    if ((sign === '/' || sign === '%') && right === 0n) {
      if (this.#isIdle) return 0n
      throw this.#divided()
    }
    return BigInt.asIntN(64, operators[sign]?.(left, right) ?? 0n)
  }

  #divided(): Fault {
    const text = this.#text.trim()
    const { dialect } = this.#numbers
    if (dialect === 'ash') return new Fault('divide by zero', 2)
    if (dialect === 'dash')
      return new Fault(`arithmetic expression: division by zero: "${text}"`, 2)
    const token = /[^\s/%]+\s*$/.exec(this.#text.slice(0, this.#token.at))?.[0] ?? ''
    return new Fault(`${text}: division by 0 (error token is "${token}")`, 1, true)
  }

  #wrong(inBash: string, inDash = 'expecting primary', token?: string): Fault {
    const { dialect } = this.#numbers
    if (dialect === 'ash') return new Fault('arithmetic syntax error', 2)
    if (dialect === 'dash') return new Fault(`arithmetic expression: ${inDash}: "${this.#text}"`, 2)
    const before = this.#text.slice(0, this.#token.at).trimEnd()
    const rest = this.#is('end') ? before.slice(-1) : this.#text.slice(this.#token.at)
    const words = `${this.#text.trimStart()}: ${inBash} (error token is "${token ?? rest}")`
    return new Fault(words, 1, true)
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
