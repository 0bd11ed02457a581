import type { Namespace, Pod } from '../../api/generated/core-v1'
import type { NetworkPolicy } from '../../api/generated/networking-v1'
import { policyOf } from '../../api/networking/network-policies'
import { keyOf } from '../../api/object'
import { NAMESPACES, NETWORKPOLICIES, PODS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { Informer } from '../../client/informer'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import type { PolicyTable } from './policy-table'

interface Sources {
  readonly pods: Informer<Pod>
  readonly namespaces: Informer<Namespace>
}

/**
 * Syncs NetworkPolicies from the API server into the node's policy table, like a network plugin's
 * node agent. It watches namespaces and the node's pods only while at least one policy exists.
 */
export class PolicyAgent {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #node: string
  readonly #table: PolicyTable
  readonly #policies: Informer<NetworkPolicy>
  #sources: Sources | undefined

  constructor(env: ProcessEnv, client: ApiClient, node: string, table: PolicyTable) {
    this.#env = env
    this.#client = client
    this.#node = node
    this.#table = table
    this.#policies = new Informer(env, client, NETWORKPOLICIES)
  }

  start(): void {
    const put = (object: NetworkPolicy) => {
      this.#table.set(policyOf(object))
      if (!this.#sources) this.#env.spawn(this.#startEnforcing())
    }
    this.#policies.store.addHandler({
      onAdd: put,
      onUpdate: put,
      onDelete: (object) => {
        this.#table.delete(keyOf(object))
        if (this.#policies.store.size === 0) this.#stopEnforcing()
      },
    })
    this.#policies.start()
    if (this.#table.keys().length > 0) this.#env.spawn(this.#removeStalePolicies())
  }

  /** Removes the policies that were deleted while no agent was running. */
  *#removeStalePolicies(): Task<void> {
    yield* wait(this.#policies.hasSynced)
    for (const key of this.#table.keys()) {
      if (!this.#policies.store.get(key)) this.#table.delete(key)
    }
  }

  *#startEnforcing(): Task<void> {
    const sources: Sources = {
      pods: new Informer(this.#env, this.#client, PODS, {
        fieldSelector: `spec.nodeName=${this.#node}`,
      }),
      namespaces: new Informer(this.#env, this.#client, NAMESPACES),
    }
    this.#sources = sources
    sources.pods.start()
    sources.namespaces.start()
    yield* wait(sources.pods.hasSynced)
    yield* wait(sources.namespaces.hasSynced)
    if (this.#sources !== sources) return
    this.#table.setSources({ pods: sources.pods.store, namespaces: sources.namespaces.store })
  }

  #stopEnforcing(): void {
    this.#sources?.pods.stop()
    this.#sources?.namespaces.stop()
    this.#sources = undefined
    this.#table.setSources(undefined)
  }
}
