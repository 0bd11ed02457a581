import { treeOf } from '../../userland/files/build'
import { FileSystem } from '../../userland/files/file-system'
import { makePath } from '../../userland/files/make-path'
import { type Directory, newDirectory, newFile } from '../../userland/files/node'
import { FileTree } from '../../userland/files/tree'
import { root } from '../../userland/files/user'
import type { Mount } from '../../userland/files/walk'
import type { Computer } from '../../userland/shell/process'
import { systemMounts } from '../../userland/shell/system-files'
import type { ContainerConfig, GivenFiles, Mount as GivenMount } from './cri'
import { givenFolder } from './given-folder'

/** The inputs from which a container's file system is assembled. */
export interface FilesSource {
  readonly computer: Computer
  readonly image: () => Directory
  readonly config: ContainerConfig
  /** The working directory of the init process, which is created if it is missing. */
  readonly folder: string
  /** The contents of the container's `/etc/resolv.conf`. */
  readonly resolver: string
  /** Returns the node's file system, for hostPath and emptyDir mounts. */
  readonly machine: () => FileSystem
  /**
   * Returns the files of an image, for image volumes. Undefined if the image is not on the node.
   */
  readonly imageFiles: (name: string) => Directory | undefined
  /** Called on the first access to a mount whose contents differ between containers. */
  readonly onLook: (path: string) => void
}

/** The maximum size of a container's writable layer, in bytes. */
const layerBytesMax = 128 * 2 ** 20
const disk = '/dev/sda1'
/** The directories that are mount points in every container. */
const usualFolders = ['/proc', '/dev', '/sys', '/var/run/secrets/kubernetes.io/serviceaccount']
const usualFiles = ['/etc/hosts', '/etc/hostname', '/etc/resolv.conf']

/** The image's file tree, with the mount points that every container has. */
function preparedImage(image: Directory): Directory {
  const tree = new FileTree(image)
  const files = new FileSystem([{ at: '', tree }], () => 0).for(root)
  for (const path of usualFolders) makePath(files, path)
  for (const path of usualFiles) makePath(files, path, true)
  return tree.root
}

/**
 * Builds a container's file system from its image, `/proc`, `/dev`, `/sys` and the pod's volumes.
 * Mounted trees are created lazily, because a cluster can have thousands of containers.
 */
export function containerFiles(source: FilesSource): FileSystem {
  const { config, computer, resolver } = source
  const tree = new FileTree(preparedImage(source.image()), layerBytesMax)
  const system = new FileSystem([{ at: '', tree, source: 'overlay' }], () => computer.now())
  const files = system.for(root)
  for (const mount of kernelMounts(computer, config.privileged === true)) system.mount(mount)
  const own = later(() => {
    source.onLook('/etc')
    const given = { hosts: config.hosts ?? '', hostname: `${computer.hostname}\n` }
    return new FileTree(treeOf({ ...given, 'resolv.conf': resolver }, undefined, computer.now()))
  })
  for (const name of ['hosts', 'hostname', 'resolv.conf']) {
    system.mount(new LateMount(`/etc/${name}`, own, { part: [name], source: disk }))
  }
  if (config.terminationLog) {
    // Don't create a mount point under /dev, because that would force the lazy /dev tree to be
    // built.
    const path = config.terminationLog
    const at = path.startsWith('/dev/') ? path : makePath(files, path, true)
    const log = later(() => new FileTree(treeOf({ log: newFile('', { mode: 0o666 }) })))
    system.mount(new LateMount(at, log, { part: ['log'], source: disk }))
  }
  if (source.folder !== '/') makePath(files, source.folder)
  const mounts = [...(config.mounts ?? [])].sort((a, b) => depthOf(a) - depthOf(b))
  for (const mount of mounts) mountVolume(source, system, mount)
  if (config.readOnlyRoot) system.mount({ at: '', tree, readOnly: true, source: 'overlay' })
  return system
}

const depthOf = ({ path }: GivenMount) => path.split('/').length

/** A mount whose file tree is created on first access. */
class LateMount implements Mount {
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

function later<T extends object>(make: () => T): () => T {
  let made: T | undefined
  return () => {
    made ??= make()
    return made
  }
}

function kernelMounts(computer: Computer, mayTune: boolean): readonly Mount[] {
  const all = later(() => systemMounts(computer, mayTune))
  const late = (at: string, source: string, readOnly = false) => {
    const tree = () => all().find((mount) => mount.at === at)?.tree ?? new FileTree()
    return new LateMount(at, tree, { source, readOnly })
  }
  const readOnly = !mayTune
  return [
    late('/proc', 'proc'),
    late('/proc/sys', 'proc', readOnly),
    late('/dev', 'tmpfs'),
    late('/sys', 'sysfs', readOnly),
  ]
}

function mountVolume(from: FilesSource, system: FileSystem, mount: GivenMount): void {
  const { path, readOnly, hostPath, given, image, part } = mount
  const files = system.for(root)
  if (image !== undefined) {
    const tree = new FileTree(from.imageFiles(image) ?? newDirectory())
    const steps = stepsOf(part)
    const at = makePath(files, path, tree.node(steps)?.type === 'file')
    system.mount({ at, tree, part: steps, readOnly: true, source: 'overlay' })
    return
  }
  if (given) {
    const steps = stepsOf(part)
    const tree = later(() => {
      from.onLook(path)
      return new FileTree(givenFolder(given, part === undefined, from.computer.now()))
    })
    const at = makePath(files, path, part !== undefined && tree().node(steps)?.type === 'file')
    system.mount(new LateMount(at, tree, { part: steps, readOnly: true, source: 'tmpfs' }))
    return
  }
  if (hostPath === undefined) {
    // A volume type that isn't simulated is mounted as a private empty directory.
    const empty = new FileTree(newDirectory({ mode: 0o777 }), layerBytesMax)
    system.mount({ at: makePath(files, path), tree: empty, readOnly, source: disk })
    return
  }
  const machine = from.machine()
  const found = machine.for(root).find(hostPath || '/')
  if (!found.ok) return
  const { mount: own, segments, node } = found.value
  const at = makePath(files, path, node !== undefined && node.type !== 'folder')
  system.mount({ at, tree: own.tree, part: segments, readOnly, source: own.source ?? disk })
  // Include the node's mounts below the hostPath, as a recursive bind mount does.
  const below = `${hostPath}/`
  for (const inner of machine.mounts) {
    if (inner.at === '' || !inner.at.startsWith(below)) continue
    system.mount({
      ...inner,
      tree: inner.tree,
      readOnly,
      at: `${at}/${inner.at.slice(below.length)}`,
    })
  }
}

/** Replaces the files of the config volume that is mounted at `path`. */
export function renewGiven(system: FileSystem, path: string, given: GivenFiles, now: number): void {
  const found = system.for(root).find(path)
  if (found.ok) found.value.mount.tree.replace(givenFolder(given, true, now))
}

const stepsOf = (part = '') => part.split('/').filter((step) => step !== '' && step !== '.')
