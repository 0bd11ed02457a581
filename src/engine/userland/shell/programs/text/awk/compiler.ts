import { textOf } from '../../../../../std/bytes'
import { Expression } from '../../../../../std/regex/expression'
import type { AwkBytecode, AwkInstruction, CompiledRoutine, Jump, Slot } from './bytecode'
import {
  type AwkExpr,
  type AwkProgram,
  type AwkRule,
  type AwkStatement,
  AwkSyntaxError,
  type LValue,
  type Routine,
} from './syntax'

/** awk's special variables. They take the first global slots, in this order. */
export const specialVariables = [
  'NF',
  'NR',
  'FNR',
  'FS',
  'OFS',
  'ORS',
  'RS',
  'SUBSEP',
  'CONVFMT',
  'OFMT',
  'RSTART',
  'RLENGTH',
  'FILENAME',
  'ENVIRON',
  'ARGC',
  'ARGV',
] as const

/**
 * The jumps emitted for a loop's `break` and `continue` statements, to be patched after its body.
 */
interface Loop {
  readonly breaks: Jump[]
  readonly continues: Jump[]
}

const escapes = { n: '\n', t: '\t', r: '\r', f: '\f', v: '\v', a: '\x07', '/': '/', '"': '"' }

/** Compiles a regular expression in awk's dialect: POSIX ERE plus C-style escapes. */
export function compileAwkRegex(source: string): Expression {
  return new Expression(textOf(source), { kind: 'extended', isAwk: true, escapes })
}

/** For each awk builtin that accepts an array, the index of that argument. */
const arrayArguments: { readonly [name: string]: number } = { split: 1, length: 0 }

const argumentsMin: { readonly [name: string]: number } = {
  close: 1,
  gensub: 3,
  gsub: 2,
  index: 2,
  match: 2,
  split: 2,
  sprintf: 1,
  sub: 2,
  substr: 2,
  system: 1,
  tolower: 1,
  toupper: 1,
}

/** Compiles an awk syntax tree to bytecode. */
export class AwkCompiler {
  readonly #instructions: AwkInstruction[] = []
  readonly #globals = new Map<string, number>()
  readonly #routines = new Map<string, CompiledRoutine>()
  /**
   * The variables that are used as arrays, as `name` for a global and `function/name` for a
   * parameter.
   */
  readonly #arrays = new Set<string>()
  readonly #program: AwkProgram
  readonly #lastLine: number
  #routine: Routine | undefined
  #loops: Loop[] = []
  #rangeCount = 0

  constructor(program: AwkProgram, lastLine: number) {
    this.#program = program
    this.#lastLine = lastLine
    for (const name of specialVariables) this.#slot(name)
    for (const { name, parameters } of program.routines) {
      this.#routines.set(name, { name, parameters, entryPoint: 0 })
    }
  }

  compile(): AwkBytecode {
    const { rules, routines } = this.#program
    this.#findArrays()
    for (const routine of routines) {
      this.#routine = routine
      const compiled = this.#routines.get(routine.name) as CompiledRoutine
      compiled.entryPoint = this.#instructions.length
      this.#statement(routine.body)
      this.#emit({ do: 'push', value: undefined })
      this.#emit({ do: 'return' })
    }
    this.#routine = undefined
    const compileRules = (isSelected: (rule: AwkRule) => boolean) => {
      const at = this.#instructions.length
      for (const rule of rules.filter(isSelected)) this.#rule(rule)
      this.#emit({ do: 'end' })
      return at
    }
    const begin = compileRules(({ pattern }) => pattern === 'BEGIN')
    const main = compileRules(({ pattern }) => typeof pattern !== 'string')
    const end = compileRules(({ pattern }) => pattern === 'END')
    const readsRecords = rules.some(({ pattern }) => pattern !== 'BEGIN')
    const instructions = this.#instructions
    return { instructions, begin, main, end, readsRecords, globals: this.#globals }
  }

  #emit<I extends AwkInstruction>(instruction: I): I {
    this.#instructions.push(instruction)
    return instruction
  }

