// Combines the user's values with the defaults of a chart and its subcharts. Helm's `coalesce.go`.

import { formatTemplateValue } from '../../../std/go-template/values'
import { goQuote } from '../../../std/go-text'
import { setOwn } from '../../../std/json'
import { fieldOf, isPlainObject } from '../../../std/plain-object'
import type { Values } from '../templates/values'
import type { Chart } from './chart'
import { HelmError } from './error'

/** Receives a line for stderr. Undefined if the caller has no use for warnings. */
export type WarningSink = ((line: string) => void) | undefined

interface Options {
  /** Whether a null stays, so that a later pass can still delete a default with it. */
  readonly keepsNulls?: boolean
  readonly log?: WarningSink
  /** The path of the table in warnings, with a final dot. */
  readonly prefix?: string
}

/** Returns `base` with `overrides` merged in, as for a second `-f`. Changes neither. */
export function mergeMaps(base: Values, overrides: Values): Values {
  const merged = { ...base }
  for (const [key, value] of Object.entries(overrides)) {
    const old = fieldOf(base, key)
    setOwn(merged, key, isPlainObject(old) && isPlainObject(value) ? mergeMaps(old, value) : value)
  }
  return merged
}

/** Returns a deep copy. Nulls inside lists always stay. */
export function copyValues<T>(value: T, keepsNulls = true): T {
  if (Array.isArray(value)) return value.map((item) => copyValues(item)) as T
  if (!isPlainObject(value)) return value
  const copy: Values = {}
  for (const key of Object.keys(value)) {
    if (keepsNulls || value[key] !== null) setOwn(copy, key, copyValues(value[key], keepsNulls))
  }
  return copy as T
}

/** Returns `.Values`. It shares nothing with the arguments, so templates may change it. */
export function coalesceValues(chart: Chart, values: Values, options: Options = {}): Values {
  return addChart(chart, copyValues(values), options)
}

function addChart(chart: Chart, values: Values, outer: Options): Values {
  const options = below(outer, chart.metadata.name)
  for (const [key, fallback] of Object.entries(chart.values)) {
    const value = fieldOf(values, key)
    const { keepsNulls = false } = options
    if (value === undefined) {
      if (keepsNulls || fallback !== null) setOwn(values, key, copyValues(fallback, keepsNulls))
    } else if (value === null && !keepsNulls) {
      delete values[key]
    } else if (isPlainObject(value) && isPlainObject(fallback)) {
      const isSubchart = chart.dependencies.some(({ metadata }) => metadata.name === key)
      const inner = { ...below(options, key), keepsNulls: keepsNulls || isSubchart }
      coalesceTables(value, copyValues(fallback, inner.keepsNulls), inner)
    } else if (isPlainObject(value) && fallback !== null) {
      warn(options, `skipped value for ${options.prefix}${key}: Not a table.`)
    }
  }
  for (const subchart of chart.dependencies) {
    const { name } = subchart.metadata
    const section = Object.hasOwn(values, name) ? values[name] : {}
    if (!isPlainObject(section)) {
      throw new HelmError(`type mismatch on ${name}: ${formatTemplateValue(section)}`)
    }
    inheritGlobals(section, values)
    setOwn(values, name, addChart(subchart, section, options))
  }
  return values
}

/** The parent's globals win, except that a table and a scalar never replace each other. */
function inheritGlobals(child: Values, { global: inherited = {} }: Values): void {
  const { global: own = {} } = child
  if (!isPlainObject(own) || !isPlainObject(inherited)) return
  for (const [key, value] of Object.entries(inherited)) {
    const old = fieldOf(own, key)
    if (old !== undefined && isPlainObject(old) !== isPlainObject(value)) continue
    const merged = isPlainObject(value)
      ? coalesceTables({ ...value }, (old ?? {}) as Values, { keepsNulls: true })
      : value
    setOwn(own, key, merged)
  }
  child.global = own
}

/** Fills the gaps in `values` from `defaults`, and returns `values`. A null deletes a default. */
export function coalesceTables(values: Values, defaults: Values, options: Options = {}): Values {
  for (const [key, fallback] of Object.entries(defaults)) {
    const value = fieldOf(values, key)
    if (value === undefined) {
      setOwn(values, key, fallback)
    } else if (value === null || fallback === null) {
      if (fallback !== null && !options.keepsNulls) delete values[key]
    } else if (isPlainObject(value) && isPlainObject(fallback)) {
      coalesceTables(value, fallback, below(options, key))
    } else if (isPlainObject(value) || isPlainObject(fallback)) {
      const problem = isPlainObject(value)
        ? `destination for ${options.prefix}${key} is a table. Ignoring non-table value`
        : `cannot overwrite table with non table for ${options.prefix}${key}`
      warn(options, `${problem} (${formatTemplateValue(fallback)})`)
    }
  }
  return values
}

function below(options: Options, key: string): Options {
  return { ...options, prefix: `${options.prefix ?? ''}${key}.` }
}

function warn({ log }: Options, message: string): void {
  log?.(`level=INFO msg=${goQuote(`warning: ${message}`)}`)
}
