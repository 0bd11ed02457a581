// `dd`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { type Errno, errorText } from '../../../files/errno'
import type { OpenFile } from '../../../files/open-file'
import { copyExtents } from '../../copy-extents'
import { isEndless, isNull, spinForever } from '../../cpu/spin'
import { type OptionRules, reportUnsimulated, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { fileStream, type Input, type Output } from '../../streams'
import { parseSize } from './parse-size'

const rules: OptionRules = {
  short: '',
  usage: '[if=FILE] [of=FILE] [ibs=N obs=N/bs=N] [count=N] [skip=N] [seek=N]',
}
const operandNames = new Set([
  'if',
  'of',
  'bs',
  'ibs',
  'obs',
  'cbs',
  'count',
  'skip',
  'seek',
  'conv',
  'status',
  'iflag',
  'oflag',
])
/** A larger block is written in parts of this size, so that it is never one string. */
const writeMax = 2 ** 24
const pipeBytes = 2 ** 16
const numericOperands = ['bs', 'ibs', 'obs', 'count', 'skip', 'seek']

export function* dd(process: Process): Task<number> {
  const { files, style, computer } = process
  const isGnu = style === 'gnu'
  const operands = new Map<string, string>()
  for (const arg of process.args.slice(1)) {
    const [, name = '', value = ''] = /^([a-z]+)=(.*)$/s.exec(arg) ?? []
    if (!operandNames.has(name))
      return yield* reportUsageError(process, rules, `unrecognized operand '${arg}'`)
    operands.set(name, value)
  }
  yield* reportUnsimulated(process, unsimulatedOperands(operands))
  const numbers = new Map<string, number>()
  for (const name of numericOperands) {
    const text = operands.get(name)
    if (text === undefined) continue
    const value = parseSize(text)
    if (value === undefined) {
      yield* process.reportError(`invalid number${isGnu ? ':' : ''} '${text}'`)
      return 1
    }
    numbers.set(name, value)
  }
  const cannotOpen = isGnu ? 'failed to open' : "can't open"
  const busy = (bytes: number) => process.busy(bytes >> 9)
  const block = numbers.get('bs') ?? numbers.get('ibs') ?? 512
  let input: Input = process.input
  const from = operands.get('if')
  if (from !== undefined) {
    const opened = files.open(from, 'read')
    if (!opened.ok) {
      yield* process.reportError(`${cannotOpen} '${from}': ${errorText(opened.error)}`)
      return 1
    }
    input = fileStream(opened.value, busy)
  }
  let output: Output = process.output
  const to = operands.get('of')
  if (to !== undefined) {
    const seek = (numbers.get('seek') ?? 0) * (numbers.get('bs') ?? numbers.get('obs') ?? 512)
    const keepsContent = operands.get('conv')?.split(',').includes('notrunc') || seek > 0
    const opened = files.open(to, keepsContent ? 'append' : 'write')
    if (!opened.ok) {
      yield* process.reportError(`${cannotOpen} '${to}': ${errorText(opened.error)}`)
      return 1
    }
    seekOutput(opened.value, seek, operands.get('conv') ?? '')
    output = fileStream(opened.value, busy)
  }
  computer.chargeMemory(Math.min(block, readableBytes(input)), process.pid)
  if (isEndless(input) && isNull(output) && !numbers.has('count')) yield* spinForever(process)
  const startTime = computer.now()
  const skip = numbers.get('skip') ?? 0
  const range = { block, skip, count: numbers.get('count') ?? Number.POSITIVE_INFINITY }
  const copied = yield* copy(process, { input, output }, range)
  const code = copied.error ? 1 : 0
  const target = to ?? 'standard output'
  if (copied.error)
    yield* process.reportError(`error writing '${target}': ${errorText(copied.error)}`)
  const status = operands.get('status')
  if (status === 'none') return code
  const { whole, part, bytes } = copied
  const records = `${whole}+${part} records in\n${whole}+${part} records out\n`
  const elapsed = Math.max(1, computer.now() - startTime) / seconds(1)
  const statistics = status === 'noxfer' ? '' : formatStatistics(bytes, elapsed, isGnu)
  yield* process.errors.write(records + statistics)
  return code
}

/** The most bytes that one read returns. The pages of the buffer beyond them take no memory. */
function readableBytes(input: Input): number {
  if (isEndless(input)) return Number.POSITIVE_INFINITY
  return input.file?.size ?? pipeBytes
}

/**
 * Moves the output file to the `seek=` offset, and truncates it there unless `conv=notrunc` is set.
 */
function seekOutput(file: OpenFile, seek: number, conversions: string): void {
  if (!conversions.split(',').includes('notrunc')) file.truncate(seek)
  file.seek(seek)
}

interface BlockRange {
  readonly block: number
  readonly skip: number
  readonly count: number
}

/** The numbers of whole and partial blocks that were copied. */
interface CopiedBlocks {
  readonly whole: number
  readonly part: number
  readonly bytes: number
  /** The error of the write that ended the copy. Undefined on success. */
  readonly error?: Errno | undefined
}

/** Copies by extents if the streams allow that, and otherwise block by block. */
function* copy(
  process: Process,
  { input, output }: { readonly input: Input; readonly output: Output },
  range: BlockRange,
): Task<CopiedBlocks> {
  const { block, skip, count } = range
  const request = { from: input.file, to: output.file, length: block * count }
  const copied = skip === 0 ? yield* copyExtents(process, request) : undefined
  if (!copied) return yield* copyBlocks(input, output, range)
  return {
    ...copied,
    whole: Math.floor(copied.bytes / block),
    part: Math.sign(copied.bytes % block),
  }
}

function* copyBlocks(input: Input, output: Output, range: BlockRange): Task<CopiedBlocks> {
  const { block, skip, count } = range
  const copied = { whole: 0, part: 0, bytes: 0 }
  for (let i = 0; i < skip + count; i++) {
    let length = 0
    for (let isAtEnd = false; length < block && !isAtEnd;) {
      const size = Math.min(writeMax, block - length)
      const bytes = yield* readFully(input, size)
      isAtEnd = bytes.length < size
      length += bytes.length
      if (i < skip || bytes === '') continue
      if (!(yield* output.write(bytes))) return { ...copied, error: output.fault ?? 'ENOSPC' }
    }
    if (length === 0) break
    if (i < skip) continue
    copied.bytes += length
    if (length === block) copied.whole++
    else copied.part++
  }
  return copied
}

/** Reads `size` bytes, or fewer at end of file. */
function* readFully(input: Input, size: number): Task<string> {
  let bytes = ''
  while (bytes.length < size) {
    const chunk = yield* input.read(size - bytes.length)
    if (chunk === '') break
    bytes += chunk
  }
  return bytes
}

/** Formats dd's final line: the bytes copied, the elapsed seconds and the transfer rate. */
function formatStatistics(bytes: number, elapsed: number, isGnu: boolean): string {
  const formatScaled = (value: number, base: number, gap: string, end: string) => {
    const units = ['', base === 1_000 ? 'k' : 'K', 'M', 'G', 'T']
    let unit = 0
    let mantissa = value
    while (mantissa >= base && unit < 4) {
      mantissa /= base
      unit++
    }
    const digits = mantissa < 10 || !isGnu ? mantissa.toFixed(1) : String(Math.round(mantissa))
    return `${digits}${gap}${units[unit]}${end}`
  }
  if (!isGnu) {
    return `${bytes} bytes (${formatScaled(bytes, 1_024, '', 'B')}) copied, ${elapsed.toFixed(6)} seconds, ${formatScaled(bytes / elapsed, 1_024, '', 'B')}/s\n`
  }
  const size =
    formatScaled(bytes, 1_000, ' ', 'B') +
    (bytes >= 1_024 ? `, ${formatScaled(bytes, 1_024, ' ', 'iB')}` : '')
  const humanSize = bytes < 1_000 ? '' : ` (${size})`
  const time = Number(elapsed.toPrecision(6))
  return `${bytes} byte${bytes === 1 ? '' : 's'}${humanSize} copied, ${time} s, ${formatScaled(bytes / elapsed, 1_000, ' ', 'B')}/s\n`
}

/** Returns the conversions and flags that have no effect. Every write here is direct and durable. */
function unsimulatedOperands(operands: ReadonlyMap<string, string>): readonly string[] {
  const silent = /^(notrunc|fsync|fdatasync|noerror|sparse|direct|dsync|fullblock|nocache)$/
  return ['cbs', 'conv', 'iflag', 'oflag'].flatMap((name) => {
    const values = operands.get(name)?.split(',') ?? []
    const isSilent = (value: string) => silent.test(value) || `${name}=${value}` === 'oflag=sync'
    return values.flatMap((value) => (isSilent(value) ? [] : `${name}=${value}`))
  })
}
