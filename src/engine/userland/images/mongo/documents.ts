// MongoDB documents: parsing and formatting in mongosh syntax, query matching and update operators.

export type MongoJson =
  string | number | boolean | null | readonly MongoJson[] | { readonly [key: string]: MongoJson }
export type Document = { readonly [key: string]: MongoJson }

/**
 * Parses comma-separated mongosh literals such as `{ name: 'a', n: 1 }`, in which quotes are
 * optional. Throws a `SyntaxError` for invalid input.
 */
export function parseShellValues(text: string): readonly MongoJson[] {
  let position = 0
  const skipWhitespace = () => {
    while (/\s/.test(text[position] ?? '')) position++
  }
  const fail = (): never => {
    throw new SyntaxError(`Unexpected token (1:${position})`)
  }
  const take = (char: string): boolean => {
    skipWhitespace()
    if (text[position] !== char) return false
    position++
    return true
  }
  const parseToken = (): string => {
    skipWhitespace()
    const found = /^(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([\w$.-]+))/.exec(
      text.slice(position),
    )
    if (!found) return fail()
    position += found[0].length
    return found[1] ?? found[2] ?? (found[3] as string)
  }
  const parseValue = (): MongoJson => {
    skipWhitespace()
    if (take('{')) {
      const entries: [string, MongoJson][] = []
      while (!take('}')) {
        const key = parseToken()
        if (!take(':')) fail()
        entries.push([key, parseValue()])
        if (!take(',') && text[position] !== '}') {
          skipWhitespace()
          if (text[position] !== '}') fail()
        }
      }
      return Object.fromEntries(entries)
    }
    if (take('[')) {
      const items: MongoJson[] = []
      while (!take(']')) {
        items.push(parseValue())
        if (!take(',')) {
          skipWhitespace()
          if (text[position] !== ']') fail()
        }
      }
      return items
    }
    const call =
      /^(?:new\s+)?(?:ObjectId|ISODate|Date|NumberInt|NumberLong)\(\s*['"]?([^'")]*)['"]?\s*\)/.exec(
        text.slice(position),
      )
    if (call) {
      position += call[0].length
      return call[1] ?? ''
    }
    const isQuoted = text[position] === '"' || text[position] === "'"
    const found = parseToken()
    if (isQuoted) return found
    if (found === 'true' || found === 'false') return found === 'true'
    if (found === 'null') return null
    return Number.isNaN(Number(found)) ? found : Number(found)
  }
  const values: MongoJson[] = []
  for (skipWhitespace(); position < text.length; skipWhitespace()) {
    values.push(parseValue())
    if (!take(',')) break
  }
  return values
}

/** Formats a value as mongosh prints it, on several lines if it is long. */
export function formatShellValue(value: MongoJson, indent = ''): string {
  if (typeof value === 'string') {
    return /^[0-9a-f]{24}$/.test(value)
      ? `ObjectId('${value}')`
      : `'${value.replaceAll("'", "\\'")}'`
  }
  if (typeof value !== 'object' || value === null) return String(value)
  const inner = `${indent}  `
  const isList = Array.isArray(value)
  const parts = isList
    ? (value as readonly MongoJson[]).map((item) => formatShellValue(item, inner))
    : Object.entries(value).map(
        ([key, item]) =>
          `${/^[\w$]+$/.test(key) ? key : `'${key}'`}: ${formatShellValue(item, inner)}`,
      )
  const [open, close] = isList ? ['[', ']'] : ['{', '}']
  if (parts.length === 0) return open + close
  const singleLine = `${open} ${parts.join(', ')} ${close}`
  return singleLine.length + indent.length <= 72 && !singleLine.includes('\n')
    ? singleLine
    : `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`
}

const queryOperators: {
  readonly [operator: string]: (value: MongoJson | undefined, operand: MongoJson) => boolean
} = {
  $eq: (value, operand) => JSON.stringify(value) === JSON.stringify(operand),
  $exists: (value, operand) => (value !== undefined) === operand,
  $gt: (value, operand) => value !== undefined && (value as number) > (operand as number),
  $gte: (value, operand) => value !== undefined && (value as number) >= (operand as number),
  $in: (value, operand) => (operand as readonly MongoJson[]).some((item) => item === value),
  $lt: (value, operand) => value !== undefined && (value as number) < (operand as number),
  $lte: (value, operand) => value !== undefined && (value as number) <= (operand as number),
  $ne: (value, operand) => value !== operand,
}

function valueAtPath(document: Document, path: string): MongoJson | undefined {
  let value: MongoJson | undefined = document
  for (const step of path.split('.')) value = (value as Document | undefined)?.[step]
  return value
}

export function matches(document: Document, query: Document): boolean {
  return Object.entries(query).every(([path, condition]) => {
    const value = valueAtPath(document, path)
    const hasOperators =
      typeof condition === 'object' &&
      condition !== null &&
      Object.keys(condition).some((key) => key.startsWith('$'))
    if (!hasOperators) return JSON.stringify(value) === JSON.stringify(condition)
    return Object.entries(condition as Document).every(
      ([name, operand]) => queryOperators[name]?.(value, operand) ?? true,
    )
  })
}

/**
 * Returns a copy of the document with the `$set`, `$inc`, `$unset` and `$push` operators applied.
 */
export function applyUpdate(document: Document, update: Document): Document {
  const {
    $set = {},
    $inc = {},
    $unset = {},
    $push = {},
  } = update as { readonly [key: string]: Document }
  const result: { [key: string]: MongoJson } = { ...document, ...$set }
  for (const [key, by] of Object.entries($inc)) result[key] = Number(result[key] ?? 0) + Number(by)
  for (const key of Object.keys($unset)) delete result[key]
  for (const [key, item] of Object.entries($push))
    result[key] = [...((result[key] as readonly MongoJson[] | undefined) ?? []), item]
  return result
}
