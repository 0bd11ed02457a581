// Formats, mounts and grows file systems on a machine. The counterpart of k8s.io/mount-utils.

import type { ProcessEnv } from '../../sim/process'
import { type AttachedDevice, attachedDevices } from './block-device'
import { extentsOf, overwrite, setExtents } from './extents'
import { machineFiles } from './machine-files'
import { makePath } from './make-path'
import { newDirectory, newFile, type RegularFile } from './node'
import { FileTree } from './tree'
import { root } from './user'
import type { Mount } from './walk'

const mebibyte = 2 ** 20
const blockBytes = 4096
const fileSystemTypes = ['ext2', 'ext3', 'ext4', 'xfs']
/** The journal that `mke2fs` creates: its size for disks below each size, both in MiB. */
const journalSizes = [
  [128, 4],
  [1024, 16],
  [2048, 32],
  [16_384, 64],
  [32_768, 128],
  [65_536, 256],
  [131_072, 512],
] as const
const journalMebibytesMax = 1024
/** The share of a disk that inode tables (1/64), bitmaps and group descriptors take. */
const metadataShare = 1 / 64 + 0.0026

/** Returns the bytes that files can take on a disk, which `df` shows as its size. */
function usableBytes(diskBytes: number): number {
  const [, journal = journalMebibytesMax] =
    journalSizes.find(([below]) => diskBytes < below * mebibyte) ?? []
  const journalBytes = Math.min(journal * mebibyte, diskBytes / 8)
  return Math.floor((diskBytes * (1 - metadataShare) - journalBytes) / blockBytes) * blockBytes
}

/** Returns the attached disk with a serial number. Undefined if this machine has no such disk. */
export function findDevice(env: ProcessEnv, id: string): AttachedDevice | undefined {
  return attachedDevices(env.host).find(({ disk }) => disk.id === id)
}

/** Returns the machine's mount at a path. Undefined if the path is not a mount point. */
export function mountAt(env: ProcessEnv, path: string): Mount | undefined {
  return machineFiles(env).table.get(path)
}

interface MountOptions {
  /** The file system type. Empty or undefined means ext4. */
  readonly fsType?: string | undefined
  readonly readOnly?: boolean | undefined
}

/**
 * Mounts a disk, after formatting it if it has no file system. Creates the mount point. Returns an
 * error message, or undefined on success. `SafeFormatAndMount.FormatAndMount`.
 */
export function formatAndMount(
  env: ProcessEnv,
  device: AttachedDevice,
  target: MountOptions & { readonly path: string },
): string | undefined {
  const { disk } = device
  const { path, readOnly = false } = target
  const type = target.fsType || 'ext4'
  if (!disk.fileSystem) {
    if (readOnly)
      return `cannot mount unformatted disk ${device.path} as we are manipulating it in read-only mode`
    if (!fileSystemTypes.includes(type)) {
      const what = `type:("${type}") target:("${path}") options:("defaults")`
      return `format of disk "${device.path}" failed: ${what} errcode:(executable file not found in $PATH) output:() `
    }
    const modified = env.clock.wall()
    const lostAndFound = ['lost+found', newDirectory({ mode: 0o700, modified })] as const
    const top = newDirectory({ modified }, type === 'xfs' ? [] : [lostAndFound])
    const tree = new FileTree(top, usableBytes(disk.sizeBytes))
    disk.fileSystem = { type, tree, spanBytes: disk.sizeBytes }
    device.recordWrite()
  }
  if (disk.fileSystem.type !== type) {
    const problem = `wrong fs type, bad option, bad superblock on ${device.path}`
    const output = `mount: ${path}: ${problem}, missing codepage or helper program, or other error.`
    return mountFailure(`-t ${type} -o defaults ${device.path} ${path}`, output)
  }
  addMount(env, {
    at: path,
    tree: disk.fileSystem.tree,
    source: device.path,
    type,
    device,
    readOnly,
  })
  return undefined
}

const rawName = 'raw'
const diskGroup = 6

/** Returns the tree with a disk's device file, after updating the file's size and numbers. */
function rescan({ disk, index }: AttachedDevice): FileTree {
  disk.raw ??= new FileTree(
    newDirectory({}, [[rawName, newFile('', { gid: diskGroup, mode: 0o660 })]]),
  )
  const file = disk.raw.writableNode([rawName]) as RegularFile
  file.blockNumbers = [8, index * 16]
  setExtents(file, overwrite(extentsOf(file), disk.sizeBytes, { kind: 'hole', length: 0 }))
  return disk.raw
}

/** Makes a disk's device file visible at a path, without formatting the disk. */
export function mountRaw(env: ProcessEnv, device: AttachedDevice, at: string): void {
  addMount(env, { at, tree: rescan(device), part: [rawName], device, isHidden: true })
}

/** Formats the error of a failed `mount` command, as mount-utils does. */
export function mountFailure(args: string, output: string): string {
  return `mount failed: exit status 32\nMounting command: mount\nMounting arguments: ${args}\nOutput: ${output}\n`
}

/** Mounts a file tree on the machine, and creates the mount point. */
export function addMount(env: ProcessEnv, mount: Mount): void {
  const machine = machineFiles(env)
  makePath(machine.for(root), mount.at)
  machine.mount(mount)
}

/**
 * Makes a directory of the machine visible at a second path, like `mount --bind`. Returns an error
 * message, or undefined on success.
 */
export function bindMount(
  env: ProcessEnv,
  source: string,
  { path, readOnly = false }: MountOptions & { readonly path: string },
): string | undefined {
  const found = machineFiles(env).for(root).find(source)
  if (!found.ok || !found.value.node) {
    const output = `mount: ${path}: special device ${source} does not exist.`
    return mountFailure(`-o bind ${source} ${path}`, output)
  }
  const { mount, segments: part } = found.value
  addMount(env, { ...mount, at: path, part, readOnly: readOnly || mount.readOnly === true })
  return undefined
}

/** Unmounts a path, if it is mounted, and removes the mount point. `CleanupMountPoint`. */
export function unmount(env: ProcessEnv, path: string): void {
  const machine = machineFiles(env)
  machine.unmount(path)
  machine.for(root).remove(path)
}

/** Grows a disk's file system to the size of the disk, like `resize2fs`. */
export function growFileSystem(device: AttachedDevice): void {
  if (device.disk.raw) rescan(device)
  const { fileSystem, sizeBytes } = device.disk
  if (!fileSystem || fileSystem.spanBytes >= sizeBytes) return
  fileSystem.spanBytes = sizeBytes
  fileSystem.tree.bytesMax = usableBytes(sizeBytes)
  device.recordWrite()
}
