// Makes a page self-contained, before the browser's own parser receives any of it.
import { serialize, defaultTreeAdapter as tree } from 'parse5'
import type { WebPage } from '#engine/lab/traffic/web-page'
import { enforceWordLimit, limitedCounter } from '../../base/html/limits'
import { type ParsedElement, parseHtml } from '../../base/html/parse-html'
import { inertUrlPrefix } from './frame-document'
import { Inliner } from './inliner'
import { absoluteWebUrl } from './web-url'

type Attributes = Map<string, string>

interface Context {
  readonly url: string
  readonly base: string
  readonly inliner: Inliner
}

const embeddingTags = /^(i?frame|object|embed|video|audio)$/
const droppedTags = /^(script|meta|link|base|template|source|track)$/
const cssAttributes = /^(style|fill|stroke|filter|mask|clip-path|cursor|marker-\w+)$/

const attributesOf = ({ attrs }: ParsedElement): Attributes =>
  new Map(attrs.map(({ name, value }) => [name, value]))

/** The result isn't sanitized yet. Its notes say what a real browser would do differently. */
export function rewriteHtml(html: string, { url, resources }: WebPage) {
  const { root, elements } = parseHtml(html)
  const bases = elements.filter(({ tagName }) => tagName === 'base').map(attributesOf)
  const base = absoluteWebUrl(bases.find((all) => all.has('href'))?.get('href') ?? '', url) ?? url
  const inliner = new Inliner(resources)
  const countAttributes = limitedCounter('attributes')
  const notes = new Set<string>()
  let hasPasswordField = false
  for (const element of elements) {
    const attributes = attributesOf(element)
    // The parser copies an unclosed element, with its attributes, into each later paragraph.
    countAttributes(attributes.size)
    for (const [name, value] of attributes) inliner.countCharacters(name.length + value.length)
    for (const note of notesFor(element)) notes.add(note)
    if (element.tagName === 'input' && /^password$/i.test(attributes.get('type') ?? '')) {
      hasPasswordField = true
      // Password managers ignore `autocomplete` on a real password field.
      attributes.set('type', 'text').set('data-masked', '')
    }
    rewriteTag(element, attributes, { url, base, inliner })
    element.attrs = [...attributes].map(([name, value]) => ({
      name,
      value: rewriteAttribute(element.tagName, { name, value }, { url, base, inliner }),
    }))
  }
  const { size } = inliner.missing
  if (size > 0)
    notes.add(`${size} ${size > 1 ? 'pictures or styles' : 'picture or style'} didn't load.`)
  if (inliner.hasCircularImport) notes.add('A circular @import was skipped.')
  return { html: serialize(root), notes: [...notes], hasPasswordField }
}

function* notesFor(element: ParsedElement): Generator<string> {
  const { tagName, attrs } = element
  const attributes = attributesOf(element)
  const isScript = tagName === 'script' && !attributes.get('type')?.endsWith('json')
  if (
    isScript ||
    attrs.some(({ name, value }) => /^on/.test(name) || /^\s*javascript:/i.test(value))
  ) {
    yield "This page's scripts don't run here."
  }
  if (/^refresh$/i.test(attributes.get('http-equiv') ?? '')) yield 'Automatic refresh is off.'
  if (embeddingTags.test(tagName)) yield "Frames and media aren't shown."
  if (/^(multipart|text)\//i.test(attributes.get('enctype') ?? '')) {
    yield 'Forms are sent URL-encoded, without files.'
  }
}

function rewriteTag(element: ParsedElement, attributes: Attributes, context: Context): void {
  const { base, inliner } = context
  const { tagName } = element
  const text = element.childNodes.map((node) => ('value' in node ? node.value : ' ')).join('')
  const relations = attributes.get('rel')?.toLowerCase().split(/\s+/) ?? []
  if (tagName === 'link' && relations.includes('stylesheet') && !relations.includes('alternate')) {
    setCss(element, inliner.inlineSheet(attributes.get('href') ?? '', base))
    attributes.delete('href')
  } else if (tagName === 'style') {
    setCss(element, inliner.inlineCss(text, base))
  } else if (droppedTags.test(tagName) || embeddingTags.test(tagName)) {
    tree.detachNode(element)
    attributes.clear()
  } else enforceWordLimit(text)
  if (tagName === 'noscript') element.tagName = 'span'
  if (tagName === 'form' && !attributes.has('action')) attributes.set('action', '')
  if (/^(form|input|textarea|select)$/.test(tagName)) attributes.set('autocomplete', 'off')
  if (/^file$/i.test(attributes.get('type') ?? '')) attributes.set('disabled', '')
  // The names of these elements would shadow properties of `document`.
  if (tagName === 'form' || tagName === 'img') attributes.delete('name')
  attributes.delete('srcset')
}

function setCss(element: ParsedElement, css: string): void {
  element.tagName = 'style'
  for (const child of [...element.childNodes]) tree.detachNode(child)
  // Markup in a string could end the element, and DOMPurify drops a sheet that has any.
  tree.insertText(element, css.replace(/<!--/g, '').replace(/<(?=[/\w!])/g, '\\3c '))
}

function rewriteAttribute(
  tagName: string,
  { name, value }: ParsedElement['attrs'][number],
  { url, base, inliner }: Context,
): string {
  const isAction = name === 'action' || name === 'formaction'
  if (isAction || (name === 'href' && /^(a|area)$/.test(tagName))) {
    inliner.countCharacters(base.length + url.length)
    return inertUrlPrefix + (absoluteWebUrl(value, isAction && !value ? url : base) ?? '')
  }
  if (name === 'href' && value.startsWith('#')) return value
  if (/^(src|href|background)$/.test(name)) return inliner.inlinePicture(value.trim(), base)
  return cssAttributes.test(name) ? inliner.inlineCss(value, base) : value
}
