import { type Task, wait } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { type Bytes, bytesOf, textOf } from '../../../../../std/bytes'
import { Expression } from '../../../../../std/regex/expression'
import { formatDate } from '../../../dates'
import type { Process } from '../../../process'
import type { MemoryTracker } from '../memory'
import { runInShell } from '../popen'
import { AwkRandom, callNumericBuiltin, patternOf, replaceMatches, substr } from './builtins'
import type { AwkBytecode, AwkInstruction, CompiledRoutine, Slot } from './bytecode'
import { splitFields } from './fields'
import { MainInput } from './main-input'
import { awkSprintf } from './printf'
import { AwkRuntimeError } from './runtime-error'
import { AwkStreams } from './streams'
import type { AwkBinaryOperator } from './syntax'
import {
  type AwkArray,
  compareScalars,
  isTrue,
  numberOf,
  type Scalar,
  StrNum,
  scalarToString,
} from './value'
import type { AwkVariables } from './variables'

/** The state of a `for (key in array)` loop: a snapshot of the keys and the next index. */
interface KeyIterator {
  readonly keys: readonly string[]
  index: number
}

type StackValue = Scalar | AwkArray | Expression | KeyIterator

interface Frame {
  readonly locals: StackValue[]
  readonly returnAddress: number
}

const depthMax = 10_000
const stringLengthMax = 1 << 28
/** The number of awk instructions that cost one CPU step. */
const instructionsPerStep = 2
/** The interpreter charges CPU time after this many instructions. */
const instructionsMax = 4_096

/** Runs the bytecode of an awk program. */
export class AwkInterpreter {
  readonly #process: Process
  readonly #memory: MemoryTracker
  readonly #code: AwkBytecode
  readonly #variables: AwkVariables
  readonly #input: MainInput
  readonly #streams: AwkStreams
  readonly #random = new AwkRandom()
  readonly #openRanges = new Set<number>()
  #stack: StackValue[] = []
  #frames: Frame[] = []
  /**
   * The string that the last `getline`, `sub` or `gsub` produced. `#status` is that call's return
   * value.
   */
  #producedString: Scalar
  #status = 0
  #unchargedBytes = 0
  /** Instructions run since CPU time was last charged. Work on a long string counts as many. */
  #unchargedInstructions = 0
  /** awk's exit code. Undefined until the program runs `exit`. */
  exitCode: number | undefined

  constructor(
    process: Process,
    code: AwkBytecode,
    deps: { variables: AwkVariables; memory: MemoryTracker },
  ) {
    this.#process = process
    this.#code = code
    this.#memory = deps.memory
    this.#variables = deps.variables
    this.#input = new MainInput(process, deps.variables)
    this.#streams = new AwkStreams(process)
  }

  /** Whether an input file could not be opened. */
  get hasFailed(): boolean {
    return this.#input.hasFailed
  }

  *run(): Task<void> {
    const { begin, main, end, readsRecords } = this.#code
    yield* this.#execute(begin)
    while (readsRecords && this.exitCode === undefined) {
      const record = yield* this.#input.next()
      if (record === undefined) break
      this.#variables.fields.set(record)
      yield* this.#execute(main)
    }
    yield* this.#execute(end)
    yield* this.#streams.closeAll()
  }

