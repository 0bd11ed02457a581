// util-linux's `mkswap`, `swapon` and `swapoff`.
import type { Task } from '../../../../sim/task'
import { errorText, fail } from '../../../files/errno'
import { fstabSwapPaths } from '../../../linux/configuration'
import {
  pageBytes,
  type SwapArea,
  swapBytesOf,
  swapSignature,
  validateSwapFile,
} from '../../../linux/swap'
import { canChangeKernel, kernelOf } from '../../hardware'
import { swapLines } from '../../kernel-files'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { randomUuid } from '../../sysctl-files'
import { forEachOperand } from './each-operand'

const swapBytesMin = 10 * pageBytes

const mkswapRules: OptionRules = { short: 'fL:', redundant: 'f', ignored: 'L', usage: 'FILE' }

export function* mkswap(process: Process): Task<number> {
  const options = yield* parseOptions(process, mkswapRules)
  if (typeof options === 'number') return options
  const paths = options.operands.slice(0, 1)
  if (paths.length === 0)
    return yield* reportUsageError(process, mkswapRules, 'error: Nowhere to set up swap on?')
  return yield* forEachOperand(process, paths, function* (path) {
    if (activeArea(process, path)) return `error: ${path} is mounted; will not make swapspace`
    const opened = process.files.exists(path) ? process.files.open(path, 'append') : fail('ENOENT')
    if (!opened.ok) return `cannot open ${path}: ${errorText(opened.error)}`
    const file = opened.value
    if (file.size < swapBytesMin) return 'error: swap area needs to be at least 40 KiB'
    file.seek(0)
    const written = file.write(swapSignature.padStart(pageBytes, '\0'))
    if (!written.ok) return `unable to write signature page: ${errorText(written.error)}`
    const bytes = swapBytesOf(file.size)
    const size = `${formatSize(bytes, ' ')}iB (${bytes} bytes)`
    yield* process.print(`Setting up swapspace version 1, size = ${size}\n`)
    yield* process.print(`no label, UUID=${randomUuid(process.computer)}\n`)
    return undefined
  })
}

const swaponRules: OptionRules = {
  short: 'asvp:',
  long: { all: 'a', summary: 's', show: '', verbose: 'v', priority: 'p' },
  ignored: 'v p',
  usage: '[-a] [-s] [--show] [FILE]...',
}

export function* swapon(process: Process): Task<number> {
  const options = yield* parseOptions(process, swaponRules)
  if (typeof options === 'number') return options
  const { files, computer } = process
  const { swap } = kernelOf(computer)
  if (options.has('show') || (!options.has('a') && options.operands.length === 0)) {
    const format = options.has('s') ? swapLines : formatAreas
    if (swap.active.length > 0) yield* process.print(`${format(swap.active)}\n`)
    return 0
  }
  const listed = options.has('a') ? fstabSwapPaths(files) : []
  const paths = [...listed.filter((path) => !activeArea(process, path)), ...options.operands]
  const code = yield* forEachOperand(process, paths, function* (path) {
    const found = files.stat(path)
    if (!found.ok) return `cannot open ${path}: ${errorText(found.error)}`
    const mode = found.value.mode.toString(8).padStart(4, '0')
    if (!mode.endsWith('00'))
      yield* process.reportError(`${path}: insecure permissions ${mode}, 0600 suggested.`)
    const invalid = found.value.type === 'file' && validateSwapFile(found.value)
    if (invalid) return `${path}: ${invalid}`
    const result = canChangeKernel(process, 'SYS_ADMIN') ? swap.enable(files, path) : fail('EPERM')
    return result.ok ? undefined : `${path}: swapon failed: ${errorText(result.error)}`
  })
  return code === 0 ? 0 : 255
}

const swapoffRules: OptionRules = {
  short: 'av',
  long: { all: 'a', verbose: 'v' },
  ignored: 'v',
  usage: '[-a] [FILE]...',
}

export function* swapoff(process: Process): Task<number> {
  const options = yield* parseOptions(process, swapoffRules)
  if (typeof options === 'number') return options
  if (!options.has('a') && options.operands.length === 0)
    return yield* reportUsageError(process, swapoffRules, 'bad usage')
  const { swap } = kernelOf(process.computer)
  const all = options.has('a') ? swap.active.map(({ path }) => path) : []
  return yield* forEachOperand(process, [...options.operands, ...all], (path) => {
    if (!canChangeKernel(process, 'SYS_ADMIN')) return 'Not superuser.'
    const area = activeArea(process, path) ?? swap.active.find((other) => other.path === path)
    const errno = process.files.exists(path) ? 'EINVAL' : 'ENOENT'
    if (!area) return `${path}: swapoff failed: ${errorText(errno)}`
    swap.disable(area)
    return undefined
  })
}

function activeArea({ files, computer }: Process, path: string): SwapArea | undefined {
  const found = files.stat(path)
  return kernelOf(computer).swap.active.find(({ file }) => found.ok && file === found.value)
}

function formatSize(bytes: number, separator = ''): string {
  const [unit, bits] = bytes >= 2 ** 30 ? ['G', 30] : bytes >= 2 ** 20 ? ['M', 20] : ['K', 10]
  return `${Number((bytes / 2 ** bits).toFixed(1))}${separator}${unit}`
}

function formatAreas(areas: readonly SwapArea[]): string {
  const width = Math.max(4, ...areas.map(({ path }) => path.length))
  const rows = areas.map(
    ({ path, bytes, priority }) =>
      `${path.padEnd(width)} file ${formatSize(bytes).padStart(5)}   0B ${`${priority}`.padStart(4)}`,
  )
  return [`${'NAME'.padEnd(width)} TYPE  SIZE USED PRIO`, ...rows].join('\n')
}
