// `dd`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { errorText } from '../../../files/errno'
import type { OpenFile } from '../../../files/open-file'
import { type OptionRules, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { fileStream, type Input, type Output } from '../../streams'
import { parseSize } from './parse-size'

const rules: OptionRules = {
  short: '',
  usage: '[if=FILE] [of=FILE] [ibs=N obs=N/bs=N] [count=N] [skip=N] [seek=N]',
}
const known = new Set([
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
const sizes = ['bs', 'ibs', 'obs', 'count', 'skip', 'seek']

export function* dd(process: Process): Task<number> {
  const { files, style, computer } = process
  const isGnu = style === 'gnu'
  const given = new Map<string, string>()
  for (const word of process.args.slice(1)) {
    const [, name = '', value = ''] = /^([a-z]+)=(.*)$/s.exec(word) ?? []
    if (!known.has(name))
      return yield* reportUsageError(process, rules, `unrecognized operand '${word}'`)
    given.set(name, value)
  }
  const numbers = new Map<string, number>()
  for (const name of sizes) {
    const text = given.get(name)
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
  const from = given.get('if')
  if (from !== undefined) {
    const opened = files.open(from, 'read')
    if (!opened.ok) {
      yield* process.reportError(`${cannotOpen} '${from}': ${errorText(opened.error)}`)
      return 1
    }
    input = fileStream(opened.value, busy)
  }
  let output: Output = process.output
  const to = given.get('of')
  if (to !== undefined) {
    const seek = (numbers.get('seek') ?? 0) * (numbers.get('bs') ?? numbers.get('obs') ?? 512)
    const keeps = given.get('conv')?.split(',').includes('notrunc') || seek > 0
    const opened = files.open(to, keeps ? 'append' : 'write')
    if (!opened.ok) {
      yield* process.reportError(`${cannotOpen} '${to}': ${errorText(opened.error)}`)
      return 1
    }
    place(opened.value, seek, given.get('conv') ?? '')
    output = fileStream(opened.value, busy)
  }
  const began = computer.now()
  const copied = yield* copyBlocks(input, output, {
    block,
    skip: numbers.get('skip') ?? 0,
    count: numbers.get('count') ?? Number.POSITIVE_INFINITY,
  })
  if (copied.isFull) {
    yield* process.reportError(
      `error writing '${to ?? 'standard output'}': No space left on device`,
    )
  }
  const status = given.get('status')
  if (status === 'none') return copied.isFull ? 1 : 0
  const { whole, part, bytes } = copied
  const records = `${whole}+${part} records in\n${whole}+${part} records out\n`
  const took = Math.max(1, computer.now() - began) / seconds(1)
  const told = status === 'noxfer' ? '' : speed(bytes, took, isGnu)
  yield* process.errors.write(records + told)
  return copied.isFull ? 1 : 0
}

/**
 * Moves the output file to the `seek=` offset, and truncates it there unless `conv=notrunc` is set.
 */
function place(file: OpenFile, seek: number, conversions: string): void {
  if (!conversions.split(',').includes('notrunc')) file.truncate(seek)
  file.seek(seek)
}

interface Blocks {
  readonly block: number
  readonly skip: number
  readonly count: number
}

function* copyBlocks(input: Input, output: Output, { block, skip, count }: Blocks) {
  const copied = { whole: 0, part: 0, bytes: 0, isFull: false }
  for (let i = 0; i < skip + count; i++) {
    let bytes = ''
    while (bytes.length < block) {
      const more = yield* input.read(block - bytes.length)
      if (more === '') break
      bytes += more
    }
    if (bytes === '') break
    if (i < skip) continue
    if (!(yield* output.write(bytes))) return { ...copied, isFull: true }
    copied.bytes += bytes.length
    if (bytes.length === block) copied.whole++
    else copied.part++
  }
  return copied
}

/** Formats dd's final line: the bytes copied, the elapsed seconds and the transfer rate. */
function speed(bytes: number, took: number, isGnu: boolean): string {
  const scaled = (value: number, base: number, gap: string, end: string) => {
    const units = ['', base === 1_000 ? 'k' : 'K', 'M', 'G', 'T']
    let unit = 0
    let rest = value
    while (rest >= base && unit < 4) {
      rest /= base
      unit++
    }
    const digits = rest < 10 || !isGnu ? rest.toFixed(1) : String(Math.round(rest))
    return `${digits}${gap}${units[unit]}${end}`
  }
  if (!isGnu) {
    return `${bytes} bytes (${scaled(bytes, 1_024, '', 'B')}) copied, ${took.toFixed(6)} seconds, ${scaled(bytes / took, 1_024, '', 'B')}/s\n`
  }
  const size =
    scaled(bytes, 1_000, ' ', 'B') + (bytes >= 1_024 ? `, ${scaled(bytes, 1_024, ' ', 'iB')}` : '')
  const shown = bytes < 1_000 ? '' : ` (${size})`
  const time = Number(took.toPrecision(6))
  return `${bytes} byte${bytes === 1 ? '' : 's'}${shown} copied, ${time} s, ${scaled(bytes / took, 1_000, ' ', 'B')}/s\n`
}
