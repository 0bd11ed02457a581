import { lazy } from '../../std/lazy'
import { treeOf } from '../../userland/files/build'
import { FileSystem } from '../../userland/files/file-system'
import { makePath } from '../../userland/files/make-path'
import { type Directory, newDirectory, newFile } from '../../userland/files/node'
import { FileTree, type Space } from '../../userland/files/tree'
import { root } from '../../userland/files/user'
import type { Mount } from '../../userland/files/walk'
import type { Computer } from '../../userland/shell/process'
import { systemMounts } from '../../userland/shell/system-files'
import { configVolumeDirectory } from './config-volume-directory'
import type { ConfigVolumeFiles, ContainerConfig, ContainerMount } from './cri'
import { tokenDirectory } from './mount-points'
import type { MemoryCgroup } from './resources/memory-cgroup'
import type { SandboxFiles } from './sandbox-files'

/** The inputs from which a container's file system is assembled. */
export interface FilesSource {
  readonly computer: Computer
  readonly image: () => Directory
  /** The paths of the image's `VOLUME` instructions. */
  readonly declaredVolumes: readonly string[]
  readonly config: ContainerConfig
  /** The working directory of the init process, which is created if it is missing. */
  readonly workingDir: string
  /** Returns the files that the pod's containers share. Called on the first access to them. */
  readonly sandboxFiles: () => SandboxFiles
  /** Returns the node's file system, for hostPath and emptyDir mounts. */
  readonly machine: () => FileSystem
  /**
   * Returns the files of an image, for image volumes. Undefined if the image is not on the node.
   */
  readonly imageFiles: (name: string) => Directory | undefined
  /** The part of the node's disk that holds the container's writable layer. */
  readonly layerSpace: Space
  /** The cgroup to which files in a tmpfs are charged. Undefined for a pause container. */
  readonly memory: MemoryCgroup | undefined
  /** Called on the first access to a config volume. */
  readonly onMountAccess: (path: string) => void
  /** Called for each file that a program doesn't find. Undefined if the image is complete. */
  readonly onMissing?: ((path: string) => void) | undefined
}

const disk = '/dev/sda1'
/** The directories that are mount points in every container. */
const mountPointDirectories = ['/proc', '/dev', '/sys']
const mountPointFiles = ['/etc/hosts', '/etc/hostname', '/etc/resolv.conf']

/** The image's file tree, with the mount points that every container has, and that of its token. */
function preparedImage(image: Directory, { mounts }: FilesSource['config']): Directory {
  const tree = new FileTree(image)
  const files = new FileSystem([{ at: '', tree }], () => 0).for(root)
  for (const path of mountPointDirectories) makePath(files, path)
  if (mounts?.some(({ path }) => path === tokenDirectory)) makePath(files, tokenDirectory)
  for (const path of mountPointFiles) makePath(files, path, true)
  return tree.root
}

/**
 * Builds a container's file system from its image, `/proc`, `/dev`, `/sys` and the pod's volumes.
 * Mounted trees are created lazily, because a cluster can have thousands of containers.
 */
export function containerFiles(source: FilesSource): FileSystem {
  const { config, computer } = source
  const tree = new FileTree(preparedImage(source.image(), config)).chargeTo(source.layerSpace)
  const rootMount = { at: '', tree, source: 'overlay' }
  const system = new FileSystem([rootMount], () => computer.now())
  const files = system.for(root)
  for (const mount of kernelMounts(source)) system.mount(mount)
  for (const mount of sandboxMounts(source)) system.mount(mount)
  if (config.terminationLog) {
    // Don't create a mount point under /dev, because that would force the lazy /dev tree to be
    // built.
    const path = config.terminationLog
    const at = path.startsWith('/dev/') ? path : makePath(files, path, true)
    const log = lazy(() => new FileTree(treeOf({ log: newFile('', { mode: 0o666 }) })))
    system.mount(new LazyMount(at, log, { part: ['log'], source: disk }))
  }
  if (source.workingDir !== '/') makePath(files, source.workingDir)
  const mounts = [...(config.mounts ?? [])].sort((a, b) => depthOf(a) - depthOf(b))
  const anonymous = anonymousVolumes(source).map((path) => makePath(files, path))
  for (const mount of mounts) mountVolume(source, system, mount)
  for (const path of anonymous) {
    system.mount({ at: makePath(files, path), tree, part: segmentsOf(path), source: disk })
  }
  system.mount({
    ...rootMount,
    readOnly: config.readOnlyRoot === true,
    onMissing: source.onMissing,
  })
  return system
}

/**
 * Returns the image's `VOLUME` paths that need a mount. containerd gives each one that the pod
 * doesn't mount a directory that is deleted with the container. That differs from the writable layer
 * only on a read-only root, and inside a pod's volume, where the files then aren't persisted.
 */
function anonymousVolumes({ declaredVolumes, config }: FilesSource): readonly string[] {
  const { mounts = [], readOnlyRoot } = config
  return declaredVolumes.filter(
    (volume) =>
      !mounts.some(({ path }) => path === volume) &&
      (readOnlyRoot || mounts.some(({ path }) => volume.startsWith(`${path}/`))),
  )
}

const depthOf = ({ path }: ContainerMount) => path.split('/').length

