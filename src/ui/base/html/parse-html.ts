// The browser's own parser can't be stopped, and a small page can keep it busy for minutes.
// parse5 implements the same algorithm, and can stop at a limit.
import { type DefaultTreeAdapterMap, defaultTreeAdapter, Parser, Tokenizer } from 'parse5'
import { enforceLimit, limitedCounter } from './limits'

/** The search for duplicate attributes takes quadratic time, before any element exists. */
class LimitedTokenizer extends Tokenizer {
  protected override _leaveAttrName(): void {
    super._leaveAttrName()
    const token = this.currentToken
    if (token && 'attrs' in token) enforceLimit('attributes on one element', token.attrs.length)
  }
}

export type ParsedElement = DefaultTreeAdapterMap['element']

/** Parses as a browser without scripts does. Throws `UnshowablePage` at a limit. */
export function parseHtml(html: string): {
  root: DefaultTreeAdapterMap['document']
  elements: ParsedElement[]
} {
  const elements: ParsedElement[] = []
  const countElements = limitedCounter('elements')
  const countDepth = limitedCounter('levels of nesting')
  const treeAdapter: typeof defaultTreeAdapter = {
    ...defaultTreeAdapter,
    createElement(...args) {
      countElements(1)
      const element = defaultTreeAdapter.createElement(...args)
      elements.push(element)
      return element
    },
    createCommentNode() {
      countElements(1)
      return defaultTreeAdapter.createCommentNode('')
    },
    adoptAttributes(element, attributes) {
      countElements(1)
      defaultTreeAdapter.adoptAttributes(element, attributes)
      enforceLimit('attributes on one element', element.attrs.length)
    },
    onItemPush: () => countDepth(1),
    onItemPop: () => countDepth(-1),
  }
  const parser = new Parser({ treeAdapter, scriptingEnabled: false })
  parser.tokenizer = new LimitedTokenizer(parser.options, parser)
  parser.tokenizer.write(html, true)
  return { root: parser.document, elements }
}
