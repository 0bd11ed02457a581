// Answers a check's `file` and `snapshot`. It never wakes an idle container or builds a lazy mount,
// because either could change the run.
import { fromJson } from '../../api/cel/json-values'
import type { CostMeter } from '../../api/cel/meter'
import { fail, type Value } from '../../api/cel/values'
import type { Pod } from '../../api/generated/core-v1'
import { formatTime } from '../../api/machinery/time'
import { parseCertificates } from '../../api/pki/certificate'
import { decodeDatabase } from '../../control-plane/etcd/data-files'
import { liveVersionsOf } from '../../control-plane/etcd/mvcc/versions'
import { configVolumeDirectory } from '../../node/runtime/config-volume-directory'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { type Bytes, textOf } from '../../std/bytes'
import { FileSystem, type UserFiles } from '../../userland/files/file-system'
import { peekMachineFiles } from '../../userland/files/machine-files'
import type { Directory, FileNode } from '../../userland/files/node'
import { FileTree } from '../../userland/files/tree'
import { root } from '../../userland/files/user'
import { runtimeOf, runtimeUidOf } from '../observe/inspection'
import { markUsed } from '../workstation/uploads'
import type { CheckedWorkload } from './workloads'

export interface FileHosts {
  readonly sim: Simulation
  readonly homeDirectory: UserFiles | undefined
}

const generatedPaths = /^\/(proc|sys|dev|var\/log\/(pods|containers))(\/|$)/
const generatedInContainers = /^\/etc\/(hosts|hostname|resolv\.conf)$/
const containerFlag = /\s(?:-c|--container)[= ](\S+)/

const refuseGenerated = (path: string): never =>
  fail(`${path} is generated, so checks can't read it`)

/** Finds `[PLACE,] PATH`, where the place is a machine or pods. Undefined if there is no such file. */
export function findFile(
  [place = '', path]: readonly string[],
  hosts: FileHosts,
  findWorkloads: (args: string) => readonly CheckedWorkload[],
): FileNode | undefined {
  if (path === undefined) return nodeAt(hosts.homeDirectory, place.replace(/^~\//, ''))
  if (!path.startsWith('/')) fail(`the path "${path}" must begin with a slash`)
  const machineNamed = (name = '') =>
    hosts.sim.machine(name) ?? fail(`there is no machine "${name}"`)
  if (!/[ /]/.test(place)) return nodeAt(filesOn(machineNamed(place)), path)
  const pods = findWorkloads(place.replace(containerFlag, '')).flatMap(({ pods }) => pods)
  const pod =
    pods.find(({ status }) => status?.phase === 'Running') ?? fail(`no pod of "${place}" runs`)
  const name = containerFlag.exec(place)?.[1] ?? pod.spec.containers[0]!.name
  return findInContainer(machineNamed(pod.spec.nodeName), { pod, name }, path)
}

function findInContainer(
  machine: Machine,
  { pod, name }: { pod: Pod; name: string },
  path: string,
): FileNode | undefined {
  const container =
    runtimeOf(machine)?.runningContainer(runtimeUidOf(pod) ?? '', name) ??
    fail(`the container "${name}" of ${pod.metadata.name} isn't running`)
  const [mount] = container.currentMounts
    .map((each) => ({ ...each, path: each.path.replace(/\/$/, '') }))
    .filter((each) => `${path}/`.startsWith(`${each.path}/`))
    .sort((a, b) => b.path.length - a.path.length)
  if (!mount) {
    if (generatedInContainers.test(path)) refuseGenerated(path)
    const layer = container.loadedFiles?.table.get('')?.tree.root
    return nodeAt(filesIn(layer ?? container.image.files()), path)
  }
  const { configVolume, hostPath, subPath = '' } = mount
  const rest = path.slice(mount.path.length)
  if (configVolume)
    return nodeAt(filesIn(configVolumeDirectory(configVolume, false, 0)), `./${subPath}${rest}`)
  return hostPath === undefined ? refuseGenerated(path) : nodeAt(filesOn(machine), hostPath + rest)
}

/** Answers a check's `printenv`: a variable's distinct values, with null for a pod that lacks it. */
export function readVariable(
  sim: Simulation,
  workloads: readonly CheckedWorkload[],
  variable: string,
): Value {
  const valuesIn = (pod: Pod) => {
    const machine = sim.machine(pod.spec.nodeName ?? '')
    const runtime = machine && runtimeOf(machine)
    const values = pod.spec.containers
      .map(
        ({ name }) =>
          runtime?.runningContainer(runtimeUidOf(pod) ?? '', name)?.config.env[variable],
      )
      .filter((value) => typeof value === 'string')
    return values.length > 0 ? values : [null]
  }
  return [...new Set(workloads.flatMap(({ pods }) => pods.flatMap<Value>(valuesIn)))]
}

export const filesOn = (machine: Machine): UserFiles =>
  peekMachineFiles({ host: machine, disk: machine.disk, self: { machine: machine.id } }).for(root)

const filesIn = (directory: Directory): UserFiles =>
  new FileSystem([{ at: '', tree: new FileTree(directory) }], () => 0).for(root)

export function nodeAt(files: UserFiles | undefined, path: string): FileNode | undefined {
  if (generatedPaths.test(path)) refuseGenerated(path)
  const found = files?.copy(root).find(path)
  const node = found?.ok ? found.value.node : undefined
  markUsed(node)
  return node?.isLive ? refuseGenerated(path) : node
}

/** Answers a check's `certificate` for the first certificate in PEM text. */
export function describeCertificate(text: string): { notAfter: string; names: string[] } {
  const { notAfter, dnsNames, ipAddresses } =
    parseCertificates(text)[0] ?? fail('the text has no certificate')
  return { notAfter: formatTime(notAfter), names: [...dnsNames, ...ipAddresses] }
}

/** The summary of each snapshot file, which would otherwise be parsed every second. */
const snapshotCache = new WeakMap<FileNode, { readonly content: Bytes; readonly value: Value }>()

/** Returns a file's text, a directory's names or a snapshot's summary. Null if there is none. */
export function decodeFile(
  format: 'file' | 'snapshot',
  node: FileNode | undefined,
  meter: CostMeter,
): Value {
  if (format === 'file' && node?.type === 'folder') return [...node.entries.keys()].sort()
  if (node?.type !== 'file') return null
  const { content, extents } = node
  if (extents) fail('the file is too large for a check')
  if (format === 'file') {
    meter.chargeSteps(content.length / 4)
    return textOf(content)
  }
  const cached = snapshotCache.get(node)
  if (cached?.content === content) return cached.value
  const store = decodeDatabase(content)?.state.store
  const keys = store && liveVersionsOf(store).map(({ key }) => key)
  const value = fromJson(store && { revision: store.revision, keys })
  snapshotCache.set(node, { content, value })
  return value
}
