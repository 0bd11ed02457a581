// Renders a page's Markdown and HTML. Both are untrusted, so no markup reaches the browser's parser:
// React creates only the elements below, and none of the author's attributes is passed on as it is.
import GithubSlugger from 'github-slugger'
import { toHtml } from 'hast-util-to-html'
import { defaultHandlers, type Handler, toHast } from 'mdast-util-to-hast'
import { createElement, Fragment, type ReactNode } from 'react'
import type { ParsedPage } from '#teaching/workshops/format/parse-page'
import type { Block } from '#teaching/workshops/format/workshop'
import { type ParsedElement, parseHtml } from '../../base/html/parse-html'
import { BrowserLink } from '../browser-link'
import { InlineCode } from '../lesson-text'
import { CodeBlock, InlineCommand } from './code-block'
import { Link, Picture } from './links'

type ParsedNode = ParsedElement['childNodes'][number]

const keptTags = new Set(
  'b blockquote br caption dd del details div dl dt em hr i ins kbd li mark ol p s small strong sub summary sup table tbody td tfoot th thead tr u ul'.split(
    ' ',
  ),
)
/** Their content is no prose. Any other unknown element shows only its content. */
const droppedTags =
  /^(embed|head|iframe|math|noscript|object|script|select|style|svg|template|textarea|title)$/
const alertMarker = /^\s*\[!(NOTE|TIP|IMPORTANT|WARNING|CAUTION)\]\s*/i

const attribute = ({ attrs }: ParsedElement, name: string) =>
  attrs.find((one) => one.name === name)?.value

const textsIn = (node: ParsedNode): { value: string }[] =>
  'value' in node ? [node] : 'childNodes' in node ? node.childNodes.flatMap(textsIn) : []

const textIn = (node: ParsedNode): string =>
  textsIn(node)
    .map(({ value }) => value)
    .join('')

/** Throws an `UnshowablePage` beyond the limits of HTML. */
export function renderPage({ tree, blocks }: ParsedPage): ReactNode {
  const indexes = new Map([...blocks.keys()].map((node, index) => [node, index]))
  const code: Handler = (state, node) => {
    if (!indexes.has(node)) return defaultHandlers.inlineCode(state, node)
    const tagName = node.type === 'code' ? 'pre' : 'code'
    return { type: 'element', tagName, properties: { dataBlock: indexes.get(node) }, children: [] }
  }
  // `Link` and `Picture` judge each URL, and one of ours has a protocol of its own.
  const options = { allowDangerousHtml: true, allowDangerousProtocol: true }
  const html = toHtml(toHast(tree, { ...options, handlers: { code, inlineCode: code } }), options)
  const context = { blocks: [...blocks.values()], slugger: new GithubSlugger() }
  return createElement(
    Fragment,
    null,
    ...parseHtml(html).root.childNodes.map((node) => render(node, context)),
  )
}

interface Context {
  readonly blocks: readonly Block[]
  readonly slugger: GithubSlugger
}

function render(node: ParsedNode, context: Context): ReactNode {
  if ('value' in node)
    return /^t(able|body|foot|head|r)$/.test(node.parentNode?.nodeName ?? '') ? null : node.value
  if (!('tagName' in node) || droppedTags.test(node.tagName)) return null
  const { tagName } = node
  if (tagName === 'pre' || tagName === 'code') return renderCode(node, context)
  if (tagName === 'img')
    return (
      <Picture
        url={attribute(node, 'src') ?? ''}
        alt={attribute(node, 'alt') ?? ''}
        width={Number(attribute(node, 'width')) || undefined}
      />
    )
  if (tagName === 'input' && attribute(node, 'type') === 'checkbox')
    return attribute(node, 'checked') === undefined ? '☐' : '☑'
  const alert = tagName === 'blockquote' ? takeAlert(node) : undefined
  const children = node.childNodes.map((child) => render(child, context))
  const anchor = attribute(node, 'id') ?? attribute(node, 'name')
  if (/^h[1-6]$/.test(tagName)) {
    // The page around the text has the first level.
    const level = Math.min(6, Number(tagName[1]) + 1)
    return createElement(
      `h${level}`,
      { 'data-anchor': anchor ?? context.slugger.slug(textIn(node)), tabIndex: -1 },
      ...children,
    )
  }
  const content = createElement(Fragment, null, ...children)
  if (alert)
    return (
      <blockquote data-alert={alert}>
        <strong className="capitalize">{alert}</strong>
        {content}
      </blockquote>
    )
  if (tagName === 'a')
    return (
      <span data-anchor={anchor}>
        <Link url={attribute(node, 'href')}>{content}</Link>
      </span>
    )
  // GitHub drops a placeholder such as <pod-name> from a sentence, which the student needs.
  if (/[-_]/.test(tagName) && node.attrs.length === 0)
    return (
      <>
        {`<${tagName}>`}
        {content}
      </>
    )
  if (!keptTags.has(tagName)) return content
  const [start, colSpan, rowSpan] = ['start', 'colspan', 'rowspan'].map(
    (name) => Number(attribute(node, name)) || undefined,
  )
  const open = attribute(node, 'open') !== undefined
  const tabIndex = tagName === 'table' ? 0 : undefined
  return createElement(
    tagName,
    { start, colSpan, rowSpan, open, tabIndex, 'data-anchor': anchor },
    ...children,
  )
}

function renderCode(node: ParsedElement, { blocks }: Context): ReactNode {
  const block = blocks[Number(attribute(node, 'data-block'))]
  const text = textIn(node)
  if (node.tagName === 'pre')
    return (
      <CodeBlock
        block={
          block ?? { text, line: 0, parts: [], isAnnotated: false, isInDetails: false, section: 0 }
        }
      />
    )
  if (block) return <InlineCommand block={block} />
  const code = <InlineCode text={text} />
  return node.parentNode?.nodeName === 'a' ? code : <BrowserLink url={text}>{code}</BrowserLink>
}

/** Removes the `[!NOTE]` of a quote, and returns its kind. Undefined for an ordinary quote. */
function takeAlert(quote: ParsedElement): string | undefined {
  const first = textsIn(quote).find(({ value }) => value.trim() !== '')
  const kind = alertMarker.exec(first?.value ?? '')?.[1]
  if (first && kind) first.value = first.value.replace(alertMarker, '')
  return kind?.toLowerCase()
}
