// Shortens the `index.yaml` of a Helm repository. A real one has up to 30 MB, which is too much to
// store in a run, or to parse for each command. The host shortens it, and Helm reads the result.
import { parseDocument } from 'yaml'
import {
  annotation,
  entriesOf,
  keptFields,
  parseJsonIndex,
  replaceInUrls,
} from '#engine/std/chart-index'
import { groupBy } from '#engine/std/group-by'
import { type Fields, fieldOf } from '#engine/std/plain-object'

const explanation = `Kubarium kept only ${keptFields.join(', ')}. An entry omits the fields that equal those of the entry before it. In urls, {} is the version.`

/** Returns JSON with every version of every chart. Undefined if the text is not an index. */
export function shortenIndex(text: string): string | undefined {
  const json = parseJsonIndex(text)
  if (fieldOf(json?.annotations, annotation)) return text
  const all = (json ? entriesOf(json) : scanEntries(text))
    .filter(({ name, version, urls }) => typeof name === 'string' && version && urls)
    .map((entry) => replaceInUrls(entry, entry.version, '{}'))
  if (all.length === 0) return undefined
  const charts = [...groupBy(all, ({ name }) => name as string)].map(([name, versions]) => [
    name,
    versions.map((entry, index) => changedFields(entry, versions[index - 1])),
  ])
  const annotations = { [annotation]: explanation }
  return JSON.stringify({ annotations, apiVersion: 'v1', entries: Object.fromEntries(charts) })
}

function changedFields(entry: Fields, previous: Fields | undefined): Fields {
  const changed = keptFields.filter(
    (name) => !previous || JSON.stringify(entry[name]) !== JSON.stringify(previous[name]),
  )
  return Object.fromEntries(changed.map((name) => [name, entry[name] ?? null]))
}

/**
 * Reads the kept fields from YAML in block style, which is what tools write. It finds them by their
 * indentation, because the `yaml` package takes about a second per megabyte.
 */
function scanEntries(text: string): Fields[] {
  const first = /^entries:\r?\n(?: +[^\s-].*\r?\n)+( +)- /m.exec(text)
  if (!first) return []
  const indent = `${first[1]}  `
  // A field continues on lines that are indented further, are its list's items, or are empty.
  const continuation = `\\r?\\n(?:${indent}[ -].*|(?=\\r?\\n))`
  const field = new RegExp(`^${indent}(${keptFields.join('|')}):(.*(?:${continuation})*)`, 'gm')
  /** Values by their YAML. Most versions of a chart have the same description and keywords. */
  const valueCache = new Map<string, unknown>()
  const items = text.slice(first.index).split(`\n${first[1]}- `).slice(1)
  return items.map((item) => {
    const fields = [...(indent + item).matchAll(field)].map(([, name, yaml = '']) => {
      if (!valueCache.has(yaml)) valueCache.set(yaml, parseValue(yaml))
      return [name, valueCache.get(yaml)]
    })
    return Object.fromEntries(fields)
  })
}

/** Parses the YAML after a key's colon, with all scalars as strings. Undefined if it is invalid. */
function parseValue(yaml: string): unknown {
  const [, dash, word] = /^(- )?(\w\S*)$/.exec(yaml.trim()) ?? []
  if (word) return dash ? [word] : word
  const document = parseDocument(`value:${yaml}`, { schema: 'failsafe' })
  return document.errors.length > 0 ? undefined : fieldOf(document.toJS(), 'value')
}
