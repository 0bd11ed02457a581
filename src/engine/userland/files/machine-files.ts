// The file system of a machine, which is created lazily from the installed system on first use.
import type { Disk } from '../../sim/disk'
import type { MachineHost, ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { type FileList, treeOf } from './build'
import { FileSystem } from './file-system'
import { systemDisk } from './machine-space'
import { type Directory, newDirectory } from './node'
import { FileTree } from './tree'
import { root } from './user'

const fileSystemKey = 'files'
const systemKey = 'system'
const extraFilesKey = 'own files'
const neededKey = 'needed files'
const firstUseKey = 'first touch'
const diskKey = '/'

/**
 * Registers the base system that a machine was installed with. Must be called before any process
 * accesses the machine's files. The first call after a boot wins.
 */
export function installSystem({ kernelState }: MachineHost, files: () => Directory): void {
  if (!kernelState.has(systemKey)) kernelState.set(systemKey, files)
}

/**
 * Registers files that were added to a machine after its base system was installed. `isNeeded` is
 * true if the machine's services read any of them at every start.
 */
export function installFiles(
  { kernelState }: MachineHost,
  files: () => FileList,
  isNeeded = true,
): void {
  kernelState.set(extraFilesKey, files)
  if (isNeeded) kernelState.set(neededKey, true)
}

/**
 * Returns a machine's file system, or undefined if its disk is unchanged since installation and has
 * no files that its services read. This avoids building the file tree.
 */
export function machineFilesIfUsed(env: ProcessEnv): FileSystem | undefined {
  const { kernelState } = env.host
  const isUsed =
    kernelState.has(fileSystemKey) ||
    kernelState.has(neededKey) ||
    env.disk.read(diskKey) !== undefined
  return isUsed ? machineFiles(env) : undefined
}

/** Returns the machine's file system without creating it. Undefined before its first use. */
export function machineFilesIfCreated({
  kernelState,
}: Pick<MachineHost, 'kernelState'>): FileSystem | undefined {
  return kernelState.get(fileSystemKey) as FileSystem | undefined
}

/**
 * Resolves the next time an entry under a directory is created, changed or removed; `/` covers the
 * whole disk. If the machine's file system does not exist yet, resolves when it is created.
 */
export function nextChange(env: ProcessEnv, directory: string): Future<void> {
  const tree = machineFilesIfUsed(env)?.table.get('')?.tree
  if (tree) return tree.nextChange(directory.split('/').filter((name) => name !== ''))
  const { kernelState } = env.host
  const firstUse = (kernelState.get(firstUseKey) as Future<void> | undefined) ?? new Future<void>()
  kernelState.set(firstUseKey, firstUse)
  return firstUse
}

/**
 * Reads a machine's `/etc/hosts` or `/etc/resolv.conf` without forcing its file tree to be built.
 * Returns `''` if the file was deleted.
 */
export function readInstalledFile(
  env: ProcessEnv,
  path: '/etc/hosts' | '/etc/resolv.conf',
): string {
  const files = machineFilesIfUsed(env)
  if (!files) return installerFiles(env.self.machine)[path]
  const read = files.for(root).read(path)
  return read.ok ? read.value : ''
}

/** Returns the tree on a machine's disk, also while it is off. Undefined before its first use. */
export const storedTree = (disk: Pick<Disk, 'read'>): FileTree | undefined =>
  disk.read(diskKey)?.[0] as FileTree | undefined

/** Whether a file that a machine was installed with is gone. Works while the machine is off. */
export function wasRemoved(disk: Pick<Disk, 'read'>, path: string): boolean {
  const tree = storedTree(disk)
  return tree !== undefined && tree.node(path.split('/').slice(1)) === undefined
}

/**
 * Returns a machine's file system, one tree shared by all its processes. Writes are durable at once
 * and survive a power loss; mounts do not.
 */
export function machineFiles({ host, disk, clock, self }: ProcessEnv): FileSystem {
  const existing = host.kernelState.get(fileSystemKey) as FileSystem | undefined
  if (existing) return existing
  let tree = storedTree(disk)
  if (!tree) {
    tree = new FileTree(buildInstalledTree(self.machine, host))
    disk.put(diskKey, [tree])
    disk.sync()
  }
  tree.chargeTo(systemDisk(host))
  tree.swapFiles?.clear()
  const files = new FileSystem([{ at: '', tree, source: '/dev/sda1' }], () => clock.wall())
  host.kernelState.set(fileSystemKey, files)
  const firstUse = host.kernelState.get(firstUseKey) as Future<void> | undefined
  firstUse?.resolve()
  return files
}

/** Returns a machine's files for reading. Unlike `machineFiles`, it never changes a run. */
export function peekMachineFiles({
  host,
  disk,
  self,
}: {
  readonly host: Pick<MachineHost, 'kernelState'>
  readonly disk: Pick<Disk, 'read'>
  readonly self: { readonly machine: string }
}): FileSystem {
  const existing = machineFilesIfCreated(host)
  if (existing) return existing
  const stored = storedTree(disk)
  const tree = stored ?? new FileTree(buildInstalledTree(self.machine, host))
  return new FileSystem([{ at: '', tree }], () => 0)
}

/** The content of `/etc/hosts`, as Debian's installer writes it. */
export const hostsText = (hostname: string) => `127.0.0.1\tlocalhost
127.0.1.1\t${hostname}

# The following lines are desirable for IPv6 capable hosts
::1     localhost ip6-localhost ip6-loopback
ff02::1 ip6-allnodes
ff02::2 ip6-allrouters
`

const installerFiles = (hostname: string) => ({
  '/etc/hostname': `${hostname}\n`,
  '/etc/hosts': hostsText(hostname),
  '/etc/machine-id': `${hostname}\n`,
  '/etc/resolv.conf': 'nameserver 192.168.0.1\n',
})

function buildInstalledTree(
  hostname: string,
  { kernelState }: Pick<MachineHost, 'kernelState'>,
): Directory {
  const system = kernelState.get(systemKey) as (() => Directory) | undefined
  const directories = ['etc/kubernetes/manifests', 'var/lib/kubelet/pods', 'var/log/containers']
  const entries = [...directories, 'var/log/pods'].map((path) => [path, newDirectory()])
  const extraFiles = kernelState.get(extraFilesKey) as (() => FileList) | undefined
  const tree = treeOf(
    { ...Object.fromEntries(entries), ...installerFiles(hostname), ...extraFiles?.() },
    system?.(),
  )
  if (!tree.entries.has('tmp')) tree.entries.set('tmp', newDirectory({ mode: 0o1777 }))
  return tree
}

/** The package index that `apt-get update` writes. No package can be installed without it. */
export const packageIndexPath =
  '/var/lib/apt/lists/deb.debian.org_debian_dists_stable_main_binary-amd64_Packages'
