import type { Node, NodeAddress } from '../../../api/generated/core-v1'
import {
  findCondition,
  hasCondition,
  networkUnavailableTaint,
} from '../../../api/machinery/conditions'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { formatTime } from '../../../api/machinery/time'
import { NODES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import { ignoreNotFound, syncError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { unknownCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'
import type { Instance } from '../provider/api'
import { formatProviderError, isProviderNotFound } from '../provider/client'
import type { CloudContext, CloudController } from './context'

/** The taint with which a kubelet registers its Node under `--cloud-provider=external`. */
export const uninitializedTaint = 'node.cloudprovider.kubernetes.io/uninitialized'

/** The defaults of --concurrent-node-syncs and --node-status-update-frequency. */
const workers = 1
const statusPeriod: Micros = minutes(5)

/**
 * Upstream's `CloudNodeController`. It sets a new Node's provider ID, labels and addresses from its
 * instance, and removes the uninitialized taint.
 */
export const nodeController: CloudController = (context) => {
  const nodes = new CloudNodeController(context)
  return () => nodes.run()
}

class CloudNodeController {
  readonly #context: CloudContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #queue: WorkQueue

  constructor(context: CloudContext) {
    this.#context = context
    this.#client = context.client('node-controller')
    this.#recorder = context.recorder(this.#client, 'cloud-node-controller')
    this.#queue = new WorkQueue(context.env)
    const enqueue = (node: Node) => {
      if (isUninitialized(node)) this.#queue.add(node.metadata.name)
    }
    context.nodes.addHandler({ onAdd: enqueue, onUpdate: enqueue })
  }

  run(): void {
    const { env } = this.#context
    startWorkers(env, this.#queue, workers, (name) => this.#sync(name))
    env.spawn(this.#refreshAddresses())
  }

  *#sync(name: string): Task<SyncResult> {
    let node = this.#context.nodes.get(name)
    if (!node || !isUninitialized(node)) return synced
    this.#log(`Initializing node ${name} with cloud provider`)
    const found = yield* this.#context.provider.call('getInstance', { name })
    if (!found.ok) {
      const reason = isProviderNotFound(found.error)
        ? 'instance not found'
        : formatProviderError(found.error)
      const message = `failed to get instance metadata for node ${name}: ${reason}`
      this.#log(`error syncing '${name}': ${message}, requeuing`)
      return syncError(message)
    }
    this.#context.env.causes.decide({ saw: 'found the instance of an uninitialized Node' })
    if (this.#context.configuresRoutes && !findCondition(node, 'NetworkUnavailable')) {
      const marked = yield* this.#markUnrouted(node)
      if (!marked.ok) return ignoreNotFound(marked)
      node = marked.value as Node
    }
    const body = initializationPatch(node, found.value)
    const patched = yield* this.#client.patch(NODES, { name }, 'strategic-merge', body)
    if (!patched.ok) return ignoreNotFound(patched)
    yield* this.#setAddresses(patched.value as Node, found.value)
    this.#log(`Successfully initialized node ${name} with cloud provider`)
    this.#recorder.event(node, 'Normal', 'Synced', 'Node synced successfully')
    return synced
  }

  /** Keeps pods off a new Node until it has its route, as upstream's controller did for GCE. */
  #markUnrouted({ metadata: { name, resourceVersion } }: Node): ReturnType<ApiClient['patch']> {
    const status = networkConditionPatch(this.#context.env, false, 'Node created without a route')
    const body = { metadata: { resourceVersion }, ...status }
    return this.#client.patch(NODES, { name, subresource: 'status' }, 'strategic-merge', body)
  }

  #log(text: string): void {
    this.#context.env.note('program.output', `I node_controller.go:429] ${text}`)
  }

  /** Periodically refreshes the addresses of all Nodes, with a single `listInstances` call. */
  *#refreshAddresses(): Task<void> {
    const { env, nodes, provider } = this.#context
    env.causes.current = unknownCause
    for (;;) {
      yield* wait(env.clock.sleep(statusPeriod, 'cloud.addresses'))
      const listed = yield* provider.call('listInstances', {})
      if (!listed.ok) continue
      for (const instance of listed.value) {
        const node = nodes.get(instance.name)
        if (node && !isUninitialized(node)) yield* this.#setAddresses(node, instance)
      }
    }
  }

  *#setAddresses(node: Node, { ip, name }: Instance): Task<void> {
    // The provider reports only an IPv4 address, so keep the IPv6 address that the kubelet set.
    const ipv6Addresses = (node.status?.addresses ?? []).filter(({ address }) =>
      address.includes(':'),
    )
    const addresses: NodeAddress[] = [
      { type: 'InternalIP', address: ip },
      ...ipv6Addresses,
      { type: 'Hostname', address: name },
    ]
    if (semanticEqual(node.status?.addresses, addresses)) return
    const where = { name, subresource: 'status' }
    // A strategic merge patch merges addresses by type, but a dual-stack node has two of type
    // InternalIP. Replace the list instead.
    const addressPatch =
      ipv6Addresses.length > 0 ? [...addresses, { $patch: 'replace' }] : addresses
    yield* this.#client.patch(NODES, where, 'strategic-merge', {
      status: { addresses: addressPatch },
    })
  }
}

/**
 * Whether the Node is an on-premises machine, which has no provider ID and no uninitialized taint.
 */
export const isOnPremises = (node: Node): boolean =>
  node.spec?.providerID === undefined && !isUninitialized(node)

export const isUninitialized = ({ spec }: Node): boolean =>
  spec?.taints?.some(({ key }) => key === uninitializedTaint) ?? false

/** Builds the patch that sets a Node's NetworkUnavailable condition. */
export function networkConditionPatch(env: ProcessEnv, hasRoute: boolean, message: string): object {
  const now = formatTime(env.clock.wall())
  const condition = {
    type: 'NetworkUnavailable',
    status: hasRoute ? 'False' : 'True',
    reason: hasRoute ? 'RouteCreated' : 'NoRouteCreated',
    message,
    lastTransitionTime: now,
    lastHeartbeatTime: now,
  }
  return { status: { conditions: [condition] } }
}

/** Builds the patch that initializes a Node from its instance's metadata. */
function initializationPatch(node: Node, instance: Instance): object {
  const { type, zone, region, providerId } = instance
  const taints = (node.spec.taints ?? []).filter(({ key }) => key !== uninitializedTaint)
  // The node lifecycle controller would add this taint a moment after a pod could be scheduled.
  if (
    hasCondition(node, 'NetworkUnavailable') &&
    !taints.some(({ key }) => key === networkUnavailableTaint)
  )
    taints.push({ key: networkUnavailableTaint, effect: 'NoSchedule' })
  const zoneLabels =
    zone === ''
      ? {}
      : { 'topology.kubernetes.io/zone': zone, 'failure-domain.beta.kubernetes.io/zone': zone }
  return {
    metadata: {
      resourceVersion: node.metadata.resourceVersion,
      labels: {
        'node.kubernetes.io/instance-type': type,
        'beta.kubernetes.io/instance-type': type,
        ...zoneLabels,
        'topology.kubernetes.io/region': region,
        'failure-domain.beta.kubernetes.io/region': region,
      },
    },
    spec: {
      ...(node.spec.providerID ? {} : { providerID: providerId }),
      taints: taints.length > 0 ? taints : null,
    },
  }
}
