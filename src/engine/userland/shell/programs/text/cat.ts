// The `cat` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { printExtents } from '../../copy-extents'
import { isNull, spinForever } from '../../cpu/spin'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { ConcatenatedInput, LineReader, openQuietly } from './inputs'

const rules = {
  short: 'nbvteAu',
  gnu: {
    short: 'sET',
    long: {
      number: 'n',
      'number-nonblank': 'b',
      'show-nonprinting': 'v',
      'show-all': 'A',
      'show-ends': 'E',
      'show-tabs': 'T',
      'squeeze-blank': 's',
    },
  },
  usage: '[-nbvteA] [FILE]...',
}

export function* cat(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const sources = new ConcatenatedInput(process, options.operands, { busybox: "can't open '%'" })
  const has = (names: string) => [...names].some((name) => options.has(name))
  if (options.entries.every(({ name }) => name === 'u')) {
    if (yield* printLargeFile(process, options.operands)) return 0
    for (let chunk = yield* sources.read(); chunk !== ''; chunk = yield* sources.read()) {
      yield* process.write(chunk)
      if (sources.isEndless) yield* skipEndlessCopy(process)
    }
    return sources.hasFailed ? 1 : 0
  }
  const lines = new LineReader(process, sources)
  let number = 0
  let wasEmpty = false
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    const isEmpty = line === ''
    if (isEmpty && wasEmpty && options.has('s')) continue
    wasEmpty = isEmpty
    let text = has('vteA') ? showNonPrinting(line) : line
    if (has('tTA')) text = text.replaceAll('\t', '^I')
    if (options.has('b') ? !isEmpty : options.has('n')) {
      text = `${String(++number).padStart(6)}\t${text}`
    }
    const end = has('eEA') ? '$\n' : '\n'
    yield* process.write(text + (lines.isTerminated ? end : ''))
  }
  return sources.hasFailed ? 1 : 0
}

/** Copies the only operand to a file by extents. Returns false if that isn't possible. */
function* printLargeFile(process: Process, [name, ...others]: readonly string[]): Task<boolean> {
  if (name === undefined || others.length > 0 || !process.output.file) return false
  const input = openQuietly(process, name)
  return typeof input !== 'string' && (yield* printExtents(process, input.file))
}

/** The CPU steps between two chunks of endless input that only go to a container's log. */
const logChunkSteps = 1_000_000

/** Keeps the CPU busy instead of copying bytes that no process reads. */
function* skipEndlessCopy(process: Process): Task<void> {
  if (isNull(process.output)) yield* spinForever(process)
  const pause = process.output.isLog ? process.busy(logChunkSteps) : undefined
  if (pause) yield* wait(pause)
}

/**
 * Replaces non-printing bytes with `^X` and `M-x` notation, like `cat -v`. Tabs are left as they
 * are.
 */
function showNonPrinting(line: Bytes): Bytes {
  return line.replace(/[^\t\x20-\x7e]/g, (byte) => {
    const code = byte.charCodeAt(0)
    const low = code & 127
    const control = low < 32 ? `^${String.fromCharCode(low + 64)}` : low === 127 ? '^?' : undefined
    return (code > 127 ? 'M-' : '') + (control ?? String.fromCharCode(low))
  })
}
