import { masterNames } from '#engine/cluster/addresses'
import type { Cluster } from '#engine/cluster/cluster'
import type { RequestRefusal } from '#engine/control-plane/apiserver/request-server'
import type { ApiServerInspection } from '#engine/control-plane/apiserver/server'
import type { ClusterSpec } from '#engine/lab/spec/spec'

/** The refusals that a kubelet gets for a pod or Node that was just deleted or replaced. */
const afterDeletion = /no relationship found|UID|can only (delete pods|update pod status)/

/** Checks AU1: every component's requests are covered by its role. */
export class AccessChecker {
  isEnabled = true
  readonly #cluster: Cluster
  readonly #masters: readonly string[]
  readonly #seen = new WeakSet<RequestRefusal>()
  /** The API servers whose `refusals` are known, so that `inspect()` runs once for each. */
  readonly #refusals = new WeakMap<object, readonly RequestRefusal[]>()
  /** Before that, kubeadm may still be creating the bindings. */
  #hasBeenReady = false

  constructor(cluster: Cluster, spec: ClusterSpec) {
    this.#cluster = cluster
    this.#masters = masterNames(spec)
  }

  /** Describes a violation since the last call. Undefined if there was none. */
  check(): string | undefined {
    const isChecked = this.isEnabled && this.#hasBeenReady
    this.#hasBeenReady ||= this.#cluster.ready()
    for (const refusal of this.#masters.flatMap((master) => this.#refusalsAt(master))) {
      if (this.#seen.has(refusal)) continue
      this.#seen.add(refusal)
      const { actor, message } = refusal
      // `kubeadm init` tries admin.conf before it has created that user's binding.
      if (actor === 'kubeadm' && message.includes('"kubeadm:cluster-admins"')) continue
      // `http-client` stands for the user's own programs, such as curl in a pod.
      const isUsers = /^http-client$|^kube-scheduler\/|\.js$/.test(actor)
      const isBootstrapping = actor === 'kubelet' && message.includes('"system:anonymous"')
      if (isChecked && !isUsers && !isBootstrapping && !afterDeletion.test(message)) {
        return `AU1: ${actor} was refused: ${message}`
      }
    }
    return undefined
  }

  #refusalsAt(master: string): readonly RequestRefusal[] {
    const program = this.#cluster.sim.machine(master)?.process('kube-apiserver')?.program
    if (!program) return []
    const known = this.#refusals.get(program)
    if (known) return known
    const { refusals = [] } = (program.inspect?.() ?? {}) as Partial<ApiServerInspection>
    this.#refusals.set(program, refusals)
    return refusals
  }
}
