/**
 * Splits the argument of `get` or `ran` into words, as a shell would without expanding anything.
 * Spaces inside parentheses don't split, so a selector such as `tier in (a, b)` keeps its list.
 */
export function splitWords(text: string): string[] {
  const words: string[] = []
  let word: string | undefined
  let quote = ''
  let depth = 0
  for (const character of text) {
    if (quote !== '' && character === quote) quote = ''
    else if (quote !== '') word += character
    else if (character === '"' || character === "'") {
      quote = character
      word ??= ''
    } else if (depth === 0 && character.trim() === '') {
      if (word !== undefined) words.push(word)
      word = undefined
    } else {
      if (character === '(') depth++
      if (character === ')' && depth > 0) depth--
      word = (word ?? '') + character
    }
  }
  return word === undefined ? words : [...words, word]
}
