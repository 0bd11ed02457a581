import type { Micros } from '../../sim/time'
import { bytesOf } from '../../std/bytes'
import { treeOf } from '../../userland/files/build'
import { newDirectory, newFile } from '../../userland/files/node'
import { FileTree, type Space } from '../../userland/files/tree'
import type { SandboxConfig } from './cri'

const sharedMemoryBytes = 64 * 2 ** 20

type Names = Pick<SandboxConfig, 'hostname' | 'resolvConf'>

/**
 * The files that all containers of a sandbox mount, as in containerd's `linuxContainerMounts`. The
 * trees are created on first access.
 */
export class SandboxFiles {
  readonly #names: Names
  readonly #memory: Space
  #hosts = ''
  #modified: Micros = 0
  #etc: FileTree | undefined
  #sharedMemory: FileTree | undefined

  constructor(names: Names, memory: Space) {
    this.#names = names
    this.#memory = memory
  }

  /** The tree with `hosts`, `hostname` and `resolv.conf`. */
  get etc(): FileTree {
    const { hostname, resolvConf = '' } = this.#names
    const files = { hosts: this.#hosts, hostname: `${hostname}\n`, 'resolv.conf': resolvConf }
    this.#etc ??= new FileTree(treeOf(files, undefined, this.#modified))
    return this.#etc
  }

  /** The tree of `/dev/shm`. */
  get sharedMemory(): FileTree {
    this.#sharedMemory ??= new FileTree(newDirectory({ mode: 0o1777 }), sharedMemoryBytes).chargeTo(
      this.#memory,
    )
    return this.#sharedMemory
  }

  /** Overwrites `hosts`, as the kubelet's `ensureHostsFile` does for every new container. */
  writeHosts(text: string, modified: Micros): void {
    this.#hosts = text
    this.#modified = modified
    this.#etc?.put([], 'hosts', newFile(bytesOf(text), { modified }))
  }

  /** Frees the memory of `/dev/shm`. */
  close(): void {
    this.#sharedMemory?.replace(newDirectory())
  }
}
