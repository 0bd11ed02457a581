// The readiness of the node groups' instances: the cluster autoscaler's `ClusterStateRegistry`.
import type { Node } from '../../../api/generated/core-v1'
import { awaitsRoute, isReady } from '../../../api/machinery/conditions'
import type { Micros } from '../../../sim/time'
import { isUninitialized } from '../manager/node-controller'
import type { InstanceGroup } from '../provider/api'
import type { AutoscalerSettings } from './options'

/**
 * `upcoming`: the instance is starting, so pending pods can wait for it. `unready`: its Node has
 * failed. `unregistered`: it has lost its Node. `longUnregistered`: it has had no Node for longer
 * than --max-node-provision-time.
 */
export type NodeReadiness = 'ready' | 'upcoming' | 'unready' | 'unregistered' | 'longUnregistered'

interface Member {
  readonly node: Node | undefined
  /** Whether its Node has been seen Ready, in which case the instance is no longer starting. */
  readonly hasStarted: boolean
  /** When the instance was first listed, or when its Node was last added or deleted. */
  readonly since: Micros
}

type Settings = Pick<
  AutoscalerSettings,
  'maxNodeProvisionTime' | 'okTotalUnreadyCount' | 'maxTotalUnreadyPercentage'
>

/** Upstream's `GetReadinessState`: a Ready Node doesn't count as ready until it can take pods. */
export const isUsable = (node: Node): boolean =>
  isReady(node) && !isUninitialized(node) && !awaitsRoute(node)

export class ClusterState {
  readonly #settings: Settings
  readonly #members = new Map<string, Member>()
  #now: Micros = 0

  constructor(settings: Settings) {
    this.#settings = settings
  }

  /** Records the current Node of an instance. `node` is undefined if the Node was deleted. */
  setNode(name: string, node: Node | undefined, now: Micros): void {
    const old = this.#members.get(name)
    const hasStarted = old?.hasStarted === true || (node !== undefined && isUsable(node))
    const since = old && !old.node === !node ? old.since : now
    this.#members.set(name, { node, hasStarted, since })
  }

  /** Starts a scan: tracks the groups' new instances, and forgets deleted ones. */
  update(groups: readonly Pick<InstanceGroup, 'members'>[], now: Micros): void {
    this.#now = now
    const names = new Set(groups.flatMap(({ members }) => members))
    for (const name of names) if (!this.#members.has(name)) this.setNode(name, undefined, now)
    for (const [name, { node }] of this.#members) {
      if (!node && !names.has(name)) this.#members.delete(name)
    }
  }

  readinessOf(name: string): NodeReadiness {
    const { node, hasStarted = false, since = this.#now } = this.#members.get(name) ?? {}
    const isOverdue = this.#now - since > this.#settings.maxNodeProvisionTime
    if (!node) return isOverdue ? 'longUnregistered' : hasStarted ? 'unregistered' : 'upcoming'
    const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')?.status
    if (isUsable(node)) return 'ready'
    return hasStarted || isOverdue || ready === 'Unknown' ? 'unready' : 'upcoming'
  }

  /** Upstream's `IsClusterHealthy`. The autoscaler does nothing while too many nodes are unready. */
  get isHealthy(): boolean {
    const names = [...this.#members].flatMap(([name, { node }]) => (node ? name : []))
    const unready = names.filter((name) => this.readinessOf(name) === 'unready').length
    return this.#tolerates(unready, names.length)
  }

  /** Upstream's `IsNodeGroupHealthy`. The autoscaler doesn't scale an unhealthy group up. */
  isGroupHealthy({ members }: Pick<InstanceGroup, 'members'>): boolean {
    const missing = members.filter((name) => /^un(ready|registered)/.test(this.readinessOf(name)))
    const registered = members.filter((name) => this.#members.get(name)?.node)
    return this.#tolerates(missing.length, registered.length)
  }

  #tolerates(unready: number, total: number): boolean {
    const { okTotalUnreadyCount, maxTotalUnreadyPercentage } = this.#settings
    return unready <= Math.max(okTotalUnreadyCount, (total * maxTotalUnreadyPercentage) / 100)
  }
}
