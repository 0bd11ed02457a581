// Parses Markdown with mdast, and converts its tree to a lesson's `Text`.

import type { Code, Nodes, PhrasingContent, Root, RootContent } from 'mdast'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table'
import { gfmTable } from 'micromark-extension-gfm-table'
import type { Inline, Problem, Text, TextBlock } from './lesson'
import { fileNameLengthMax } from './limits'
import { splitCommands } from './script'

/** The state that the parts of the parser share for one file. */
export interface ParseContext {
  readonly source: string
  /** The file's format version. */
  readonly version: number
  readonly language?: string | undefined
  /** The URLs of reference-style links, by identifier. */
  readonly definitions: ReadonlyMap<string, string>
  /** Collects the lines of the `diff` blocks. Undefined if the caller expands none. */
  readonly patches?: Set<number>
  readonly problems: Problem[]
  /** See `Lesson.warnings`. */
  readonly warnings: Problem[]
}

const shellLanguages: readonly string[] = ['sh', 'bash', 'shell', 'zsh']
/** The opening tag with its summary, any text up to the first blank line, and the closing tag if it is there. */
const detailsStart = /^<details>\s*(?:<summary>(.*?)<\/summary>)?(.*?)(<\/details>)?$/is
const linkPrefixes: readonly string[] = ['https://', 'http://', '#lesson=']

/** Removes a byte order mark, and replaces Windows and old Mac line endings. */
export function normalizeSource(text: string): string {
  return text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')
}

