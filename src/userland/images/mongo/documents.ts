// MongoDB documents: parsing and formatting in mongosh syntax, query matching and update operators.

export type Json =
  | string
  | number
  | boolean
  | null
  | readonly Json[]
  | { readonly [key: string]: Json }
export type Document = { readonly [key: string]: Json }

/**
 * Parses comma-separated mongosh literals such as `{ name: 'a', n: 1 }`, in which quotes are
 * optional. Throws a `SyntaxError` for invalid input.
 */
export function readValues(text: string): readonly Json[] {
  let at = 0
  const skip = () => {
    while (/\s/.test(text[at] ?? '')) at++
  }
  const fail = (): never => {
    throw new SyntaxError(`Unexpected token (1:${at})`)
  }
  const take = (sign: string): boolean => {
    skip()
    if (text[at] !== sign) return false
    at++
    return true
  }
  const word = (): string => {
    skip()
    const found = /^(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([\w$.-]+))/.exec(text.slice(at))
    if (!found) return fail()
    at += found[0].length
    return found[1] ?? found[2] ?? (found[3] as string)
  }
  const value = (): Json => {
    skip()
    if (take('{')) {
      const entries: [string, Json][] = []
      while (!take('}')) {
        const key = word()
        if (!take(':')) fail()
        entries.push([key, value()])
        if (!take(',') && text[at] !== '}') {
          skip()
          if (text[at] !== '}') fail()
        }
      }
      return Object.fromEntries(entries)
    }
    if (take('[')) {
      const items: Json[] = []
      while (!take(']')) {
        items.push(value())
        if (!take(',')) {
          skip()
          if (text[at] !== ']') fail()
        }
      }
      return items
    }
    const call =
      /^(?:new\s+)?(?:ObjectId|ISODate|Date|NumberInt|NumberLong)\(\s*['"]?([^'")]*)['"]?\s*\)/.exec(
        text.slice(at),
      )
    if (call) {
      at += call[0].length
      return call[1] ?? ''
    }
    const isQuoted = text[at] === '"' || text[at] === "'"
    const found = word()
    if (isQuoted) return found
    if (found === 'true' || found === 'false') return found === 'true'
    if (found === 'null') return null
    return Number.isNaN(Number(found)) ? found : Number(found)
  }
  const values: Json[] = []
  for (skip(); at < text.length; skip()) {
    values.push(value())
    if (!take(',')) break
  }
  return values
}

/** Formats a value as mongosh prints it, on several lines if it is long. */
export function shown(value: Json, indent = ''): string {
  if (typeof value === 'string') {
    return /^[0-9a-f]{24}$/.test(value)
      ? `ObjectId('${value}')`
      : `'${value.replaceAll("'", "\\'")}'`
  }
  if (typeof value !== 'object' || value === null) return String(value)
  const inner = `${indent}  `
  const isList = Array.isArray(value)
  const parts = isList
    ? (value as readonly Json[]).map((item) => shown(item, inner))
    : Object.entries(value).map(
        ([key, item]) => `${/^[\w$]+$/.test(key) ? key : `'${key}'`}: ${shown(item, inner)}`,
      )
  const [open, close] = isList ? ['[', ']'] : ['{', '}']
  if (parts.length === 0) return open + close
  const short = `${open} ${parts.join(', ')} ${close}`
  return short.length + indent.length <= 72 && !short.includes('\n')
    ? short
    : `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`
}

const tests: { readonly [operator: string]: (value: Json | undefined, given: Json) => boolean } = {
  $eq: (value, given) => JSON.stringify(value) === JSON.stringify(given),
  $exists: (value, given) => (value !== undefined) === given,
  $gt: (value, given) => value !== undefined && (value as number) > (given as number),
  $gte: (value, given) => value !== undefined && (value as number) >= (given as number),
  $in: (value, given) => (given as readonly Json[]).some((one) => one === value),
  $lt: (value, given) => value !== undefined && (value as number) < (given as number),
  $lte: (value, given) => value !== undefined && (value as number) <= (given as number),
  $ne: (value, given) => value !== given,
}

function at(document: Document, path: string): Json | undefined {
  let value: Json | undefined = document
  for (const step of path.split('.')) value = (value as Document | undefined)?.[step]
  return value
}

export function matches(document: Document, query: Document): boolean {
  return Object.entries(query).every(([path, wanted]) => {
    const value = at(document, path)
    const isTest =
      typeof wanted === 'object' &&
      wanted !== null &&
      Object.keys(wanted).some((key) => key.startsWith('$'))
    if (!isTest) return JSON.stringify(value) === JSON.stringify(wanted)
    return Object.entries(wanted as Document).every(
      ([name, given]) => tests[name]?.(value, given) ?? true,
    )
  })
}

/**
 * Returns a copy of the document with the `$set`, `$inc`, `$unset` and `$push` operators applied.
 */
export function changed(document: Document, update: Document): Document {
  const {
    $set = {},
    $inc = {},
    $unset = {},
    $push = {},
  } = update as { readonly [key: string]: Document }
  const result: { [key: string]: Json } = { ...document, ...$set }
  for (const [key, by] of Object.entries($inc)) result[key] = Number(result[key] ?? 0) + Number(by)
  for (const key of Object.keys($unset)) delete result[key]
  for (const [key, item] of Object.entries($push))
    result[key] = [...((result[key] as readonly Json[] | undefined) ?? []), item]
  return result
}
