const unitLetters = 'KMGTP'

/**
 * Parses a size such as `10`, `4k`, `1M`, `1MB` (powers of 1000) or `2x512`. Undefined if the
 * string is invalid.
 */
export function parseSize(text: string): number | undefined {
  const factors = text.split('x').map(parseFactor)
  return factors.reduce<number | undefined>(
    (product, factor) =>
      product === undefined || factor === undefined ? undefined : product * factor,
    1,
  )
}

function parseFactor(text: string): number | undefined {
  const [, digits, unit = '', base = ''] = /^(\d+)([cwbkKMGTP]?)(B|iB)?$/.exec(text) ?? []
  if (digits === undefined) return undefined
  const multiplier = { '': 1, c: 1, w: 2, b: 512 }[unit]
  if (multiplier !== undefined) return base === '' ? Number(digits) * multiplier : undefined
  return (
    Number(digits) * (base === 'B' ? 1_000 : 1_024) ** (unitLetters.indexOf(unit.toUpperCase()) + 1)
  )
}
