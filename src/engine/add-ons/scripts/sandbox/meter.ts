// Rewrites a WebAssembly module so that it counts its own work, like Wasmtime's fuel. QuickJS's
// interrupt handler isn't enough: it doesn't run inside built-ins such as `indexOf` or `fill`.
// The format is at https://webassembly.github.io/spec/core/binary.
import { assert } from '../../../std/assert'
import { toByteArray } from '../../../std/bytes'

const headerLength = 8
const section = { globals: 6, exports: 7, code: 10 }
const op = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  brTable: 0x0e,
  globalGet: 0x23,
  globalSet: 0x24,
  i32Const: 0x41,
  f32Const: 0x43,
  f64Const: 0x44,
  lessThan: 0x48,
  subtract: 0x6b,
  shiftRight: 0x76,
  extended: 0xfc,
}
const extendedOp = { lastConversion: 7, memoryCopy: 10, memoryFill: 11 }
const i32 = 0x7f
const noResult = 0x40
const globalExport = 3

/** Ranges of opcodes, with the number of integers that follow each. Only what QuickJS's build uses. */
const immediateCounts = [
  [0x00, 0x01, 0],
  [0x02, 0x04, 1],
  [0x05, 0x05, 0],
  [0x0b, 0x0b, 0],
  [0x0c, 0x0d, 1],
  [0x0f, 0x0f, 0],
  [0x10, 0x10, 1],
  [0x11, 0x11, 2],
  [0x1a, 0x1b, 0],
  [0x20, 0x24, 1],
  [0x28, 0x3e, 2],
  [0x3f, 0x42, 1],
  [0x45, 0xc4, 0],
] as const
const immediateCountOf = Array.from(
  { length: 256 },
  (_, code) => immediateCounts.find(([first, last]) => first <= code && code <= last)?.[2],
)

/** Copying or filling 2^5 bytes costs one unit. */
const bytesPerUnitLog2 = 5
/** For the start function. This number has the same signed and unsigned encoding. */
const initialFuel = 2 ** 21

type Code = ArrayLike<number>

class Reader {
  readonly bytes: Uint8Array
  position = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.position >= this.bytes.length
  }

  byte(): number {
    return this.bytes[this.position++]!
  }

  /** Reads an unsigned LEB128 number, or skips a signed one. */
  integer(): number {
    const byte = this.byte()
    return byte < 0x80 ? byte : byte - 0x80 + 0x80 * this.integer()
  }

  skipIntegers(count: number): void {
    for (let skipped = 0; skipped < count; skipped++) this.integer()
  }

  take(length = this.bytes.length - this.position): Uint8Array {
    this.position += length
    return this.bytes.subarray(this.position - length, this.position)
  }
}

const encodeInteger = (value: number): readonly number[] =>
  value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...encodeInteger(value >>> 7)]

function join(parts: readonly Code[]): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let offset = 0
  for (const part of parts) {
    joined.set(part, offset)
    offset += part.length
  }
  return joined
}

const withLength = (code: Code): Code => join([encodeInteger(code.length), code])

/**
 * Adds an exported global `fuel`. Each call and each iteration of a loop takes one unit from it, and
 * the module traps when none is left. The module must define a global, and import none.
 */
export function addFuelMeter(binary: Uint8Array): Uint8Array<ArrayBuffer> {
  const module = new Reader(binary)
  const parts: Code[] = [module.take(headerLength)]
  let fuel = 0
  while (!module.isAtEnd) {
    const id = module.byte()
    const content = new Reader(module.take(module.integer()))
    const count = content.integer()
    let entries: readonly Code[] = [content.bytes]
    if (id === section.globals) {
      fuel = count
      const variable = [i32, 1, op.i32Const, ...encodeInteger(initialFuel), op.end]
      entries = [encodeInteger(count + 2), content.take(), variable, variable]
    } else if (id === section.exports) {
      const name = withLength(toByteArray('fuel'))
      entries = [encodeInteger(count + 1), content.take(), name, [globalExport, fuel]]
    } else if (id === section.code) {
      const charges = chargesOf(fuel, fuel + 1)
      const nextBody = () => meterFunction(new Reader(content.take(content.integer())), charges)
      entries = [encodeInteger(count), ...Array.from({ length: count }, nextBody)]
    }
    parts.push([id], withLength(join(entries)))
  }
  return join(parts)
}

interface Charges {
  readonly step: Code
  /** Charges for the length on top of the stack, and leaves it there. */
  readonly bulk: Code
}

/** The arguments are the indexes of two globals. */
function chargesOf(fuel: number, length: number): Charges {
  const charge = (amount: Code) =>
    join([
      [op.globalGet, fuel],
      amount,
      [op.subtract, op.globalSet, fuel],
      [op.globalGet, fuel, op.i32Const, 0, op.lessThan, op.if, noResult, op.unreachable, op.end],
    ])
  const units = [op.globalGet, length, op.i32Const, bytesPerUnitLog2, op.shiftRight]
  return {
    step: charge([op.i32Const, 1]),
    bulk: join([[op.globalSet, length], charge(units), [op.globalGet, length]]),
  }
}

function meterFunction(body: Reader, { step, bulk }: Charges): Code {
  const parts: Code[] = []
  let copied = 0
  const insert = (position: number, code: Code) => {
    parts.push(body.bytes.subarray(copied, position), code)
    copied = position
  }
  const localGroups = body.integer()
  body.skipIntegers(2 * localGroups)
  insert(body.position, step)
  while (!body.isAtEnd) {
    const start = body.position
    const code = body.byte()
    if (code === op.brTable) body.skipIntegers(body.integer() + 1)
    else if (code === op.f32Const) body.take(4)
    else if (code === op.f64Const) body.take(8)
    else if (code === op.extended) {
      const extended = body.integer()
      if (extended <= extendedOp.lastConversion) continue
      const isCopy = extended === extendedOp.memoryCopy
      assert(isCopy || extended === extendedOp.memoryFill, 'unknown WebAssembly instruction')
      body.skipIntegers(isCopy ? 2 : 1)
      insert(start, bulk)
    } else {
      const count = immediateCountOf[code]
      assert(count !== undefined, 'unknown WebAssembly instruction')
      body.skipIntegers(count)
      if (code === op.loop) insert(body.position, step)
    }
  }
  insert(body.position, [])
  return withLength(join(parts))
}
