// The file system of a machine, which is created lazily from the installed system on first use.
import type { MachineHost, ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { type FileList, treeOf } from './build'
import { FileSystem } from './file-system'
import { type Folder, newFolder } from './node'
import { FileTree } from './tree'
import { root } from './user'

const stateName = 'files'
const systemName = 'system'
const ownName = 'own files'
const neededName = 'needed files'
const touchName = 'first touch'
const record = '/'

/**
 * Registers the base system that a machine was installed with. Must be called before any process
 * accesses the machine's files.
 */
export function installSystem({ kernelState }: MachineHost, files: () => Folder): void {
  kernelState.set(systemName, files)
}

/**
 * Registers additional files that a machine has had since its installation. `isNeeded` is true if
 * the machine's services read any of them at every start.
 */
export function installFiles(
  { kernelState }: MachineHost,
  files: () => FileList,
  isNeeded = true,
): void {
  kernelState.set(ownName, files)
  if (isNeeded) kernelState.set(neededName, true)
}

/**
 * Like `machineFiles`, but undefined if the disk is still in its installed state and has no files
 * that services need. The file tree then does not have to be built.
 */
export function touchedFiles(env: ProcessEnv): FileSystem | undefined {
  const { kernelState } = env.host
  const isTouched =
    kernelState.has(stateName) || kernelState.has(neededName) || env.disk.read(record) !== undefined
  return isTouched ? machineFiles(env) : undefined
}

/**
 * Resolves the next time an entry under a directory is created, changed or removed; `/` covers the
 * whole disk. If the machine's file system does not exist yet, resolves when it is created.
 */
export function nextChange(env: ProcessEnv, folder: string): Future<void> {
  const tree = touchedFiles(env)?.table.get('')?.tree
  if (tree) return tree.nextChange(folder.split('/').filter((name) => name !== ''))
  const { kernelState } = env.host
  const touch = (kernelState.get(touchName) as Future<void> | undefined) ?? new Future<void>()
  kernelState.set(touchName, touch)
  return touch
}

/**
 * Reads a file that every installer writes, without forcing the machine's file tree to be built.
 * Returns `''` if the file was deleted.
 */
export function installedText(env: ProcessEnv, path: '/etc/hosts' | '/etc/resolv.conf'): string {
  const files = touchedFiles(env)
  if (!files) return textsOf(env.self.machine)[path]
  const read = files.for(root).read(path)
  return read.ok ? read.value : ''
}

/**
 * Returns a machine's file system, one tree shared by all its processes. Writes are durable at once
 * and survive a power loss; mounts do not.
 */
export function machineFiles({ host, disk, clock, self }: ProcessEnv): FileSystem {
  const known = host.kernelState.get(stateName) as FileSystem | undefined
  if (known) return known
  let tree = disk.read(record)?.[0] as FileTree | undefined
  if (!tree) {
    tree = new FileTree(installed(self.machine, host))
    disk.put(record, [tree])
    disk.sync()
  }
  const files = new FileSystem([{ at: '', tree, source: '/dev/sda1' }], () => clock.wall())
  host.kernelState.set(stateName, files)
  const touch = host.kernelState.get(touchName) as Future<void> | undefined
  touch?.resolve()
  return files
}

/** The content of `/etc/hosts`, as Debian's installer writes it. */
const hostsText = (hostname: string) => `127.0.0.1\tlocalhost
127.0.1.1\t${hostname}

# The following lines are desirable for IPv6 capable hosts
::1     localhost ip6-localhost ip6-loopback
ff02::1 ip6-allnodes
ff02::2 ip6-allrouters
`

const textsOf = (hostname: string) => ({
  '/etc/hostname': `${hostname}\n`,
  '/etc/hosts': hostsText(hostname),
  '/etc/machine-id': `${hostname}\n`,
  '/etc/resolv.conf': 'nameserver 192.168.0.1\n',
})

function installed(hostname: string, { kernelState }: MachineHost): Folder {
  const system = kernelState.get(systemName) as (() => Folder) | undefined
  const folders = ['etc/kubernetes/manifests', 'var/lib/kubelet/pods', 'var/log/containers']
  const made = [...folders, 'var/log/pods'].map((path) => [path, newFolder()])
  const own = kernelState.get(ownName) as (() => FileList) | undefined
  const tree = treeOf({ ...Object.fromEntries(made), ...textsOf(hostname), ...own?.() }, system?.())
  if (!tree.entries.has('tmp')) tree.entries.set('tmp', newFolder({ mode: 0o1777 }))
  return tree
}
