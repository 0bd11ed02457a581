import type { Lease } from '../../api/generated/coordination-v1'
import type { Node, NodeStatus } from '../../api/generated/core-v1'
import { addFields } from '../../api/kinds/copy-on-write'
import { defaultKubeletLabels } from '../../api/machinery/kubelet-labels'
import { formatMicroTime } from '../../api/machinery/time'
import { LEASES, NODES } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { recoveryCause } from '../../client/causes'
import { laterCause } from '../../client/decisions'
import type { EventRecorder } from '../../client/event-recorder'
import type { Reflector } from '../../client/reflector'
import { isAlreadyExists, isNotFound } from '../../client/result'
import { unknownCause } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import { type Micros, millis, seconds } from '../../sim/time'
import { goQuote } from '../../std/go-text'
import { jsonEqual } from '../../std/json-equal'
import { settingKey } from '../../userland/linux/kernel'
import { periodOf } from './configuration'
import { type NodeFacts, newNode, nodeStatus } from './node-object'
import type { KubeletOptions } from './options'

const renewalsPerLease = 4
const registerBackoffMax: Micros = seconds(7)
/** The reasons of the node events that are recorded at startup. */
const healthyReasons = ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID']
const leaseNamespace = 'kube-node-lease'
const statusFailure = 'Error updating node status, will retry'
const registerFailure = 'Unable to register node with API server'
const ensureFailure = 'Failed to ensure lease exists, will retry'

/**
 * Registers the Node object, updates its status and renews its Lease. The kubelet's
 * `registerWithAPIServer`, `syncNodeStatus` and node lease controller.
 */
export class NodeStatusUpdater {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #options: KubeletOptions
  readonly #facts: () => NodeFacts
  readonly #onPeriodicCheck: () => void
  readonly #nodes: Reflector<Node>
  readonly #reportInterval: Micros
  #lease: Lease | undefined
  #registered: Node | undefined
  #reportedAt: Micros = -1
  #reporting = false
  #hasFailed = false
  /** Resolves when the next status sync has ended. Undefined if no caller waits for that. */
  #nextSync: Future<void> | undefined
  #wasCordoned = false
  /** The cause of a change of readiness that the next periodic sync will find. */
  #changeCause = unknownCause
  /**
   * The Node status in the API server and the machine's state when they were last found to match.
   * Undefined until the first match.
   */
  #confirmed: { readonly status: NodeStatus | undefined; readonly facts: NodeFacts } | undefined

  constructor(
    env: ProcessEnv,
    client: ApiClient,
    recorder: EventRecorder,
    node: {
      readonly options: KubeletOptions
      readonly nodes: Reflector<Node>
      readonly facts: () => NodeFacts
      /** Called every `nodeStatusUpdateFrequency`, once the Node is registered. */
      readonly onPeriodicCheck: () => void
    },
  ) {
    this.#env = env
    this.#client = client
    this.#recorder = recorder
    this.#options = node.options
    this.#nodes = node.nodes
    this.#reportInterval = periodOf(node.options.configuration.nodeStatusReportFrequency)
    this.#facts = node.facts
    this.#onPeriodicCheck = node.onPeriodicCheck
  }

