// The `gzip`, `gunzip` and `zcat` commands of GNU gzip and busybox.
import { Gunzip, Gzip } from 'fflate'
import { type Task, wait } from '../../../../sim/task'
import { type Bytes, bytesOf, fromByteArray, toByteArray } from '../../../files/bytes'
import { errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { type Flags, readFlags } from './flags'
import { openQuietly } from './sources'

const flags: Flags = {
  short: 'cfkdtqv123456789n',
  long: { stdout: 'c', 'to-stdout': 'c', force: 'f', test: 't', best: '9', fast: '1' },
  gnu: {
    short: 'N',
    long: { decompress: 'd', uncompress: 'd', keep: 'k', quiet: 'q', verbose: 'v', 'no-name': 'n' },
  },
  usage: '[-cfkdt] [FILE]...',
}
const suffix = '.gz'

export const gzip = (process: Process) => pack(process, '')
export const gunzip = (process: Process) => pack(process, 'd')
export const zcat = (process: Process) => pack(process, 'dc')

function* pack(process: Process, usual: string): Task<number> {
  const options = yield* readFlags(process, flags)
  if (typeof options === 'number') return options
  const has = (name: string) => usual.includes(name) || options.has(name)
  const isUnpacking = has('d') || has('t')
  const names = options.operands.length > 0 ? options.operands : ['-']
  let code = 0
  for (const name of names) {
    const isStream = name === '-' || has('c') || has('t')
    const made = isStream
      ? yield* toOutput(process, name, {
          isUnpacking,
          isSilent: has('t'),
          isShown: usual === 'dc',
          options,
        })
      : yield* toFile(process, name, { isUnpacking, options })
    code = Math.max(code, made)
  }
  return code
}

/** Prints an error message. GNU's `gunzip` and `zcat` also use the prefix `gzip:`. */
function* tell(process: Process, text: string): Task<void> {
  if (process.style === 'gnu') yield* process.errors.write(bytesOf(`gzip: ${text}\n`))
  else yield* process.reportError(text)
}

function* openTold(process: Process, name: string): Task<Input | undefined> {
  const input = openQuietly(process, name)
  if (typeof input !== 'string') return input
  yield* tell(process, `${name}: ${errorText(input)}`)
  return undefined
}

interface Packing {
  readonly isUnpacking: boolean
  /** Whether to only check the data's integrity and discard the output (`-t`). */
  readonly isSilent?: boolean
  /** Whether the program is `zcat`, for which busybox words one error differently. */
  readonly isShown?: boolean
  readonly options: Options
}

function* toOutput(process: Process, name: string, packing: Packing): Task<number> {
  const input = yield* openTold(process, name)
  if (!input) return 1
  const write = function* (bytes: Bytes): Task<void> {
    if (!packing.isSilent) yield* process.write(bytes)
  }
  return yield* through(process, input, { name: name === '-' ? 'stdin' : name, write, packing })
}

/** Replaces a file with its compressed or decompressed version. Returns the exit code. */
function* toFile(process: Process, name: string, packing: Packing): Task<number> {
  const { files, style } = process
  const { isUnpacking, options } = packing
  const isGnu = style === 'gnu'
  const found = files.stat(name)
  if (found.ok && found.value.type === 'folder') {
    const told = isGnu
      ? `${name} is a directory -- ignored`
      : `can't remove file '${name}': Is a directory`
    yield* tell(process, told)
    return isGnu ? 2 : 1
  }
  const bare = /^(.+)(?:\.gz|\.tgz|-gz|\.z|\.Z)$/.exec(name)?.[1]
  if (isUnpacking === (bare === undefined) && found.ok) {
    const plain = isGnu ? `${name}: unknown suffix -- ignored` : `${name}: unknown suffix - ignored`
    const packed = `${name} already has ${suffix} suffix -- unchanged`
    if (isUnpacking || isGnu) {
      yield* tell(process, isUnpacking ? plain : packed)
      return isGnu ? (isUnpacking ? 2 : 0) : 1
    }
  }
  const input = yield* openTold(process, name)
  if (!input) return 1
  const unpacked = name.endsWith('.tgz') ? `${bare}.tar` : (bare ?? name)
  const target = isUnpacking ? unpacked : name + suffix
  if (files.exists(target) && !options.has('f')) {
    const told = isGnu
      ? `${target} already exists;\tnot overwritten`
      : `can't open '${target}': File exists`
    yield* tell(process, told)
    return isGnu ? 2 : 1
  }
  const opened = files.open(target, 'write', found.ok ? found.value.mode : undefined)
  if (!opened.ok) {
    yield* tell(process, `${target}: ${errorText(opened.error)}`)
    return 1
  }
  // biome-ignore lint/correctness/useYield: writing to a file never blocks
  const write = function* (bytes: Bytes): Task<void> {
    opened.value.write(bytes)
  }
  const code = yield* through(process, input, { name, write, packing })
  if (code !== 0) files.remove(target)
  else if (!options.has('k')) files.remove(name)
  return code
}

interface Way {
  readonly name: string
  readonly write: (bytes: Bytes) => Task<void>
  readonly packing: Packing
}

/**
 * Compresses or decompresses an input chunk by chunk and writes the result. Returns the exit code.
 */
function* through(process: Process, input: Input, { name, write, packing }: Way): Task<number> {
  const { isUnpacking, options } = packing
  const isGnu = process.style === 'gnu'
  const level = Number(options.entries.findLast(({ name: given }) => /\d/.test(given))?.name ?? 6)
  let made = ''
  const take = (chunk: Uint8Array) => {
    made += fromByteArray(chunk)
  }
  const stream = isUnpacking ? new Gunzip(take) : new Gzip({ level: level as 6, mtime: 0 }, take)
  let isFirst = true
  for (;;) {
    const part = yield* input.read(partMax)
    if (isFirst && isUnpacking && !part.startsWith('\x1f\x8b')) {
      const empty = isGnu ? 'unexpected end of file' : 'short read'
      const magic = packing.isShown ? 'no gzip/bzip2/xz magic' : 'invalid magic'
      const wrong = isGnu ? 'not in gzip format' : magic
      const told = part === '' ? empty : wrong
      if (isGnu) yield* process.errors.write('\n')
      yield* tell(process, isGnu ? `${name}: ${told}` : told)
      return 1
    }
    isFirst = false
    try {
      stream.push(toByteArray(part), part === '')
    } catch {
      // fflate throws on corrupt or truncated data. Report that in gzip's wording.
      if (isGnu) yield* process.errors.write('\n')
      const told =
        part === '' ? 'unexpected end of file' : 'invalid compressed data--format violated'
      yield* tell(process, isGnu ? `${name}: ${told}` : 'corrupted data')
      return 1
    }
    if (made !== '') yield* write(made)
    made = ''
    const rest = process.busy(1 + (part.length >> 4))
    if (rest) yield* wait(rest)
    if (part === '') return 0
  }
}

const partMax = 16_384
