// The template functions that convert from and to YAML, JSON and TOML: Helm's `engine/funcs.go`.
import { parse, TomlDate, TomlError } from 'smol-toml'
import { spend, spendOnText } from '../../../std/go-template/limits'
import { type Functions, func } from '../../../std/go-template/signature'
import { fail } from '../../../std/go-template/syntax'
import { type Dict, type GoValue, isDict, isTrue } from '../../../std/go-template/values'
import { compareText, goFloat } from '../../../std/go-text'
import { DEPTH_MAX } from '../../../std/json'
import { compareKeys } from '../../kubectl/printers/yaml-keys'
import { scalarText } from '../../kubectl/printers/yaml-scalar'
import { withMustVariants } from './sprig/must'
import {
  type Decoded,
  mapItems,
  marshal,
  toJson,
  toRawJson,
  toYaml,
  unmarshalJson,
  unmarshalYaml,
} from './values'

/** The steps for parsing one line, key or item of YAML or TOML. */
const tokenSteps = 60

/** Helm's decoders don't fail. They return the error's message in their result. */
const mapOrError = (result: Decoded<GoValue>): GoValue =>
  result.ok ? result.value : { Error: result.error }
const listOrError = (result: Decoded<GoValue>): GoValue =>
  result.ok ? result.value : [result.error]

export const formatFunctions: Functions = {
  ...withMustVariants({
    toYaml: func('any', (value) => toYaml(value).slice(0, -1)),
    toJson: func('any', (value) => toJson(value)),
    toPrettyJson: func('any', (value) => toJson(value, '  ')),
    toRawJson: func('any', (value) => toRawJson(value)),
    toToml: func('any', (value) => toToml(marshal(value))),
  }),
  toYamlPretty: func('any', (value) => prettyYaml(marshal(value), '')),
  fromYaml: func('string', (text) => mapOrError(unmarshalYaml(spendOnTokens(text), {}))),
  fromYamlArray: func('string', (text) => listOrError(unmarshalYaml(spendOnTokens(text), []))),
  fromJson: func('string', (text) => mapOrError(unmarshalJson(text, {}))),
  fromJsonArray: func('string', (text) => listOrError(unmarshalJson(text, []))),
  mustFromJson: func('string', (text) => {
    const result = unmarshalJson(text, null)
    return result.ok ? result.value : fail(result.error)
  }),
  fromToml: func('string', (text) => fromToml(spendOnTokens(text))),
}

function spendOnTokens(text: string): string {
  spend(text.length)
  spend((text.split(/[\n,[{]|[-:?] /).length + 10) * tokenSteps)
  return text
}

const hasItems = (data: GoValue): boolean => typeof data === 'object' && isTrue(data)

/** Formats data like yaml.v3, which indents lists and doesn't fold long lines. */
function prettyYaml(data: GoValue, margin: string): string {
  const position = { column: Number.NEGATIVE_INFINITY, indent: margin.length || 2 }
  if (typeof data === 'string') return scalarText(data, position)
  if (!hasItems(data)) return typeof data === 'number' ? goFloat(data) : toJson(data)
  const inner = `${margin}  `
  const lines = Array.isArray(data)
    ? data.map((item) => `- ${prettyYaml(item, inner)}`)
    : Object.entries(data as Dict)
        .sort(([a], [b]) => compareKeys(a, b))
        .map(([key, item]) => {
          const name = scalarText(key, { ...position, isKey: true })
          return `${name}:${hasItems(item) ? `\n${inner}` : ' '}${prettyYaml(item, inner)}`
        })
  return lines.join(`\n${margin}`)
}

function fromToml(text: string): GoValue {
  // The parser's dates are objects, which become strings here.
  const convert = (data: GoValue): GoValue =>
    data instanceof TomlDate ? data.toISOString() : mapItems(data, convert)
  try {
    return convert(parse(text, { integersAsBigInt: true, maxDepth: DEPTH_MAX }))
  } catch (error) {
    if (!(error instanceof TomlError)) throw error
    return { Error: `toml: line ${error.line}: ${error.message.split('\n')[0]}` }
  }
}

/** Formats data like the encoder of BurntSushi/toml. */
function toToml(data: GoValue): string {
  return isDict(data) ? tomlTable(data, []).replace(/^\n/, '') : tomlValue(data)
}

const isTable = (data: GoValue): boolean =>
  Array.isArray(data) ? data.length > 0 && data.every(isDict) : isDict(data)

/** The entries of a table with their keys quoted: first the values, then the tables. */
const tomlEntries = (table: Dict): (readonly [string, GoValue])[] =>
  Object.entries(table)
    .filter(([, item]) => item !== null)
    .sort(([a, x], [b, y]) => Number(isTable(x)) - Number(isTable(y)) || compareText(a, b))
    .map(([key, item]) => [/^[\w-]+$/.test(key) ? key : toRawJson(key), item])

function tomlTable(table: Dict, path: readonly string[]): string {
  const margin = '  '.repeat(path.length)
  const parts = tomlEntries(table).flatMap(([key, item]) => {
    if (!isTable(item)) return `${margin}${key} = ${tomlValue(item)}\n`
    const name = [...path, key].join('.')
    const header = isDict(item) ? `${margin || '\n'}[${name}]` : `\n${margin}[[${name}]]`
    return [item].flat().map((inner) => {
      spendOnText(header.length)
      return `${header}\n${tomlTable(inner as Dict, [...path, key])}`
    })
  })
  return parts.join('')
}

function tomlValue(data: GoValue): string {
  if (typeof data === 'number') return goFloat(data).replace(/^-?\d+$/, '$&.0')
  if (Array.isArray(data)) return `[${data.map(tomlValue).join(', ')}]`
  if (!isDict(data)) return toRawJson(data)
  const pairs = tomlEntries(data).map(([key, item]) => `${key} = ${tomlValue(item)}`)
  return `{${pairs.join(', ')}}`
}
