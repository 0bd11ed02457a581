/** Replaces the text from `start` to `end`. */
export interface Splice {
  readonly start: number
  readonly end?: number
  readonly text: string
}

/** Returns the white space that would put text in the same column as `offset`. */
export function indentAt(text: string, offset: number): string {
  return text.slice(text.lastIndexOf('\n', offset) + 1, offset).replace(/\S/g, ' ')
}

export function lineEnd(text: string, offset: number): number {
  return offset + text.slice(offset).search(/\r?\n|$/)
}
