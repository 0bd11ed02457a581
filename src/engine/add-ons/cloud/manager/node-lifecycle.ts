import type { Node, Taint } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { parseTime } from '../../../api/machinery/time'
import { NODES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { changeCause, explain } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import { hasTaint, swapTaints } from '../../../client/node-taints'
import { isNotFound } from '../../../client/result'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { isProviderNotFound } from '../provider/client'
import type { CloudContext, CloudController } from './context'
import { isOnPremises, uninitializedTaint } from './node-controller'

const shutdownTaint: Taint = {
  key: 'node.cloudprovider.kubernetes.io/shutdown',
  effect: 'NoSchedule',
}
/** The default of --node-monitor-period: how often the controller checks the Nodes. */
const monitorPeriod: Micros = seconds(5)
const uninitializedDelay: Micros = minutes(1)

/**
 * Whether a Node is exempt from the check, as with Azure's label `kubernetes.azure.com/managed`.
 * Any other Node that isn't Ready and has no instance is deleted, even without a provider ID.
 */
const isUnmanaged = (node: Node): boolean =>
  isOnPremises(node) && node.metadata.labels?.['topology.kubernetes.io/region'] === 'on-prem'

/**
 * Upstream's `CloudNodeLifecycleController`. It deletes the Nodes of deleted instances, and taints
 * the Nodes of stopped instances.
 */
export const nodeLifecycleController: CloudController = (context) => {
  const lifecycle = new CloudNodeLifecycle(context)
  return () => void context.env.spawn(lifecycle.run())
}

class CloudNodeLifecycle {
  readonly #context: CloudContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder

  constructor(context: CloudContext) {
    this.#context = context
    this.#client = context.client('node-controller')
    this.#recorder = context.recorder(this.#client, 'cloud-node-lifecycle-controller')
  }

  *run(): Task<void> {
    const { clock } = this.#context.env
    for (;;) {
      for (const node of [...this.#context.nodes.values()]) {
        if (isUnmanaged(node)) continue
        if (isReady(node)) {
          if (hasTaint(node, shutdownTaint)) {
            this.#decide(node, `saw that ${node.metadata.name} was Ready again`)
            yield* swapTaints(this.#client, node, { remove: [shutdownTaint] })
          }
        } else if (!this.#isNew(node)) yield* this.#checkInstance(node)
      }
      yield* wait(clock.sleep(monitorPeriod, 'cloud.nodes'))
    }
  }

  /**
   * Whether the Node is uninitialized and so new that the provider may not list its instance yet.
   */
  #isNew({ metadata, spec }: Node): boolean {
    if (spec?.providerID || !spec?.taints?.some(({ key }) => key === uninitializedTaint)) {
      return false
    }
    const created = parseTime(metadata.creationTimestamp ?? '') ?? 0
    return this.#context.env.clock.wall() - created < uninitializedDelay
  }

  *#checkInstance(node: Node): Task<void> {
    const { name } = node.metadata
    const found = yield* this.#context.provider.call('getInstance', { name })
    if (found.ok) {
      const isStopped = found.value.state === 'stopped'
      if (isStopped && !hasTaint(node, shutdownTaint)) {
        this.#decide(node, `found that the instance ${name} was stopped`)
        yield* swapTaints(this.#client, node, { add: [shutdownTaint] })
      }
    } else if (isProviderNotFound(found.error)) yield* this.#delete(node)
  }

  /** Attributes the next write to the last change of the Node's readiness, which prompted the check. */
  #decide(node: Node, saw: string): void {
    const { causes } = this.#context.env
    const changed = changeCause<Node>(causes, node, (old) => isReady(old) !== isReady(node))
    causes.current = explain(saw, changed)
  }

  *#delete(node: Node): Task<void> {
    const { name, uid } = node.metadata
    const subject = { kind: 'Node', metadata: { name, uid } }
    const log = `deleting node since it is no longer present in cloud provider: ${name}`
    this.#context.env.note('program.output', `I node_lifecycle_controller.go:164] ${log}`)
    const reason = `Deleting node ${name} because it does not exist in the cloud provider`
    this.#recorder.event(subject, 'Normal', 'DeletingNode', reason)
    this.#decide(node, `found that the instance ${name} no longer existed`)
    const deleted = yield* this.#client.delete(NODES, { name })
    if (deleted.ok || isNotFound(deleted.error)) return
    const failure = `Failed deleting node ${name}: ${deleted.error.message}`
    this.#recorder.event(subject, 'Warning', 'DeletingNodeFailed', failure)
  }
}
