export class YamlError extends Error {}

/** A position in YAML text whose line breaks are LF. Lines and columns count from 0. */
export class YamlCursor {
  offset = 0
  line = 0
  column = 0
  readonly #text: string

  constructor(text: string) {
    this.#text = text
  }

  /** Empty at the end of the text. */
  get character(): string {
    return this.#text.charAt(this.offset)
  }

  /** Whether a sticky pattern matches here. */
  isAt(pattern: RegExp): boolean {
    pattern.lastIndex = this.offset
    return pattern.test(this.#text)
  }

  /** Moves past what a sticky pattern matches here, and returns it. Empty if it doesn't match. */
  take(pattern: RegExp): string {
    if (!this.isAt(pattern)) return ''
    const taken = this.#text.slice(this.offset, pattern.lastIndex)
    const lastBreak = taken.lastIndexOf('\n')
    this.offset += taken.length
    this.column = lastBreak < 0 ? this.column + taken.length : taken.length - lastBreak - 1
    if (lastBreak >= 0) this.line += taken.split('\n').length - 1
    return taken
  }

  /** Throws an error of go-yaml's scanner, which names the line unless it is the first. */
  fail(problem: string): never {
    throw new YamlError(this.line > 0 ? `line ${this.line + 1}: ${problem}` : problem)
  }
}
