/** Cuts a long error in its middle, because a wrapped error has its reason at the end. */
export function shortenMiddle(text: string, startLength: number, endLength: number): string {
  if (text.length <= startLength + endLength) return text
  return `${text.slice(0, startLength)}…${text.slice(-endLength)}`
}
