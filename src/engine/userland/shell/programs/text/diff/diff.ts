// The `diff` command of GNU diffutils and busybox.

import { type Task, wait } from '../../../../../sim/task'
import { type Bytes, bytesOf } from '../../../../../std/bytes'
import { changesBetween, formatUnifiedDiff } from '../../../../../std/diff'
import { errorText } from '../../../../files/errno'
import type { FileNode } from '../../../../files/node'
import { formatDate } from '../../../dates'
import type { Options } from '../../../getopt'
import { reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { type ProgramFlags, parseProgramFlags } from '../flags'
import { openQuietly } from '../inputs'
import { parseSizeOption, reportInvalidNumber } from '../numbers'
import { formatNormalDiff, formatSideBySideDiff } from './formats'

const flags: ProgramFlags = {
  short: 'abBdiL:NqrsS:tTU:wu',
  long: {
    unified: '::',
    brief: 'q',
    recursive: 'r',
    label: 'L',
    'new-file': 'N',
    'report-identical-files': 's',
    'ignore-case': 'i',
    'ignore-all-space': 'w',
    'ignore-space-change': 'b',
    'ignore-blank-lines': 'B',
    text: 'a',
  },
  gnu: { short: 'yW:', long: { color: '::', 'side-by-side': 'y', width: 'W' } },
  ignored: 'S t T color',
  redundant: 'd',
  usage: '[-abBdiNqrTstw] [-L LABEL] [-S FILE] [-U LINES] FILE1 FILE2',
  usageExitCodes: { gnu: 2 },
}

export function* diff(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, flags)
  if (typeof options === 'number') return options
  const [first, second, extra] = options.operands
  if (first === undefined || second === undefined || extra !== undefined) {
    if (process.style === 'gnu') {
      const missing = `missing operand after '${first ?? 'diff'}'`
      yield* process.reportError(extra === undefined ? missing : `extra operand '${extra}'`)
      yield* process.reportError("Try 'diff --help' for more information.")
      return 2
    }
    return yield* reportUsageError(process, flags)
  }
  const text = options.value('U') ?? options.value('unified')
  if (text !== undefined && parseSizeOption(text) === undefined) {
    return (yield* reportInvalidNumber(process, text, 'context length')) + 1
  }
  const comparison = new Comparison(process, options, text === undefined ? 3 : Number(text))
  return yield* comparison.compare(first, second)
}

/**
 * Compares two files or directories and prints the differences. Its methods return diff's exit
 * code: 0 if identical, 1 if different, 2 on error.
 */
class Comparison {
  readonly #process: Process
  readonly #options: Options
  readonly #contextLines: number

  constructor(process: Process, options: Options, contextLines: number) {
    this.#process = process
    this.#options = options
    this.#contextLines = contextLines
  }

  *compare(first: string, second: string): Task<number> {
    const names = [first, second]
    const nodes: (FileNode | undefined)[] = []
    let hasFailed = false
    for (const name of names) {
      const found = name === '-' ? undefined : this.#process.files.stat(name)
      nodes.push(found?.ok ? found.value : undefined)
      if (!found || found.ok || this.#options.has('N')) continue
      yield* this.#reportMissing(name, errorText(found.error))
      hasFailed = true
    }
    if (hasFailed) return 2
    // busybox does not read a file that is compared with itself.
    if (first === second && this.#process.style === 'busybox') return 0
    const areDirectories = nodes.map((node) => node?.type === 'folder')
    if (areDirectories[0] && areDirectories[1])
      return yield* this.#compareDirectories(first, second)
    // A file and a directory: compare the file with the one of the same name in the directory.
    const base = (name: string) => name.split('/').at(-1)
    const [left, right] = [
      areDirectories[0] ? `${first}/${base(second)}` : first,
      areDirectories[1] ? `${second}/${base(first)}` : second,
    ]
    return areDirectories[0] || areDirectories[1]
      ? yield* this.compare(left, right)
      : yield* this.#compareFiles(left, right, false)
  }

  *#reportMissing(name: string, reason: string): Task<void> {
    const isGnu = this.#process.style === 'gnu'
    yield* this.#process.reportError(
      isGnu ? `${name}: ${reason}` : `can't stat '${name}': ${reason}`,
    )
  }