  #pop(): StackValue {
    return this.#stack.pop()
  }

  #popText(): Bytes {
    return this.#textOf(this.#stack.pop())
  }

  #textOf(value: StackValue): Bytes {
    // An array that is used as a string converts to the empty string.
    if (value instanceof Map) return ''
    return typeof value === 'string'
      ? value
      : scalarToString(value as Scalar, this.#variables.text('CONVFMT'))
  }

  #popNumber(): number {
    return numberOf(this.#stack.pop() as Scalar)
  }

  #load({ scope, number }: Slot): StackValue {
    if (scope === 'local') return this.#frames.at(-1)?.locals[number]
    return this.#variables.load(number)
  }

  #set({ scope, number }: Slot, value: Scalar | AwkArray): void {
    const frame = scope === 'local' ? this.#frames.at(-1) : undefined
    if (frame) frame.locals[number] = value
    else this.#variables.store(number, value)
  }

  #array(slot: Slot): AwkArray {
    const current = this.#load(slot)
    if (current instanceof Map) return current
    const array: AwkArray = new Map()
    this.#set(slot, array)
    return array
  }

  /**
   * Runs instructions from index `start` until the end of the rules, `next`, `nextfile` or `exit`.
   */
  *#execute(start: number): Task<void> {
    this.#stack = []
    this.#frames = []
    const { instructions } = this.#code
    let pc = start
    for (;;) {
      if (++this.#unchargedInstructions >= instructionsMax) {
        const pause = this.#process.busy(this.#unchargedInstructions / instructionsPerStep)
        this.#unchargedInstructions = 0
        if (pause) yield* wait(pause)
      }
      if (this.#unchargedBytes > unchargedBytesMax || this.#unchargedBytes < -unchargedBytesMax)
        yield* this.#chargeMemory()
      const instruction = instructions[pc++] as AwkInstruction
      switch (instruction.do) {
        case 'go':
          pc = instruction.to
          break
        case 'go if':
          if (isTrue(this.#pop() as Scalar)) pc = instruction.to
          break
        case 'go unless':
          if (!isTrue(this.#pop() as Scalar)) pc = instruction.to
          break
        case 'go unless read':
          if (this.#status <= 0) pc = instruction.to
          break
        case 'each': {
          const iterator = this.#stack.at(-1) as KeyIterator
          if (iterator.index >= iterator.keys.length) pc = instruction.to
          else this.#stack.push(new StrNum(iterator.keys[iterator.index++] as string))
          break
        }
        case 'call':
          this.#call(instruction.routine, instruction.count, pc)
          pc = instruction.routine.entryPoint
          break
        case 'return':
          pc = this.#frames.pop()?.returnAddress ?? pc
          break
        case 'getline':
          yield* this.#getline(instruction)
          break
        case 'print':
          yield* this.#print(instruction)
          break
        case 'builtin':
          yield* this.#builtin(instruction.name, instruction.count)
          break
        case 'exit': {
          const code = this.#pop() as Scalar
          if (code !== undefined || this.exitCode === undefined)
            this.exitCode = numberOf(code) & 255
          return
        }
        case 'nextfile':
          this.#input.skipFile()
          return
        case 'next':
        case 'end':
          return
        default:
          this.#executeSimple(instruction)
      }
    }
  }

  *#chargeMemory(): Task<void> {
    const bytes = this.#unchargedBytes
    this.#unchargedBytes = 0
    yield* this.#memory.charge(bytes)
  }

  #call({ name, parameters }: CompiledRoutine, count: number, returnAddress: number): void {
    if (this.#frames.length >= depthMax) {
      throw new AwkRuntimeError(`function call nesting too deep for ${name}`, 'out of memory')
    }
    const args = count > 0 ? this.#stack.splice(-count) : []
    const locals = parameters.map((_, i) => args[i])
    this.#frames.push({ locals, returnAddress })
  }

  /** Runs an instruction that neither blocks nor jumps. */
  #executeSimple(instruction: AwkInstruction): void {
    const stack = this.#stack
    switch (instruction.do) {
      case 'push':
        stack.push(instruction.value)
        break
      case 'load':
        stack.push(this.#load(instruction.slot))
        break
      case 'array':
        stack.push(this.#array(instruction.slot))
        break
      case 'load field': {
        const index = this.#popNumber()
        if (index < 0)
          throw new AwkRuntimeError(`negative field index $${index}`, 'Access to negative field')
        stack.push(this.#variables.fields.get(Math.trunc(index)))
        break
      }
      case 'load element': {
        const key = this.#popText()
        const array = this.#pop() as AwkArray
        // In awk, referencing an array element creates it.
        if (!array.has(key)) this.#setElement(array, key, undefined)
        stack.push(array.get(key))
        break
      }
      case 'keys': {
        const keys = stack.splice(-instruction.count).map((key) => this.#textOf(key))
        stack.push(keys.length === 1 ? keys[0] : keys.join(this.#variables.text('SUBSEP')))
        break
      }
      case 'store':
      case 'step':
        this.#store(instruction)
        break
      case 'binary': {
        const right = this.#pop() as Scalar
        stack.push(this.#binary(instruction.operator, this.#pop() as Scalar, right))
        break
      }
      case 'join': {
        const right = this.#popText()
        const text = this.#popText() + right
        if (text.length > stringLengthMax) throw new AwkRuntimeError('out of memory')
        // Charge memory for a long result before it is stored, to catch a string that keeps
        // doubling.
        if (text.length > unchargedBytesMax) this.#unchargedBytes += text.length / 64
        stack.push(text)
        break
      }
      case 'match': {
        const pattern = patternOf(this.#popPattern())
        const text = this.#popText()
        this.#unchargedInstructions += text.length >> bytesPerInstructionLog2
        stack.push(pattern.test(text) === instruction.isNegated ? 0 : 1)
        break
      }
      case 'truth':
        stack.push(isTrue(this.#pop() as Scalar) ? 1 : 0)
        break
      case 'not':
        stack.push(isTrue(this.#pop() as Scalar) ? 0 : 1)
        break
      case 'minus':
        stack.push(-this.#popNumber())
        break
      case 'plus':
        stack.push(this.#popNumber())
        break
      case 'in': {
        const key = this.#popText()
        stack.push((this.#pop() as AwkArray).has(key) ? 1 : 0)
        break
      }
      case 'walk':
        stack.push({ keys: [...(this.#pop() as AwkArray).keys()], index: 0 })
        break
      case 'delete': {
        const key = instruction.isWholeArray ? undefined : this.#popText()
        const array = this.#pop() as AwkArray
        if (key === undefined) array.clear()
        else array.delete(key)
        break
      }
      case 'drop':
        stack.pop()
        break
      case 'twin':
        stack.push(stack.at(-1))
        break
      case 'read':
        stack.push(this.#producedString)
        break
      case 'status':
        stack.push(this.#status)
        break
      case 'in range':
        stack.push(this.#openRanges.has(instruction.number) ? 1 : 0)
        break
      case 'open range':
        this.#openRanges.add(instruction.number)
        break
      case 'close range':
        this.#openRanges.delete(instruction.number)
    }
  }

  #popPattern(): Expression | Bytes {
    const pattern = this.#pop()
    return pattern instanceof Expression ? pattern : this.#textOf(pattern)
  }

  #setElement(array: AwkArray, key: string, value: Scalar): void {
    this.#unchargedBytes +=
      key.length + elementBytes + (typeof value === 'string' ? value.length : 0)
    array.set(key, value)
  }

  #store(instruction: Extract<AwkInstruction, { do: 'store' | 'step' }>): void {
    const { target, slot } = instruction
    const operand = instruction.do === 'store' ? (this.#pop() as Scalar) : undefined
    const key = target === 'variable' ? undefined : this.#pop()
    const element = target === 'element' ? this.#textOf(key) : ''
    const array = target === 'element' ? (this.#pop() as AwkArray) : undefined
    const index = target === 'field' ? numberOf(key as Scalar) : 0
    const old = () => {
      if (slot) return this.#load(slot) as Scalar
      return array ? array.get(element) : this.#variables.fields.get(index)
    }
    let value = operand
    let result = operand
    if (instruction.do === 'step') {
      const before = numberOf(old())
      value = before + instruction.by
      result = instruction.isPostfix ? before : value
    } else if (instruction.operator) {
      value = this.#binary(instruction.operator, old(), operand)
      result = value
    }
    if (slot) this.#set(slot, value)
    else if (array) this.#setElement(array, element, value)
    else this.#variables.fields.put(index, value)
    this.#stack.push(result)
  }

  #binary(operator: AwkBinaryOperator, left: Scalar, right: Scalar): number {
    const order = () => compareScalars(left, right, this.#variables.text('CONVFMT'))
    switch (operator) {
      case '+':
        return numberOf(left) + numberOf(right)
      case '-':
        return numberOf(left) - numberOf(right)
      case '*':
        return numberOf(left) * numberOf(right)
      case '^':
        return numberOf(left) ** numberOf(right)
      case '/':
      case '%': {
        const divisor = numberOf(right)
        if (divisor === 0 && this.#process.style === 'busybox') {
          throw new AwkRuntimeError('Division by zero')
        }
        return operator === '/' ? numberOf(left) / divisor : numberOf(left) % divisor
      }
      case '<':
        return order() < 0 ? 1 : 0
      case '<=':
        return order() <= 0 ? 1 : 0
      case '==':
        return order() === 0 ? 1 : 0
      case '!=':
        return order() !== 0 ? 1 : 0
      case '>':
        return order() > 0 ? 1 : 0
      case '>=':
        return order() >= 0 ? 1 : 0
    }
  }

  *#print({ isFormatted, count, to }: Extract<AwkInstruction, { do: 'print' }>): Task<void> {
    const target = to ? this.#popText() : ''
    const values = (
      count > 0 ? this.#stack.splice(-count) : [this.#variables.fields.get(0)]
    ) as Scalar[]
    let text: Bytes
    if (isFormatted) {
      const [format, ...rest] = values
      text = this.#sprintf(this.#textOf(format), rest)
    } else {
      const format = this.#variables.text('OFMT')
      const strings = values.map((value) => scalarToString(value, format))
      text = strings.join(this.#variables.text('OFS')) + this.#variables.text('ORS')
    }
    if (to) yield* this.#streams.write(to, target, text)
    else yield* this.#process.write(text)
  }

  #sprintf(format: Bytes, values: readonly Scalar[]): Bytes {
    const isStrict = this.#process.style === 'gnu'
    return awkSprintf(format, values, { numberFormat: this.#variables.text('CONVFMT'), isStrict })
  }

  *#getline({ from, hasTarget }: Extract<AwkInstruction, { do: 'getline' }>): Task<void> {
    let line: Bytes | undefined
    if (from === 'main') line = yield* this.#input.next()
    else {
      const reader = this.#streams.reader(from, this.#popText())
      if (!reader) {
        this.#status = -1
        return
      }
      line = yield* reader.next(this.#variables.text('RS'))
      if (line !== undefined && from === 'command') {
        this.#variables.increment('NR')
      }
    }
    this.#status = line === undefined ? 0 : 1
    if (line === undefined) return
    this.#producedString = new StrNum(line)
    if (!hasTarget) this.#variables.fields.set(line)
  }

  *#builtin(name: string, count: number): Task<void> {
    const args = count > 0 ? this.#stack.splice(-count) : []
    for (const arg of args) {
      if (typeof arg === 'string')
        this.#unchargedInstructions += arg.length >> bytesPerInstructionLog2
    }
    const text = (i: number) => this.#textOf(args[i])
    const push = (value: Scalar) => void this.#stack.push(value)
    switch (name) {
      case 'close':
        return push(yield* this.#streams.close(text(0)))
      case 'system':
        return push(yield* runInShell(this.#process, textOf(text(0))))
      case 'fflush':
        return push(0)
      case 'sub':
      case 'gsub': {
        const which = name === 'sub' ? 'first' : 'all'
        const changed = replaceMatches(text(2), this.#pattern(args[0]), text(1), which)
        this.#producedString = changed.text
        this.#status = changed.count
        return
      }
      case 'gensub': {
        const which = /^[gG]/.test(text(2)) ? 'all' : numberOf(args[2] as Scalar) || 1
        const target = count > 3 ? text(3) : this.#textOf(this.#variables.fields.get(0))
        return push(replaceMatches(target, this.#pattern(args[0]), text(1), which, true).text)
      }
      case 'match': {
        const [start = -1, end = -2] = this.#pattern(args[1]).search(text(0), 0) ?? []
        this.#variables.put('RSTART', start + 1)
        this.#variables.put('RLENGTH', end - start)
        return push(start + 1)
      }
      case 'split':
        return push(this.#split(text(0), args[1] as AwkArray, args[2]))
      case 'length': {
        const [value] = args
        if (value instanceof Map) return push(value.size)
        const measured = count > 0 ? text(0) : this.#textOf(this.#variables.fields.get(0))
        return push(measured.replace(/[\x80-\xbf]/g, '').length)
      }
      default:
        return push(this.#callScalarBuiltin(name, args as Scalar[]))
    }
  }

  #pattern(value: StackValue): Expression {
    return value instanceof Expression ? value : patternOf(this.#textOf(value))
  }

  #split(text: Bytes, array: AwkArray, separator: StackValue): number {
    const by =
      separator instanceof Expression
        ? separator
        : separator === undefined
          ? this.#variables.text('FS')
          : this.#textOf(separator)
    const parts = splitFields(text, by)
    array.clear()
    for (const [i, part] of parts.entries())
      this.#setElement(array, String(i + 1), new StrNum(part))
    return parts.length
  }

  /** Evaluates a builtin that does not block and only needs scalar arguments. */
  #callScalarBuiltin(name: string, args: readonly Scalar[]): Scalar {
    const { computer } = this.#process
    const text = (i: number) => this.#textOf(args[i])
    switch (name) {
      case 'index':
        return text(0).indexOf(text(1)) + 1
      case 'substr':
        return substr(
          text(0),
          numberOf(args[1]),
          args.length > 2 ? numberOf(args[2]) : Number.POSITIVE_INFINITY,
        )
      case 'sprintf':
        return this.#sprintf(text(0), args.slice(1))
      case 'tolower':
        return text(0).replace(/[A-Z]+/g, (letters) => letters.toLowerCase())
      case 'toupper':
        return text(0).replace(/[a-z]+/g, (letters) => letters.toUpperCase())
      case 'rand':
        return this.#random.next()
      case 'srand': {
        const { seed } = this.#random
        this.#random.reseed(
          args.length > 0 ? numberOf(args[0]) : Math.floor(computer.now() / seconds(1)),
        )
        return seed
      }
      case 'systime':
        return Math.floor(computer.now() / seconds(1))
      case 'strftime': {
        const time = args.length > 1 ? seconds(numberOf(args[1])) : computer.now()
        return bytesOf(formatDate(time, args.length > 0 ? textOf(text(0)) : '%c'))
      }
      default:
        return callNumericBuiltin(name, args.map(numberOf))
    }
  }
}

/** The interpreter charges memory once its usage has changed by more than this many bytes. */
const unchargedBytesMax = 1 << 16
/** The estimated memory overhead of one array element. */
const elementBytes = 64
/**
 * The base-2 logarithm of the number of string bytes that awk can scan for the CPU cost of one
 * instruction.
 */
const bytesPerInstructionLog2 = 2
