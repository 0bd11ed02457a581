import type { ClusterInfo, FilterStep, PodRejection, Rejection, SchedulerPlugin } from './framework'
import type { NodeInfo, PodInfo } from './node-info'

/**
 * The nodes to filter for a pod. `others` lazily builds the rejections of the nodes that PreFilter
 * excluded, so that a DaemonSet pod does not pay for thousands of them.
 */
interface Candidates {
  readonly nodes: readonly NodeInfo[]
  readonly others: () => Map<string, Rejection>
}

/**
 * Runs the PreFilter and Filter plugins for one pod, and holds their state like upstream's
 * `CycleState`. Valid only until the cluster changes.
 */
export class SchedulingAttempt {
  readonly pod: PodInfo
  /** The first plugin's rejection of the pod in PreFilter. Undefined if all plugins passed. */
  readonly podRejection: (PodRejection & { readonly plugin: string }) | undefined
  readonly #cluster: ClusterInfo
  readonly #steps: FilterStep[] = []
  readonly #pluginNames: string[] = []
  /**
   * The `reject` function of each filter plugin's step, in a separate array because filtering calls
   * them for every node.
   */
  readonly #rejects: FilterStep['reject'][] = []

  constructor(plugins: readonly SchedulerPlugin[], pod: PodInfo, cluster: ClusterInfo) {
    this.pod = pod
    this.#cluster = cluster
    for (const plugin of plugins) {
      const step = plugin.filterStep?.(pod, cluster)
      if (!step) continue
      if ('reason' in step) {
        this.podRejection = { reason: step.reason, plugin: plugin.name }
        return
      }
      this.#steps.push(step)
      this.#pluginNames.push(plugin.name)
      this.#rejects.push(step.reject)
    }
  }

  /**
   * Returns the node that preemption nominated for this pod. Undefined if there is none, or if the
   * node was deleted.
   */
  nominatedNode(): NodeInfo | undefined {
    const name = this.#cluster.nominations.nodeOf(this.pod.uid)
    return name === undefined ? undefined : this.#cluster.nodes.get(name)
  }

  /** Returns the nodes that remain after the plugins' PreFilter results are intersected. */
  candidates(): Candidates {
    const { nodeList, nodes: byName } = this.#cluster
    const preFilterResults = this.#steps.flatMap(({ only }, position) =>
      only ? [{ only, plugin: this.#pluginNames[position] as string }] : [],
    )
    let nodes = nodeList
    for (const { only } of preFilterResults) {
      const [name = ''] = only
      if (only.size > 1 || nodes !== nodeList) nodes = nodes.filter((node) => only.has(node.name))
      else nodes = [byName.get(name)].filter((node) => node !== undefined)
    }
    return { nodes, others: () => rejectExcludedNodes(nodeList, preFilterResults) }
  }

  /**
   * Returns the first filter's rejection of a node, or undefined if the pod fits: upstream's
   * `RunFilterPluginsWithNominatedPods`. The pod must fit both with the node's nominated pods of
   * equal or higher priority and without them, because they may be scheduled elsewhere.
   */
  reject(node: NodeInfo): Rejection | undefined {
    const { nominations } = this.#cluster
    if (nominations.size === 0) return this.#filter(node)
    const nominated = nominations.withEqualOrHigherPriority(this.pod, node.name)
    if (nominated.length === 0) return this.#filter(node)
    for (const other of nominated) this.simulatePod(other, node, 1)
    const rejection = this.#filter(node)
    for (const other of nominated) this.simulatePod(other, node, -1)
    return rejection ?? this.#filter(node)
  }

  /**
   * Temporarily adds a pod to a node (`sign` 1) or removes it (−1), and updates the filters' state.
   * The caller must undo the change.
   */
  simulatePod(other: PodInfo, node: NodeInfo, sign: 1 | -1): void {
    if (sign === 1) node.add(other)
    else node.remove(other.uid)
    for (const step of this.#steps) step.addOrRemovePod?.(other, node, sign)
  }

  #filter(node: NodeInfo): Rejection | undefined {
    const rejects = this.#rejects
    for (let index = 0; index < rejects.length; index++) {
      const rejection = (rejects[index] as FilterStep['reject'])(node)
      if (rejection) return rejection
    }
    return undefined
  }
}

/** The only nodes that one plugin's PreFilter allows. */
interface PreFilterResult {
  readonly plugin: string
  readonly only: ReadonlySet<string>
}

function rejectExcludedNodes(
  nodes: readonly NodeInfo[],
  preFilterResults: readonly PreFilterResult[],
): Map<string, Rejection> {
  const others = new Map<string, Rejection>()
  for (const { plugin, only } of preFilterResults) {
    const reasons = [`node(s) didn't satisfy plugin(s) [${plugin}]`]
    const rejection = { plugin, reasons, unresolvable: true }
    for (const { name } of nodes) {
      if (!only.has(name) && !others.has(name)) others.set(name, rejection)
    }
  }
  return others
}