const frontMatter = /^---\n[\w-]+:.*\n(.+\n)*?---\n/
const languageField = /^lang(?:uage)?: *(["']?)([a-z]{2,3}(?:-[a-z\d]{2,8})*)\1 *(?:#.*)?$/im

/** Returns the language code in a file's front matter. Undefined if there is none. */
export const languageOf = (source: string): string | undefined =>
  languageField.exec(frontMatter.exec(source)?.[0] ?? '')?.[2]

/** Parses Markdown. YAML front matter is ignored, without changing any node's position. */
export function parseMarkdown(source: string): Root {
  const blank = (text: string): string => text.replace(/[^\n]/g, ' ')
  return fromMarkdown(source.replace(frontMatter, blank))
}

export const lineOf = (node: Nodes): number => node.position?.start.line ?? 1

/** Returns every node below `root` with its depth, in document order and without recursion. */
export function* descendants(root: Nodes): Generator<{ node: Nodes; depth: number }> {
  const stack: { node: Nodes; depth: number }[] = [{ node: root, depth: 0 }]
  for (let entry = stack.pop(); entry; entry = stack.pop()) {
    yield entry
    const children: readonly Nodes[] = 'children' in entry.node ? entry.node.children : []
    for (const node of children.toReversed()) stack.push({ node, depth: entry.depth + 1 })
  }
}

export function isComment(node: Nodes): boolean {
  return node.type === 'html' && /^\s*<!--(?:(?!-->)[\s\S])*-->\s*$/.test(node.value)
}

export function toInlines(nodes: readonly PhrasingContent[], context: ParseContext): Inline[] {
  return nodes.flatMap((node) => convertInline(node, context))
}

function convertInline(node: PhrasingContent, context: ParseContext): Inline[] {
  switch (node.type) {
    case 'inlineCode':
      return [{ type: 'code', text: node.value.replaceAll('\n', ' ') }]
    case 'strong':
    case 'emphasis':
      return [{ type: node.type, children: toInlines(node.children, context) }]
    case 'link':
    case 'linkReference': {
      const url = node.type === 'link' ? node.url : context.definitions.get(node.identifier)
      const children = toInlines(node.children, context)
      const isAllowed = url && linkPrefixes.some((prefix) => url.startsWith(prefix))
      return isAllowed ? [{ type: 'link', url, children }] : children
    }
    case 'break':
      return [{ type: 'text', text: ' ' }]
    case 'text': {
      const { language } = context
      return [
        { type: 'text', text: node.value.replaceAll('\n', ' '), ...(language && { language }) },
      ]
    }
    default:
      return isComment(node) ? [] : [{ type: 'text', text: sourceOf(node, context) }]
  }
}

function sourceOf({ position }: Nodes, { source }: ParseContext): string {
  return source.slice(position?.start.offset, position?.end.offset)
}

export function toText(nodes: readonly RootContent[], context: ParseContext): Text {
  const htmlAt = (index: number) => (nodes[index]?.type === 'html' ? nodes[index].value.trim() : '')
  const text: TextBlock[] = []
  for (let index = 0; index < nodes.length; index += 1) {
    const [start, summary = 'Details', prose = '', closing] = detailsStart.exec(htmlAt(index)) ?? []
    const end = !start
      ? -1
      : closing
        ? index
        : nodes.findIndex((_, at) => at > index && /^<\/details>$/i.test(htmlAt(at)))
    if (end < 0) text.push(...convertBlock(nodes[index]!, context))
    else {
      const lead: Text = prose.trim()
        ? [{ type: 'paragraph', children: [{ type: 'text', text: prose }] }]
        : []
      const content = [...lead, ...toText(nodes.slice(index + 1, end), context)]
      text.push({ type: 'details', summary: summary.replace(/<[^<>]*>/g, ''), content })
      index = end
    }
  }
  return text
}

/**
 * Undefined unless the paragraph is a table. It is parsed on its own, so that the file's structure
 * stays as in earlier versions.
 */
function toTable(source: string, context: ParseContext): TextBlock | undefined {
  if (!/^.*\|.*\n\s*[|:-]/.test(source)) return undefined
  const text = source.replace(/\n[ >]+/g, '\n')
  const { children } = fromMarkdown(text, {
    extensions: [gfmTable()],
    mdastExtensions: [gfmTableFromMarkdown()],
  })
  if (children.length !== 1 || children[0]?.type !== 'table') return undefined
  const own = { ...context, source: text }
  return {
    type: 'table',
    rows: children[0].children.map((row) =>
      row.children.map((cell) => toInlines(cell.children, own)),
    ),
  }
}

function convertBlock(node: RootContent, context: ParseContext): Text {
  switch (node.type) {
    case 'paragraph': {
      const source = sourceOf(node, context)
      const table = toTable(source, context)
      if (table) return [table]
      if (source.startsWith('|') && source.includes('\n'))
        return [{ type: 'listing', text: source }]
      return [{ type: 'paragraph', children: toInlines(node.children, context) }]
    }
    case 'heading': {
      const children = toInlines(node.children, context)
      return [{ type: 'paragraph', children: [{ type: 'strong', children }] }]
    }
    case 'list': {
      const items = node.children.map((item) => toText(item.children, context))
      return [{ type: 'list', isOrdered: node.ordered === true, items }]
    }
    case 'blockquote':
      return toText(node.children, context)
    case 'code':
      return [convertCode(node, context)]
    case 'html':
      if (isComment(node)) return []
      return [{ type: 'paragraph', children: [{ type: 'text', text: node.value }] }]
    default:
      return []
  }
}

function convertCode(node: Code, { problems, version, patches }: ParseContext): TextBlock {
  const line = lineOf(node) + 1
  if (node.meta) {
    if (node.lang === 'diff' && version >= 3) patches?.add(line)
    const name = node.meta.trim().replace(/^title=(["']?)(.*)\1$/, '$2')
    if (!/^\w[\w.-]*(\/\w[\w.-]*)*$/.test(name) || name.length > fileNameLengthMax) {
      const allowed = `up to ${fileNameLengthMax} letters, digits, dots, dashes and underscores`
      const message = `"${name}" isn't a valid file name. Use ${allowed}, such as web.yaml or base/web.yaml.`
      problems.push({ line: line - 1, message })
    }
    return { type: 'file', name, text: `${node.value}\n`, line }
  }
  if (!shellLanguages.includes(node.lang?.toLowerCase() ?? '')) {
    return { type: 'listing', text: node.value }
  }
  // The marker is a comment, so an earlier version shows an ordinary script.
  const text = node.value.replace(/^# *on the stage *\n/i, '')
  const gesture = text === node.value ? {} : { isGesture: true, line: line + 1 }
  const script = { type: 'script', text, line, ...gesture } as const
  const last = splitCommands(script).at(-1)
  if (last && !last.isComplete) {
    const message = "This command isn't complete. Close its quote, loop or here-document."
    problems.push({ line: last.line, message })
  }
  return script
}
