/**
 * Returns what can fold in a manifest, as 1-based lines: each indented block, the comment at the top,
 * and each document with the separator and the comments after it.
 */
export function foldingRanges(lines: readonly string[]): { start: number; end: number }[] {
  const ends = new Map<number, number>()
  const open: { line: number; depth: number }[] = []
  const starts = [1]
  let [last, isInDocument] = [0, false]
  for (const [index, text] of [...lines, '---'].entries()) {
    if (/^\s*(#|$)/.test(text)) continue
    const isSeparator = /^---(\s|$)/.test(text)
    // A list may have the same indentation as its key.
    const depth = isSeparator ? -1 : text.search(/\S/) + Number(/^\s*-(\s|$)/.test(text)) / 2
    while (open[0] && open.at(-1)!.depth >= depth) ends.set(open.pop()!.line, last)
    last = index + 1
    if (!isSeparator) open.push({ line: last, depth })
    if (!isSeparator && !isInDocument) starts.push(last)
    isInDocument = !isSeparator
  }
  for (const [at, start] of starts.entries()) ends.set(start, (starts[at + 1] ?? last) - 1)
  return [...ends].flatMap(([start, end]) => (end > start ? { start, end } : []))
}
