import { DEPTH_MAX } from './json'
import { resolvePlainScalar } from './yaml-scalars'

/** A mapping's entry, or a list's item, whose key is `-`. Without a value, a block must follow. */
interface Entry {
  readonly indent: number
  readonly key: string
  readonly value: string
}

/** Only spaces indent a line. Other whitespace, such as a no-break space, is text in YAML. */
const lineParts = /^( *)(- )?(?:([A-Za-z][\w./-]*):(?: |$))?(.*)$/s
const unquoted = /^(?:[A-Za-z\d/]|--[A-Za-z])(?:[\w./=*,@-]|:(?=\S)| (?=[\w./=*-]))*$/
const quoted = /^"([\w./:, -]*)"$/

/**
 * A fast path for machine-written YAML that has only block mappings, block lists and simple
 * scalars. Undefined for any other input. It is about eight times as fast as the full parser.
 */
export function parsePlainYaml(source: string): object | undefined {
  const entries: Entry[] = []
  for (const line of source.split('\n')) {
    if (line === '') continue
    const { 1: spaces = '', 2: dash = '', 3: key, 4: value = '' } = lineParts.exec(line) ?? []
    // The full parser enforces the depth limit, which less indentation cannot reach.
    if (spaces.length > DEPTH_MAX / 2 || (!dash && !key)) return undefined
    if (dash) entries.push({ indent: spaces.length, key: '-', value: key ? '' : value })
    if (key) entries.push({ indent: spaces.length + dash.length, key, value })
  }
  const block = parseBlock(entries.reverse(), 0)
  return entries.length === 0 ? block : undefined
}

/** Pops a list or a mapping off the entries, which are in reverse order. */
function parseBlock(entries: Entry[], indentMin: number): object | undefined {
  const first = entries.at(-1)
  if (!first || first.indent < indentMin) return undefined
  const isList = first.key === '-'
  const list: unknown[] = []
  const map: Record<string, unknown> = {}
  for (let entry = entries.at(-1); entry?.indent === first.indent; entry = entries.at(-1)) {
    const { indent, key, value } = entry
    if ((key === '-') !== isList) break
    entries.pop()
    // A list may have the same indentation as its key.
    const step = !isList && entries.at(-1)?.key === '-' ? 0 : 1
    const parsed = value === '' ? parseBlock(entries, indent + step) : parseScalar(value)
    if (parsed === undefined || resolvePlainScalar(key) !== key) return undefined
    if (isList) list.push(parsed)
    else map[key] = parsed
  }
  return isList ? list : map
}

function parseScalar(value: string): unknown {
  if (value === '{}') return {}
  return unquoted.test(value) ? resolvePlainScalar(value) : quoted.exec(value)?.[1]
}
