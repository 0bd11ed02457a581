// The Corefile parser. CoreDNS uses the `caddyfile` package of its Caddy fork for this.
import { argumentFault, faultAt, syntaxFault, type Token, tokensOf } from './tokens'

/** One line of a Corefile: a directive, or an option in a directive's block. */
export interface Statement {
  /** The first token of the line. */
  readonly name: string
  readonly args: readonly string[]
  /** The last token of the line, whose position is reported in error messages. */
  readonly last: Token
}

export interface Directive extends Statement {
  readonly block: readonly Statement[]
}

export interface ServerBlock {
  /** The zones and ports that the server block serves, such as `.:53` or `example.org`. */
  readonly keys: readonly string[]
  readonly directives: readonly Directive[]
}

export interface CorefileSource {
  readonly file: string
  readonly text: string
  /** The directives that a server block may contain. Undefined allows any directive. */
  readonly known: ReadonlySet<string> | undefined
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
  readonly #tokens: Token[]
  readonly #snippets = new Map<string, readonly Token[]>()
  #at = 0
  #imports = 0

  constructor(source: CorefileSource) {
    this.#source = source
    this.#tokens = tokensOf(source.text, source.file)
  }

  blocks(): ServerBlock[] {
    const blocks: ServerBlock[] = []
    while (this.#token) {
      const keys = this.#keys()
      const [, snippet] = /^\((.*)\)$/.exec(keys.length === 1 ? (keys[0] as string) : '') ?? []
      if (snippet === undefined) blocks.push({ keys, directives: this.#contents() })
      else if (this.#snippets.has(snippet)) {
        faultAt(this.#last, `redeclaration of previously declared snippet ${snippet}`)
      } else this.#snippets.set(snippet, this.#snippet())
    }
    return blocks
  }

  get #token(): Token | undefined {
    return this.#tokens[this.#at]
  }

  /** The most recently consumed token. */
  get #last(): Token {
    return this.#tokens[Math.min(this.#at, this.#tokens.length) - 1] as Token
  }

  #keys(): string[] {
    const keys: string[] = []
    let isOpen = true
    for (let token = this.#token; token; token = this.#token) {
      if (token.text === 'import' && token.isFirst) {
        this.#import()
        continue
      }
      if (token.text === '{') {
        if (isOpen && keys.length > 0) {
          const why = "Expected another address but had '{' - check for extra comma"
          faultAt(token, why)
        }
        return keys
      }
      if (token.isFirst && !isOpen) return keys
      const text = this.#filled(token.text)
      isOpen = text.endsWith(',')
      if (text !== '') keys.push(text.replace(/,$/, ''))
      this.#at++
      // The list of keys continues on the next line only after a trailing comma.
      if (!isOpen && this.#token?.isFirst) return keys
    }
    if (isOpen) faultAt(this.#last, 'Unexpected EOF')
    return keys
  }

  #snippet(): readonly Token[] {
    const open = this.#token ?? this.#last
    if (open.text !== '{') syntaxFault(open, '{')
    const first = ++this.#at
    for (let depth = 1; ; this.#at++) {
      const token = this.#token
      if (!token) syntaxFault(this.#last, '}')
      if (token.text === '{') depth++
      if (token.text === '}' && --depth === 0) break
    }
    return this.#tokens.slice(first, this.#at++)
  }

  /**
   * Parses the directives of a server block. The braces are optional in a file with a single block.
   */
  #contents(): Directive[] {
    const hasBraces = this.#token?.text === '{'
    if (hasBraces) this.#at++
    const directives: Directive[] = []
    for (let token = this.#token; token; token = this.#token) {
      if (token.text === '}') {
        this.#at++
        return directives
      }
      if (token.text === 'import') this.#import()
      else directives.push(this.#directive(token))
    }
    // Like CoreDNS, accept any final `}` as the end of the server block, even if it closed an inner
    // block.
    if (hasBraces && this.#last.text !== '}') syntaxFault(this.#last, '}')
    return directives
  }

  #directive(first: Token): Directive {
    const name = this.#filled(first.text)
    if (this.#source.known?.has(name) === false) faultAt(first, `Unknown directive '${name}'`)
    const own = this.#statement()
    const block: Statement[] = []
    if (this.#token?.text !== '{' || this.#token.isFirst) return { ...own, block }
    this.#at++
    for (let depth = 1; ; ) {
      const token = this.#token
      if (!token) faultAt(this.#last, 'Unexpected EOF')
      if (token.text === 'import' && token.isFirst) {
        this.#import()
        continue
      }
      if (token.text === '{') depth++
      if (token.text === '}' && --depth === 0) break
      block.push(this.#statement())
    }
    this.#at++
    return { ...own, block }
  }

  /** Consumes the tokens up to the end of the line or the next brace. */
  #statement(): Statement {
    const words: string[] = []
    do {
      words.push(this.#filled((this.#token as Token).text))
      this.#at++
    } while (this.#token && !this.#token.isFirst && !/^[{}]$/.test(this.#token.text))
    const [name = '', ...args] = words
    return { name, args, last: this.#last }
  }

  /** Replaces an `import` line with the tokens of the snippet or file that it names. */
  #import(): void {
    const start = this.#at
    const { name, args, last } = this.#statement()
    const [what, ...more] = args
    if (what === undefined) argumentFault({ ...last, text: name })
    if (more.length > 0) faultAt(last, 'Import takes only one argument (glob pattern or file)')
    if (++this.#imports > importsMax)
      faultAt(last, `maximum snippet import depth (${importsMax}) exceeded`)
    const found = this.#snippets.get(what) ?? this.#imported(what, last)
    this.#tokens.splice(start, this.#at - start, ...found)
    this.#at = start
  }

  #imported(what: string, at: Token): readonly Token[] {
    const folder = at.file.slice(0, at.file.lastIndexOf('/'))
    const path = what.startsWith('/') ? what : `${folder}/${what}`
    const text = this.#source.read(path)
    if (text !== undefined) return tokensOf(text, path)
    return /[*?[\]]/.test(path) ? [] : faultAt(at, `File to import not found: ${what}`)
  }

  /** Replaces `{$NAME}` and `{%NAME%}` with the values of environment variables. */
  #filled(text: string): string {
    if (!text.includes('{')) return text
    const { variables } = this.#source
    return text.replace(/\{%([^%]+)%\}|\{\$([^}]+)\}/g, (_, one, other) => {
      return variables[(one ?? other) as string] ?? ''
    })
  }
}
