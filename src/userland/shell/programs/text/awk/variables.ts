import { type Bytes, bytesOf } from '../../../../files/bytes'
import type { Process } from '../../../process'
import type { Code } from './code'
import { specialNames } from './compiler'
import { Fields } from './fields'
import { type AwkArray, Given, numberOf, type Scalar, textOfValue } from './value'

type Special = (typeof specialNames)[number]

const placeOf = Object.fromEntries(specialNames.map((name, i) => [name, i])) as {
  readonly [name in Special]: number
}

const initial: { readonly [name in Special]?: Scalar } = {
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

const arrayOf = (words: readonly string[]): AwkArray =>
  new Map(words.map((word, i) => [String(i), new Given(bytesOf(word))]))

/** The global variables of an awk program, including special variables such as NR and FS. */
export class Variables {
  readonly #names: Code['globals']
  readonly #values: (Scalar | AwkArray)[]
  /** The current record and its fields. NF is read from and written to this object. */
  readonly fields = new Fields(() => ({
    input: this.text('FS'),
    output: this.text('OFS'),
    format: this.text('CONVFMT'),
    isParagraph: this.text('RS') === '',
  }))

  constructor(process: Process, names: Code['globals'], words: readonly string[]) {
    this.#names = names
    this.#values = new Array(names.size).fill(undefined)
    for (const [name, value] of Object.entries(initial)) this.put(name as Special, value)
    const environment = [...process.variables].map(
      ([name, value]) => [name, new Given(bytesOf(value))] as const,
    )
    this.#values[placeOf.ENVIRON] = new Map(environment)
    this.#values[placeOf.ARGC] = words.length
    this.#values[placeOf.ARGV] = arrayOf(words)
  }

  load(place: number): Scalar | AwkArray {
    return place === placeOf.NF ? this.fields.count : this.#values[place]
  }

  store(place: number, value: Scalar | AwkArray): void {
    if (place === placeOf.NF) this.fields.count = numberOf(value as Scalar)
    else this.#values[place] = value
  }

  /**
   * Applies `-v NAME=VALUE` or a `NAME=VALUE` operand. Ignores a variable that the program never
   * uses.
   */
  assign(name: string, value: Bytes): void {
    const place = this.#names.get(name)
    if (place !== undefined) this.store(place, new Given(value))
  }

  put(name: Special, value: Scalar): void {
    this.#values[placeOf[name]] = value
  }

  text(name: Special): Bytes {
    return textOfValue(this.#values[placeOf[name]] as Scalar, '%.6g')
  }

  count(name: 'NR' | 'FNR'): void {
    this.put(name, numberOf(this.#values[placeOf[name]] as Scalar) + 1)
  }

  /** Returns `ARGV[index]`, or undefined if `index` is not below ARGC. */
  argument(number: number): Bytes | undefined {
    if (number >= numberOf(this.#values[placeOf.ARGC] as Scalar)) return undefined
    return textOfValue((this.#values[placeOf.ARGV] as AwkArray).get(String(number)), '')
  }
}
