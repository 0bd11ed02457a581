// The etcd process. It finds or creates a member's data, and then runs the member: etcd's
// `etcdserver/bootstrap.go`.
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, millis, seconds } from '../../sim/time'
import type { InitialCluster } from './initial-cluster'
import type { MemberInspection } from './inspection'
import { log } from './log'
import { EtcdMember, type EtcdMemberOptions } from './member'
import {
  forceNewCluster,
  initialMemberData,
  listMemberDirectories,
  type MemberData,
  readMemberData,
  writeMemberData,
} from './member-data'
import { callPeer, type MembersResponse, responseOf } from './peer-transport'
import type { Member } from './rpc'

/** How long a member without data waits for the other members' responses. */
const bootstrapTimeout: Micros = seconds(1)
const exitDelay: Micros = millis(200)

/** What `--data-dir` holds. */
export type DataDirectoryContent =
  | { readonly type: 'empty' }
  /** The files that a member left there, whose records are in `directory` on the disk. */
  | { readonly type: 'linked'; readonly directory: string }
  /** Files that were restored or copied there. */
  | { readonly type: 'copied'; readonly data: MemberData }
  | { readonly type: 'damaged'; readonly error: string }

/** The directory that `--data-dir` names. */
export interface EtcdDirectory {
  read(): DataDirectoryContent
  /** Replaces the member's files with ones that show the records in `directory` on the disk. */
  link(directory: string): void
}

export interface EtcdOptions extends EtcdMemberOptions {
  /** The cluster that the flags describe, or their error. Used only if there is no data. */
  readonly initialCluster: InitialCluster | string
  /** Whether `--initial-cluster-state` is `existing`. */
  readonly joinsExisting?: boolean
  readonly forcesNewCluster?: boolean
  /** Undefined if the member always uses the data that was written to its disk last. */
  readonly dataDirectory?: (env: ProcessEnv) => EtcdDirectory
}

/** Returns the factory of an etcd process, which serves peers on port 2380 and clients on 2379. */
export function etcdServer(options: EtcdOptions): ProcessFactory {
  return (env) => new EtcdServer(env, options)
}

export class EtcdServer implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #options: EtcdOptions
  readonly #dataDirectory: EtcdDirectory
  /** The running member. Undefined while the process bootstraps. */
  member: EtcdMember | undefined

  constructor(env: ProcessEnv, options: EtcdOptions) {
    this.#env = env
    this.#options = options
    this.#dataDirectory = options.dataDirectory?.(env) ?? newestDataOnDisk(env)
  }

  start(): void {
    const content = this.#dataDirectory.read()
    if (content.type === 'linked' && !this.#options.forcesNewCluster) this.#run(content.directory)
    else this.#env.spawn(this.#bootstrap(content))
  }

  stop(): void {
    if (this.member) this.member.stop()
    else this.#env.exit(0)
  }

  inspect(): MemberInspection | undefined {
    return this.member?.inspect()
  }

  #run(directory: string): void {
    this.member = new EtcdMember(this.#env, this.#options, directory)
    this.member.start()
  }

  *#bootstrap(content: DataDirectoryContent): Task<void> {
    const env = this.#env
    const data = content.type === 'empty' ? yield* this.#discover() : this.#load(content)
    if (typeof data === 'string') {
      yield* wait(env.clock.sleep(exitDelay, 'etcd.exit'))
      log(env, 'fatal', { msg: 'discovery failed', error: data })
      env.exit(1)
      return
    }
    const directory = writeMemberData(env.disk, data)
    yield* wait(env.disk.sync())
    this.#dataDirectory.link(directory)
    this.#run(directory)
  }

  /** Returns the data to start from, or an error message. */
  #load(content: Exclude<DataDirectoryContent, { type: 'empty' }>): MemberData | string {
    if (content.type === 'damaged') return content.error
    const { disk } = this.#env
    const data = content.type === 'copied' ? content.data : readMemberData(disk, content.directory)
    if (!this.#options.forcesNewCluster) return data
    const { clusterId, memberId } = data.identity
    log(this.#env, 'info', {
      msg: 'forcing restart member',
      'cluster-id': clusterId,
      'local-member-id': memberId,
      'commit-index': data.hardState.commit,
    })
    return forceNewCluster(data) ?? 'the member has been permanently removed from the cluster'
  }

  /** Returns the data of a member with an empty data directory, or an error message. */
  *#discover(): Task<MemberData | string> {
    const { initialCluster: cluster, joinsExisting } = this.#options
    if (typeof cluster === 'string') return cluster
    // The machines of a new cluster start together, so the first member on a disk asks no peers.
    const isInstalling = !joinsExisting && listMemberDirectories(this.#env.disk).length === 0
    const existing = isInstalling ? undefined : yield* this.#fetchMembers(cluster)
    const own = cluster.members.find(({ id }) => id === cluster.memberId) as Member
    const known = existing?.membership.members.find((member) => hasSameUrls(member, own))
    if (!joinsExisting) {
      const hasRun = known !== undefined && known.clientUrls.length > 0
      return hasRun
        ? `member ${own.id} has already been bootstrapped`
        : initialMemberData(cluster, 1)
    }
    if (!existing) {
      return 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs'
    }
    const { clusterId, membership } = existing
    const mismatch = compareMembers(cluster.members, membership.members)
    if (mismatch || !known) return `error validating peerURLs {ClusterID:${clusterId}}: ${mismatch}`
    return initialMemberData({ clusterId, memberId: known.id, members: membership.members }, 0)
  }

  /** etcd's `GetClusterFromRemotePeers`. Undefined if no other member responds. */
  *#fetchMembers(cluster: InitialCluster): Task<MembersResponse | undefined> {
    const { clusterId, memberId, members } = cluster
    const sender = { clusterId, memberId, tls: this.#options.peerTls }
    const call = { sender, message: { type: 'members' }, timeout: bootstrapTimeout } as const
    const others = members.filter(({ id }) => id !== memberId)
    for (const result of others.map((member) => callPeer(this.#env, member, call))) {
      const response = responseOf<MembersResponse>(yield* wait(result))
      if (response) return response
    }
    return undefined
  }
}

const hasSameUrls = (a: Member, b: Member): boolean => a.peerUrls.join() === b.peerUrls.join()

/** etcd's `ValidateClusterAndAssignIDs`. Undefined if both lists have the same peer URLs. */
function compareMembers(local: readonly Member[], existing: readonly Member[]): string | undefined {
  if (local.length !== existing.length) return 'member count is unequal'
  const unknown = existing.find((member) => !local.some((other) => hasSameUrls(member, other)))
  return (
    unknown &&
    `PeerURLs: no match found for existing member (${unknown.id}, [${unknown.peerUrls.join(' ')}])`
  )
}

function newestDataOnDisk({ disk }: ProcessEnv): EtcdDirectory {
  const directory = listMemberDirectories(disk).at(-1)
  return { read: () => (directory ? { type: 'linked', directory } : { type: 'empty' }), link() {} }
}
