import { bytesOf } from '../../std/bytes'
import { type FileNode, newDevice, newLink, newLiveDirectory, newLiveFile } from '../files/node'
import { idsPerPod } from '../files/user'
import { hardwareOf } from './hardware'
import type { ListedProcess } from './listed-process'
import { mountLines } from './mount-lines'
import { namespacesOf } from './namespaces'
import type { UnixProcess } from './running-process'

/**
 * The `/proc/PID` directory of a process, generated on every access. `running` is the process that
 * has its environment and open files. It is undefined for a service or a native program.
 */
export function processDirectory(
  process: ListedProcess,
  running: UnixProcess | undefined,
): FileNode {
  const { files, rootMounts, startedAt: modified } = process
  const metadata = { uid: files.user.uid, gid: files.user.gid, modified }
  const file = (read: () => string, mode = 0o444) =>
    newLiveFile(() => bytesOf(read()), { ...metadata, mode })
  const link = (target: string) => newLink(target, metadata)
  const nulTerminated = (words: Iterable<string>) => [...words].map((word) => `${word}\0`).join('')
  const resources = (owner: UnixProcess): [string, FileNode][] => {
    const { computer } = owner
    const variables = () => [...owner.variables].map(([name, value]) => `${name}=${value}`)
    return [
      ['cwd', link(owner.files.cwd)],
      ['environ', file(() => nulTerminated(variables()), 0o400)],
      ['exe', link(programOf(owner))],
      ['fd', newLiveDirectory(() => descriptorsOf(owner), { ...metadata, mode: 0o500 })],
      ['mounts', file(() => mountLines(computer.files.mounts))],
      ['oom_score', file(() => `${oomScoreOf(owner)}\n`)],
      ['oom_score_adj', file(() => `${hardwareOf(computer).oomScoreAdj ?? 0}\n`, 0o644)],
      ['root', { ...link('/'), rootMounts: () => computer.files.table }],
    ]
  }
  const namespaceLinks = () => {
    const ids = Object.entries(namespacesOf(running ?? process).ids)
    return new Map(ids.map(([kind, id]) => [kind, link(`${kind}:[${id}]`)]))
  }
  const hasNamespaces = running !== undefined || process.namespaces !== undefined
  const list = () =>
    new Map<string, FileNode>([
      ['cgroup', file(() => '0::/\n')],
      ['cmdline', file(() => nulTerminated(process.args))],
      ['comm', file(() => `${commandOf(process)}\n`, 0o644)],
      ['gid_map', file(() => idMapOf(process), 0o644)],
      ['limits', file(() => limits)],
      ...(hasNamespaces ? [['ns', newLiveDirectory(namespaceLinks, metadata)] as const] : []),
      ...(running ? resources(running) : []),
      ...(rootMounts ? [['root', { ...link('/'), rootMounts }] as const] : []),
      ['stat', file(() => statOf(process))],
      ['status', file(() => statusOf(process))],
      ['uid_map', file(() => idMapOf(process), 0o644)],
    ])
  return newLiveDirectory(list, metadata)
}

function idMapOf(process: ListedProcess): string {
  const first = process.firstHostId ?? hardwareOf(process.computer).firstHostId
  const fields = first ? [0, first, idsPerPod] : [0, 0, 2 ** 32 - 1]
  return `${fields.map((field) => String(field).padStart(10)).join(' ')}\n`
}

/** The command name that Linux keeps for a process (`comm`): at most 15 characters. */
export function commandOf({ args: [name = ''] }: ListedProcess): string {
  return name.slice(name.lastIndexOf('/') + 1).slice(0, 15)
}

/** The state of a process: `R` if it is running or runnable, otherwise `S` for sleeping. */
export function stateOf(process: ListedProcess): 'R' | 'S' {
  return process.computer.processes.current === process || process.isRunnable ? 'R' : 'S'
}

/** Returns a process's memory in KiB: that of a small program, plus what it has allocated. */
export function memoryKbOf({ computer, pid, allocatedBytes }: ListedProcess): {
  readonly virtualKb: number
  readonly residentKb: number
} {
  const bytes = allocatedBytes ?? computer.allocatedBytes?.(pid) ?? 0
  const allocatedKb = Math.ceil(bytes / 4_096) * 4
  return { virtualKb: 4_408 + allocatedKb, residentKb: 1_780 + allocatedKb }
}

/** The kernel's `proc_oom_score`: the process's badness, scaled to the range from 0 to 2000. */
function oomScoreOf(process: UnixProcess): number {
  const { memoryBytes, oomScoreAdj = 0 } = hardwareOf(process.computer)
  const share = Math.floor((memoryKbOf(process).residentKb * 1_024_000) / memoryBytes)
  return Math.floor(((1000 + share + oomScoreAdj) * 2) / 3)
}

function programOf({ args: [name = ''], files, variables }: UnixProcess): string {
  const directories = name.includes('/')
    ? ['']
    : (variables.get('PATH') ?? '/usr/bin:/bin').split(':')
  for (const directory of directories) {
    const found = files.realPath(directory === '' ? name : `${directory}/${name}`)
    if (found.ok) return found.value
  }
  return `/${name}`
}

