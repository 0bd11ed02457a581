import type { LineSpan } from './text-editor'

/**
 * Counts a manifest's YAML documents, and those that `span` overlaps. Scans for `---` without
 * parsing, and skips documents that are empty or contain only comments.
 */
export function documentsTouched(
  text: string,
  span: LineSpan,
): { readonly touched: number; readonly total: number } {
  let total = 0
  let touched = 0
  let start = 1
  let hasContent = false
  const lines = text.split('\n')
  const endDocument = (last: number) => {
    if (hasContent) {
      total += 1
      if (start <= span.last && last >= span.first) touched += 1
    }
    hasContent = false
    start = last + 2
  }
  lines.forEach((line, index) => {
    if (/^---(\s|$)/.test(line)) endDocument(index)
    else if (/^\s*[^\s#]/.test(line)) hasContent = true
  })
  endDocument(lines.length)
  return { touched, total }
}

/**
 * Returns the selected lines if they overlap some YAML documents but not all. Undefined means the
 * whole manifest.
 */
export function selectedSpan(text: string, span: LineSpan | undefined): LineSpan | undefined {
  if (!span) return undefined
  const { touched, total } = documentsTouched(text, span)
  return touched > 0 && touched < total ? span : undefined
}
