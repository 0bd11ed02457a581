// The ways in which people format the same manifest.
import { isCollection, isScalar, parseAllDocuments, visit } from 'yaml'

type Style = (text: string) => string

function rewritten(
  text: string,
  options: { indent?: number; indentSeq?: boolean },
  change: Parameters<typeof visit>[1] = {},
): string {
  return parseAllDocuments(text)
    .map((document) => {
      visit(document, change)
      return document.toString({ lineWidth: 0, ...options })
    })
    .join('')
}

export const styles: { readonly [name: string]: Style } = {
  plain: (text) => text,
  crlf: (text) => text.replaceAll('\n', '\r\n'),
  'no last line break': (text) => text.trimEnd(),
  'four spaces': (text) => rewritten(text, { indent: 4 }),
  'dashes under their key': (text) => rewritten(text, { indentSeq: false }),
  flow: (text) =>
    rewritten(
      text,
      {},
      {
        Pair(_, { value }, path) {
          if (isCollection(value) && path.length > 3) value.flow = true
        },
      },
    ),
  comments: (text) =>
    `# My app\n${rewritten(
      text,
      {},
      {
        Pair(_, { key, value }, path) {
          if (!isScalar(key) || path.some((node) => isCollection(node) && node.flow)) return
          if (isCollection(value)) key.commentBefore = ` About ${key.value}`
          else if (isScalar(value)) value.comment = ' why'
        },
      },
    )}# The end\n`,
}
