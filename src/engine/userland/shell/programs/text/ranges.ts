/** An inclusive range of byte, character or field positions, such as `3-5` in `cut -f 3-5`. */
type Range = readonly [number, number]

/**
 * Parses a list of ranges such as `1,3-5,7-`, for `cut`. Returns the invalid part instead if there
 * is one.
 */
export function parseRanges(text: string): readonly Range[] | string {
  const ranges: Range[] = []
  for (const part of text.split(/[, ]/)) {
    const [all, first = '', dash, last = ''] = /^(\d*)(-?)(\d*)$/.exec(part) ?? []
    if (all === undefined) return part
    const to = !dash ? first : last || Number.POSITIVE_INFINITY
    ranges.push([Number(first || 1), Number(to)])
  }
  return ranges
}

export function isInRanges(ranges: readonly Range[], number: number): boolean {
  return ranges.some(([first, last]) => number >= first && number <= last)
}
