// The `gzip`, `gunzip` and `zcat` commands of GNU gzip and busybox.
import { Gunzip, Gzip } from 'fflate'
import { type Task, wait } from '../../../../sim/task'
import { type Bytes, bytesOf, fromByteArray, toByteArray } from '../../../../std/bytes'
import { errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { type ProgramFlags, parseProgramFlags } from './flags'
import { openQuietly } from './inputs'

const flags: ProgramFlags = {
  short: 'cfkdtqv123456789n',
  long: { stdout: 'c', 'to-stdout': 'c', force: 'f', test: 't', best: '9', fast: '1' },
  gnu: {
    short: 'N',
    long: { decompress: 'd', uncompress: 'd', keep: 'k', quiet: 'q', verbose: 'v', 'no-name': 'n' },
  },
  ignored: 'v',
  redundant: 'q n N',
  usage: '[-cfkdt] [FILE]...',
}
const suffix = '.gz'

export const gzip = (process: Process) => runGzip(process, '')
export const gunzip = (process: Process) => runGzip(process, 'd')
export const zcat = (process: Process) => runGzip(process, 'dc')

function* runGzip(process: Process, impliedFlags: string): Task<number> {
  const options = yield* parseProgramFlags(process, flags)
  if (typeof options === 'number') return options
  const has = (name: string) => impliedFlags.includes(name) || options.has(name)
  const isDecompressing = has('d') || has('t')
  const names = options.operands.length > 0 ? options.operands : ['-']
  let code = 0
  for (const name of names) {
    const isStream = name === '-' || has('c') || has('t')
    const fileCode = isStream
      ? yield* toOutput(process, name, {
          isDecompressing,
          isTestOnly: has('t'),
          isZcat: impliedFlags === 'dc',
          options,
        })
      : yield* toFile(process, name, { isDecompressing, options })
    code = Math.max(code, fileCode)
  }
  return code
}

/** Prints an error message. GNU's `gunzip` and `zcat` also use the prefix `gzip:`. */
function* reportGzipError(process: Process, text: string): Task<void> {
  if (process.style === 'gnu') yield* process.errors.write(bytesOf(`gzip: ${text}\n`))
  else yield* process.reportError(text)
}

function* openOrReport(process: Process, name: string): Task<Input | undefined> {
  const input = openQuietly(process, name)
  if (typeof input !== 'string') return input
  yield* reportGzipError(process, `${name}: ${errorText(input)}`)
  return undefined
}

interface GzipSettings {
  readonly isDecompressing: boolean
  /** Whether to only check the data's integrity and discard the output (`-t`). */
  readonly isTestOnly?: boolean
  /** Whether the program is `zcat`, for which busybox words one error differently. */
  readonly isZcat?: boolean
  readonly options: Options
}

function* toOutput(process: Process, name: string, settings: GzipSettings): Task<number> {
  const input = yield* openOrReport(process, name)
  if (!input) return 1
  const write = function* (bytes: Bytes): Task<void> {
    if (!settings.isTestOnly) yield* process.write(bytes)
  }
  return yield* transform(process, input, { name: name === '-' ? 'stdin' : name, write, settings })
}

/** Replaces a file with its compressed or decompressed version. Returns the exit code. */
function* toFile(process: Process, name: string, settings: GzipSettings): Task<number> {
  const { files, style } = process
  const { isDecompressing, options } = settings
  const isGnu = style === 'gnu'
  const found = files.stat(name)
  if (found.ok && found.value.type === 'folder') {
    const message = isGnu
      ? `${name} is a directory -- ignored`
      : `can't remove file '${name}': Is a directory`
    yield* reportGzipError(process, message)
    return isGnu ? 2 : 1
  }
  const stem = /^(.+)(?:\.gz|\.tgz|-gz|\.z|\.Z)$/.exec(name)?.[1]
  if (isDecompressing === (stem === undefined) && found.ok) {
    const unknownSuffix = isGnu
      ? `${name}: unknown suffix -- ignored`
      : `${name}: unknown suffix - ignored`
    const alreadyCompressed = `${name} already has ${suffix} suffix -- unchanged`
    if (isDecompressing || isGnu) {
      yield* reportGzipError(process, isDecompressing ? unknownSuffix : alreadyCompressed)
      return isGnu ? (isDecompressing ? 2 : 0) : 1
    }
  }
  const input = yield* openOrReport(process, name)
  if (!input) return 1
  const decompressedName = name.endsWith('.tgz') ? `${stem}.tar` : (stem ?? name)
  const target = isDecompressing ? decompressedName : name + suffix
  if (files.exists(target) && !options.has('f')) {
    const message = isGnu
      ? `${target} already exists;\tnot overwritten`
      : `can't open '${target}': File exists`
    yield* reportGzipError(process, message)
    return isGnu ? 2 : 1
  }
  const opened = files.open(target, 'write', found.ok ? found.value.mode : undefined)
  if (!opened.ok) {
    yield* reportGzipError(process, `${target}: ${errorText(opened.error)}`)
    return 1
  }
  // biome-ignore lint/correctness/useYield: writing to a file never blocks
  const write = function* (bytes: Bytes): Task<void> {
    opened.value.write(bytes)
  }
  const code = yield* transform(process, input, { name, write, settings })
  if (code !== 0) files.remove(target)
  else if (!options.has('k')) files.remove(name)
  return code
}

interface Transfer {
  readonly name: string
  readonly write: (bytes: Bytes) => Task<void>
  readonly settings: GzipSettings
}

/**
 * Compresses or decompresses an input chunk by chunk and writes the result. Returns the exit code.
 */
function* transform(
  process: Process,
  input: Input,
  { name, write, settings }: Transfer,
): Task<number> {
  const { isDecompressing, options } = settings
  const isGnu = process.style === 'gnu'
  const level = Number(options.last(...'123456789') ?? 6)
  let output = ''
  const onData = (data: Uint8Array) => {
    output += fromByteArray(data)
  }
  const stream = isDecompressing
    ? new Gunzip(onData)
    : new Gzip({ level: level as 6, mtime: 0 }, onData)
  let isFirst = true
  for (;;) {
    const chunk = yield* input.read(chunkMax)
    if (isFirst && isDecompressing && !chunk.startsWith('\x1f\x8b')) {
      const empty = isGnu ? 'unexpected end of file' : 'short read'
      const magic = settings.isZcat ? 'no gzip/bzip2/xz magic' : 'invalid magic'
      const wrong = isGnu ? 'not in gzip format' : magic
      const message = chunk === '' ? empty : wrong
      if (isGnu) yield* process.errors.write('\n')
      yield* reportGzipError(process, isGnu ? `${name}: ${message}` : message)
      return 1
    }
    isFirst = false
    try {
      stream.push(toByteArray(chunk), chunk === '')
    } catch {
      // fflate throws on corrupt or truncated data. Report that in gzip's wording.
      if (isGnu) yield* process.errors.write('\n')
      const message =
        chunk === '' ? 'unexpected end of file' : 'invalid compressed data--format violated'
      yield* reportGzipError(process, isGnu ? `${name}: ${message}` : 'corrupted data')
      return 1
    }
    if (output !== '') yield* write(output)
    output = ''
    const pause = process.busy(1 + (chunk.length >> 4))
    if (pause) yield* wait(pause)
    if (chunk === '') return 0
  }
}

const chunkMax = 16_384