  /** The Node object as the API server has it, or as it will be registered. */
  get node(): Node {
    return (
      this.#nodes.get(this.#options.nodeName) ??
      this.#registered ??
      newNode(this.#options, this.#facts())
    )
  }

  start(): void {
    this.#env.spawn(this.#register())
  }

  /** Syncs the node status immediately instead of at the next interval. */
  syncNow(): void {
    if (this.#registered && !this.#reporting) this.#env.spawn(this.#syncStatus())
  }

  /** Syncs the node status as soon as possible. A sync that is in progress doesn't count. */
  sync(): Future<void> {
    this.#nextSync ??= new Future()
    const synced = this.#nextSync
    this.syncNow()
    return synced
  }

  /** Keeps the current cause for the periodic sync that reports the Node's new readiness. */
  recordChange(): void {
    this.#changeCause = this.#env.causes.current
  }

  *#register(): Task<void> {
    const { clock } = this.#env
    let backoff = millis(100)
    while (!(yield* this.#tryRegister())) {
      yield* wait(clock.sleep(backoff, 'kubelet.register'))
      backoff = Math.min(backoff * 2, registerBackoffMax)
    }
    this.#logNode('I kubelet_node_status.go:81] "Successfully registered node"')
    this.#recordStartEvents(this.#registered)
    this.#env.spawn(this.#renewLeaseLoop())
    const { causes, self } = this.#env
    // Registration may have had to wait for the network, which is then the reason for the first report.
    causes.current = laterCause(causes.current, recoveryCause(causes, self.machine))
    const statusCheckInterval = periodOf(this.#options.configuration.nodeStatusUpdateFrequency)
    for (;;) {
      if (!this.#reporting) yield* this.#syncStatus()
      yield* wait(clock.sleep(statusCheckInterval, 'kubelet.status'))
      this.#onPeriodicCheck()
      this.#logMissingNode()
      // A periodic report has no cause, unless it corrects a status that the kubelet didn't write.
      const isCorrection = readyOf(this.node.status) === 'Unknown'
      causes.current = isCorrection
        ? causes.faults.latestChange([self.machine], self.process)
        : unknownCause
    }
  }

  *#tryRegister(): Task<boolean> {
    const node = newNode(this.#options, this.#facts())
    const { provisionNode, server, configuration } = this.#options
    if (provisionNode && !(yield* provisionNode(this.#env, server, node))) return false
    if (configuration.registerNode) {
      const created = yield* this.#client.create<Node>(NODES, node)
      if (created.ok) {
        this.#registered = created.value
        this.#reportedAt = this.#env.clock.monotonic()
        return true
      }
      if (!isAlreadyExists(created.error)) {
        const error = goQuote(created.error.message)
        this.#logNode(`E kubelet_node_status.go:111] "${registerFailure}" err=${error}`)
        return false
      }
    }
    const found = yield* this.#client.get<Node>(NODES, { name: this.#options.nodeName })
    if (!found.ok) {
      const message = configuration.registerNode
        ? `${registerFailure}, error getting existing node`
        : statusFailure
      this.#logError('kubelet_node_status.go:117', message, found.error.message)
      return false
    }
    this.#registered = found.value
    return yield* this.#reconcileLabels(found.value, node)
  }

  /**
   * Records the node events of a kubelet start, including `Rebooted` if the boot ID has changed.
   */
  #recordStartEvents(before: Node | undefined): void {
    const { nodeName } = this.#options
    const recordEvent = (reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal') =>
      this.#recorder.event(this.node, type, reason, message)
    recordEvent('Starting', 'Starting kubelet.')
    const { bootID } = nodeStatus(this.#options, this.#facts(), undefined).nodeInfo ?? {}
    const previousBootId = before?.status?.nodeInfo?.bootID
    const hasRebooted = previousBootId && previousBootId !== bootID
    const hasCreatedNode = this.#reportedAt >= 0
    // A runtime that has just started has no figures for its file system yet.
    if (hasRebooted || hasCreatedNode)
      recordEvent('InvalidDiskCapacity', 'invalid capacity 0 on image filesystem', 'Warning')
    for (const reason of healthyReasons) this.#recordStatusEvent(reason)
    recordEvent('NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods')
    if (!hasRebooted) return
    recordEvent('Rebooted', `Node ${nodeName} has been rebooted, boot id: ${bootID}`, 'Warning')
  }

  /**
   * Reapplies the kubelet's default labels to an existing Node, and leaves its other labels and its
   * taints unchanged. Returns whether that succeeded.
   */
  *#reconcileLabels(existing: Node, desired: Node): Task<boolean> {
    const entries = Object.entries(desired.metadata.labels ?? {})
    const defaults = entries.filter(([key]) => defaultKubeletLabels.has(key))
    if (defaults.every(([key, value]) => existing.metadata.labels?.[key] === value)) return true
    const where = { name: this.#options.nodeName }
    const patch = { metadata: { labels: Object.fromEntries(defaults) } }
    return (yield* this.#client.patch(NODES, where, 'strategic-merge', patch)).ok
  }

  *#syncStatus(): Task<void> {
    this.#reporting = true
    const synced = this.#nextSync
    this.#nextSync = undefined
    const name = this.#options.nodeName
    // A retry reads the Node from the API server, because the watch may have failed too.
    const fetched = this.#hasFailed ? yield* this.#client.get<Node>(NODES, { name }) : undefined
    if (fetched?.ok) this.#hasFailed = false
    const before = (fetched?.ok ? fetched.value : (this.#nodes.get(name) ?? this.#registered))
      ?.status
    const facts = this.#facts()
    const now = this.#env.clock.monotonic()
    const due = this.#reportedAt < 0 || now - this.#reportedAt >= this.#reportInterval
    if (due || !this.#isConfirmed(before, facts)) yield* this.#patchStatus(before, facts, due)
    this.#recordCordonEvent()
    this.#reporting = false
    synced?.resolve()
    if (this.#nextSync) this.syncNow()
  }

  /**
   * Whether both the Node status in the API server and the machine's state are unchanged since they
   * were last found to match. This is the common case.
   */
  #isConfirmed(status: NodeStatus | undefined, facts: NodeFacts): boolean {
    const last = this.#confirmed
    return last !== undefined && last.status === status && sameFacts(last.facts, facts)
  }

  /**
   * Patches the node status if it differs from the API server's, or if the periodic report is
   * `due`.
   */
  *#patchStatus(before: NodeStatus | undefined, facts: NodeFacts, due: boolean): Task<void> {
    const { nodeName } = this.#options
    const startedAt = this.#env.clock.monotonic()
    const status = nodeStatus(this.#options, facts, before)
    if (due || !sameStatus(before, status)) {
      const { causes, self } = this.#env
      // The runtime and its network are polled, so their changes come without a cause.
      if (causes.current.steps.length === 0 && readyOf(before) !== readyOf(status))
        causes.current = laterCause(this.#changeCause, causes.find(settingKey(self.machine, 'cni')))
      const where = { name: nodeName, subresource: 'status' }
      const body = { status: changedFields(before, status) }
      const patched = yield* this.#client.patch<Node>(NODES, where, 'strategic-merge', body)
      if (patched.ok) {
        this.#registered = patched.value
        this.#reportedAt = startedAt
        this.#recordPressureEvents(before, status)
        this.#recordReadinessEvent(before, status)
      } else {
        this.#hasFailed = true
        const error = `failed to patch status ${goQuote(JSON.stringify(body))} for node "${nodeName}": ${patched.error.message}`
        this.#logError('kubelet_node_status.go:474', statusFailure, error)
      }
    } else this.#confirmed = { status: before, facts }
  }

  #recordPressureEvents(before: NodeStatus | undefined, { conditions = [] }: NodeStatus): void {
    for (const { type, status, reason = '' } of conditions) {
      const old = before?.conditions?.find((condition) => condition.type === type)
      const hasChanged = (old?.status ?? 'False') !== status
      if (type !== 'Ready' && hasChanged) this.#recordStatusEvent(reason.replace('Kubelet', 'Node'))
    }
  }

  #recordReadinessEvent(before: NodeStatus | undefined, status: NodeStatus): void {
    const now = readyOf(status)
    if (now === readyOf(before)) return
    this.#recordStatusEvent(now === 'True' ? 'NodeReady' : 'NodeNotReady')
    if (now === 'True') return
    const condition = JSON.stringify(status.conditions?.find(({ type }) => type === 'Ready'))
    this.#logNode('I setters.go:547] "Node became not ready"', ` condition=${condition}`)
  }

  #recordCordonEvent(): void {
    const isCordoned = this.node.spec?.unschedulable ?? false
    if (isCordoned === this.#wasCordoned) return
    this.#wasCordoned = isCordoned
    this.#recordStatusEvent(isCordoned ? 'NodeNotSchedulable' : 'NodeSchedulable')
  }

  #recordStatusEvent(reason: string): void {
    const message = `Node ${this.#options.nodeName} status is now: ${reason}`
    this.#recorder.event(this.node, 'Normal', reason, message)
  }

  /**
   * Renews the node's Lease periodically. The first renewal waits one interval, because the status
   * that was posted at startup also counts as a heartbeat.
   */
  *#renewLeaseLoop(): Task<void> {
    const duration = seconds(this.#options.configuration.nodeLeaseDurationSeconds)
    for (;;) {
      yield* wait(this.#env.clock.sleep(duration / renewalsPerLease, 'kubelet.lease'))
      yield* this.#renewLease()
    }
  }

  *#renewLease(): Task<void> {
    const { nodeName } = this.#options
    const renewTime = formatMicroTime(this.#env.clock.wall())
    if (this.#lease) {
      const lease = { ...this.#lease, spec: addFields(this.#lease.spec, { renewTime }) }
      const updated = yield* this.#client.update<Lease>(LEASES, lease)
      if (updated.ok) this.#lease = updated.value
      else if (updated.error.code !== 0) this.#lease = undefined
      if (updated.ok) return
      this.#logError('controller.go:251', 'Failed to update lease', updated.error.message)
      if (updated.error.code === 0) return
    }
    const where = { namespace: leaseNamespace, name: nodeName }
    const found = yield* this.#client.get<Lease>(LEASES, where)
    if (found.ok) {
      const lease = { ...found.value, spec: { ...found.value.spec, renewTime } }
      const updated = yield* this.#client.update<Lease>(LEASES, lease)
      if (updated.ok) this.#lease = updated.value
      else this.#logError('controller.go:251', 'Failed to update lease', updated.error.message)
    } else if (isNotFound(found.error)) yield* this.#createLease(renewTime)
    else this.#logError('controller.go:201', ensureFailure, found.error.message)
  }

  *#createLease(renewTime: string): Task<void> {
    const { nodeName } = this.#options
    const leaseDurationSeconds = this.#options.configuration.nodeLeaseDurationSeconds
    const uid = this.#registered?.metadata.uid
    const owner = { apiVersion: 'v1', kind: 'Node', name: nodeName, uid }
    const created = yield* this.#client.create<Lease>(LEASES, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: {
        namespace: leaseNamespace,
        name: nodeName,
        ...(uid ? { ownerReferences: [owner] } : {}),
      },
      spec: { holderIdentity: nodeName, leaseDurationSeconds, renewTime },
    })
    if (created.ok) this.#lease = created.value
    else this.#logError('controller.go:201', ensureFailure, created.error.message)
  }

  #logMissingNode(): void {
    const { nodeName } = this.#options
    if (!this.#nodes.synced || this.#nodes.get(nodeName)) return
    const error = `error getting node "${nodeName}": node "${nodeName}" not found`
    this.#logError('kubelet_node_status.go:474', statusFailure, error)
  }

  /** Logs a line with the field `node` between its two parts. */
  #logNode(start: string, end = ''): void {
    this.#env.note('program.output', `${start} node="${this.#options.nodeName}"${end}`)
  }

  #logError(source: string, message: string, error: string): void {
    this.#env.note('program.output', `E ${source}] "${message}" err=${goQuote(error)}`)
  }
}

const readyOf = (status: NodeStatus | undefined) =>
  status?.conditions?.find(({ type }) => type === 'Ready')?.status

function sameFacts(a: NodeFacts, b: NodeFacts): boolean {
  const isSameBootAndRuntime = a.bootCount === b.bootCount && a.runtimeVersion === b.runtimeVersion
  if (a.volumesInUse !== b.volumesInUse || a.pressure !== b.pressure) return false
  return isSameBootAndRuntime && a.notReadyMessage === b.notReadyMessage && a.images === b.images
}

/** Whether two node statuses are equal, ignoring the timestamps of conditions. */
function sameStatus(before: NodeStatus | undefined, after: NodeStatus): boolean {
  for (const field of Object.keys(after) as (keyof NodeStatus)[]) {
    if (field !== 'conditions' && !jsonEqual(before?.[field], after[field])) return false
  }
  return (after.conditions ?? []).every((condition) => {
    const old = before?.conditions?.find((c) => c.type === condition.type)
    const { status, reason, message } = condition
    return old?.status === status && old.reason === reason && old.message === message
  })
}

function changedFields(before: NodeStatus | undefined, after: NodeStatus): object {
  const fields: { [field: string]: unknown } = { conditions: after.conditions }
  for (const field of Object.keys(after) as (keyof NodeStatus)[]) {
    if (field !== 'conditions' && !jsonEqual(before?.[field], after[field])) {
      fields[field] = after[field] ?? null
    }
  }
  // A patch merges maps, so a withdrawn extended resource needs a null.
  for (const name of Object.keys(before?.allocatable ?? {})) {
    if (after.allocatable?.[name] !== undefined) continue
    fields.allocatable = { ...(fields.allocatable as object), [name]: null }
  }
  return fields
}
