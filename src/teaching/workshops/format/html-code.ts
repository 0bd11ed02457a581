// Turns the `<code>` and `<pre>` elements of a page's HTML into Markdown's own nodes.
import type { Html, Root, RootContent } from 'mdast'
import { toString as textIn } from 'mdast-util-to-string'
import { descendants, lineOf } from '../../lessons/format/markdown'
import { startsCommand } from './commands'

/** A comment, or an element such as `<pre><code>ls</code></pre>`. */
const element =
  /<!--[\s\S]*?(?:-->|$)|<(pre|code)\b[^<>]*>(?:\s*<code\b[^<>]*>)?((?:(?!<\/?(?:pre|code)\b)[\s\S])*)(?:<\/code>\s*)?<\/\1>/gi
const entities = new Map(
  Object.entries({ amp: '&', apos: "'", gt: '>', lt: '<', nbsp: ' ', quot: '"' }),
)

const decode = (html: string): string =>
  html
    .replace(/<br ?\/?>\n?/gi, '\n')
    .replace(/<\/?(a|b|em|i|span|strong)( [^<>]*)?>/gi, '')
    .replace(/&(\w+);|&#(x[\da-f]{1,4}|\d{1,5});/gi, (found, name, code) =>
      code ? String.fromCodePoint(Number(`0${code}`)) : (entities.get(name) ?? found),
    )

/** The position of a node that was cut from another. It is never taken for a fenced block's. */
export const positionAt = (line: number) => ({
  start: { line, column: 1 },
  end: { line, column: 1 },
})

export function liftHtmlCode(tree: Root): void {
  for (const { node } of descendants(tree)) {
    if (!('children' in node)) continue
    const children: RootContent[] = []
    // In a paragraph, each tag is a node of its own.
    let opening = -1
    for (const child of node.children) {
      const tag = child.type === 'html' ? child.value.toLowerCase() : ''
      if (/^<code\b[^<>]*>$/.test(tag)) opening = children.length
      if (tag === '</code>' && opening >= 0) {
        const [first, ...inner] = children.splice(opening)
        const value = inner.map((one) => (one.type === 'html' ? decode(one.value) : textIn(one)))
        children.push({ type: 'inlineCode', value: value.join(''), position: first!.position })
        opening = -1
      } else
        for (const one of child.type === 'html' ? splitHtml(child) : [child]) children.push(one)
    }
    Object.assign(node, { children })
  }
}

function* splitHtml(node: Html): Generator<RootContent> {
  let [end, line] = [0, lineOf(node)]
  for (const { 0: found, 1: tag, 2: content = '', index } of node.value.matchAll(element)) {
    if (!tag) continue
    const before = node.value.slice(end, index)
    yield { type: 'html', value: before, position: positionAt(line) }
    line += before.split('\n').length - 1
    const value = decode(content).replace(/^\n/, '').trimEnd()
    const position = positionAt(line + Number(content.startsWith('\n')))
    const isBlock = tag.toLowerCase() === 'pre' || value.split('\n').slice(1).some(startsCommand)
    yield {
      type: isBlock ? 'code' : 'inlineCode',
      value: isBlock ? value : value.replace(/\\?\n/g, ' '),
      position,
    }
    line += found.split('\n').length - 1
    end = index + found.length
  }
  yield end === 0
    ? node
    : { type: 'html', value: node.value.slice(end), position: positionAt(line) }
}
