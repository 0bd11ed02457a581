import { type Captures, Expression } from '../../../std/regex/expression'

/** PCRE2's `PCRE2_ERROR_MATCHLIMIT`. */
const matchLimitCode = -47

/** A match ran into PCRE's match limit. nginx logs the message as an alert and responds with 500. */
export class MatchLimitError extends Error {}

/** A regular expression in nginx's configuration: nginx's `ngx_http_regex_t`. */
export class Pcre {
  readonly #source: string
  readonly #expression: Expression | undefined
  /**
   * nginx's error message if the regex is invalid, in which case it matches nothing. Undefined for
   * a valid regex.
   */
  readonly error: string | undefined

  constructor(source: string, ignoreCase: boolean) {
    this.#source = source
    const compiled = Expression.compile(source, { kind: 'perl', ignoreCase })
    if (compiled instanceof Expression) this.#expression = compiled
    else {
      const rest = [...source].slice(compiled.offset ?? source.length).join('')
      const at = rest === '' ? '' : ` at "${rest}"`
      this.error = `pcre2_compile() failed: ${compiled.message} in "${source}"${at}`
    }
  }

  /**
   * Matches the regular expression against a string. Undefined if it doesn't match. Throws
   * `MatchLimitError` if it exceeds the match limit.
   */
  exec(text: string): Captures | undefined {
    const result = this.#expression?.execWithMatchLimit(text)
    if (result !== 'match limit') return result
    throw new MatchLimitError(
      `pcre2_match() failed: ${matchLimitCode} on "${text}" using "${this.#source}"`,
    )
  }
}

/**
 * Compiles an argument of the form `~regex` or `~*regex`, from a `map` or a `server_name`.
 * Undefined if the argument is not a regex.
 */
export function prefixedPattern(arg: string): Pcre | undefined {
  const ignoreCase = arg.startsWith('~*')
  return arg.startsWith('~') ? new Pcre(arg.slice(ignoreCase ? 2 : 1), ignoreCase) : undefined
}