/** A mount whose file tree is created on first access. */
class LazyMount implements Mount {
  readonly at: string
  readonly part?: readonly string[]
  readonly readOnly?: boolean
  readonly source?: string
  readonly #tree: () => FileTree

  constructor(at: string, tree: () => FileTree, more: Omit<Mount, 'at' | 'tree'>) {
    this.at = at
    this.#tree = tree
    Object.assign(this, more)
  }

  get tree(): FileTree {
    return this.#tree()
  }
}

/** The mounts of /proc, /dev and /sys, below the directory `parent`. */
function kernelMounts({ computer, config }: FilesSource, parent = ''): readonly Mount[] {
  const isPrivileged = config.privileged === true
  const all = lazy(() => systemMounts(computer, isPrivileged))
  const lazyMount = (at: string, source: string, more: Pick<Mount, 'readOnly' | 'type'> = {}) => {
    const tree = () => all().find((mount) => mount.at === at)?.tree ?? new FileTree()
    return new LazyMount(parent + at, tree, { source, readOnly: false, ...more })
  }
  const readOnly = !isPrivileged
  return [
    lazyMount('/proc', 'proc'),
    lazyMount('/proc/sys', 'proc', { readOnly }),
    lazyMount('/dev', 'tmpfs'),
    lazyMount('/sys', 'sysfs', { readOnly }),
    lazyMount('/sys/fs/cgroup', 'cgroup', { readOnly, type: 'cgroup2' }),
  ]
}

/** The mounts of the sandbox's files. Those in /dev/shm count toward their writer's memory. */
function sandboxMounts({ sandboxFiles, memory, config }: FilesSource): readonly Mount[] {
  const etc = lazy(() => sandboxFiles().etc)
  const sharedMemory = lazy(() => sandboxFiles().sharedMemory)
  const reserveMemory = memory?.reserveTmpfs.bind(memory)
  return [
    new LazyMount('/dev/shm', sharedMemory, { source: 'shm', type: 'tmpfs', reserveMemory }),
    ...['hosts', 'hostname', 'resolv.conf'].map((name) => {
      // The kubelet mounts `hosts` itself, and always writable.
      const readOnly = config.readOnlyRoot === true && name !== 'hosts'
      return new LazyMount(`/etc/${name}`, etc, { part: [name], source: disk, readOnly })
    }),
  ]
}

function mountVolume(from: FilesSource, system: FileSystem, mount: ContainerMount): void {
  const { path, readOnly, hostPath, configVolume, image, subPath } = mount
  const files = system.for(root)
  if (image !== undefined) {
    const tree = new FileTree(from.imageFiles(image) ?? newDirectory())
    const subPathSegments = segmentsOf(subPath)
    const node = tree.node(subPathSegments)
    // A subPath that a partial description lacks is mounted as an empty directory.
    const source = node ? { tree, part: subPathSegments } : { tree: new FileTree(newDirectory()) }
    const at = makePath(files, path, node?.type === 'file')
    system.mount({ at, ...source, readOnly: true, source: 'overlay' })
    return
  }
  if (configVolume) {
    const subPathSegments = segmentsOf(subPath)
    const tree = lazy(() => {
      from.onMountAccess(path)
      const volume = new FileTree(
        configVolumeDirectory(configVolume, subPath === undefined, from.computer.now()),
      )
      // The kubelet creates a directory for a subPath that names no key.
      if (subPath !== undefined) {
        makePath(new FileSystem([{ at: '', tree: volume }], () => 0).for(root), `/${subPath}`)
      }
      return volume
    })
    const at = makePath(
      files,
      path,
      subPath !== undefined && tree().node(subPathSegments)?.type === 'file',
    )
    system.mount(
      new LazyMount(at, tree, { part: subPathSegments, readOnly: true, source: 'tmpfs' }),
    )
    return
  }
  if (hostPath === undefined) return
  const { memory } = from
  const machine = from.machine()
  const found = machine.for(root).find(hostPath || '/')
  if (!found.ok) return
  const { mount: hostMount, segments, node } = found.value
  const at = makePath(files, path, node !== undefined && node.type !== 'folder')
  system.mount({
    ...hostMount,
    at,
    reserveMemory: hostMount.source === 'tmpfs' ? memory?.reserveTmpfs.bind(memory) : undefined,
    part: segments,
    readOnly: readOnly || hostMount.readOnly === true,
  })
  // Include the node's mounts below the hostPath, as a recursive bind mount does.
  const below = `${hostPath.replace(/\/+$/, '')}/`
  for (const inner of machine.mounts) {
    if (inner.at === '' || !inner.at.startsWith(below)) continue
    system.mount({
      ...inner,
      tree: inner.tree,
      readOnly,
      at: `${at}/${inner.at.slice(below.length)}`,
    })
  }
  // A program needs /dev and /proc after `chroot`. The container's stand in for the node's.
  if (below === '/') for (const inner of kernelMounts(from, at)) system.mount(inner)
}

/** Replaces the files of the config volume that is mounted at `path`. */
export function updateConfigVolume(
  system: FileSystem,
  path: string,
  configVolume: ConfigVolumeFiles,
  now: number,
): void {
  const found = system.for(root).find(path)
  if (found.ok) found.value.mount.tree.replace(configVolumeDirectory(configVolume, true, now))
}

const segmentsOf = (part = '') =>
  part.split('/').filter((segment) => segment !== '' && segment !== '.')
