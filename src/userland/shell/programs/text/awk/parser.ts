import {
  BadProgram,
  type Binary,
  type Expr,
  type Program,
  type Redirection,
  type Routine,
  type Rule,
  type Statement,
  type Target,
} from './syntax'
import { type Token, Tokens } from './tokens'

/**
 * Where an expression appears. In some positions an operator has another meaning and ends the
 * expression.
 */
interface Place {
  /** In the arguments of `print` and `printf`, `>` and `|` redirect the output. */
  readonly isPrinted?: boolean
  /** In `for (x in y)`, `in` belongs to the loop and is not the membership operator. */
  readonly isLoopHead?: boolean
}

const comparisons = new Set(['<', '<=', '==', '!=', '>', '>='])
const assignments = new Set(['=', '+=', '-=', '*=', '/=', '%=', '^='])

/** A recursive descent parser for awk. Throws `AwkSyntaxError`. */
export class Parser {
  readonly #tokens: Tokens

  constructor(source: string, isBusybox: boolean) {
    this.#tokens = new Tokens(source, isBusybox)
  }

  program(): Program {
    const rules: Rule[] = []
    const routines: Routine[] = []
    for (;;) {
      this.#skipEnds()
      if (this.#tokens.current.is === 'end') return { rules, routines }
      if (this.#takes('function') || this.#takes('func')) routines.push(this.#routine())
      else rules.push(this.#rule())
    }
  }

  #fail({ text, line, is }: Token = this.#tokens.current): never {
    if (is === 'end') throw new BadProgram('missing } near end of file', line + 1)
    throw new BadProgram(`syntax error at or near ${text}`, line)
  }

  #sees(...texts: readonly string[]): boolean {
    const { is, text } = this.#tokens.current
    return (is === 'operator' || is === 'word') && texts.includes(text)
  }

  /**
   * Consumes the current token if it is the operator or keyword `text`, and returns whether it did.
   */
  #takes(text: string): boolean {
    if (!this.#sees(text)) return false
    this.#tokens.next()
    return true
  }

  #expect(text: string): void {
    if (!this.#takes(text)) this.#fail()
  }

  #name(): string {
    if (this.#tokens.current.is !== 'name' && this.#tokens.current.is !== 'call') this.#fail()
    return this.#tokens.next().text
  }

  #skipLines(): void {
    while (this.#tokens.current.is === 'newline') this.#tokens.next()
  }

  #skipEnds(): void {
    while (this.#tokens.current.is === 'newline' || this.#sees(';')) this.#tokens.next()
  }

  #routine(): Routine {
    const name = this.#name()
    this.#expect('(')
    const parameters: string[] = []
    while (!this.#takes(')')) {
      if (parameters.length > 0) this.#expect(',')
      this.#skipLines()
      parameters.push(this.#name())
    }
    this.#skipLines()
    return { name, parameters, body: this.#block() }
  }

  #rule(): Rule {
    let pattern: Rule['pattern'] = []
    if (this.#takes('BEGIN')) pattern = 'BEGIN'
    else if (this.#takes('END')) pattern = 'END'
    else if (!this.#sees('{')) {
      const first = this.#expression()
      const isRange = this.#takes(',')
      if (isRange) this.#skipLines()
      pattern = isRange ? [first, this.#expression()] : [first]
    }
    if (this.#sees('{')) return { pattern, action: this.#block() }
    const isEnded = this.#tokens.current.is === 'newline' || this.#tokens.current.is === 'end'
    if (typeof pattern === 'string' || (!isEnded && !this.#sees(';'))) this.#fail()
    return { pattern, action: undefined }
  }

  #block(): Statement {
    this.#expect('{')
    const body: Statement[] = []
    for (;;) {
      this.#skipEnds()
      if (this.#takes('}')) return { is: 'block', body }
      body.push(this.#statement())
    }
  }

  /** Parses one statement and its terminator. */
  #statement(): Statement {
    if (this.#sees('{')) return this.#block()
    if (this.#takes(';')) return { is: 'block', body: [] }
    const compound = this.#compound()
    if (compound) return compound
    const statement = this.#simple()
    this.#end()
    return statement
  }

  #end(): void {
    const { is } = this.#tokens.current
    if (is === 'newline' || this.#sees(';')) this.#tokens.next()
    else if (is !== 'end' && !this.#sees('}')) this.#fail()
  }

  #body(): Statement {
    this.#skipLines()
    return this.#statement()
  }

  #test(): Expr {
    this.#expect('(')
    const test = this.#expression()
    this.#expect(')')
    return test
  }

  #compound(): Statement | undefined {
    if (this.#takes('if')) {
      const test = this.#test()
      const yes = this.#body()
      this.#skipEnds()
      return this.#takes('else')
        ? { is: 'if', test, yes, no: this.#body() }
        : { is: 'if', test, yes }
    }
    if (this.#takes('while')) return { is: 'while', test: this.#test(), body: this.#body() }
    if (this.#takes('do')) {
      const body = this.#body()
      this.#skipEnds()
      this.#expect('while')
      const test = this.#test()
      this.#end()
      return { is: 'do', test, body }
    }
    return this.#takes('for') ? this.#for() : undefined
  }

  #for(): Statement {
    this.#expect('(')
    const first = this.#sees(';') ? undefined : this.#simple({ isLoopHead: true })
    if (this.#takes('in')) {
      const expression = first?.is === 'expression' ? first.expression : undefined
      if (expression?.is !== 'name') this.#fail()
      const array = this.#name()
      this.#expect(')')
      return { is: 'each', name: expression.name, array, body: this.#body() }
    }
    this.#expect(';')
    this.#skipLines()
    const test = this.#sees(';') ? undefined : this.#expression()
    this.#expect(';')
    this.#skipLines()
    const after = this.#sees(')') ? undefined : this.#simple()
    this.#expect(')')
    return { is: 'for', first, test, after, body: this.#body() }
  }

  #simple(place: Place = {}): Statement {
    for (const is of ['next', 'nextfile', 'break', 'continue'] as const) {
      if (this.#takes(is)) return { is }
    }
    for (const is of ['exit', 'return'] as const) {
      if (this.#takes(is)) return { is, value: this.#isEnd() ? undefined : this.#expression() }
    }
    if (this.#takes('delete')) {
      const array = this.#name()
      if (!this.#takes('[')) return { is: 'delete', array, keys: undefined }
      const keys = this.#list(']')
      return { is: 'delete', array, keys }
    }
    if (this.#sees('print', 'printf')) {
      const isFormatted = this.#tokens.next().text === 'printf'
      return { is: 'print', isFormatted, ...this.#printed() }
    }
    return { is: 'expression', expression: this.#expression(place) }
  }

  #isEnd(): boolean {
    const { is } = this.#tokens.current
    return is === 'newline' || is === 'end' || this.#sees(';', '}')
  }

  #printed(): { items: readonly Expr[]; redirection: Redirection | undefined } {
    let items: readonly Expr[] = []
    if (!this.#isEnd() && !this.#sees('>', '>>', '|')) {
      const first = this.#expression({ isPrinted: true })
      const all = [first]
      while (this.#takes(',')) {
        this.#skipLines()
        all.push(this.#expression({ isPrinted: true }))
      }
      // In `print (a, b)`, the parentheses enclose the whole argument list.
      items = first.is === 'group' && all.length === 1 ? first.items : all
    }
    if (!this.#sees('>', '>>', '|')) return { items, redirection: undefined }
    const to = this.#tokens.next().text as Redirection['to']
    return { items, redirection: { to, target: this.#joined({ isPrinted: true }, true) } }
  }

  /** Parses comma-separated expressions up to and including the closing bracket `close`. */
  #list(close: string): Expr[] {
    const items: Expr[] = []
    this.#skipLines()
    while (!this.#takes(close)) {
      if (items.length > 0) {
        this.#expect(',')
        this.#skipLines()
      }
      items.push(this.#expression())
      this.#skipLines()
    }
    return items
  }

  #expression(place: Place = {}): Expr {
    const left = this.#choice(place)
    const { is, text } = this.#tokens.current
    if (is !== 'operator' || !assignments.has(text) || !isTarget(left)) return left
    this.#tokens.next()
    this.#skipLines()
    const operator = text === '=' ? undefined : (text[0] as Binary)
    return { is: 'assign', target: left, operator, value: this.#expression(place) }
  }

  #choice(place: Place): Expr {
    const test = this.#logic('||', place)
    if (!this.#takes('?')) return test
    this.#skipLines()
    const yes = this.#expression(place)
    this.#skipLines()
    this.#expect(':')
    this.#skipLines()
    return { is: 'choice', test, yes, no: this.#expression(place) }
  }

  #logic(operator: '&&' | '||', place: Place): Expr {
    const operand = () => (operator === '||' ? this.#logic('&&', place) : this.#membership(place))
    let left = operand()
    while (this.#takes(operator)) {
      this.#skipLines()
      left = { is: 'logic', operator, left, right: operand() }
    }
    return left
  }

  #membership(place: Place): Expr {
    let left = this.#matching(place)
    while (!place.isLoopHead && this.#takes('in')) {
      left = { is: 'in', keys: left.is === 'group' ? left.items : [left], array: this.#name() }
    }
    return left
  }

  #matching(place: Place): Expr {
    let left = this.#comparison(place)
    while (this.#sees('~', '!~')) {
      const isNegated = this.#tokens.next().text === '!~'
      left = { is: 'match', isNegated, left, right: this.#comparison(place) }
    }
    return left
  }

  #comparison(place: Place): Expr {
    const left = this.#joined(place)
    const { is, text } = this.#tokens.current
    if (is !== 'operator' || !comparisons.has(text) || (text === '>' && place.isPrinted))
      return left
    this.#tokens.next()
    return { is: 'binary', operator: text as Binary, left, right: this.#joined(place) }
  }

  /** Parses string concatenation, and reading from a command: `"date" | getline`. */
  #joined(place: Place, isName = false): Expr {
    let left = this.#sum()
    for (;;) {
      if (!isName && this.#sees('|')) {
        // In the arguments of `print`, `|` starts an output redirection, which the caller parses.
        if (place.isPrinted) return left
        this.#tokens.next()
        if (!this.#takes('getline')) this.#fail()
        left = { is: 'getline', from: 'command', source: left, target: this.#getlineTarget() }
      } else if (this.#beginsOperand()) left = { is: 'join', left, right: this.#sum() }
      else return left
    }
  }

  #beginsOperand(): boolean {
    const { is, text } = this.#tokens.current
    if (is === 'operator') return text === '$' || text === '(' || /^[-+]{2}$/.test(text)
    return is !== 'word' && is !== 'newline' && is !== 'end'
  }

  #sum(): Expr {
    let left = this.#product()
    while (this.#sees('+', '-')) {
      const operator = this.#tokens.next().text as Binary
      left = { is: 'binary', operator, left, right: this.#product() }
    }
    return left
  }

  #product(): Expr {
    let left = this.#unary()
    while (this.#sees('*', '/', '%')) {
      const operator = this.#tokens.next().text as Binary
      left = { is: 'binary', operator, left, right: this.#unary() }
    }
    return left
  }

  #unary(): Expr {
    for (const operator of ['!', '-', '+'] as const) {
      if (this.#takes(operator)) return { is: 'unary', operator, operand: this.#unary() }
    }
    const base = this.#postfix()
    if (!this.#takes('^')) return base
    return { is: 'binary', operator: '^', left: base, right: this.#unary() }
  }

  #postfix(): Expr {
    for (const [text, by] of [
      ['++', 1],
      ['--', -1],
    ] as const) {
      if (!this.#takes(text)) continue
      const target = this.#primary()
      if (!isTarget(target)) this.#fail()
      return { is: 'step', target, by, isAfter: false }
    }
    const target = this.#primary()
    if (!isTarget(target)) return target
    if (this.#takes('++')) return { is: 'step', target, by: 1, isAfter: true }
    if (this.#takes('--')) return { is: 'step', target, by: -1, isAfter: true }
    return target
  }

  #primary(): Expr {
    const token = this.#tokens.current
    if (token.is === 'operator' && (token.text === '/' || token.text === '/=')) {
      return { is: 'regex', source: this.#tokens.regex() }
    }
    this.#tokens.next()
    switch (token.is) {
      case 'number':
        return { is: 'number', value: Number(token.text) }
      case 'string':
        return { is: 'string', value: token.text }
      case 'name':
        if (!this.#takes('[')) return { is: 'name', name: token.text }
        return { is: 'element', array: token.text, keys: this.#list(']') }
      case 'call':
        this.#expect('(')
        return { is: 'call', name: token.text, args: this.#list(')') }
      case 'builtin':
        return { is: 'builtin', name: token.text, args: this.#takes('(') ? this.#list(')') : [] }
      default:
        return this.#special(token)
    }
  }

  /** Parses a field reference, a parenthesized list or `getline`. */
  #special(token: Token): Expr {
    if (token.text === '$' && token.is === 'operator') {
      const index = this.#sees('-', '+', '!') ? this.#unary() : this.#fieldIndex()
      return { is: 'field', index }
    }
    if (token.text === '(' && token.is === 'operator') {
      const items = this.#list(')')
      const [only] = items
      if (!only) this.#fail()
      if (items.length > 1) return { is: 'group', items }

      return only
    }
    if (token.text === 'getline' && token.is === 'word') {
      const target = this.#getlineTarget()
      if (!this.#takes('<')) return { is: 'getline', from: 'main', source: undefined, target }
      return { is: 'getline', from: 'file', source: this.#postfix(), target }
    }
    return this.#fail(token)
  }

  /** Parses the operand of `$`. `$i++` increments the field, and `$++i` increments the variable. */
  #fieldIndex(): Expr {
    return this.#sees('++', '--') ? this.#postfix() : this.#primary()
  }

  #getlineTarget(): Target | undefined {
    const { is, text } = this.#tokens.current
    if (is !== 'name' && !(is === 'operator' && text === '$')) return undefined
    const target = this.#primary()
    return isTarget(target) ? target : this.#fail()
  }
}

function isTarget(expression: Expr): expression is Target {
  return expression.is === 'name' || expression.is === 'element' || expression.is === 'field'
}
