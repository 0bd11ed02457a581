/** A word of the line that is being typed. */
export interface TypedWord {
  /** As its command would get it, with variables still by their names. */
  readonly text: string
  /** Where it begins in the line. */
  readonly from: number
  /** Still open where the line ends. */
  readonly quote: '' | '"' | "'"
  /** The name of a file behind `>` or `<`. */
  readonly isFile: boolean
}

/** The words of the command that is being typed at the end of a line; the last one may be empty. */
export function typedWords(line: string): readonly TypedWord[] {
  let words: TypedWord[] = []
  let from = -1
  let text = ''
  let quote: TypedWord['quote'] = ''
  let isFile = false
  const end = () => {
    // What a redirection names is no word of the command.
    if (from >= 0 && !isFile) words.push({ text, from, quote, isFile })
    if (from >= 0) isFile = false
    from = -1
    text = ''
  }
  const begin = () => {
    end()
    words = []
    isFile = false
    quote = ''
  }
  for (let at = 0; at < line.length; at++) {
    const letter = line[at] as string
    if (quote === "'" && letter !== "'") text += letter
    else if (letter === '$' && line[at + 1] === '(') {
      begin()
      at++
    } else if (letter === quote) quote = ''
    else if (letter === '\\' && (quote === '' || /["$\\`]/.test(line[at + 1] ?? ''))) {
      if (from < 0) from = at
      text += line[++at] ?? ''
    } else if (quote !== '') text += letter
    else if (letter === '"' || letter === "'") {
      if (from < 0) from = at
      quote = letter
    } else if (/[\s]/.test(letter)) end()
    else if (/[|&;()`]/.test(letter)) begin()
    else if (letter === '>' || letter === '<') {
      if (/^\d+$/.test(text)) from = -1
      end()
      isFile = true
    } else {
      if (from < 0) from = at
      text += letter
    }
  }
  return [...words, { text, from: from < 0 ? line.length : from, quote, isFile }]
}
