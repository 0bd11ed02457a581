// The Corefile parser. CoreDNS uses the `caddyfile` package of its Caddy fork for this.
import {
  type CorefileToken,
  throwArgumentError,
  throwParseError,
  throwSyntaxError,
  tokenizeCorefile,
} from './tokens'

/** One line of a Corefile: a directive, or an option in a directive's block. */
export interface CorefileLine {
  /** The name of the directive or option, which is the first token of its Corefile line. */
  readonly name: string
  readonly args: readonly string[]
  /** The last token of the line, whose position is reported in error messages. */
  readonly last: CorefileToken
}

export interface CorefileDirective extends CorefileLine {
  readonly block: readonly CorefileLine[]
}

export interface ServerBlock {
  /** The zones and ports that the server block serves, such as `.:53` or `example.org`. */
  readonly keys: readonly string[]
  readonly directives: readonly CorefileDirective[]
}

export interface CorefileSource {
  readonly file: string
  readonly text: string
  /** The directives that a server block may contain. Undefined allows any directive. */
  readonly allowedDirectives: ReadonlySet<string> | undefined
  readonly variables: { readonly [name: string]: string }
  /** Reads a file for `import`. Returns undefined if the file can't be read. */
  readonly read: (path: string) => string | undefined
}

const importsMax = 1_000

/** Parses a Corefile into server blocks. Throws `CorefileError` if it is invalid. */
export function parseCorefile(source: CorefileSource): readonly ServerBlock[] {
  return new Parser(source).blocks()
}

class Parser {
  readonly #source: CorefileSource
  readonly #tokens: CorefileToken[]
  readonly #snippets = new Map<string, readonly CorefileToken[]>()
  #position = 0
  #imports = 0

  constructor(source: CorefileSource) {
    this.#source = source
    this.#tokens = tokenizeCorefile(source.text, source.file)
  }

  blocks(): ServerBlock[] {
    const blocks: ServerBlock[] = []
    while (this.#token) {
      const keys = this.#keys()
      const [, snippet] = /^\((.*)\)$/.exec(keys.length === 1 ? (keys[0] as string) : '') ?? []
      if (snippet === undefined) blocks.push({ keys, directives: this.#contents() })
      else if (this.#snippets.has(snippet)) {
        throwParseError(this.#last, `redeclaration of previously declared snippet ${snippet}`)
      } else this.#snippets.set(snippet, this.#snippet())
    }
    return blocks
  }

  get #token(): CorefileToken | undefined {
    return this.#tokens[this.#position]
  }

  /** The most recently consumed token. */
  get #last(): CorefileToken {
    return this.#tokens[Math.min(this.#position, this.#tokens.length) - 1] as CorefileToken
  }

  #keys(): string[] {
    const keys: string[] = []
    let expectsAnother = true
    for (let token = this.#token; token; token = this.#token) {
      if (token.text === 'import' && token.isFirst) {
        this.#import()
        continue
      }
      if (token.text === '{') {
        if (expectsAnother && keys.length > 0) {
          const reason = "Expected another address but had '{' - check for extra comma"
          throwParseError(token, reason)
        }
        return keys
      }
      if (token.isFirst && !expectsAnother) return keys
      const text = this.#expandVariables(token.text)
      expectsAnother = text.endsWith(',')
      if (text !== '') keys.push(text.replace(/,$/, ''))
      this.#position++
      // A server block's keys, such as `.:53`, continue on the next line only after a trailing
      // comma.
      if (!expectsAnother && this.#token?.isFirst) return keys
    }
    if (expectsAnother) throwParseError(this.#last, 'Unexpected EOF')
    return keys
  }

  #snippet(): readonly CorefileToken[] {
    const open = this.#token ?? this.#last
    if (open.text !== '{') throwSyntaxError(open, '{')
    const first = ++this.#position
    for (let depth = 1; ; this.#position++) {
      const token = this.#token
      if (!token) throwSyntaxError(this.#last, '}')
      if (token.text === '{') depth++
      if (token.text === '}' && --depth === 0) break
    }
    return this.#tokens.slice(first, this.#position++)
  }

  /**
   * Parses the directives of a server block. The braces are optional in a file with a single block.
   */
  #contents(): CorefileDirective[] {
    const hasBraces = this.#token?.text === '{'
    if (hasBraces) this.#position++
    const directives: CorefileDirective[] = []
    for (let token = this.#token; token; token = this.#token) {
      if (token.text === '}') {
        this.#position++
        return directives
      }
      if (token.text === 'import') this.#import()
      else directives.push(this.#directive(token))
    }
    // Like CoreDNS, accept any final `}` as the end of the server block, even if it closed an inner
    // block.
    if (hasBraces && this.#last.text !== '}') throwSyntaxError(this.#last, '}')
    return directives
  }

  #directive(first: CorefileToken): CorefileDirective {
    const name = this.#expandVariables(first.text)
    if (this.#source.allowedDirectives?.has(name) === false)
      throwParseError(first, `Unknown directive '${name}'`)
    const statement = this.#statement()
    const block: CorefileLine[] = []
    if (this.#token?.text !== '{' || this.#token.isFirst) return { ...statement, block }
    this.#position++
    for (let depth = 1; ;) {
      const token = this.#token
      if (!token) throwParseError(this.#last, 'Unexpected EOF')
      if (token.text === 'import' && token.isFirst) {
        this.#import()
        continue
      }
      if (token.text === '{') depth++
      if (token.text === '}' && --depth === 0) break
      block.push(this.#statement())
    }
    this.#position++
    return { ...statement, block }
  }

  /** Parses one Corefile directive or option, up to the end of the line or the next brace. */
  #statement(): CorefileLine {
    const values: string[] = []
    do {
      values.push(this.#expandVariables((this.#token as CorefileToken).text))
      this.#position++
    } while (this.#token && !this.#token.isFirst && !/^[{}]$/.test(this.#token.text))
    const [name = '', ...args] = values
    return { name, args, last: this.#last }
  }

  /** Replaces a Corefile `import` line with the tokens of the snippet or file that it names. */
  #import(): void {
    const start = this.#position
    const { name, args, last } = this.#statement()
    const [target, ...extraArgs] = args
    if (target === undefined) throwArgumentError({ ...last, text: name })
    if (extraArgs.length > 0)
      throwParseError(last, 'Import takes only one argument (glob pattern or file)')
    if (++this.#imports > importsMax)
      throwParseError(last, `maximum snippet import depth (${importsMax}) exceeded`)
    const found = this.#snippets.get(target) ?? this.#readImport(target, last)
    this.#tokens.splice(start, this.#position - start, ...found)
    this.#position = start
  }

  #readImport(target: string, at: CorefileToken): readonly CorefileToken[] {
    const directory = at.file.slice(0, at.file.lastIndexOf('/'))
    const path = target.startsWith('/') ? target : `${directory}/${target}`
    const text = this.#source.read(path)
    if (text !== undefined) return tokenizeCorefile(text, path)
    return /[*?[\]]/.test(path) ? [] : throwParseError(at, `File to import not found: ${target}`)
  }

  /** Replaces `{$NAME}` and `{%NAME%}` with the values of environment variables. */
  #expandVariables(text: string): string {
    if (!text.includes('{')) return text
    const { variables } = this.#source
    return text.replace(/\{%([^%]+)%\}|\{\$([^}]+)\}/g, (_, one, other) => {
      return variables[(one ?? other) as string] ?? ''
    })
  }
}
