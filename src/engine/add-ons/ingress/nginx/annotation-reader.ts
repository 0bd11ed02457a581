// Reads typed values from annotations, like ingress-nginx's `annotations/parser` package.

import { optionNames } from '../../../api/machinery/not-simulated'
import { type Cidr, parseCidr } from '../../../std/ipv4'
import { annotationPrefix, configMapDefaults } from './support'

export type StringMap = { readonly [name: string]: string }

const hasConfigMapDefault = new Set(optionNames(configMapDefaults))
const booleanPattern = /^([01tTfF]|true|false|TRUE|FALSE|True|False)$/
const sizeUnits: { readonly [unit: string]: number } = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 }

export const isTrue = (text: string | undefined): boolean => /^(1|t|true)$/i.test(text ?? '')

export const splitList = (text: string): string[] =>
  text.split(',').flatMap((item) => item.trim() || [])

/** Parses IPv4 addresses and CIDRs, and skips IPv6 entries. Undefined if any entry is invalid. */
export function parseRanges(list: string): readonly Cidr[] | undefined {
  const ranges = splitList(list)
    .filter((text) => !text.includes(':'))
    .map((text) => parseCidr(text.includes('/') ? text : `${text}/32`))
  return ranges.every((range) => range !== undefined) ? ranges : undefined
}

/** Reads the annotations of one Ingress. An invalid value is recorded, and the default applies. */
export class AnnotationReader {
  /** The invalid values that were read, by the annotation's name without its prefix. */
  readonly invalid = new Map<string, string>()
  readonly #annotations: StringMap
  readonly #options: StringMap

  /** `options` is the data of the controller's ConfigMap. */
  constructor(annotations: StringMap, options: StringMap) {
    this.#annotations = annotations
    this.#options = options
  }

  /** Returns an annotation's value, or else its default in the ConfigMap. Empty if there is none. */
  text(name: string, pattern?: RegExp): string {
    const value = this.#annotations[annotationPrefix + name]?.trim() ?? ''
    if (value !== '' && (pattern?.test(value) ?? true)) return value
    if (value !== '') this.invalid.set(name, value)
    const option = (hasConfigMapDefault.has(name) && this.#options[name]?.trim()) || ''
    return (pattern?.test(option) ?? true) ? option : ''
  }

  is(name: string, defaultValue = false): boolean {
    const value = this.text(name, booleanPattern)
    return value === '' ? defaultValue : isTrue(value)
  }

  integer(name: string, defaultValue: number): number {
    return Number(this.text(name, /^\d+$/) || defaultValue)
  }

  /** Returns an nginx size such as `8m` in bytes. */
  size(name: string, defaultValue: string): number {
    const value = (this.text(name, /^\d+[bkmg]?$/i) || defaultValue).toLowerCase()
    return Number.parseInt(value, 10) * (sizeUnits[value.slice(-1)] ?? 1)
  }

  /** Returns a list of source ranges. Undefined if it is invalid. */
  ranges(name: string): readonly Cidr[] | undefined {
    const ranges = parseRanges(this.text(name))
    if (!ranges) this.invalid.set(name, this.text(name))
    return ranges
  }
}
