// Reads keys and values from a configuration file line by line, whatever its format.
import { memoize } from '../../std/memoize'

export interface FileSetting {
  /** The keys that lead to the value, by indentation or by section: `spring.redis.host`. */
  readonly key: string
  readonly value: string
  readonly line: string
}

/** How much of a file is read. Larger files are data, such as dashboards. */
const fileLengthMax = 131_072
const lineLengthMax = 8_192
const settingsMax = 500
const keyDepthMax = 4

const otherFiles = /\.(html?|css|md|txt|csv|sql|crt|pem|key|svg)$/i
const blockComment = /<!--(?:(?!<!--)[\s\S]){0,4000}?-->|^[ \t]{0,80}\/\*[\s\S]{0,4000}?\*\//gm
const lineComment = /^\s*(#|\/\/|;|!|--\s)|\s(#|\/\/)/
/** Matches `key: value`, `key = value`, `"key": "value"`, `<key>value` and `key value;`. */
const assignment =
  /^(?:- |export |const |let |var )?["'<]?([\w.-]+)["']?(?:\s*=\s*|>|:(?:\s+|$|(?=["'[{]))|\s+)(.*)$/
/** Matches the comma or the brace before each key of JSON on one line. */
const jsonKeyStart = /[,{](?=\s{0,2}"[\w.-]{1,80}"\s{0,2}:)/
/** Matches the text that can have an address or a port. Skipping other lines saves time. */
const mayMatter = /:\/\/|:\d|host|addr|serv|endpoint|ur[il]|port|broker|node|_pass|\.svc/i

/** Returns the settings that may be addresses or ports. A file with one word is its name's value. */
export function fileSettings(name: string, text: string): readonly FileSetting[] {
  if (otherFiles.test(name)) return []
  const start = text.slice(0, fileLengthMax)
  const value = start.trim()
  if (/\s/.test(value) || /^([\w.-]+=|[{#])/.test(value)) return parseCached(start)
  return [{ key: name, value, line: value }]
}

/** The settings by a file's text, because the workloads of an app often mount the same file. */
const parseCached = memoize((text: string): readonly FileSetting[] => {
  const settings: FileSetting[] = []
  const parents: { readonly indent: number; readonly key: string }[] = []
  for (const raw of text.replace(blockComment, '').split('\n')) {
    const code = raw.slice(0, lineLengthMax).split(lineComment, 1)[0] ?? ''
    const trimmed = code.trim()
    if (trimmed === '') continue
    const section = /^\[+([\w.-]+)\]+$/.exec(trimmed)?.[1]
    // An item of a YAML list may have the same indentation as the list's key.
    const indent = section ? -1 : code.search(/\S/) + (trimmed.startsWith('- ') ? 1 : 0)
    while ((parents.at(-1)?.indent ?? -2) >= indent) parents.pop()
    const path = parents.slice(-keyDepthMax).map((parent) => parent.key)
    for (const part of trimmed.split(jsonKeyStart)) {
      const [, own, rest = part.replace(/^- /, '')] = assignment.exec(part.trim()) ?? []
      const key = [...path, ...(own ? [own] : [])].join('.')
      const value = bareValue(rest)
      if (value && mayMatter.test(`${key} ${value}`))
        settings.push({ key, value, line: part.trim() })
    }
    if (settings.length >= settingsMax) break
    const key = section ?? assignment.exec(trimmed)?.[1]
    if (key) parents.push({ indent, key })
  }
  return settings
})

/** Removes the quotes, brackets and closing tag around a value. Undefined if nothing is left. */
function bareValue(text: string): string | undefined {
  const unclosed = text.replace(/<\/.*|["']\s?[}\]]{1,9},?$/, '')
  return /[^\s"'`[\]{}(),;](.*[^\s"'`[\](),;])?/.exec(unclosed)?.[0]
}
