/** A word of the command line that the user is typing. */
export interface TypedWord {
  /** The word without quotes and escapes. Variables are not expanded. */
  readonly text: string
  /** The offset at which the word starts in the typed command line. */
  readonly from: number
  /** The quote that is still open at the end of the line, or `''`. */
  readonly quote: '' | '"' | "'"
  /** Whether the word is the file name after `>` or `<`. */
  readonly isFile: boolean
}

/** Returns the words of the last command in a partly typed line. The last word may be empty. */
export function typedWords(line: string): readonly TypedWord[] {
  let words: TypedWord[] = []
  let from = -1
  let text = ''
  let quote: TypedWord['quote'] = ''
  let isFile = false
  const endWord = () => {
    // The target of a redirection is not an argument of the command.
    if (from >= 0 && !isFile) words.push({ text, from, quote, isFile })
    if (from >= 0) isFile = false
    from = -1
    text = ''
  }
  const startCommand = () => {
    endWord()
    words = []
    isFile = false
    quote = ''
  }
  for (let index = 0; index < line.length; index++) {
    const character = line[index] as string
    if (quote === "'" && character !== "'") text += character
    else if (character === '$' && line[index + 1] === '(') {
      startCommand()
      index++
    } else if (character === quote) quote = ''
    else if (character === '\\' && (quote === '' || /["$\\`]/.test(line[index + 1] ?? ''))) {
      if (from < 0) from = index
      text += line[++index] ?? ''
    } else if (quote !== '') text += character
    else if (character === '"' || character === "'") {
      if (from < 0) from = index
      quote = character
    } else if (/[\s]/.test(character)) endWord()
    else if (/[|&;()`]/.test(character)) startCommand()
    else if (character === '>' || character === '<') {
      if (/^\d+$/.test(text)) from = -1
      endWord()
      isFile = true
    } else {
      if (from < 0) from = index
      text += character
    }
  }
  return [...words, { text, from: from < 0 ? line.length : from, quote, isFile }]
}
