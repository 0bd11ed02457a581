import { textOf } from '../../../../files/bytes'
import { Expression } from '../../../../regex/expression'
import type { Code, CompiledRoutine, Instruction, Jump, Slot } from './code'
import {
  BadProgram,
  type Expr,
  type Program,
  type Routine,
  type Rule,
  type Statement,
  type Target,
} from './syntax'

/** awk's special variables. They take the first global slots, in this order. */
export const specialNames = [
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
export function expressionOf(source: string): Expression {
  return new Expression(textOf(source), { kind: 'extended', isAwk: true, escapes })
}

/** The index of the argument that can be an array, by builtin. */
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
export class Compiler {
  readonly #instructions: Instruction[] = []
  readonly #globals = new Map<string, number>()
  readonly #routines = new Map<string, CompiledRoutine>()
  /**
   * The variables that are used as arrays, as `name` for a global and `function/name` for a
   * parameter.
   */
  readonly #arrays = new Set<string>()
  readonly #program: Program
  readonly #lastLine: number
  #routine: Routine | undefined
  #loops: Loop[] = []
  #ranges = 0

  constructor(program: Program, lastLine: number) {
    this.#program = program
    this.#lastLine = lastLine
    for (const name of specialNames) this.#slot(name)
    for (const { name, parameters } of program.routines) {
      this.#routines.set(name, { name, parameters, at: 0 })
    }
  }

  compile(): Code {
    const { rules, routines } = this.#program
    this.#findArrays()
    for (const routine of routines) {
      this.#routine = routine
      const compiled = this.#routines.get(routine.name) as CompiledRoutine
      compiled.at = this.#instructions.length
      this.#statement(routine.body)
      this.#add({ do: 'push', value: undefined })
      this.#add({ do: 'return' })
    }
    this.#routine = undefined
    const part = (isIn: (rule: Rule) => boolean) => {
      const at = this.#instructions.length
      for (const rule of rules.filter(isIn)) this.#rule(rule)
      this.#add({ do: 'end' })
      return at
    }
    const begin = part(({ pattern }) => pattern === 'BEGIN')
    const main = part(({ pattern }) => typeof pattern !== 'string')
    const end = part(({ pattern }) => pattern === 'END')
    const readsRecords = rules.some(({ pattern }) => pattern !== 'BEGIN')
    const instructions = this.#instructions
    return { instructions, begin, main, end, readsRecords, globals: this.#globals }
  }

  #add<I extends Instruction>(instruction: I): I {
    this.#instructions.push(instruction)
    return instruction
  }

  #jump(kind: Jump['do']): Jump {
    return this.#add({ do: kind, to: 0 })
  }

  /** Makes `jumps` target the next instruction to be emitted. */
  #here(...jumps: readonly Jump[]): void {
    for (const jump of jumps) jump.to = this.#instructions.length
  }

  #slot(name: string): Slot {
    const local = this.#routine?.parameters.indexOf(name) ?? -1
    if (local >= 0) return { scope: 'local', number: local }
    const known = this.#globals.get(name)
    if (known !== undefined) return { scope: 'global', number: known }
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
        this.#mark(part)
      }
    }
  }

  /** Walks a syntax subtree and records every variable that it uses as an array. */
  #mark(part: unknown): void {
    if (typeof part !== 'object' || part === null) return
    const node = part as Partial<Extract<Expr, { is: 'call' }>> & { readonly array?: string }
    if (node.array !== undefined) this.#arrays.add(this.#scoped(node.array))
    const { is, name, args } = node as { is?: string; name?: string; args?: readonly Expr[] }
    args?.forEach((arg, i) => {
      if (arg.is !== 'name') return
      const routine = is === 'call' ? this.#routines.get(name as string) : undefined
      const isArray = routine
        ? this.#arrays.has(`${routine.name}/${routine.parameters[i]}`)
        : is === 'builtin' && name === 'split' && i === 1
      if (isArray) this.#arrays.add(this.#scoped(arg.name))
    })
    for (const inner of Object.values(part)) this.#mark(inner)
  }

  #scoped(name: string): string {
    const isLocal = this.#routine?.parameters.includes(name)
    return isLocal ? `${this.#routine?.name}/${name}` : name
  }

  #rule({ pattern, action }: Rule): void {
    const print: Statement = { is: 'print', isFormatted: false, items: [], redirection: undefined }
    const jumps: Jump[] = []
    if (typeof pattern !== 'string' && pattern.length > 0) {
      const [first, last] = pattern as readonly [Expr, Expr?]
      if (last) this.#range(first, last, jumps)
      else {
        this.#expression(first)
        jumps.push(this.#jump('go unless'))
      }
    }
    this.#statement(action ?? print)
    this.#here(...jumps)
  }

  /**
   * Compiles a range pattern, `first, last`. Appends the jump that skips the rule's action to
   * `jumps`.
   */
  #range(first: Expr, last: Expr, jumps: Jump[]): void {
    const number = this.#ranges++
    this.#add({ do: 'in range', number })
    const isOpen = this.#jump('go if')
    this.#expression(first)
    jumps.push(this.#jump('go unless'))
    this.#add({ do: 'open range', number })
    this.#here(isOpen)
    this.#expression(last)
    const goesOn = this.#jump('go unless')
    this.#add({ do: 'close range', number })
    this.#here(goesOn)
  }

  #statement(statement: Statement): void {
    switch (statement.is) {
      case 'block':
        for (const one of statement.body) this.#statement(one)
        break
      case 'expression':
        this.#expression(statement.expression)
        this.#add({ do: 'drop' })
        break
      case 'print': {
        const { isFormatted, items, redirection } = statement
        for (const item of items) this.#expression(item)
        if (redirection) this.#expression(redirection.target)
        this.#add({ do: 'print', isFormatted, count: items.length, to: redirection?.to })
        break
      }
      case 'if': {
        this.#expression(statement.test)
        const no = this.#jump('go unless')
        this.#statement(statement.yes)
        const end = statement.no ? this.#jump('go') : undefined
        this.#here(no)
        if (statement.no) this.#statement(statement.no)
        if (end) this.#here(end)
        break
      }
      case 'while':
      case 'do':
      case 'for':
        this.#loop(statement)
        break
      case 'each':
        this.#each(statement)
        break
      case 'delete':
        this.#add({ do: 'array', slot: this.#slot(statement.array) })
        if (statement.keys) this.#keys(statement.keys)
        this.#add({ do: 'delete', isWhole: !statement.keys })
        break
      case 'exit':
      case 'return':
        if (statement.is === 'return' && !this.#routine) {
          throw new BadProgram('return outside function body', this.#lastLine)
        }
        if (statement.value) this.#expression(statement.value)
        else this.#add({ do: 'push', value: undefined })
        this.#add({ do: statement.is })
        break
      case 'break':
      case 'continue': {
        const loop = this.#loops.at(-1)
        const jump = this.#jump('go')
        if (!loop) throw new BadProgram(`${statement.is} statement outside of loop`, this.#lastLine)
        ;(statement.is === 'break' ? loop.breaks : loop.continues).push(jump)
        break
      }
      default:
        this.#add({ do: statement.is })
    }
  }

  #inLoop(body: Statement): Loop {
    const loop: Loop = { breaks: [], continues: [] }
    this.#loops.push(loop)
    this.#statement(body)
    this.#loops.pop()
    return loop
  }

  #loop(statement: Extract<Statement, { is: 'while' | 'do' | 'for' }>): void {
    const isFor = statement.is === 'for'
    if (isFor && statement.first) this.#statement(statement.first)
    const begin = this.#instructions.length
    const isDo = statement.is === 'do'
    let exit: Jump | undefined
    if (!isDo && statement.test) {
      this.#expression(statement.test)
      exit = this.#jump('go unless')
    }
    const loop = this.#inLoop(statement.body)
    this.#here(...loop.continues)
    if (isFor && statement.after) this.#statement(statement.after)
    if (isDo) this.#expression(statement.test)
    this.#jump(isDo ? 'go if' : 'go').to = begin
    if (exit) this.#here(exit)
    this.#here(...loop.breaks)
  }

  #each({ name, array, body }: Extract<Statement, { is: 'each' }>): void {
    this.#add({ do: 'array', slot: this.#slot(array) })
    this.#add({ do: 'walk' })
    const begin = this.#instructions.length
    const exit = this.#jump('each')
    this.#store({ is: 'name', name })
    this.#add({ do: 'drop' })
    const loop = this.#inLoop(body)
    this.#here(...loop.continues)
    this.#jump('go').to = begin
    this.#here(exit, ...loop.breaks)
    // Pop the loop's key iterator.
    this.#add({ do: 'drop' })
  }

  #keys(keys: readonly Expr[]): void {
    for (const key of keys) this.#expression(key)
    this.#add({ do: 'keys', count: keys.length })
  }

  /**
   * Pushes the operands that identify an lvalue: a field's index, or an element's array and key.
   */
  #place(target: Target): void {
    if (target.is === 'field') this.#expression(target.index)
    if (target.is !== 'element') return
    this.#add({ do: 'array', slot: this.#slot(target.array) })
    this.#keys(target.keys)
  }

  #targetOf(target: Target) {
    const isVariable = target.is === 'name'
    return {
      target: isVariable ? ('variable' as const) : target.is,
      slot: isVariable ? this.#slot(target.name) : undefined,
    }
  }

  #store(target: Target): void {
    this.#add({ do: 'store', ...this.#targetOf(target), operator: undefined })
  }

  #expression(expression: Expr): void {
    switch (expression.is) {
      case 'number':
      case 'string':
        this.#add({ do: 'push', value: expression.value })
        break
      case 'regex':
        // A bare `/regex/` means `$0 ~ /regex/`.
        this.#add({ do: 'push', value: 0 })
        this.#add({ do: 'load field' })
        this.#add({ do: 'push', value: expressionOf(expression.source) })
        this.#add({ do: 'match', isNegated: false })
        break
      case 'name':
        this.#add({ do: 'load', slot: this.#slot(expression.name) })
        break
      case 'element':
      case 'field':
        this.#place(expression)
        this.#add({ do: expression.is === 'field' ? 'load field' : 'load element' })
        break
      case 'assign': {
        const { target, operator, value } = expression
        this.#place(target)
        this.#expression(value)
        this.#add({ do: 'store', ...this.#targetOf(target), operator })
        break
      }
      case 'step': {
        const { target, by, isAfter } = expression
        this.#place(target)
        this.#add({ do: 'step', ...this.#targetOf(target), by, isAfter })
        break
      }
      case 'binary':
      case 'join':
        this.#expression(expression.left)
        this.#expression(expression.right)
        if (expression.is === 'join') this.#add({ do: 'join' })
        else this.#add({ do: 'binary', operator: expression.operator })
        break
      case 'match':
        this.#expression(expression.left)
        this.#pattern(expression.right)
        this.#add({ do: 'match', isNegated: expression.isNegated })
        break
      case 'logic':
        this.#logic(expression)
        break
      case 'unary': {
        this.#expression(expression.operand)
        const kinds = { '!': 'not', '-': 'minus', '+': 'plus' } as const
        this.#add({ do: kinds[expression.operator] })
        break
      }
      case 'choice': {
        this.#expression(expression.test)
        const no = this.#jump('go unless')
        this.#expression(expression.yes)
        const end = this.#jump('go')
        this.#here(no)
        this.#expression(expression.no)
        this.#here(end)
        break
      }
      case 'in':
        this.#add({ do: 'array', slot: this.#slot(expression.array) })
        this.#keys(expression.keys)
        this.#add({ do: 'in' })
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
        throw new BadProgram('syntax error at or near )', this.#lastLine)
    }
  }

  /**
   * Compiles an operand that can be a regex. A regex literal is pushed as is, not matched against
   * `$0`.
   */
  #pattern(expression: Expr): void {
    if (expression.is === 'regex') {
      this.#add({ do: 'push', value: expressionOf(expression.source) })
    } else this.#expression(expression)
  }

  #logic({ operator, left, right }: Extract<Expr, { is: 'logic' }>): void {
    this.#expression(left)
    this.#add({ do: 'truth' })
    this.#add({ do: 'twin' })
    const end = this.#jump(operator === '&&' ? 'go unless' : 'go if')
    this.#add({ do: 'drop' })
    this.#expression(right)
    this.#add({ do: 'truth' })
    this.#here(end)
  }

  #call({ name, args }: Extract<Expr, { is: 'call' }>): void {
    const routine = this.#routines.get(name)
    if (!routine) {
      const fault = `function ${name} never defined`
      throw new BadProgram(fault, this.#lastLine + 1, 'Call to undefined function')
    }
    args.forEach((arg, i) => {
      const isArray = this.#arrays.has(`${name}/${routine.parameters[i]}`)
      if (arg.is !== 'name') this.#expression(arg)
      else {
        const isKnown = isArray || this.#arrays.has(this.#scoped(arg.name))
        this.#add({ do: isKnown ? 'array' : 'load', slot: this.#slot(arg.name) })
      }
    })
    this.#add({ do: 'call', routine, count: args.length })
  }

  #builtin({ name, args }: Extract<Expr, { is: 'builtin' }>): void {
    if (args.length < (argumentsMin[name] ?? 0)) {
      throw new BadProgram(`wrong number of arguments in call to ${name}`, this.#lastLine)
    }
    const isReplacing = name === 'sub' || name === 'gsub'
    const target = args[2] ?? { is: 'field', index: { is: 'number', value: 0 } }
    const isStored =
      isReplacing && (target.is === 'name' || target.is === 'element' || target.is === 'field')
    if (isStored) this.#place(target as Target)
    const takesPattern = /^(?:match|split|g?sub|gensub)$/.test(name)
    const all = isReplacing ? [...args.slice(0, 2), target] : args
    all.forEach((arg, i) => {
      const isArray = arrayArguments[name] === i && arg.is === 'name'
      if (isArray && this.#arrays.has(this.#scoped(arg.name))) {
        this.#add({ do: 'array', slot: this.#slot(arg.name) })
      } else if (takesPattern) this.#pattern(arg)
      else this.#expression(arg)
    })
    this.#add({ do: 'builtin', name, count: all.length })
    if (!isReplacing) return
    if (isStored) {
      const place = target as Target
      const none = this.#jump('go unless read')
      this.#add({ do: 'read' })
      this.#store(place)
      this.#add({ do: 'drop' })
      const end = this.#jump('go')
      this.#here(none)
      // Nothing was replaced: pop the lvalue's operands, which were pushed for the store.
      const left = { name: 0, field: 1, element: 2 }[place.is]
      for (let i = 0; i < left; i++) this.#add({ do: 'drop' })
      this.#here(end)
    }
    this.#add({ do: 'status' })
  }

  #getline({ from, source, target }: Extract<Expr, { is: 'getline' }>): void {
    if (source) this.#expression(source)
    this.#add({ do: 'getline', from, isKept: target !== undefined })
    if (target) {
      const none = this.#jump('go unless read')
      this.#place(target)
      this.#add({ do: 'read' })
      this.#store(target)
      this.#add({ do: 'drop' })
      this.#here(none)
    }
    this.#add({ do: 'status' })
  }
}
