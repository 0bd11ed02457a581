// The `head` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { readFlags } from './flags'
import { notNumber, sizeOf } from './numbers'
import { Lines, openInput } from './sources'

const rules = {
  short: 'n:c:qvz',
  long: { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v', 'zero-terminated': 'z' },
  usage: '[OPTIONS] [FILE]...',
}

export function* head(process: Process): Task<number> {
  const options = yield* readFlags(process, rules, oldCount(process.args.slice(1)))
  if (typeof options === 'number') return options
  const unit = options.last('n', 'c') ?? 'n'
  const text = options.value(unit) ?? '10'
  const count = sizeOf(text.replace(/^[-+]/, ''))
  if (count === undefined) {
    return yield* notNumber(process, text, `number of ${unit === 'c' ? 'bytes' : 'lines'}`)
  }
  const names = options.operands.length > 0 ? options.operands : ['-']
  const hasTitles = options.has('v') || (names.length > 1 && !options.has('q'))
  const mark = options.has('z') ? '\0' : '\n'
  let code = 0
  let isFirst = true
  for (const name of names) {
    const input = yield* openInput(process, name, { gnu: "cannot open '%' for reading" })
    if (!input) {
      code = 1
      continue
    }
    if (hasTitles) {
      yield* process.print(
        `${isFirst ? '' : '\n'}==> ${name === '-' ? 'standard input' : name} <==\n`,
      )
    }
    isFirst = false
    if (text.startsWith('-')) yield* allButLast(process, input, { count, unit, mark })
    else if (unit === 'c') yield* firstBytes(process, input, count)
    else yield* firstLines(process, new Lines(process, input, mark), { count, mark })
  }
  return code
}

/** Rewrites a leading legacy count, such as `-5`, to `-n5`. */
export function oldCount(args: readonly string[]): readonly string[] {
  const [, count, unit = 'n'] = /^-(\d+)([nc]?)$/.exec(args[0] ?? '') ?? []
  return count ? [`-${unit || 'n'}${count}`, ...args.slice(1)] : args
}

function* firstBytes(process: Process, input: Input, count: number): Task<void> {
  let rest = count
  while (rest > 0) {
    const part = yield* input.read(rest)
    if (part === '') return
    rest -= part.length
    yield* process.write(part)
  }
}

function* firstLines(
  process: Process,
  lines: Lines,
  { count, mark }: { count: number; mark: string },
): Task<void> {
  for (let i = 0; i < count; i++) {
    const line = yield* lines.next()
    if (line === undefined) return
    yield* process.write(line + (lines.isWhole ? mark : ''))
  }
}

/**
 * Prints everything except the last `count` lines or bytes, for a negative count such as `-n -5`.
 */
function* allButLast(
  process: Process,
  input: Input,
  { count, unit, mark }: { count: number; unit: string; mark: string },
): Task<void> {
  if (unit === 'c') {
    let held = ''
    for (let part = yield* input.read(); part !== ''; part = yield* input.read()) {
      held += part
      const sure = Math.max(0, held.length - count)
      yield* process.write(held.slice(0, sure))
      held = held.slice(sure)
    }
    return
  }
  const lines = new Lines(process, input, mark)
  const held: string[] = []
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    held.push(line + (lines.isWhole ? mark : ''))
    if (held.length > count) yield* process.write(held.shift() as string)
  }
}
