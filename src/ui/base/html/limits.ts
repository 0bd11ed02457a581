// The limits that keep a page from hanging the tab.

export const limits = {
  elements: 10_000,
  attributes: 50_000,
  'levels of nesting': 200,
  'attributes on one element': 200,
  'style sheets, counting each use': 500,
  'characters, counting each use of a picture or style': 8_000_000,
  'uses of pictures and styles': 10_000,
  'characters in one word': 50_000,
  lines: 50_000,
}

/** Its message is for the user. */
export class UnshowablePage extends Error {}

export function enforceLimit(unit: keyof typeof limits, count: number): void {
  if (count <= limits[unit]) return
  const limit = `${limits[unit].toLocaleString('en-US')} ${unit}`
  throw new UnshowablePage(`This page is too large to show. The limit is ${limit}.`)
}

/** WebKit wraps a word in quadratic time: 75 s for 2 MB. */
export function enforceWordLimit(text: string): void {
  for (const word of text.split(/[ \t\n]+/)) enforceLimit('characters in one word', word.length)
}

/** Returns a function that adds to a total, and enforces the limit on it. */
export function limitedCounter(unit: keyof typeof limits): (amount: number) => void {
  let total = 0
  return (amount) => {
    total += amount
    enforceLimit(unit, total)
  }
}
