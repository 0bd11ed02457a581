import { type Bytes, bytesOf } from '../../../../../std/bytes'
import type { Process } from '../../../process'
import type { AwkBytecode } from './bytecode'
import { specialVariables } from './compiler'
import { RecordFields } from './fields'
import { type AwkArray, numberOf, type Scalar, StrNum, scalarToString } from './value'

type SpecialVariable = (typeof specialVariables)[number]

const specialSlots = Object.fromEntries(specialVariables.map((name, i) => [name, i])) as {
  readonly [name in SpecialVariable]: number
}

const initialValues: { readonly [name in SpecialVariable]?: Scalar } = {
  FS: ' ',
  OFS: ' ',
  ORS: '\n',
  RS: '\n',
  SUBSEP: '\x1c',
  CONVFMT: '%.6g',
  OFMT: '%.6g',
  NR: 0,
  FNR: 0,
  RSTART: 0,
  RLENGTH: -1,
}

const arrayOf = (args: readonly string[]): AwkArray =>
  new Map(args.map((arg, i) => [String(i), new StrNum(bytesOf(arg))]))

/** The global variables of an awk program, including special variables such as NR and FS. */
export class AwkVariables {
  readonly #names: AwkBytecode['globals']
  readonly #values: (Scalar | AwkArray)[]
  /** The current record and its fields. NF is read from and written to this object. */
  readonly fields = new RecordFields(() => ({
    input: this.text('FS'),
    output: this.text('OFS'),
    format: this.text('CONVFMT'),
    isParagraph: this.text('RS') === '',
  }))

  constructor(process: Process, names: AwkBytecode['globals'], args: readonly string[]) {
    this.#names = names
    this.#values = new Array(names.size).fill(undefined)
    for (const [name, value] of Object.entries(initialValues))
      this.put(name as SpecialVariable, value)
    const environment = [...process.variables].map(
      ([name, value]) => [name, new StrNum(bytesOf(value))] as const,
    )
    this.#values[specialSlots.ENVIRON] = new Map(environment)
    this.#values[specialSlots.ARGC] = args.length
    this.#values[specialSlots.ARGV] = arrayOf(args)
  }

  load(slot: number): Scalar | AwkArray {
    return slot === specialSlots.NF ? this.fields.count : this.#values[slot]
  }

  store(slot: number, value: Scalar | AwkArray): void {
    if (slot === specialSlots.NF) this.fields.count = numberOf(value as Scalar)
    else this.#values[slot] = value
  }

  /**
   * Applies `-v NAME=VALUE` or a `NAME=VALUE` operand. Ignores a variable that the program never
   * uses.
   */
  assign(name: string, value: Bytes): void {
    const slot = this.#names.get(name)
    if (slot !== undefined) this.store(slot, new StrNum(value))
  }

  put(name: SpecialVariable, value: Scalar): void {
    this.#values[specialSlots[name]] = value
  }

  text(name: SpecialVariable): Bytes {
    return scalarToString(this.#values[specialSlots[name]] as Scalar, '%.6g')
  }

  increment(name: 'NR' | 'FNR'): void {
    this.put(name, numberOf(this.#values[specialSlots[name]] as Scalar) + 1)
  }

  /** Returns `ARGV[index]`, or undefined if `index` is not below ARGC. */
  argument(index: number): Bytes | undefined {
    if (index >= numberOf(this.#values[specialSlots.ARGC] as Scalar)) return undefined
    return scalarToString((this.#values[specialSlots.ARGV] as AwkArray).get(String(index)), '')
  }
}
