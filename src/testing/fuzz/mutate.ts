import type { Random } from '#engine/sim/random'

/** Tokens that are edge cases for number parsing, Unicode, JavaScript objects or syntax. */
const edgeCases = [
  ...'0 -1 09 0x 1.5 1e999 65536 999999999 99999999999999999999 NaN null true [] {} ""'.split(' '),
  ...'constructor __proto__ toString é 😀 \ud800 %ff \0 \r \n \t'.split(' '),
  ...'\\"\'`(){}[]<>$*+?|.,:;=#%@!^~/- ',
]
const tokenPattern = /\w+|\s+|[\s\S]/g
/** Repeating an opening bracket this often overflows the stack of a parser without a depth limit. */
const repeatsMax = 20_000
const lengthMax = 200_000

const pick = <T>(random: Random, items: readonly T[]): T => items[random.below(items.length)] as T

/** Returns a random sample after one to four random edits of its tokens. */
export function mutate(random: Random, samples: readonly string[]): string {
  let text = pick(random, samples)
  for (let edits = 1 + random.below(4); edits > 0; edits--) {
    const tokens = text.match(tokenPattern) ?? []
    const start = random.below(tokens.length + 1)
    const end = start + 1 + random.below(random.below(2) === 0 ? 1 : 8)
    const old = tokens.slice(start, end).join('')
    const replacement = replace(random, old, samples)
    const rest = replacement === undefined ? '' : replacement + tokens.slice(end).join('')
    text = (tokens.slice(0, start).join('') + rest).slice(0, lengthMax)
  }
  return text
}

/**
 * Returns a random replacement for the tokens `old` of a fuzz input. Undefined means that the input
 * is truncated at those tokens.
 */
function replace(random: Random, old: string, samples: readonly string[]): string | undefined {
  const choice = random.below(20)
  if (choice === 0) return undefined
  if (choice === 1)
    return old.repeat(Math.min(repeatsMax, Math.floor(lengthMax / (old.length + 1))))
  if (choice < 4) return old.repeat(2 + random.below(40))
  if (choice < 7) return ''
  if (choice < 12) return pick(random, edgeCases)
  if (choice < 14) return pick(random, edgeCases) + old
  const other = pick(random, samples)
  if (choice < 16) return `${old}\n${pick(random, other.split('\n'))}\n`
  const tokens = other.match(tokenPattern) ?? []
  const start = random.below(tokens.length)
  return tokens.slice(start, start + 1 + random.below(6)).join('')
}

const jsonEdgeCases = [
  ...'null true 0 -1 0.5 1e999 9007199254740993 "" "a" "constructor" "__proto__"'.split(' '),
  ...'[] [null] [[]] {} {"toString":0} {"__proto__":null} {"type":"toString"}'.split(' '),
  `${'['.repeat(repeatsMax)}${']'.repeat(repeatsMax)}`,
]

/**
 * Returns valid JSON in which one value is removed or replaced. Most edits by `mutate` would only
 * break the syntax.
 */
export function mutateJson(random: Random, json: string): string {
  const values: unknown[] = []
  const parsed: unknown = JSON.parse(json, (_, value) => {
    values.push(value)
    return value
  })
  const marker = 'the mutated value'
  const choice = random.below(8)
  // Skip the replacer's first call, which is for the whole document.
  let left = 1 + random.below(values.length - 1)
  const marked = JSON.stringify(parsed, (_, value) => {
    if (left-- !== 0) return value
    return choice === 0 ? undefined : marker
  })
  const replacement =
    choice < 3 ? JSON.stringify(pick(random, values)) : pick(random, jsonEdgeCases)
  return marked.replace(`"${marker}"`, () => replacement)
}
