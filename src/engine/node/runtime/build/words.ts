// Parses the arguments of Dockerfile instructions, like BuildKit's shell lexer
// (`frontend/dockerfile/shell`).

type Variables = ReadonlyMap<string, string>

/**
 * Matches a variable reference in a Dockerfile: `$NAME`, `${NAME}`, `${NAME:-default}` or
 * `${NAME:+alternative}`.
 */
const variablePattern = /^\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?::([-+])([^}]*))?\})/

function expandReference(variables: Variables, found: RegExpExecArray): string {
  const [, bare, braced = '', sign, word = ''] = found
  const value = variables.get(bare ?? braced) ?? ''
  if (sign === '-') return value === '' ? expandVariables(word, variables) : value
  if (sign === '+') return value === '' ? '' : expandVariables(word, variables)
  return value
}

/** Splits a string into words as a shell would, and expands its variables. */
export function splitDockerfileWords(text: string, variables: Variables): string[] {
  const words: string[] = []
  let word: string | undefined
  let quote = ''
  for (let index = 0; index < text.length; index++) {
    const char = text[index] as string
    const found = char === '$' && quote !== "'" ? variablePattern.exec(text.slice(index)) : null
    if (found) {
      word = (word ?? '') + expandReference(variables, found)
      index += found[0].length - 1
    } else if (char === '\\' && quote !== "'" && index + 1 < text.length) {
      const next = text[++index] as string
      word = (word ?? '') + (quote === '"' && !/["\\$]/.test(next) ? `\\${next}` : next)
    } else if (quote === '' ? char === '"' || char === "'" : char === quote) {
      quote = quote === '' ? char : ''
      word ??= ''
    } else if (quote === '' && /\s/.test(char)) {
      if (word !== undefined) words.push(word)
      word = undefined
    } else word = (word ?? '') + char
  }
  if (word !== undefined) words.push(word)
  return words
}

/** Expands the variables in a string, and leaves quotes and whitespace unchanged. */
export function expandVariables(text: string, variables: Variables): string {
  let result = ''
  for (let index = 0; index < text.length; index++) {
    const found = text[index] === '$' ? variablePattern.exec(text.slice(index)) : null
    if (found) {
      result += expandReference(variables, found)
      index += found[0].length - 1
    } else if (text[index] === '\\' && text[index + 1] === '$') {
      result += '$'
      index++
    } else result += text[index]
  }
  return result
}

/**
 * Parses an instruction's exec form, such as `["nginx", "-g", "daemon off;"]`. Undefined unless it
 * is a JSON array of strings.
 */
export function parseExecForm(text: string): readonly string[] | undefined {
  if (!text.startsWith('[')) return undefined
  try {
    const value: unknown = JSON.parse(text)
    const isList = Array.isArray(value) && value.every((item) => typeof item === 'string')
    return isList ? (value as string[]) : undefined
  } catch {
    return undefined
  }
}

/**
 * Splits an instruction's arguments, such as `--from=build --chown=1000:1000 a b`, into the leading
 * flags and the rest.
 */
export function splitFlags(text: string): {
  readonly flags: ReadonlyMap<string, string>
  /** The flags with repeats, which `--mount` may have. */
  readonly all: readonly (readonly [string, string])[]
  readonly rest: string
} {
  const all: [string, string][] = []
  let rest = text
  for (;;) {
    const found = /^--([a-z][\w-]*)(?:=(\S*))?\s+/.exec(rest)
    if (!found) return { flags: new Map(all), all, rest }
    all.push([found[1] as string, found[2] ?? 'true'])
    rest = rest.slice(found[0].length)
  }
}