  #emitJump(kind: Jump['do']): Jump {
    return this.#emit({ do: kind, to: 0 })
  }

  /** Backpatches `jumps` to point to the next instruction that the awk compiler emits. */
  #patchJumps(...jumps: readonly Jump[]): void {
    for (const jump of jumps) jump.to = this.#instructions.length
  }

  #slot(name: string): Slot {
    const local = this.#routine?.parameters.indexOf(name) ?? -1
    if (local >= 0) return { scope: 'local', number: local }
    const existing = this.#globals.get(name)
    if (existing !== undefined) return { scope: 'global', number: existing }
    this.#globals.set(name, this.#globals.size)
    return { scope: 'global', number: this.#globals.size - 1 }
  }

  /**
   * Infers which variables are arrays: those used as an array, or passed to a parameter that is.
   * Repeats until no new array is found.
   */
  #findArrays(): void {
    const { routines, rules } = this.#program
    let size = -1
    while (size !== this.#arrays.size) {
      size = this.#arrays.size
      for (const routine of [...routines, undefined]) {
        this.#routine = routine
        const part = routine ? routine.body : rules
        this.#markArrays(part)
      }
    }
  }

  /** Walks a syntax subtree and records every variable that it uses as an array. */
  #markArrays(part: unknown): void {
    if (typeof part !== 'object' || part === null) return
    const node = part as Partial<Extract<AwkExpr, { is: 'call' }>> & { readonly array?: string }
    if (node.array !== undefined) this.#arrays.add(this.#scopedName(node.array))
    const { is, name, args } = node as { is?: string; name?: string; args?: readonly AwkExpr[] }
    args?.forEach((arg, i) => {
      if (arg.is !== 'name') return
      const routine = is === 'call' ? this.#routines.get(name as string) : undefined
      const isArray = routine
        ? this.#arrays.has(`${routine.name}/${routine.parameters[i]}`)
        : is === 'builtin' && name === 'split' && i === 1
      if (isArray) this.#arrays.add(this.#scopedName(arg.name))
    })
    for (const inner of Object.values(part)) this.#markArrays(inner)
  }

  #scopedName(name: string): string {
    const isLocal = this.#routine?.parameters.includes(name)
    return isLocal ? `${this.#routine?.name}/${name}` : name
  }

  #rule({ pattern, action }: AwkRule): void {
    const print: AwkStatement = {
      is: 'print',
      isFormatted: false,
      items: [],
      redirection: undefined,
    }
    const jumps: Jump[] = []
    if (typeof pattern !== 'string' && pattern.length > 0) {
      const [first, last] = pattern as readonly [AwkExpr, AwkExpr?]
      if (last) this.#range(first, last, jumps)
      else {
        this.#expression(first)
        jumps.push(this.#emitJump('go unless'))
      }
    }
    this.#statement(action ?? print)
    this.#patchJumps(...jumps)
  }

  /**
   * Compiles a range pattern, `first, last`. Appends the jump that skips the rule's action to
   * `jumps`.
   */
  #range(first: AwkExpr, last: AwkExpr, jumps: Jump[]): void {
    const number = this.#rangeCount++
    this.#emit({ do: 'in range', number })
    const isOpen = this.#emitJump('go if')
    this.#expression(first)
    jumps.push(this.#emitJump('go unless'))
    this.#emit({ do: 'open range', number })
    this.#patchJumps(isOpen)
    this.#expression(last)
    const staysOpen = this.#emitJump('go unless')
    this.#emit({ do: 'close range', number })
    this.#patchJumps(staysOpen)
  }

  #statement(statement: AwkStatement): void {
    switch (statement.is) {
      case 'block':
        for (const item of statement.body) this.#statement(item)
        break
      case 'expression':
        this.#expression(statement.expression)
        this.#emit({ do: 'drop' })
        break
      case 'print': {
        const { isFormatted, items, redirection } = statement
        for (const item of items) this.#expression(item)
        if (redirection) this.#expression(redirection.target)
        this.#emit({ do: 'print', isFormatted, count: items.length, to: redirection?.to })
        break
      }
      case 'if': {
        this.#expression(statement.test)
        const no = this.#emitJump('go unless')
        this.#statement(statement.yes)
        const end = statement.no ? this.#emitJump('go') : undefined
        this.#patchJumps(no)
        if (statement.no) this.#statement(statement.no)
        if (end) this.#patchJumps(end)
        break
      }
      case 'while':
      case 'do':
      case 'for':
        this.#loop(statement)
        break
      case 'each':
        this.#forIn(statement)
        break
      case 'delete':
        this.#emit({ do: 'array', slot: this.#slot(statement.array) })
        if (statement.keys) this.#keys(statement.keys)
        this.#emit({ do: 'delete', isWholeArray: !statement.keys })
        break
      case 'exit':
      case 'return':
        if (statement.is === 'return' && !this.#routine) {
          throw new AwkSyntaxError('return outside function body', this.#lastLine)
        }
        if (statement.value) this.#expression(statement.value)
        else this.#emit({ do: 'push', value: undefined })
        this.#emit({ do: statement.is })
        break
      case 'break':
      case 'continue': {
        const loop = this.#loops.at(-1)
        const jump = this.#emitJump('go')
        if (!loop)
          throw new AwkSyntaxError(`${statement.is} statement outside of loop`, this.#lastLine)
        ;(statement.is === 'break' ? loop.breaks : loop.continues).push(jump)
        break
      }
      default:
        this.#emit({ do: statement.is })
    }
  }

  #loopBody(body: AwkStatement): Loop {
    const loop: Loop = { breaks: [], continues: [] }
    this.#loops.push(loop)
    this.#statement(body)
    this.#loops.pop()
    return loop
  }

  #loop(statement: Extract<AwkStatement, { is: 'while' | 'do' | 'for' }>): void {
    const isFor = statement.is === 'for'
    if (isFor && statement.first) this.#statement(statement.first)
    const start = this.#instructions.length
    const isDo = statement.is === 'do'
    let exit: Jump | undefined
    if (!isDo && statement.test) {
      this.#expression(statement.test)
      exit = this.#emitJump('go unless')
    }
    const loop = this.#loopBody(statement.body)
    this.#patchJumps(...loop.continues)
    if (isFor && statement.after) this.#statement(statement.after)
    if (isDo) this.#expression(statement.test)
    this.#emitJump(isDo ? 'go if' : 'go').to = start
    if (exit) this.#patchJumps(exit)
    this.#patchJumps(...loop.breaks)
  }

  #forIn({ name, array, body }: Extract<AwkStatement, { is: 'each' }>): void {
    this.#emit({ do: 'array', slot: this.#slot(array) })
    this.#emit({ do: 'walk' })
    const start = this.#instructions.length
    const exit = this.#emitJump('each')
    this.#store({ is: 'name', name })
    this.#emit({ do: 'drop' })
    const loop = this.#loopBody(body)
    this.#patchJumps(...loop.continues)
    this.#emitJump('go').to = start
    this.#patchJumps(exit, ...loop.breaks)
    // After a `for (key in array)` loop, pop its iterator off the stack.
    this.#emit({ do: 'drop' })
  }

  #keys(keys: readonly AwkExpr[]): void {
    for (const key of keys) this.#expression(key)
    this.#emit({ do: 'keys', count: keys.length })
  }

  /**
   * Pushes the operands that identify an lvalue: a field's index, or an element's array and key.
   */
  #pushLValueOperands(target: LValue): void {
    if (target.is === 'field') this.#expression(target.index)
    if (target.is !== 'element') return
    this.#emit({ do: 'array', slot: this.#slot(target.array) })
    this.#keys(target.keys)
  }

  #targetOf(target: LValue) {
    const isVariable = target.is === 'name'
    return {
      target: isVariable ? ('variable' as const) : target.is,
      slot: isVariable ? this.#slot(target.name) : undefined,
    }
  }

  #store(target: LValue): void {
    this.#emit({ do: 'store', ...this.#targetOf(target), operator: undefined })
  }

  #expression(expression: AwkExpr): void {
    switch (expression.is) {
      case 'number':
      case 'string':
        this.#emit({ do: 'push', value: expression.value })
        break
      case 'regex':
        // A bare `/regex/` means `$0 ~ /regex/`.
        this.#emit({ do: 'push', value: 0 })
        this.#emit({ do: 'load field' })
        this.#emit({ do: 'push', value: compileAwkRegex(expression.source) })
        this.#emit({ do: 'match', isNegated: false })
        break
      case 'name':
        this.#emit({ do: 'load', slot: this.#slot(expression.name) })
        break
      case 'element':
      case 'field':
        this.#pushLValueOperands(expression)
        this.#emit({ do: expression.is === 'field' ? 'load field' : 'load element' })
        break
      case 'assign': {
        const { target, operator, value } = expression
        this.#pushLValueOperands(target)
        this.#expression(value)
        this.#emit({ do: 'store', ...this.#targetOf(target), operator })
        break
      }
      case 'step': {
        const { target, by, isPostfix } = expression
        this.#pushLValueOperands(target)
        this.#emit({ do: 'step', ...this.#targetOf(target), by, isPostfix })
        break
      }
      case 'binary':
      case 'join':
        this.#expression(expression.left)
        this.#expression(expression.right)
        if (expression.is === 'join') this.#emit({ do: 'join' })
        else this.#emit({ do: 'binary', operator: expression.operator })
        break
      case 'match':
        this.#expression(expression.left)
        this.#pattern(expression.right)
        this.#emit({ do: 'match', isNegated: expression.isNegated })
        break
      case 'logic':
        this.#logic(expression)
        break
      case 'unary': {
        this.#expression(expression.operand)
        const kinds = { '!': 'not', '-': 'minus', '+': 'plus' } as const
        this.#emit({ do: kinds[expression.operator] })
        break
      }
      case 'choice': {
        this.#expression(expression.test)
        const no = this.#emitJump('go unless')
        this.#expression(expression.yes)
        const end = this.#emitJump('go')
        this.#patchJumps(no)
        this.#expression(expression.no)
        this.#patchJumps(end)
        break
      }
      case 'in':
        this.#emit({ do: 'array', slot: this.#slot(expression.array) })
        this.#keys(expression.keys)
        this.#emit({ do: 'in' })
        break
      case 'call':
        this.#call(expression)
        break
      case 'builtin':
        this.#builtin(expression)
        break
      case 'getline':
        this.#getline(expression)
        break
      case 'group':
        throw new AwkSyntaxError('syntax error at or near )', this.#lastLine)
    }
  }

  /**
   * Compiles an operand that can be a regex. A regex literal is pushed as is, not matched against
   * `$0`.
   */
  #pattern(expression: AwkExpr): void {
    if (expression.is === 'regex') {
      this.#emit({ do: 'push', value: compileAwkRegex(expression.source) })
    } else this.#expression(expression)
  }

  #logic({ operator, left, right }: Extract<AwkExpr, { is: 'logic' }>): void {
    this.#expression(left)
    this.#emit({ do: 'truth' })
    this.#emit({ do: 'twin' })
    const end = this.#emitJump(operator === '&&' ? 'go unless' : 'go if')
    this.#emit({ do: 'drop' })
    this.#expression(right)
    this.#emit({ do: 'truth' })
    this.#patchJumps(end)
  }

  #call({ name, args }: Extract<AwkExpr, { is: 'call' }>): void {
    const routine = this.#routines.get(name)
    if (!routine) {
      const message = `function ${name} never defined`
      throw new AwkSyntaxError(message, this.#lastLine + 1, 'Call to undefined function')
    }
    args.forEach((arg, i) => {
      const isArray = this.#arrays.has(`${name}/${routine.parameters[i]}`)
      if (arg.is !== 'name') this.#expression(arg)
      else {
        const passesArray = isArray || this.#arrays.has(this.#scopedName(arg.name))
        this.#emit({ do: passesArray ? 'array' : 'load', slot: this.#slot(arg.name) })
      }
    })
    this.#emit({ do: 'call', routine, count: args.length })
  }

  #builtin({ name, args }: Extract<AwkExpr, { is: 'builtin' }>): void {
    if (args.length < (argumentsMin[name] ?? 0)) {
      throw new AwkSyntaxError(`wrong number of arguments in call to ${name}`, this.#lastLine)
    }
    const isReplacing = name === 'sub' || name === 'gsub'
    const target = args[2] ?? { is: 'field', index: { is: 'number', value: 0 } }
    const isStored =
      isReplacing && (target.is === 'name' || target.is === 'element' || target.is === 'field')
    if (isStored) this.#pushLValueOperands(target as LValue)
    const takesPattern = /^(?:match|split|g?sub|gensub)$/.test(name)
    const operands = isReplacing ? [...args.slice(0, 2), target] : args
    operands.forEach((arg, i) => {
      const isArray = arrayArguments[name] === i && arg.is === 'name'
      if (isArray && this.#arrays.has(this.#scopedName(arg.name))) {
        this.#emit({ do: 'array', slot: this.#slot(arg.name) })
      } else if (takesPattern) this.#pattern(arg)
      else this.#expression(arg)
    })
    this.#emit({ do: 'builtin', name, count: operands.length })
    if (!isReplacing) return
    if (isStored) {
      const lvalue = target as LValue
      const skipStore = this.#emitJump('go unless read')
      this.#emit({ do: 'read' })
      this.#store(lvalue)
      this.#emit({ do: 'drop' })
      const end = this.#emitJump('go')
      this.#patchJumps(skipStore)
      // If `sub` or `gsub` replaced nothing, the assignment is skipped, so pop the operands that
      // were pushed for its target.
      const operandCount = { name: 0, field: 1, element: 2 }[lvalue.is]
      for (let i = 0; i < operandCount; i++) this.#emit({ do: 'drop' })
      this.#patchJumps(end)
    }
    this.#emit({ do: 'status' })
  }

  #getline({ from, source, target }: Extract<AwkExpr, { is: 'getline' }>): void {
    if (source) this.#expression(source)
    this.#emit({ do: 'getline', from, hasTarget: target !== undefined })
    if (target) {
      const skipStore = this.#emitJump('go unless read')
      this.#pushLValueOperands(target)
      this.#emit({ do: 'read' })
      this.#store(target)
      this.#emit({ do: 'drop' })
      this.#patchJumps(skipStore)
    }
    this.#emit({ do: 'status' })
  }
}
