// Replaces etcd members during a swarm run, while the other faults go on.
import { etcdHosts } from '#engine/cluster/addresses'
import { EtcdClient } from '#engine/control-plane/etcd/client'
import { walPath } from '#engine/control-plane/etcd/data-files'
import { listMemberDirectories, readIdentity } from '#engine/control-plane/etcd/member-data'
import type { Machine } from '#engine/sim/machine'
import type { ProcessEnv } from '#engine/sim/process'
import { type Task, wait } from '#engine/sim/task'
import { seconds } from '#engine/sim/time'
import { FileSystem, type UserFiles } from '#engine/userland/files/file-system'
import type { FileTree } from '#engine/userland/files/tree'
import { root } from '#engine/userland/files/user'
import type { InvariantReporter } from '../checkers/reporter'
import { checkerTls } from '../etcd/peers'
import type { Scenario } from '../scenario/scenario'

const manifestPath = '/etc/kubernetes/manifests/etcd.yaml'
const joinFlag = '--initial-cluster-state=existing'

/**
 * Acts as an administrator who removes a master's member, adds a learner in its place, starts that
 * with an empty data directory and promotes it. Any request may fail or have an unknown outcome, so
 * each step follows from the current member list.
 */
export class MemberReplacement {
  readonly #env: ProcessEnv
  readonly #c: Scenario
  readonly #reporter: InvariantReporter
  readonly #client: EtcdClient
  isInProgress = false

  constructor(env: ProcessEnv, c: Scenario, reporter: InvariantReporter) {
    this.#env = env
    this.#c = c
    this.#reporter = reporter
    const endpoints = etcdHosts(c.spec).map(({ ip }) => ip)
    this.#client = new EtcdClient(env, endpoints, { tls: checkerTls(c.spec) })
  }

  /** Starts to replace the member of a master, unless a replacement is in progress. */
  start(master: number): void {
    if (this.isInProgress) return
    this.isInProgress = true
    this.#env.spawn(this.#replace(master))
  }

  *#replace(master: number): Task<void> {
    const machine = this.#c.sim.machine(`master-${master}`) as Machine
    const peerUrls = [`https://${machine.ip}:2380`]
    const oldId = memberIdOnDisk(machine)
    for (;;) {
      yield* wait(this.#env.clock.sleep(seconds(1), 'swarm.replace'))
      const list = yield* this.#client.call({ type: 'memberList' })
      if (!list.ok) continue
      const member = list.value.members.find((each) => each.peerUrls[0] === peerUrls[0])
      if (!member) yield* this.#client.call({ type: 'memberAdd', peerUrls, isLearner: true })
      else if (member.id === oldId) yield* this.#client.call({ type: 'memberRemove', id: oldId })
      else if (memberIdOnDisk(machine) !== member.id) this.#prepareMachine(machine)
      else if (member.isLearner) yield* this.#client.call({ type: 'memberPromote', id: member.id })
      else break
    }
    this.#reporter.sometimes('an etcd member was replaced')
    this.isInProgress = false
  }

  /** Writes the manifest of a joining member or, once that is in place, deletes the old log. */
  #prepareMachine(machine: Machine): void {
    if (machine.power !== 'on') return
    const files = filesOf(machine)
    const manifest = files.read(manifestPath)
    if (!manifest.ok) return
    if (manifest.value.includes(joinFlag)) files.remove(`/var/lib/etcd/${walPath}`)
    else files.write(manifestPath, manifest.value.replace('- etcd\n', `$&    - ${joinFlag}\n`))
  }
}

function memberIdOnDisk({ disk }: Machine): string {
  return readIdentity(disk, listMemberDirectories(disk).at(-1) ?? '').memberId
}

function filesOf({ disk }: Machine): UserFiles {
  return new FileSystem([{ at: '', tree: disk.read('/')?.[0] as FileTree }], () => 0).for(root)
}
