import type { Dialect } from './messages'

const controls = /[^ -~\x80-\uffff]/
const escapes: { readonly [character: string]: string } = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\x1b': '\\E',
  "'": "\\'",
  '\\': '\\\\',
}

/**
 * Quotes a string as shell input for a dialect. Unless `always` is set, a string that needs no
 * quotes is returned as it is.
 */
export function quoteForShell(dialect: Dialect, text: string, always = false): string {
  if (dialect === 'bash' && controls.test(text)) {
    const inner = text.replace(/[^ -~\x80-\uffff]|['\\]/g, (character) => {
      const code = character.charCodeAt(0).toString(8).padStart(3, '0')
      return escapes[character] ?? `\\${code}`
    })
    return `$'${inner}'`
  }
  const isPlain = dialect === 'bash' ? /^[\w@%+:,./=-]+$/ : /^[\w@%+:,./-]+$/
  if (!always && isPlain.test(text)) return text
  if (dialect === 'bash') return `'${text.replaceAll("'", "'\\''")}'`
  return `'${text.replaceAll("'", `'"'"'`)}'`
}

/** Quotes a word as `set -x` prints it. */
export function quoteForTrace(dialect: Dialect, word: string): string {
  if (dialect === 'ash')
    return /^[\w@%+:,./\]-]+$/.test(word) ? word : quoteForShell(dialect, word, true)
  return word === '' || /[^\w@%+:,./=!{}^~#-]|^[~#]/.test(word)
    ? quoteForShell(dialect, word, true)
    : word
}
