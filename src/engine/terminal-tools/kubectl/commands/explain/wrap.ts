// Word wrapping for `kubectl explain`. The reflowing variant mirrors `wrapString` in
// k8s.io/kubectl/pkg/explain.

/**
 * Wraps each line at word boundaries and preserves the spacing within lines. A word longer than
 * `width` gets a line of its own.
 */
export function wrapText(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => wrapLine(line, width))
    .join('\n')
}

function wrapLine(line: string, width: number): string {
  const lines = ['']
  for (const [, space = '', word = ''] of line.matchAll(/(\s*)(\S*)/g)) {
    const current = lines.at(-1) as string
    const before = current.length + space.length
    if (word === '') {
      if (before <= width) lines[lines.length - 1] = current + space
    } else if (before > 1 && before + word.length > width) lines.push(word)
    else lines[lines.length - 1] = current + space + word
  }
  return lines.join('\n')
}

export const indentText = (text: string, margin: string) => text.replace(/^/gm, margin)

const listItemPattern = /^(\d+\.?|-|\*)\s/

/**
 * Reflows text for `-o plaintext-openapiv2`: joins the lines of a paragraph and wraps them.
 * Indented code, list items and lines that follow a colon start a new line.
 */
export function reflowText(text: string, width: number): readonly string[] {
  const lines: string[] = []
  let current = ''
  const flush = () => {
    if (current !== '') lines.push(current)
    current = ''
  }
  for (const source of text.split('\n')) {
    const line = source.trim()
    if (source.startsWith('    ') || (line === '' && lines.length > 0)) {
      flush()
      lines.push(line === '' ? '' : source)
      continue
    }
    if (line === '' || current.endsWith(':') || listItemPattern.test(line)) flush()
    if (line === '') continue
    for (const word of line.split(/\s+/)) {
      if (current !== '' && current.length + 1 + word.length > width) flush()
      current += current === '' ? word : ` ${word}`
    }
  }
  flush()
  return lines
}
