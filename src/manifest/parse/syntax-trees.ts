// Builds the `yaml` package's syntax trees, which give positions and serve to edit text. They don't
// decide what is valid, or what a manifest means.
import { type Document, LineCounter, parseAllDocuments, visit } from 'yaml'
import { YamlError } from '#engine/std/go-yaml/cursor'
import { Scanner } from '#engine/std/go-yaml/scanner'
import { kubernetesScalars } from '#engine/std/yaml-scalars'

/** Parses by the YAML specification, which is stricter than kubectl. Each tree has its `errors`. */
export function strictTrees(text: string): readonly Document.Parsed[] {
  const parsed = parseAllDocuments(text, {
    version: '1.1',
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: 'silent',
    customTags: kubernetesScalars,
  })
  return Array.isArray(parsed) ? (parsed as Document.Parsed[]) : []
}

/** Like `strictTrees`, but also reads most of what only kubectl accepts. */
export function yamlDocuments(text: string): readonly Document.Parsed[] {
  const strict = strictTrees(text)
  if (strict.every(({ errors }) => errors.length === 0)) return strict
  const { conforming, scalars } = conform(text)
  if (conforming === text) return strict
  const trees = strictTrees(conforming)
  for (const tree of trees) {
    visit(tree, {
      Scalar(_, node) {
        const value = scalars.get(node.range?.[0] ?? -1)
        if (value !== undefined) Object.assign(node, { value, source: value })
      },
    })
  }
  return trees
}

export function lineCounterOf(text: string): LineCounter {
  const lines = new LineCounter()
  for (const { index } of text.matchAll(/^|(?<=\n)/g)) lines.addNewLine(index)
  return lines
}

/** Matches what may follow a quoted string. Other text suggests that the string's closing quote is missing. */
const AFTER_STRING = /^[ \t]*([\n#,:\]}]|$)/

/**
 * Rewrites what go-yaml allows and the specification doesn't, and keeps every offset. Brackets and
 * quoted strings are joined into one line, since their later lines may lack indentation. `scalars`
 * has the values that this has changed, by their offset.
 */
function conform(original: string): { conforming: string; scalars: Map<number, string> } {
  const text = original.replaceAll('\r\n', ' \n').replaceAll('\r', '\n')
  const tokens = new Scanner(text)
  const scalars = new Map<number, string>()
  // `pending` has the text inside brackets, which stays as it is unless they are closed.
  let [done, pending, depth] = ['', '', 0]
  try {
    for (let token = tokens.peek(); token.type !== 'end'; token = tokens.peek()) {
      const { type, offset, end } = tokens.accept(token.type)!
      if (type === '---' && depth > 0) break
      if (end === offset) continue
      const gap = original.slice(done.length + pending.length, offset)
      let source = original.slice(offset, end)
      const isQuoted = type === 'string' && /^["']/.test(source)
      const isWrapped = (isQuoted || depth > 0) && /\n\s*\S/.test(source)
      if (isQuoted && isWrapped && !AFTER_STRING.test(text.slice(end))) break
      if (isWrapped || (isQuoted && source.includes("\\'"))) {
        scalars.set(offset, token.text)
        if (isQuoted) source = `${source[0]}${'x'.repeat(source.length - 2)}${source[0]}`
      }
      if (depth > 0) pending += ' '.repeat(gap.length) + source.replace(/\s/g, ' ')
      else pending += gap + source
      if (type === '[' || type === '{') depth += 1
      if (type === ']' || type === '}') depth -= 1
      if (depth <= 0) [done, pending] = [done + pending, '']
    }
  } catch (error) {
    if (!(error instanceof YamlError)) throw error
  }
  return { conforming: done + original.slice(done.length), scalars }
}
