import { treeOf } from '../files/build'
import {
  type Device,
  type FileNode,
  newDevice,
  newDirectory,
  newFile,
  newLink,
  newLiveDirectory,
} from '../files/node'
import { FileTree } from '../files/tree'
import type { Mount } from '../files/walk'
import { cgroupFiles } from './cgroup-files'
import { kernelFiles } from './kernel-files'
import type { Computer } from './process'
import { processDirectory } from './process-files'
import { noInput, outputTo } from './streams'
import { sysctlFiles } from './sysctl-files'

/**
 * The `/proc`, `/sys` and `/dev` mounts of a computer, whose content is generated on access. With
 * `isPrivileged`, for a machine or a privileged container, `/proc/sys` and `/sys` are writable.
 */
export function systemMounts(
  computer: Computer,
  isPrivileged = false,
  systemUuid?: string,
): readonly Mount[] {
  const readOnly = !isPrivileged
  const dmi = systemUuid && {
    'class/dmi/id/product_uuid': newFile(`${systemUuid}\n`, { mode: 0o400 }),
  }
  const cgroups = new FileTree(cgroupFiles(computer))
  return [
    { at: '/proc', tree: new FileTree(processes(computer)), source: 'proc' },
    { at: '/proc/sys', tree: new FileTree(sysctlFiles(computer)), source: 'proc', readOnly },
    { at: '/dev', tree: new FileTree(devices(computer), devBytesMax), source: 'tmpfs' },
    { at: '/sys', tree: new FileTree(dmi ? treeOf(dmi, sysfs) : sysfs), source: 'sysfs', readOnly },
    { at: '/sys/fs/cgroup', tree: cgroups, source: 'cgroup', type: 'cgroup2', readOnly },
  ]
}

/** The size of the tmpfs at `/dev`, as runc mounts it. */
const devBytesMax = 64 * 2 ** 20

const sysfs = treeOf({
  'fs/bpf': newDirectory({ mode: 0o555 }),
  'fs/cgroup': newDirectory({ mode: 0o555 }),
  'kernel/mm/transparent_hugepage/enabled': 'always [madvise] never\n',
})

function processes(computer: Computer) {
  const kernel = kernelFiles(computer)
  const fixed = new Map<string, FileNode>([
    ...kernel.entries,
    ['mounts', newLink('self/mounts')],
    ['sys', newDirectory({ mode: 0o555 })],
  ])
  return newLiveDirectory(() => {
    const { all, current } = computer.processes
    const others = computer.systemProcesses?.(false) ?? []
    const directories = [
      ...others.map(
        (other) => [`${other.pid}`, processDirectory(other, other.inContainer)] as const,
      ),
      ...all.map((process) => [`${process.pid}`, processDirectory(process, process)] as const),
    ]
    const self = newLink(String(current?.pid ?? 1))
    return new Map<string, FileNode>([...directories, ...fixed, ['self', self]])
  })
}

function devices(computer: Computer) {
  const write = () => {}
  const read = () => ''
  const zeros = (max: number) => '\0'.repeat(max)
  const device = (minor: number, overrides: Partial<Device>) =>
    newDevice({ read, write, numbers: [1, minor], ...overrides })
  const random = { read: (max: number) => randomBytes(computer, max), generates: 'random' } as const
  return treeOf({
    core: newLink('/proc/kcore'),
    fd: newLink('/proc/self/fd'),
    full: device(7, { read: zeros, isFull: true }),
    null: device(3, {}),
    pts: newDirectory(),
    random: device(8, random),
    shm: newDirectory({ mode: 0o1777 }),
    stderr: newLink('/proc/self/fd/2'),
    stdin: newLink('/proc/self/fd/0'),
    stdout: newLink('/proc/self/fd/1'),
    tty: device(0, terminalOf(computer)),
    urandom: device(9, random),
    zero: device(5, { read: zeros, generates: 'zeros' }),
  })
}

/** The `/dev/tty` device, which reads from and writes to the streams of the calling process. */
function terminalOf({ processes }: Computer): Partial<Device> {
  return {
    numbers: [5, 0],
    openError: () => (processes.current?.terminal ? undefined : 'ENXIO'),
    waiting: {
      read: (max) => (processes.current ?? noProcess).input.read(max),
      write: (bytes) => (processes.current ?? noProcess).output.write(bytes),
    },
  }
}

const noProcess = { input: noInput, output: outputTo(() => {}) }

/**
 * Generates random bytes with xorshift, seeded by a single draw from the computer's random source.
 */
function randomBytes(computer: Computer, max: number): string {
  let state = computer.random(0xffffffff) + 1
  let bytes = ''
  while (bytes.length < max) {
    const codes = Array.from({ length: Math.min(chunkSize, max - bytes.length) }, () => {
      state ^= state << 13
      state ^= state >>> 17
      state ^= state << 5
      return (state >>> 8) & 255
    })
    bytes += String.fromCharCode(...codes)
  }
  return bytes
}

/**
 * How many random bytes are converted to a string at once; chunks of this size are cheap to join.
 */
const chunkSize = 4_096
