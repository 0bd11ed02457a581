import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { textOf } from '../../../../std/bytes'
import { BadExpression, Expression } from '../../../../std/regex/expression'
import type { Process } from '../../process'
import { type ProgramFlags, parseProgramFlags } from './flags'
import { ConcatenatedInput, cannotOpen, LineReader } from './inputs'
import { withMemoryTracker } from './memory'
import { type Keyboard, keyboardOf } from './terminal-streams'

const lessFlags: ProgramFlags = {
  short: 'EFIMmNSRXh~',
  gnu: { short: 'efgiJKnqQrsuwx:p:P:' },
  ignored: 'E I M m S h ~ e g i J s u w x p P',
  redundant: 'R r X f K n q Q',
  usage: '[-EFIMmNSRh~] [FILE]...',
}

/** The `less` pager. If its output is not a terminal, it copies its input like `cat`. */
export const less = withMemoryTracker(function* less(process, memory) {
  const options = yield* parseProgramFlags(process, lessFlags)
  if (typeof options === 'number') return options
  const sources = new ConcatenatedInput(process, options.operands, cannotOpen)
  const keyboard = keyboardOf(process)
  if (!keyboard) return yield* copy(process, sources)
  const reader = new LineReader(process, sources)
  const lines: Bytes[] = []
  for (let line = yield* reader.next(); line !== undefined; line = yield* reader.next()) {
    const number = options.has('N') ? `${String(lines.length + 1).padStart(7)} ` : ''
    lines.push(number + line)
    yield* memory.charge(line.length)
  }
  if (sources.hasFailed && lines.length === 0) return 1
  const isShort = lines.length < keyboard.terminal.rows
  if (options.has('F') && isShort) {
    yield* process.write(lines.map((line) => `${line}\n`).join(''))
    return 0
  }
  const [name = ''] = options.operands
  yield* new Pager(process, keyboard, lines).run(name === '-' ? '' : name)
  return 0
})

/** The `more` pager. It waits for a key after each screen, and exits at the end of the input. */
export function* more(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, {
    short: 'dflpcsu',
    ignored: 'd f l p c s u',
    usage: '[FILE]...',
  })
  if (typeof options === 'number') return options
  const sources = new ConcatenatedInput(process, options.operands, cannotOpen)
  const keyboard = keyboardOf(process)
  if (!keyboard) return yield* copy(process, sources)
  const { terminal } = keyboard
  const lines = new LineReader(process, sources)
  let rowsLeft = terminal.rows - 1
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    if (rowsLeft === 0) {
      yield* process.print('--More--')
      const key = yield* readKey(keyboard)
      yield* process.print('\r\x1b[K')
      if (isQuitKey(key)) return 0
      rowsLeft = key === '\r' || key === '\n' ? 1 : terminal.rows - 1
    }
    yield* process.write(`${line}\n`)
    rowsLeft--
  }
  return sources.hasFailed ? 1 : 0
}

function* copy(process: Process, sources: ConcatenatedInput): Task<number> {
  for (let chunk = yield* sources.read(); chunk !== ''; chunk = yield* sources.read()) {
    yield* process.write(chunk)
  }
  return sources.hasFailed ? 1 : 0
}

/**
 * Reads one key press in raw mode: a single character, or an escape sequence such as an arrow
 * key's.
 */
function* readKey({ terminal, keys }: Keyboard): Task<Bytes> {
  const wasRaw = terminal.isRaw
  terminal.isRaw = true
  try {
    return yield* keys.read(keyMax)
  } finally {
    terminal.isRaw = wasRaw
  }
}

const keyMax = 8

/** Whether a key quits the pager: `q`, Ctrl+C, or the end of the keyboard input. */
const isQuitKey = (key: Bytes) => ['q', 'Q', '\x03', ''].includes(key)

/**
 * The unit and direction by which each key scrolls in `less`. `all` scrolls to the start or the
 * end.
 */
