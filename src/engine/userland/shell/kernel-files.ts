import { treeOf } from '../files/build'
import { type Directory, newLiveFile } from '../files/node'
import type { LinuxKernel } from '../linux/kernel'
import type { SwapArea } from '../linux/swap'
import { machineLoad } from './cpu/machine-load'
import { type Hardware, hardwareOf, kernelBuild, kernelOf } from './hardware'
import type { Computer } from './process'

/**
 * The files in `/proc` that describe the kernel and the machine, such as `cpuinfo` and `meminfo`.
 */
export function kernelFiles(computer: Computer): Directory {
  const kernel = () => hardwareOf(computer)
  const uptime = () => (computer.now() - kernel().bootedAt) / 1_000_000
  const idleTime = () =>
    Math.max(0, uptime() * kernel().cpus - machineLoad(computer).cpuTime / 1_000_000)
  return liveTree({
    cmdline: () => `BOOT_IMAGE=/boot/vmlinuz-${kernel().kernel} root=/dev/sda1 ro quiet`,
    cpuinfo: () => Array.from({ length: kernel().cpus }, (_, cpu) => cpuLines(cpu)).join('\n\n'),
    filesystems: () => 'nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tcgroup2\n\text4\n\toverlay',
    loadavg: () => {
      const { all } = computer.processes
      const running = 1 + all.filter(({ isRunnable }) => isRunnable).length
      return `${machineLoad(computer).averages.join(' ')} ${running}/${all.length} ${all.at(-1)?.pid ?? 0}`
    },
    meminfo: () => memoryLines(kernel(), swapKbOf(computer)),
    modules: () => moduleLines(kernelOf(computer)),
    stat: () => {
      const user = Math.floor(machineLoad(computer).cpuTime / 10_000)
      return `cpu  ${user} 0 0 ${Math.floor(idleTime() * 100)} 0 0 0 0 0 0\nbtime ${Math.floor(kernel().bootedAt / 1_000_000)}`
    },
    swaps: () => swapLines(kernelOf(computer).swap.active),
    uptime: () => `${uptime().toFixed(2)} ${idleTime().toFixed(2)}`,
    version: () =>
      `Linux version ${kernel().kernel} (gcc-14 (Debian 14.2.0-8) 14.2.0) ${kernelBuild}`,
  })
}

/** The size that is reported for every module. */
export const moduleBytes = 32_768

function moduleLines(kernel: LinuxKernel): string {
  const lines = [...kernel.modules].reverse().map((name) => {
    const { count, names } = kernel.moduleUsers(name)
    return `${name} ${moduleBytes} ${count} ${[...names, ''].join() || '-'} Live 0x0000000000000000`
  })
  return lines.join('\n')
}

export function swapLines(areas: readonly SwapArea[]): string {
  const rows = areas.map(
    ({ path, bytes, priority }) => `${path.padEnd(39)} file\t\t${bytes / 1024}\t\t0\t\t${priority}`,
  )
  return ['Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority', ...rows].join('\n')
}

/** Builds a tree of files whose content is generated on every read, with a newline appended. */
export function liveTree(generators: { readonly [path: string]: () => string }): Directory {
  const files = Object.entries(generators).map(([path, text]) => [
    path,
    newLiveFile(() => `${text()}\n`),
  ])
  return treeOf(Object.fromEntries(files))
}

function cpuLines(cpu: number): string {
  const rows = [
    ['processor\t', cpu],
    ['vendor_id\t', 'GenuineIntel'],
    ['cpu family\t', 6],
    ['model\t\t', 85],
    ['model name\t', 'Intel(R) Xeon(R) CPU @ 2.80GHz'],
    ['cpu MHz\t\t', '2800.000'],
    ['cache size\t', '33792 KB'],
    ['core id\t\t', cpu],
    [
      'flags\t\t',
      'fpu tsc msr cx8 apic cmov mmx sse sse2 ht syscall nx lm sse4_1 sse4_2 aes avx avx2',
    ],
    ['bogomips\t', '5600.00'],
  ]
  return rows.map((row) => row.join(': ')).join('\n')
}

/**
 * The machine's memory figures, in kB. Memory that no process uses is free, except for a quarter
 * that counts as page cache.
 */
export function memoryOf({ memoryBytes, usedBytes }: Hardware) {
  const total = Math.floor(memoryBytes / 1024)
  const used = Math.min(total, Math.floor(usedBytes / 1024))
  const cached = Math.floor((total - used) / 4)
  return { total, used, cached, free: total - used - cached, available: total - used }
}

export const swapKbOf = (computer: Computer): number => kernelOf(computer).swap.totalBytes / 1024

function memoryLines(hardware: Hardware, swapKb: number): string {
  const { total, used, cached, free, available } = memoryOf(hardware)
  const rows: [string, number][] = [
    ['MemTotal', total],
    ['MemFree', free],
    ['MemAvailable', available],
    ['Buffers', 0],
    ['Cached', cached],
    ['SwapCached', 0],
    ['Active', used],
    ['Inactive', cached],
    ['SwapTotal', swapKb],
    ['SwapFree', swapKb],
    ['Shmem', 0],
    ['Slab', 0],
  ]
  return rows.map(([name, kb]) => `${`${name}:`.padEnd(16)}${String(kb).padStart(8)} kB`).join('\n')
}
