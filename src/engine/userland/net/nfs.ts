// The Network File System. A mount is a request over the simulated network. The server then hands
// its file tree to the client, so reads and writes don't use the network.
import { type Future, type Task, wait } from '../../sim/task'
import { type Micros, minutes, seconds } from '../../sim/time'
import type { FileTree, PathSegments } from '../files/tree'
import type { Mount, MountDevice, ResolvedPath } from '../files/walk'
import type { NetworkError, PortService, ProtocolMessage, SocketNetwork } from './network'

export const nfsPort = 2049
/** `mount.nfs` retries for two minutes in the foreground. */
const mountTimeout: Micros = minutes(2)
const mountRetryDelay: Micros = seconds(10)

/** A mount request, whose `text` is the path on the server. */
interface MountRequest extends ProtocolMessage {
  /** Receives the exported directory, in place of a file handle. */
  readonly onExport?: (directory: Pick<Mount, 'tree' | 'part' | 'readOnly'>) => void
}

interface Export {
  readonly part: PathSegments
  /** The server's own disk. Undefined for the disk of its machine. */
  readonly device: MountDevice | undefined
  readonly isServing: () => boolean
}

/**
 * The servers of each tree. File handles outlive a server, so mounts work again once another server
 * exports the same files.
 */
const exportsByTree = new WeakMap<FileTree, readonly Export[]>()

export interface NfsServerOptions {
  /** The exported directory. Clients can mount it and the directories below it. */
  readonly directory: ResolvedPath
  /** The paths under which clients see the directory, such as `/` for `fsid=0`. */
  readonly paths: readonly string[]
  readonly readOnly?: boolean
  readonly isServing: () => boolean
}

/** Exports a directory to all clients, with `no_root_squash`. */
export function nfsService({
  directory,
  paths,
  readOnly,
  isServing,
}: NfsServerOptions): PortService {
  const { tree, device } = directory.mount
  const others = exportsByTree.get(tree)?.filter((other) => other.isServing()) ?? []
  exportsByTree.set(tree, [...others, { part: directory.segments, device, isServing }])
  const lookUp = (path: string) => {
    const names = segmentsOf(path)
    return paths
      .map(segmentsOf)
      .filter((prefix) => startsWith(names, prefix))
      .map((prefix) => [...directory.segments, ...names.slice(prefix.length)])
      .find((part) => tree.node(part)?.type === 'folder')
  }
  return {
    name: 'nfsd',
    onMessage: ({ protocol, text, onExport }: MountRequest) => {
      const part = protocol === 'nfs' ? lookUp(text) : undefined
      if (part) onExport?.({ tree, part, readOnly: readOnly || directory.mount.readOnly === true })
      return ''
    },
  }
}

interface NfsClient {
  readonly network: Pick<SocketNetwork, 'sendMessage'>
  now(): Micros
  sleep(delay: Micros): Future<void>
  /** Whether to stop retrying. Undefined if only the timeout ends the retries. */
  isCancelled?(): boolean
}

/** Requests a mount, like `mount.nfs`. Returns the mount without its mount point, or the error. */
export function* mountNfs(
  client: NfsClient,
  server: string,
  path: string,
): Task<Omit<Mount, 'at'> | string> {
  const source = `${server}:${path}`
  const deadline = client.now() + mountTimeout
  for (;;) {
    let exported: Parameters<Required<MountRequest>['onExport']>[0] | undefined
    const request: MountRequest = {
      protocol: 'nfs',
      session: '',
      text: path,
      onExport: (directory) => {
        exported = directory
      },
    }
    const sent = yield* wait(client.network.sendMessage(server, nfsPort, request, mountRetryDelay))
    if (sent.ok && exported) {
      return { ...exported, source, type: 'nfs4', device: connectionTo(exported) }
    }
    if (sent.ok) {
      return `mount.nfs: mounting ${source} failed, reason given by server: No such file or directory`
    }
    const isFinal = sent.fault === 'name' || sent.fault === 'again'
    if (isFinal || client.now() >= deadline || client.isCancelled?.()) {
      return `mount.nfs: ${mountErrorText(sent.fault, server)}`
    }
    yield* wait(client.sleep(mountRetryDelay))
  }
}

function mountErrorText(error: NetworkError, server: string): string {
  if (error === 'name') return `Failed to resolve server ${server}: Name or service not known`
  if (error === 'again')
    return `Failed to resolve server ${server}: Temporary failure in name resolution`
  if (error === 'unreachable') return 'No route to host'
  return error === 'timeout' ? 'Connection timed out' : 'Connection refused'
}

/** Returns a mount's connection, which fails as a `soft` mount does while no server has the files. */
function connectionTo({ tree, part = [] }: Pick<Mount, 'tree' | 'part'>): MountDevice {
  const findServer = () =>
    exportsByTree
      .get(tree)
      ?.find((one) => startsWith(part, one.part) && one.isServing() && !one.device?.hasFailed)
  return {
    get hasFailed() {
      return findServer() === undefined
    },
    recordWrite: () => findServer()?.device?.recordWrite(),
  }
}

const segmentsOf = (path: string): PathSegments => path.split('/').filter((name) => name !== '')

const startsWith = (path: PathSegments, prefix: PathSegments) =>
  prefix.every((name, index) => path[index] === name)
