import type { LineEdit } from '../protocol'

/** Returns the edited text, with its line ends and any BOM. */
export function withLineEdit(text: string, { line, lines }: LineEdit): string {
  const [start = ''] = /^\uFEFF/.exec(text) ?? []
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n'
  const all = text.slice(start.length).split(/\r?\n/)
  const edited = [...all.slice(0, line - 1), ...lines, ...all.slice(line - 1 + lines.length)]
  return start + edited.join('\n').replaceAll('\n', lineEnd)
}
