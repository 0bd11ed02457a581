// The `md5sum` and `sha*sum` commands of GNU coreutils and busybox.
import { md5, sha1 } from '@noble/hashes/legacy.js'
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { type Task, wait } from '../../../../sim/task'
import { type Bytes, textOf, toByteArray } from '../../../../std/bytes'
import { isEndless, spinForever } from '../../cpu/spin'
import type { Options } from '../../getopt'
import type { Process, Program } from '../../process'
import type { Input } from '../../streams'
import { type ProgramFlags, parseProgramFlags } from './flags'
import { LineReader, openInput } from './inputs'

const flags: ProgramFlags = {
  short: 'csw',
  gnu: {
    short: 'btz',
    long: {
      binary: 'b',
      text: 't',
      check: 'c',
      tag: '',
      warn: 'w',
      zero: 'z',
      quiet: '',
      status: 's',
      strict: '',
      'ignore-missing': '',
    },
  },
  ignored: 'z strict ignore-missing',
  redundant: 't',
  usage: '[-c[sw]] [FILE]...',
}

const digests = {
  MD5: md5,
  SHA1: sha1,
  SHA224: sha224,
  SHA256: sha256,
  SHA384: sha384,
  SHA512: sha512,
}
type Algorithm = keyof typeof digests

const cannotOpen = { busybox: "can't open '%'" }

function checksumProgram(kind: Algorithm): Program {
  return function* sum(process) {
    const options = yield* parseProgramFlags(process, flags)
    if (typeof options === 'number') return options
    const names = options.operands.length > 0 ? options.operands : ['-']
    let code = 0
    for (const name of names) {
      const input = yield* openInput(process, name, options.has('c') ? {} : cannotOpen)
      if (!input) code = 1
      else if (options.has('c')) {
        code = Math.max(
          code,
          yield* verifyChecksums(process, new LineReader(process, input), { kind, name, options }),
        )
      } else {
        const sum = yield* computeChecksum(process, kind, input)
        const line = `${sum} ${options.has('b') ? '*' : ' '}${name}`
        yield* process.print(`${options.has('tag') ? `${kind} (${name}) = ${sum}` : line}\n`)
      }
    }
    return code
  }
}

export const md5sum = checksumProgram('MD5')
export const sha1sum = checksumProgram('SHA1')
export const sha224sum = checksumProgram('SHA224')
export const sha256sum = checksumProgram('SHA256')
export const sha384sum = checksumProgram('SHA384')
export const sha512sum = checksumProgram('SHA512')

function* computeChecksum(process: Process, kind: Algorithm, input: Input): Task<string> {
  if (isEndless(input)) yield* spinForever(process)
  const digest = digests[kind].create()
  for (let chunk = yield* input.read(); chunk !== ''; chunk = yield* input.read()) {
    digest.update(toByteArray(chunk))
    const pause = process.busy(1 + (chunk.length >> 4))
    if (pause) yield* wait(pause)
  }
  return bytesToHex(digest.digest())
}

interface CheckContext {
  readonly kind: Algorithm
  readonly name: string
  readonly options: Options
}

/**
 * Implements `-c`: recomputes the checksums in a list, reports mismatches and returns the exit
 * code.
 */
function* verifyChecksums(
  process: Process,
  lines: LineReader,
  { kind, name, options }: CheckContext,
): Task<number> {
  const isGnu = process.style === 'gnu'
  const isSilent = options.has('s')
  const counts = { all: 0, bad: 0, unread: 0, wrong: 0 }
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    counts.all++
    const listed = parseChecksumLine(line, kind)
    if (!listed) {
      counts.bad++
      const message = `${name}: ${counts.all}: improperly formatted ${kind} checksum line`
      if (options.has('w')) yield* process.reportError(isGnu ? message : 'invalid format')
      continue
    }
    const input = yield* openInput(process, listed.name, cannotOpen)
    const isSame =
      input !== undefined && (yield* computeChecksum(process, kind, input)) === listed.sum
    if (!input) counts.unread++
    else if (!isSame) counts.wrong++
    const verdict = isSame ? 'OK' : input || !isGnu ? 'FAILED' : 'FAILED open or read'
    const shouldPrint = !isSilent && !(isSame && options.has('quiet'))
    if (shouldPrint) yield* process.print(`${listed.name}: ${verdict}\n`)
  }
  const { all, bad, unread, wrong } = counts
  if (all === bad && (isGnu || all === 0)) {
    const displayName = name === '-' ? "'standard input'" : name
    const gnu = `${displayName}: no properly formatted checksum lines found`
    yield* process.reportError(isGnu ? gnu : `${name}: no checksum lines found`)
    return 1
  }
  const failed = bad + unread + wrong
  if (!isSilent && isGnu) {
    const warn = function* (count: number, singular: string, plural: string): Task<void> {
      if (count > 0)
        yield* process.reportError(`WARNING: ${count} ${count === 1 ? singular : plural}`)
    }
    yield* warn(bad, 'line is improperly formatted', 'lines are improperly formatted')
    yield* warn(unread, 'listed file could not be read', 'listed files could not be read')
    yield* warn(wrong, 'computed checksum did NOT match', 'computed checksums did NOT match')
  } else if (!isSilent && failed > 0) {
    yield* process.reportError(`WARNING: ${failed} of ${all} computed checksums did NOT match`)
  }
  return unread + wrong > 0 || (failed > 0 && !isGnu) ? 1 : 0
}

/**
 * Parses a line of a checksum list, in the default or the `--tag` format. Undefined if it is
 * malformed.
 */
function parseChecksumLine(
  line: Bytes,
  kind: Algorithm,
): { sum: string; name: string } | undefined {
  const digits = digests[kind].outputLen * 2
  const [, sum = '', name = ''] = /^([\da-fA-F]+) [ *](.+)$/.exec(line) ?? []
  if (sum.length === digits) return { sum: sum.toLowerCase(), name: textOf(name) }
  const [, algorithm, taggedName = '', taggedSum = ''] =
    /^(\w+) \((.+)\) = ([\da-f]+)$/.exec(line) ?? []
  return algorithm === kind ? { sum: taggedSum, name: textOf(taggedName) } : undefined
}
