// Shortens text without cutting a character in two.

/** Matches before an accent or a skin tone, next to a joiner, and in the middle of a flag. */
const withinCharacter =
  /[\p{M}\p{Emoji_Modifier}]|\u200d|(?<=\u200d)|(?<=(?<!\p{RI})(?:\p{RI}{2})*\p{RI})\p{RI}/uy

/** Returns the index at which the character around `index` starts. An emoji is one character. */
export function characterStart(text: string, index: number): number {
  for (let start = index; start > 0; start--) {
    const isInPair = (text.codePointAt(start - 1) ?? 0) > 0xffff
    withinCharacter.lastIndex = start
    if (!isInPair && !withinCharacter.test(text)) return start
  }
  return 0
}

/** Keeps at most `length` code units of a text, and adds `…` if it had more. */
export function shortenEnd(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, characterStart(text, length))}…` : text
}

/** Cuts a long error in its middle, because a wrapped error has its reason at the end. */
export function shortenMiddle(text: string, startLength: number, endLength: number): string {
  if (text.length <= startLength + endLength) return text
  return shortenEnd(text, startLength) + text.slice(characterStart(text, text.length - endLength))
}
