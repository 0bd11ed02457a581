// The `head` command of GNU coreutils and busybox.
import type { Task } from '../../../../sim/task'
import { printExtents } from '../../copy-extents'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'n:c:qvz',
  long: { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v', 'zero-terminated': 'z' },
  usage: '[OPTIONS] [FILE]...',
}

export function* head(process: Process): Task<number> {
  const options = yield* parseProgramFlags(
    process,
    rules,
    rewriteLegacyCount(process.args.slice(1)),
  )
  if (typeof options === 'number') return options
  const unit = options.last('n', 'c') ?? 'n'
  const text = options.value(unit) ?? '10'
  const count = parseSizeOption(text.replace(/^[-+]/, ''))
  if (count === undefined) {
    return yield* reportInvalidNumber(
      process,
      text,
      `number of ${unit === 'c' ? 'bytes' : 'lines'}`,
    )
  }
  const names = options.operands.length > 0 ? options.operands : ['-']
  const hasHeaders = options.has('v') || (names.length > 1 && !options.has('q'))
  const delimiter = options.has('z') ? '\0' : '\n'
  let code = 0
  let isFirst = true
  for (const name of names) {
    const input = yield* openInput(process, name, { gnu: "cannot open '%' for reading" })
    if (!input) {
      code = 1
      continue
    }
    if (hasHeaders) {
      yield* process.print(
        `${isFirst ? '' : '\n'}==> ${name === '-' ? 'standard input' : name} <==\n`,
      )
    }
    isFirst = false
    if (text.startsWith('-'))
      yield* printAllButLast(process, input, { count, unit, mark: delimiter })
    else if (unit === 'c') yield* printFirstBytes(process, input, count)
    else
      yield* printFirstLines(process, new LineReader(process, input, delimiter), {
        count,
        mark: delimiter,
      })
  }
  return code
}

/** Rewrites a leading legacy count, such as `-5`, to `-n5`. */
export function rewriteLegacyCount(args: readonly string[]): readonly string[] {
  const [, count, unit = 'n'] = /^-(\d+)([nc]?)$/.exec(args[0] ?? '') ?? []
  return count ? [`-${unit || 'n'}${count}`, ...args.slice(1)] : args
}

function* printFirstBytes(process: Process, input: Input, count: number): Task<void> {
  if (yield* printExtents(process, input.file, count)) return
  let remaining = count
  while (remaining > 0) {
    const chunk = yield* input.read(remaining)
    if (chunk === '') return
    remaining -= chunk.length
    yield* process.write(chunk)
  }
}

function* printFirstLines(
  process: Process,
  lines: LineReader,
  { count, mark: delimiter }: { count: number; mark: string },
): Task<void> {
  for (let i = 0; i < count; i++) {
    const line = yield* lines.next()
    if (line === undefined) return
    yield* process.write(line + (lines.isTerminated ? delimiter : ''))
  }
}

/**
 * Prints everything except the last `count` lines or bytes, for a negative count such as `-n -5`.
 */
function* printAllButLast(
  process: Process,
  input: Input,
  { count, unit, mark: delimiter }: { count: number; unit: string; mark: string },
): Task<void> {
  if (unit === 'c') {
    let pending = ''
    for (let chunk = yield* input.read(); chunk !== ''; chunk = yield* input.read()) {
      pending += chunk
      const printableLength = Math.max(0, pending.length - count)
      yield* process.write(pending.slice(0, printableLength))
      pending = pending.slice(printableLength)
    }
    return
  }
  const lines = new LineReader(process, input, delimiter)
  const pending: string[] = []
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    pending.push(line + (lines.isTerminated ? delimiter : ''))
    if (pending.length > count) yield* process.write(pending.shift() as string)
  }
}