  *#compareDirectories(first: string, second: string): Task<number> {
    const { files } = this.#process
    const [left, right] = [first, second].map((name) => {
      const listed = files.list(name)
      return new Set(listed.ok ? listed.value : [])
    }) as [Set<string>, Set<string>]
    let code = 0
    for (const name of [...new Set([...left, ...right])].sort()) {
      const isInBoth = left.has(name) && right.has(name)
      if (!isInBoth && !this.#options.has('N')) {
        yield* this.#process.print(`Only in ${left.has(name) ? first : second}: ${name}\n`)
        code = Math.max(code, 1)
        continue
      }
      const paths = [`${first}/${name}`, `${second}/${name}`] as const
      const areDirectories = paths.map((path) => {
        const found = files.stat(path)
        return found.ok && found.value.type === 'folder'
      })
      let entryCode = 0
      if (areDirectories[0] && areDirectories[1]) {
        if (this.#options.has('r')) entryCode = yield* this.#compareDirectories(...paths)
        else yield* this.#process.print(`Common subdirectories: ${paths.join(' and ')}\n`)
      } else entryCode = yield* this.#compareFiles(...paths, true)
      code = Math.max(code, entryCode)
    }
    return code
  }

  *#compareFiles(first: string, second: string, isInDirectory: boolean): Task<number> {
    const process = this.#process
    const options = this.#options
    const contents: Bytes[] = []
    for (const name of [first, second]) {
      const input = openQuietly(process, name)
      if (typeof input !== 'string') contents.push(yield* readAll(input))
      else if (options.has('N') && input === 'ENOENT') contents.push('')
      else {
        yield* process.reportError(`${name}: ${errorText(input)}`)
        return 2
      }
    }
    const [a, b] = contents.map((text): Bytes[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? []) as [
      Bytes[],
      Bytes[],
    ]
    const pause = process.busy(a.length + b.length)
    if (pause) yield* wait(pause)
    const changes = changesBetween(a.map(this.#key), b.map(this.#key)).filter(
      ({ first, second }) => {
        const lines = [...a.slice(...first), ...b.slice(...second)]
        return !options.has('B') || lines.some((line) => line.trim() !== '')
      },
    )
    if (changes.length === 0) {
      const reportsIdentical = options.has('s')
      if (reportsIdentical) yield* process.print(`Files ${first} and ${second} are identical\n`)
      return 0
    }
    const isBinary = contents.some((text) => text.slice(0, binaryCheckBytes).includes('\0'))
    if (options.has('q') || (isBinary && !options.has('a'))) {
      const kind = options.has('q') ? 'Files' : 'Binary files'
      yield* process.print(`${kind} ${first} and ${second} differ\n`)
      return 1
    }
    const isGnu = process.style === 'gnu'
    if (isInDirectory && isGnu) {
      const flagArgs = process.args.slice(1).filter((word) => !options.operands.includes(word))
      yield* process.print(`${['diff', ...flagArgs, first, second].join(' ')}\n`)
    }
    const isUnified = !isGnu || options.has('u') || options.has('U') || options.has('unified')
    if (options.has('y')) {
      yield* process.write(formatSideBySideDiff(a, b, changes, Number(options.value('W') ?? 130)))
    } else if (isUnified) {
      yield* process.write(
        this.#unifiedHeader(first, second) + formatUnifiedDiff(a, b, changes, this.#contextLines),
      )
    } else yield* process.write(formatNormalDiff(a, b, changes))
    return 1
  }

  #unifiedHeader(first: string, second: string): Bytes {
    const labels = this.#options.values('L')
    const describeFile = (name: string, label: string | undefined) => {
      if (label !== undefined || this.#process.style !== 'gnu') return label ?? name
      const found = this.#process.files.stat(name)
      const now = this.#process.computer.now()
      const time = name === '-' ? now : found.ok ? found.value.modified : 0
      return `${name}\t${formatDate(time, '%Y-%m-%d %H:%M:%S.%N %z')}`
    }
    return bytesOf(
      `--- ${describeFile(first, labels[0])}\n+++ ${describeFile(second, labels[1])}\n`,
    )
  }

  /**
   * Returns a line's comparison key: the line without the differences that `-i`, `-w` and `-b`
   * ignore.
   */
  readonly #key = (line: Bytes): Bytes => {
    const options = this.#options
    let key = options.has('i') ? line.toLowerCase() : line
    if (options.has('w')) key = key.replace(/\s+/g, '')
    else if (options.has('b')) key = key.replace(/[ \t]+/g, ' ').replace(/\s+$/, '')
    return key
  }
}

/** A file is binary if it has a NUL within this many bytes from its start. */
const binaryCheckBytes = 32_768
