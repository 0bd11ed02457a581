// Parses GitHub's Markdown, and tolerates what Killercoda and site generators add to it.
import type { Root } from 'mdast'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { gfmFromMarkdown } from 'mdast-util-gfm'
import { gfm } from 'micromark-extension-gfm'
import { OpenError } from '#engine/import-export/app/limits'
import { descendants } from '../../lessons/format/markdown'
import { liftHtmlCode } from './html-code'
import { expandIncludes, type SourceLine } from './includes'
import { portSelectorUrl, type Unread, type WorkshopFiles } from './workshop'

/** The limits that bound the parser's time. A course in one README has about 100,000 characters. */
const limits = {
  characters: 500_000,
  lines: 15_000,
  'characters in one line': 20_000,
  'brackets, asterisks, backticks and bars in long paragraphs': 4_000,
  'list items': 4_000,
  'levels of nesting': 40,
}

const frontMatter = /^(---|\+\+\+) *\n(?=\s*[\w-]+ ?[:=])[\s\S]*?\n\1 *(?=\n|$)/
/** The markers of the quotes and list items that a line begins with. */
const containerMarkers = /^(?:\s*(?:>|(?:[-+*]|\d+[.)])\s))*/
const fenceLine = /^([\s>]*(?:[-*+] +|\d+\. +)?)(`{3,}|~{3,})([^`]*)$/
/** A line with only a tag of Hugo, Jekyll or Docusaurus. */
const generatorTag = /^\s*(\{\{[<%].*[>%]\}\}|\{%.*%\}|\{:.*\}|:::\w*)\s*$/

export interface ParsedMarkdown {
  readonly tree: Root
  /** The file's line for each line of the tree's positions, from index 0. */
  readonly lines: readonly number[]
  /** The files whose text it includes, and the includes that failed. */
  readonly included: readonly string[]
  readonly unread: readonly Unread[]
}

function enforce(path: string, unit: keyof typeof limits, count: number): void {
  if (count > limits[unit])
    throw new OpenError(`${path} has more than ${limits[unit]} ${unit}. Split it.`)
}

function enforceTextLimits(path: string, text: string): void {
  enforce(path, 'characters', text.length)
  const lines = text.replace(/;base64,[\w+/]+/g, '').split('\n')
  enforce(path, 'lines', lines.length)
  let itemCount = 0
  for (const line of lines) {
    enforce(path, 'characters in one line', line.length)
    const [markers] = containerMarkers.exec(line)!
    // A level has at most four columns. The exact depth is known only after parsing.
    enforce(path, 'levels of nesting', markers.length / 4)
    itemCount += markers.replace(/[\s\d>]/g, '').length
  }
  enforce(path, 'list items', itemCount)
  // A paragraph takes quadratic time, so the squares add up.
  const counts = text.split(/\n\s*\n/).map((one) => one.replace(/[^*_~`|[\]<]/g, '').length)
  enforce(path, 'brackets, asterisks, backticks and bars in long paragraphs', Math.hypot(...counts))
}

/** An annotation after a closing fence becomes part of the block's `meta`. Throws an `OpenError`. */
export function parseMarkdown(source: WorkshopFiles, path: string, text: string): ParsedMarkdown {
  enforceTextLimits(path, text)
  const body = text.replace(frontMatter, (found) => found.replace(/.+/g, ''))
  const {
    lines: expanded,
    included,
    unread,
  } = expandIncludes(source, path, body, limits.characters)
  if (included.length > 0) enforceTextLimits(path, expanded.map((one) => one.text).join('\n'))
  const { prepared, lines } = repairFences(expanded)
  const tree = fromMarkdown(prepared.join('\n'), {
    extensions: [gfm({ singleTilde: false })],
    mdastExtensions: [gfmFromMarkdown()],
  })
  for (const { depth } of descendants(tree)) enforce(path, 'levels of nesting', depth)
  liftHtmlCode(tree)
  return { tree, lines, included, unread }
}

/** In CommonMark, an annotated fence doesn't close, and a tag hides the Markdown up to a blank line. */
function repairFences(source: readonly SourceLine[]) {
  const prepared: string[] = []
  const lines: number[] = []
  let open: { readonly marker: string; readonly index: number } | undefined
  for (const { text: line, line: number } of source) {
    const add = (text: string) => lines.push(number) && prepared.push(text)
    const [, indent = '', marker, rest = ''] = fenceLine.exec(line) ?? []
    if (!open) {
      const followsTag = /^\s*<.*>\s*$/.test(prepared.at(-1) ?? '')
      if (followsTag && (marker || /^\s*[`#*-]/.test(line)) && !line.includes('-->')) add('')
      // An annotation marks a closing fence, so its author forgot the opening one.
      if (marker && rest.startsWith('{{')) continue
      if (marker) open = { marker, index: prepared.length }
      add(generatorTag.test(line) ? '' : withPortSelector(withPortLinks(line)))
    } else if (marker?.startsWith(open.marker) && /^\s*(\{\{.*\}\})?\s*$/.test(rest)) {
      prepared[open.index] += ` ${rest}`
      open = undefined
      add(indent + marker)
    } else add(withPortLinks(line))
  }
  return { prepared, lines }
}

const portUrl = (host: string, port: string): string =>
  `http://${host === '2' ? 'node01' : 'localhost'}:${port}`

const withPortSelector = (line: string): string =>
  line.replace(/(\]\(|href=["'])?\{\{TRAFFIC_SELECTOR\}\}/g, (_, start) =>
    start ? start + portSelectorUrl : `[Open a port](${portSelectorUrl})`,
  )

/** The browser's `localhost` is the first machine. */
const withPortLinks = (line: string): string =>
  line
    .replace(/\{\{TRAFFIC_HOST(\d)_(\d+)\}\}/g, (_, host, port) => portUrl(host, port))
    .replace(
      /https?:\/\/\[\[HOST(\d?)_SUBDOMAIN\]\]-(\d+)-\[\[KATACODA_HOST\]\][\w.]*/g,
      (_, host, port) => portUrl(host, port),
    )
