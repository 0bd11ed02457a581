import type { Task } from '../../../../sim/task'
import { refusedGap } from '../../../../std/gap'
import { type Errno, errorText } from '../../../files/errno'
import { FileSystem, type UserFiles } from '../../../files/file-system'
import type { Mounts } from '../../../files/walk'
import { execProgram } from '../../child'
import type { Options } from '../../getopt'
import { canChangeKernel, lacksCapability } from '../../hardware'
import { findProcess } from '../../listed-process'
import { type Namespaces, namespacesOf } from '../../namespaces'
import { type OptionRules, parseOptions, reportUnsimulated } from '../../options'
import type { Process } from '../../process'
import { reportSpawnError } from '../system/spawn-error'

const rules: OptionRules = {
  short: '+t:i::u::n::p::m::r::w::S:G:F',
  long: { target: 't', ipc: 'i', uts: 'u', net: 'n', pid: 'p', mount: 'm', root: 'r', wd: 'w' },
  gnu: {
    short: 'aC::U::T::V',
    long: { all: 'a', cgroup: 'C', user: 'U', time: 'T', version: 'V' },
  },
  usage: '[OPTIONS] [PROG ARGS]',
  ignored: 'r w S G C U T V',
  redundant: 'F',
}

/** The option of each namespace, in the order in which `nsenter` enters them. */
const kinds = [
  ['i', 'ipc'],
  ['u', 'uts'],
  ['n', 'net'],
  ['p', 'pid'],
  ['m', 'mnt'],
] as const

const namespacePath = /^\/proc\/(\d+)\/ns\/(\w+)$/

interface Target extends Namespaces {
  readonly mounts: Mounts
}

/** Returns the namespaces of the process with a `/proc/PID/ns` file, or an error message. */
function openNamespace(process: Process, path: string, kind: string): Target | string {
  const { computer, files, style } = process
  const openError = (errno: Errno) =>
    `${style === 'gnu' ? `cannot open ${path}` : `can't open '${path}'`}: ${errorText(errno)}`
  const [, pid, name] = namespacePath.exec(path) ?? []
  const target = name === kind ? findProcess(computer, Number(pid)) : undefined
  if (!target) return openError('ENOENT')
  const own = computer.processes.find(target.pid)
  if (own?.computer === computer && !own.namespaces)
    return { ...namespacesOf(own), mounts: computer.files.table }
  if (files.user.uid !== 0 || lacksCapability(computer, 'SYS_PTRACE')) return openError('EACCES')
  if (target.namespaces && target.rootMounts)
    return { ...target.namespaces, mounts: target.rootMounts() }
  return computer.recordGap(
    refusedGap(
      'operand',
      path,
      "Kubarium simulates only a node's services as targets. For a container, use crictl exec or kubectl debug",
    ),
  )
}

/** Moves the process to the selected namespaces. Returns its files there, or an error message. */
function* enterNamespaces(process: Process, options: Options): Task<UserFiles | string> {
  const isGnu = process.style === 'gnu'
  const pid = options.value('t')
  let { files } = process
  for (const [option, kind] of kinds) {
    if (!options.has(option) && !options.has('a')) continue
    const path = options.value(option) || (pid && `/proc/${pid}/ns/${kind}`)
    if (!path) return `neither filename nor target pid supplied for ns/${kind}`
    const target = openNamespace(process, path, kind)
    if (typeof target === 'string') return target
    if (!canChangeKernel(process, 'SYS_ADMIN')) {
      const action = isGnu
        ? `reassociate to namespace 'ns/${kind}' failed`
        : `setns(): can't reassociate to namespace '${kind}'`
      return `${action}: ${errorText('EPERM')}`
    }
    const current = namespacesOf(process)
    if (kind === 'net' && target.ids.net !== current.ids.net) {
      yield* reportUnsimulated(process, ['--net in a pod without hostNetwork'])
      continue
    }
    const { hostname } = kind === 'uts' ? target : current
    process.namespaces = { ids: { ...current.ids, [kind]: target.ids[kind] }, hostname }
    if (kind === 'mnt')
      files = new FileSystem([...target.mounts.values()], () => process.computer.now()).for(
        files.user,
      )
  }
  return files
}

/** The `nsenter` program, with which a `hostPID` pod runs a command in its node's namespaces. */
export function* nsenter(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.has('V')) return 0
  // Network plugins pass files of a hostPath, such as /hostproc/1/ns/mnt. Their pods must still start.
  const paths = kinds.flatMap(([option]) => options.value(option) || [])
  if (!paths.every((path) => namespacePath.test(path))) {
    yield* reportUnsimulated(process, ['nsenter with a file outside /proc/PID/ns'])
    return 0
  }
  const files = yield* enterNamespaces(process, options)
  if (typeof files === 'string') {
    yield* process.reportError(files)
    return 1
  }
  const [name = process.variables.get('SHELL') ?? '/bin/sh', ...args] = options.operands
  const result = yield* execProgram(process, [name, ...args], { files })
  if (typeof result === 'number') return result
  if (process.style !== 'gnu') return yield* reportSpawnError(process, name, result)
  yield* process.reportError(`failed to execute ${name}: ${result.why}`)
  return result.code
}