function descriptorsOf(process: UnixProcess): ReadonlyMap<string, FileNode> {
  const { input, output, errors, terminal, pid, files } = process
  const metadata = { uid: files.user.uid, gid: files.user.gid, modified: process.startedAt }
  const ends = [
    { waiting: { read: (max: number) => input.read(max), write: noOutput }, mode: 0o500 },
    { waiting: { read: noInput, write: output.write.bind(output) }, mode: 0o300 },
    { waiting: { read: noInput, write: errors.write.bind(errors) }, mode: 0o300 },
  ]
  const others = [...process.others].map(([number, { input: from, output: to }]) => {
    const read = from ? (max: number) => from.read(max) : noInput
    const waiting = { read, write: to ? to.write.bind(to) : noOutput }
    return [number, { waiting, mode: 0o700 }] as const
  })
  return new Map(
    [...ends.entries(), ...others].map(([number, { waiting, mode }]) => {
      const target = terminal ? '/dev/pts/0' : `pipe:[${20_000 + pid * 4 + number}]`
      const openFile = newDevice({ read: () => '', write: () => {}, waiting }, metadata)
      return [String(number), { ...newLink(target, { ...metadata, mode }), openFile }]
    }),
  )
}

// biome-ignore lint/correctness/useYield: this read never waits
function* noInput() {
  return ''
}

// biome-ignore lint/correctness/useYield: this write never waits
function* noOutput() {
  return false
}

function statOf(process: ListedProcess): string {
  const { pid, parent, group, cpuTime, startedAt, computer, terminal } = process
  const ticks = (micros: number) => Math.floor(micros / 10_000)
  const startTicks = ticks(startedAt - hardwareOf(computer).bootedAt)
  const head = `${pid} (${commandOf(process)}) ${stateOf(process)} ${parent} ${group} ${group}`
  const times = `${ticks(cpuTime)} 0 0 0 20 0 1 0 ${startTicks}`
  const { virtualKb, residentKb } = memoryKbOf(process)
  const sizes = `${virtualKb * 1024} ${residentKb / 4}`
  const rest = Array(28).fill('0').join(' ')
  return `${head} ${terminal ? 34816 : 0} -1 4194560 0 0 0 0 ${times} ${sizes} ${rest}\n`
}

/** The default capabilities that a container runtime grants to root, as a bit mask. */
const defaultCapabilities = 0xa80425fb

function statusOf(process: ListedProcess): string {
  const { pid, parent, files, computer } = process
  const { uid, gid, groups = [] } = files.user
  const hardware = hardwareOf(process.inContainer?.computer ?? computer)
  const {
    cpus,
    capabilities = defaultCapabilities,
    allowsPrivilegeEscalation = true,
    hasSeccompFilter,
  } = hardware
  const { virtualKb, residentKb } = memoryKbOf(process)
  const hex = (bits: number) => bits.toString(16).padStart(16, '0')
  const effective = hex(uid === 0 ? capabilities : 0)
  const state = stateOf(process) === 'R' ? 'R (running)' : 'S (sleeping)'
  const rows = [
    ['Name', commandOf(process)],
    ['Umask', '0022'],
    ['State', state],
    ['Tgid', pid],
    ['Pid', pid],
    ['PPid', parent],
    ['TracerPid', 0],
    ['Uid', Array(4).fill(uid).join('\t')],
    ['Gid', Array(4).fill(gid).join('\t')],
    ['FDSize', 64],
    ['Groups', groups.map((group) => `${group} `).join('')],
    ['VmPeak', kb(virtualKb)],
    ['VmSize', kb(virtualKb)],
    ['VmRSS', kb(residentKb)],
    ['Threads', 1],
    ['CapInh', hex(0)],
    ['CapPrm', effective],
    ['CapEff', effective],
    ['CapBnd', hex(capabilities)],
    ['CapAmb', hex(0)],
    ['NoNewPrivs', allowsPrivilegeEscalation ? 0 : 1],
    ['Seccomp', hasSeccompFilter ? 2 : 0],
    ['Cpus_allowed_list', cpus > 1 ? `0-${cpus - 1}` : 0],
  ]
  return rows.map(([name, value]) => `${name}:\t${value}\n`).join('')
}

function kb(amount: number): string {
  return `${String(amount).padStart(8)} kB`
}

const limits = [
  ['Limit', 'Soft Limit', 'Hard Limit', 'Units'],
  ['Max cpu time', 'unlimited', 'unlimited', 'seconds'],
  ['Max file size', 'unlimited', 'unlimited', 'bytes'],
  ['Max stack size', '8388608', 'unlimited', 'bytes'],
  ['Max core file size', 'unlimited', 'unlimited', 'bytes'],
  ['Max processes', '1024', '1024', 'processes'],
  ['Max open files', '1048576', '1048576', 'files'],
  ['Max locked memory', '8388608', '8388608', 'bytes'],
]
  .map(([name = '', soft = '', hard = '', unit = '']) =>
    [name.padEnd(25), soft.padEnd(20), hard.padEnd(20), unit.padEnd(10), '\n'].join(' '),
  )
  .join('')
  .replaceAll(' \n', '\n')
