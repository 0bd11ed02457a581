// Converts the Markdown files that the docs' index leads to into the pages of the manual.
import { posix as path } from 'node:path'
import Slugger from 'github-slugger'
import type { Element, ElementContent, Root as HtmlRoot } from 'hast'
import { toHtml } from 'hast-util-to-html'
import type { Root } from 'mdast'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { gfmFromMarkdown } from 'mdast-util-gfm'
import { toHast } from 'mdast-util-to-hast'
import { toString as textOf } from 'mdast-util-to-string'
import { gfm } from 'micromark-extension-gfm'
import { visit } from 'unist-util-visit'

/** A heading, and what follows it up to the next one. */
export interface ManualSection {
  readonly id: string
  readonly depth: number
  readonly title: string
  text: string
  /** The pages that it links to. Like every `url` here, theirs is relative to the manual's root. */
  readonly links: { readonly url: string; readonly title: string }[]
}

export interface ManualPage {
  readonly url: string
  readonly html: string
  /** The first has the page's title. */
  readonly sections: readonly ManualSection[]
}

const indexFile = 'docs/README.md'
const pictureFile = /\.(png|gif|svg)$/
const builtInLesson = /^src\/teaching\/lessons\/courses\/[^/]+\/\d+-(.+)\.md$/
const builtInExample = /^src\/teaching\/lessons\/examples\/topics\/[^/]+\/\d+-(.+)\.md$/
/** Any other linked file is an example, so the manual shows its source. */
const proseFile = /^(docs\/.*|[A-Z]+|(?!.*\/example\/).*\/(README|SPEC))\.md$/

function urlOf(file: string): string {
  if (file === indexFile) return 'index.html'
  const url = file.replace(/^docs\//, '').toLowerCase()
  return pictureFile.test(file) ? url : `${url.replace(/\.md$/, '')}.html`
}

/** Returns the relative URL of the manual's root, as a prefix for links on the page at `url`. */
export const rootFrom = (url: string): string => '../'.repeat(url.split('/').length - 1)

/**
 * Returns the fragment with which the playground plays `target`, or undefined if it doesn't. Only the
 * users' pages play an example, because the others show authors its source.
 */
function playFragmentOf(target: string, page: string): string | undefined {
  const lesson = builtInLesson.exec(target)?.[1]
  if (lesson) return `#lesson=${lesson}`
  const example = builtInExample.exec(target)?.[1]
  return example && page.startsWith('docs/use/') ? `#example=${example}` : undefined
}

function parse(file: string, text: string): Root {
  if (proseFile.test(file)) {
    return fromMarkdown(text, { extensions: [gfm()], mdastExtensions: [gfmFromMarkdown()] })
  }
  const { children } = fromMarkdown(`# ${file}`)
  return { type: 'root', children: [...children, { type: 'code', value: text }] }
}

const isAnimation = (node: ElementContent): boolean =>
  node.type === 'element' && String(node.properties.src).endsWith('.gif')

/** A GIF can't be paused, so the reader must be able to hide it (WCAG 2.2.2). */
function makeCollapsible(paragraph: Element): void {
  const children = [{ type: 'text', value: 'Show or hide the animation' } as const]
  paragraph.children.unshift({ type: 'element', tagName: 'summary', properties: {}, children })
  paragraph.tagName = 'details'
  paragraph.properties.open = true
}

/** Adds the files that the page links to or shows to `files`. */
function convert(file: string, text: string, files: Set<string>): ManualPage {
  const [url, tree, slugger] = [urlOf(file), parse(file, text), new Slugger()]
  const sections: ManualSection[] = []
  visit(tree, (node) => {
    const section = sections.at(-1)
    if (node.type === 'heading') {
      const title = textOf(node)
      const id = slugger.slug(title)
      node.data = { hProperties: { id } }
      sections.push({ id, depth: node.depth, title, text: '', links: [] })
    } else if (section && ['paragraph', 'tableCell', 'code'].includes(node.type)) {
      section.text += `${textOf(node, { includeImageAlt: false })} `
    } else if ('url' in node && !/^(\w+:|#)/.test(node.url)) {
      const [name = '', fragment = ''] = node.url.split(/(?=#)/)
      const target = path.join(path.dirname(file), name)
      const played = playFragmentOf(target, file)
      if (!played) files.add(target)
      section?.links.push({ url: urlOf(target), title: textOf(node) })
      node.url = rootFrom(url) + (played ? `../index.html${played}` : urlOf(target) + fragment)
    }
  })
  const html = toHast(tree) as HtmlRoot
  visit(html, 'element', (element) => {
    const { tagName, properties, children } = element
    if (tagName === 'p' && children.some(isAnimation)) makeCollapsible(element)
    if (tagName === 'table') properties.className = ['data-table']
    // These scroll sideways, which needs the focus.
    if (tagName === 'pre' || tagName === 'table') properties.tabIndex = 0
    if (tagName === 'code') properties.translate = 'no'
  })
  return { url, html: toHtml(html), sections }
}

/** Returns the pages, the index first, and the pictures by URL. `read` takes a path in the repository. */
export function readManual(read: (file: string) => Buffer) {
  const files = new Set([indexFile])
  const pages: ManualPage[] = []
  const pictures = new Map<string, Buffer>()
  for (const file of files) {
    if (pictureFile.test(file)) pictures.set(urlOf(file), read(file))
    else pages.push(convert(file, String(read(file)), files))
  }
  return { pages, pictures }
}