const scrollKeys: {
  readonly [key: string]: readonly [by: 'line' | 'page' | 'half' | 'all', number]
} = {
  ' ': ['page', 1],
  f: ['page', 1],
  '\x06': ['page', 1],
  '\x1b[6~': ['page', 1],
  b: ['page', -1],
  '\x02': ['page', -1],
  '\x1b[5~': ['page', -1],
  d: ['half', 1],
  u: ['half', -1],
  j: ['line', 1],
  e: ['line', 1],
  '\r': ['line', 1],
  '\n': ['line', 1],
  '\x1b[B': ['line', 1],
  k: ['line', -1],
  y: ['line', -1],
  '\x1b[A': ['line', -1],
  g: ['all', -1],
  '<': ['all', -1],
  '\x1b[H': ['all', -1],
  G: ['all', 1],
  '>': ['all', 1],
  '\x1b[F': ['all', 1],
}

/** The interactive view of `less`: draws a page and handles scrolling and search keys. */
class Pager {
  readonly #process: Process
  readonly #keyboard: Keyboard
  readonly #lines: readonly Bytes[]
  #top = 0
  #searchPattern: Expression | undefined

  constructor(process: Process, keyboard: Keyboard, lines: readonly Bytes[]) {
    this.#process = process
    this.#keyboard = keyboard
    this.#lines = lines
  }

  get #height(): number {
    return Math.max(1, this.#keyboard.terminal.rows - 1)
  }

  get #topMax(): number {
    return Math.max(0, this.#lines.length - this.#height)
  }

  *run(name: string): Task<void> {
    let prompt = name
    for (;;) {
      yield* this.#draw(prompt)
      const key = yield* readKey(this.#keyboard)
      prompt = ''
      if (isQuitKey(key)) break
      if (key === '/' || key === '?') prompt = yield* this.#promptSearch(key)
      else if (key === 'n' || key === 'N') prompt = this.#find(key === 'n' ? 1 : -1)
      else this.#scroll(key)
    }
    yield* this.#process.print('\r\x1b[K')
  }

  *#draw(prompt: string): Task<void> {
    const page = this.#lines.slice(this.#top, this.#top + this.#height)
    const empty = '~\n'.repeat(this.#height - page.length)
    const defaultPrompt = this.#top >= this.#topMax ? '(END)' : ':'
    yield* this.#process.print('\x1b[H\x1b[J')
    yield* this.#process.write(page.map((line) => `${line}\n`).join(''))
    yield* this.#process.print(
      `${empty}${prompt === '' ? defaultPrompt : `\x1b[7m${prompt}\x1b[m`}`,
    )
  }

  #scroll(key: string): void {
    const [by, direction] = (Object.hasOwn(scrollKeys, key) && scrollKeys[key]) || ['line', 0]
    const steps = {
      line: 1,
      page: this.#height,
      half: Math.ceil(this.#height / 2),
      all: this.#lines.length,
    }
    this.#top = Math.min(this.#topMax, Math.max(0, this.#top + direction * steps[by]))
  }

  /**
   * Reads a search pattern from the keyboard and searches for it. Returns the prompt that the pager
   * shows next.
   */
  *#promptSearch(searchKey: string): Task<string> {
    let source = ''
    yield* this.#process.print(`\r\x1b[K${searchKey}`)
    for (;;) {
      const key = textOf(yield* readKey(this.#keyboard))
      if (key === '' || key === '\x1b') return ''
      if (/[\r\n]/.test(key)) break
      source = key === '\x7f' || key === '\b' ? source.slice(0, -1) : source + key
      yield* this.#process.print(`\r\x1b[K${searchKey}${source}`)
    }
    try {
      if (source !== '') this.#searchPattern = new Expression(source, { kind: 'extended' })
    } catch (error) {
      if (!(error instanceof BadExpression)) throw error
      return 'Invalid pattern'
    }
    return this.#find(searchKey === '/' ? 1 : -1)
  }

  #find(direction: 1 | -1): string {
    const pattern = this.#searchPattern
    if (!pattern) return 'No previous regular expression'
    for (
      let index = this.#top + direction;
      index >= 0 && index < this.#lines.length;
      index += direction
    ) {
      if (!pattern.test(this.#lines[index] as Bytes)) continue
      this.#top = index
      return ''
    }
    return 'Pattern not found'
  }
}
