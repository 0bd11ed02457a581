import { AwkLexer, type AwkToken } from './lexer'
import {
  type AwkBinaryOperator,
  type AwkExpr,
  type AwkProgram,
  type AwkRule,
  type AwkStatement,
  AwkSyntaxError,
  type LValue,
  type Redirection,
  type Routine,
} from './syntax'

/**
 * The syntactic context of an awk expression. In some contexts `>`, `|` or `in` is not an operator
 * and ends the expression.
 */
interface ExpressionContext {
  /** In the arguments of `print` and `printf`, `>` and `|` redirect the output. */
  readonly isInPrint?: boolean
  /** In `for (x in y)`, `in` belongs to the loop and is not the membership operator. */
  readonly isLoopHead?: boolean
}

const comparisons = new Set(['<', '<=', '==', '!=', '>', '>='])
const assignments = new Set(['=', '+=', '-=', '*=', '/=', '%=', '^='])

/** A recursive descent parser for awk. Throws `AwkSyntaxError`. */
export class AwkParser {
  readonly #tokens: AwkLexer

  constructor(source: string, isBusybox: boolean) {
    this.#tokens = new AwkLexer(source, isBusybox)
  }

  program(): AwkProgram {
    const rules: AwkRule[] = []
    const routines: Routine[] = []
    for (;;) {
      this.#skipTerminators()
      if (this.#tokens.current.is === 'end') return { rules, routines }
      if (this.#accept('function') || this.#accept('func')) routines.push(this.#routine())
      else rules.push(this.#rule())
    }
  }

  #fail({ text, line, is }: AwkToken = this.#tokens.current): never {
    if (is === 'end') throw new AwkSyntaxError('missing } near end of file', line + 1)
    throw new AwkSyntaxError(`syntax error at or near ${text}`, line)
  }

  #isAt(...texts: readonly string[]): boolean {
    const { is, text } = this.#tokens.current
    return (is === 'operator' || is === 'word') && texts.includes(text)
  }

  /**
   * Consumes the current token if it is the operator or keyword `text`, and returns whether it did.
   */
  #accept(text: string): boolean {
    if (!this.#isAt(text)) return false
    this.#tokens.next()
    return true
  }

  #expect(text: string): void {
    if (!this.#accept(text)) this.#fail()
  }

  #name(): string {
    if (this.#tokens.current.is !== 'name' && this.#tokens.current.is !== 'call') this.#fail()
    return this.#tokens.next().text
  }

  #skipNewlines(): void {
    while (this.#tokens.current.is === 'newline') this.#tokens.next()
  }

  #skipTerminators(): void {
    while (this.#tokens.current.is === 'newline' || this.#isAt(';')) this.#tokens.next()
  }

  #routine(): Routine {
    const name = this.#name()
    this.#expect('(')
    const parameters: string[] = []
    while (!this.#accept(')')) {
      if (parameters.length > 0) this.#expect(',')
      this.#skipNewlines()
      parameters.push(this.#name())
    }
    this.#skipNewlines()
    return { name, parameters, body: this.#block() }
  }

  #rule(): AwkRule {
    let pattern: AwkRule['pattern'] = []
    if (this.#accept('BEGIN')) pattern = 'BEGIN'
    else if (this.#accept('END')) pattern = 'END'
    else if (!this.#isAt('{')) {
      const first = this.#expression()
      const isRange = this.#accept(',')
      if (isRange) this.#skipNewlines()
      pattern = isRange ? [first, this.#expression()] : [first]
    }
    if (this.#isAt('{')) return { pattern, action: this.#block() }
    const isEnded = this.#tokens.current.is === 'newline' || this.#tokens.current.is === 'end'
    if (typeof pattern === 'string' || (!isEnded && !this.#isAt(';'))) this.#fail()
    return { pattern, action: undefined }
  }

  #block(): AwkStatement {
    this.#expect('{')
    const body: AwkStatement[] = []
    for (;;) {
      this.#skipTerminators()
      if (this.#accept('}')) return { is: 'block', body }
      body.push(this.#statement())
    }
  }

  /** Parses one statement and its terminator. */
  #statement(): AwkStatement {
    if (this.#isAt('{')) return this.#block()
    if (this.#accept(';')) return { is: 'block', body: [] }
    const compound = this.#compound()
    if (compound) return compound
    const statement = this.#simple()
    this.#terminator()
    return statement
  }

  #terminator(): void {
    const { is } = this.#tokens.current
    if (is === 'newline' || this.#isAt(';')) this.#tokens.next()
    else if (is !== 'end' && !this.#isAt('}')) this.#fail()
  }

  #body(): AwkStatement {
    this.#skipNewlines()
    return this.#statement()
  }

  #condition(): AwkExpr {
    this.#expect('(')
    const test = this.#expression()
    this.#expect(')')
    return test
  }

  #compound(): AwkStatement | undefined {
    if (this.#accept('if')) {
      const test = this.#condition()
      const yes = this.#body()
      this.#skipTerminators()
      return this.#accept('else')
        ? { is: 'if', test, yes, no: this.#body() }
        : { is: 'if', test, yes }
    }
    if (this.#accept('while')) return { is: 'while', test: this.#condition(), body: this.#body() }
    if (this.#accept('do')) {
      const body = this.#body()
      this.#skipTerminators()
      this.#expect('while')
      const test = this.#condition()
      this.#terminator()
      return { is: 'do', test, body }
    }
    return this.#accept('for') ? this.#for() : undefined
  }

  #for(): AwkStatement {
    this.#expect('(')
    const first = this.#isAt(';') ? undefined : this.#simple({ isLoopHead: true })
    if (this.#accept('in')) {
      const expression = first?.is === 'expression' ? first.expression : undefined
      if (expression?.is !== 'name') this.#fail()
      const array = this.#name()
      this.#expect(')')
      return { is: 'each', name: expression.name, array, body: this.#body() }
    }
    this.#expect(';')
    this.#skipNewlines()
    const test = this.#isAt(';') ? undefined : this.#expression()
    this.#expect(';')
    this.#skipNewlines()
    const after = this.#isAt(')') ? undefined : this.#simple()
    this.#expect(')')
    return { is: 'for', first, test, after, body: this.#body() }
  }

  #simple(context: ExpressionContext = {}): AwkStatement {
    for (const is of ['next', 'nextfile', 'break', 'continue'] as const) {
      if (this.#accept(is)) return { is }
    }
    for (const is of ['exit', 'return'] as const) {
      if (this.#accept(is)) return { is, value: this.#isEnd() ? undefined : this.#expression() }
    }
    if (this.#accept('delete')) {
      const array = this.#name()
      if (!this.#accept('[')) return { is: 'delete', array, keys: undefined }
      const keys = this.#list(']')
      return { is: 'delete', array, keys }
    }
    if (this.#isAt('print', 'printf')) {
      const isFormatted = this.#tokens.next().text === 'printf'
      return { is: 'print', isFormatted, ...this.#printArguments() }
    }
    return { is: 'expression', expression: this.#expression(context) }
  }

  #isEnd(): boolean {
    const { is } = this.#tokens.current
    return is === 'newline' || is === 'end' || this.#isAt(';', '}')
  }

  #printArguments(): { items: readonly AwkExpr[]; redirection: Redirection | undefined } {
    let items: readonly AwkExpr[] = []
    if (!this.#isEnd() && !this.#isAt('>', '>>', '|')) {
      const first = this.#expression({ isInPrint: true })
      const all = [first]
      while (this.#accept(',')) {
        this.#skipNewlines()
        all.push(this.#expression({ isInPrint: true }))
      }
      // In `print (a, b)`, the parentheses enclose the whole argument list.
      items = first.is === 'group' && all.length === 1 ? first.items : all
    }
    if (!this.#isAt('>', '>>', '|')) return { items, redirection: undefined }
    const to = this.#tokens.next().text as Redirection['to']
    return { items, redirection: { to, target: this.#concatenation({ isInPrint: true }, true) } }
  }

  /** Parses comma-separated expressions up to and including the closing bracket `close`. */
  #list(close: string): AwkExpr[] {
    const items: AwkExpr[] = []
    this.#skipNewlines()
    while (!this.#accept(close)) {
      if (items.length > 0) {
        this.#expect(',')
        this.#skipNewlines()
      }
      items.push(this.#expression())
      this.#skipNewlines()
    }
    return items
  }

  #expression(context: ExpressionContext = {}): AwkExpr {
    const left = this.#conditional(context)
    const { is, text } = this.#tokens.current
    if (is !== 'operator' || !assignments.has(text) || !isLValue(left)) return left
    this.#tokens.next()
    this.#skipNewlines()
    const operator = text === '=' ? undefined : (text[0] as AwkBinaryOperator)
    return { is: 'assign', target: left, operator, value: this.#expression(context) }
  }

  #conditional(context: ExpressionContext): AwkExpr {
    const test = this.#logic('||', context)
    if (!this.#accept('?')) return test
    this.#skipNewlines()
    const yes = this.#expression(context)
    this.#skipNewlines()
    this.#expect(':')
    this.#skipNewlines()
    return { is: 'choice', test, yes, no: this.#expression(context) }
  }

  #logic(operator: '&&' | '||', context: ExpressionContext): AwkExpr {
    const operand = () =>
      operator === '||' ? this.#logic('&&', context) : this.#membership(context)
    let left = operand()
    while (this.#accept(operator)) {
      this.#skipNewlines()
      left = { is: 'logic', operator, left, right: operand() }
    }
    return left
  }

  #membership(context: ExpressionContext): AwkExpr {
    let left = this.#match(context)
    while (!context.isLoopHead && this.#accept('in')) {
      left = { is: 'in', keys: left.is === 'group' ? left.items : [left], array: this.#name() }
    }
    return left
  }

  #match(context: ExpressionContext): AwkExpr {
    let left = this.#comparison(context)
    while (this.#isAt('~', '!~')) {
      const isNegated = this.#tokens.next().text === '!~'
      left = { is: 'match', isNegated, left, right: this.#comparison(context) }
    }
    return left
  }

  #comparison(context: ExpressionContext): AwkExpr {
    const left = this.#concatenation(context)
    const { is, text } = this.#tokens.current
    if (is !== 'operator' || !comparisons.has(text) || (text === '>' && context.isInPrint))
      return left
    this.#tokens.next()
    return {
      is: 'binary',
      operator: text as AwkBinaryOperator,
      left,
      right: this.#concatenation(context),
    }
  }

  /** Parses string concatenation, and reading from a command: `"date" | getline`. */
  #concatenation(context: ExpressionContext, isRedirectionTarget = false): AwkExpr {
    let left = this.#sum()
    for (;;) {
      if (!isRedirectionTarget && this.#isAt('|')) {
        // In the arguments of `print`, `|` starts an output redirection, which the caller parses.
        if (context.isInPrint) return left
        this.#tokens.next()
        if (!this.#accept('getline')) this.#fail()
        left = { is: 'getline', from: 'command', source: left, target: this.#getlineTarget() }
      } else if (this.#startsOperand()) left = { is: 'join', left, right: this.#sum() }
      else return left
    }
  }

  #startsOperand(): boolean {
    const { is, text } = this.#tokens.current
    if (is === 'operator') return text === '$' || text === '(' || /^[-+]{2}$/.test(text)
    return is !== 'word' && is !== 'newline' && is !== 'end'
  }

  #sum(): AwkExpr {
    let left = this.#product()
    while (this.#isAt('+', '-')) {
      const operator = this.#tokens.next().text as AwkBinaryOperator
      left = { is: 'binary', operator, left, right: this.#product() }
    }
    return left
  }

  #product(): AwkExpr {
    let left = this.#unary()
    while (this.#isAt('*', '/', '%')) {
      const operator = this.#tokens.next().text as AwkBinaryOperator
      left = { is: 'binary', operator, left, right: this.#unary() }
    }
    return left
  }

  #unary(): AwkExpr {
    for (const operator of ['!', '-', '+'] as const) {
      if (this.#accept(operator)) return { is: 'unary', operator, operand: this.#unary() }
    }
    const base = this.#postfix()
    if (!this.#accept('^')) return base
    return { is: 'binary', operator: '^', left: base, right: this.#unary() }
  }

  #postfix(): AwkExpr {
    for (const [text, by] of [
      ['++', 1],
      ['--', -1],
    ] as const) {
      if (!this.#accept(text)) continue
      const target = this.#primary()
      if (!isLValue(target)) this.#fail()
      return { is: 'step', target, by, isPostfix: false }
    }
    const target = this.#primary()
    if (!isLValue(target)) return target
    if (this.#accept('++')) return { is: 'step', target, by: 1, isPostfix: true }
    if (this.#accept('--')) return { is: 'step', target, by: -1, isPostfix: true }
    return target
  }

  #primary(): AwkExpr {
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
        if (!this.#accept('[')) return { is: 'name', name: token.text }
        return { is: 'element', array: token.text, keys: this.#list(']') }
      case 'call':
        this.#expect('(')
        return { is: 'call', name: token.text, args: this.#list(')') }
      case 'builtin':
        return { is: 'builtin', name: token.text, args: this.#accept('(') ? this.#list(')') : [] }
      default:
        return this.#otherPrimary(token)
    }
  }

  /** Parses a field reference, a parenthesized list or `getline`. */
  #otherPrimary(token: AwkToken): AwkExpr {
    if (token.text === '$' && token.is === 'operator') {
      const index = this.#isAt('-', '+', '!') ? this.#unary() : this.#fieldIndex()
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
      if (!this.#accept('<')) return { is: 'getline', from: 'main', source: undefined, target }
      return { is: 'getline', from: 'file', source: this.#postfix(), target }
    }
    return this.#fail(token)
  }

  /** Parses the operand of `$`. `$i++` increments the field, and `$++i` increments the variable. */
  #fieldIndex(): AwkExpr {
    return this.#isAt('++', '--') ? this.#postfix() : this.#primary()
  }

  #getlineTarget(): LValue | undefined {
    const { is, text } = this.#tokens.current
    if (is !== 'name' && !(is === 'operator' && text === '$')) return undefined
    const target = this.#primary()
    return isLValue(target) ? target : this.#fail()
  }
}

function isLValue(expression: AwkExpr): expression is LValue {
  return expression.is === 'name' || expression.is === 'element' || expression.is === 'field'
}
