import type { Node, PersistentVolume, Pod } from '../../../api/generated/core-v1'
import type { VolumeAttachment } from '../../../api/generated/storage-v1'
import { NODES, PERSISTENTVOLUMES, VOLUMEATTACHMENTS } from '../../../api/resources'
import { attachmentName } from '../../../api/storage/attachment-name'
import {
  type DetachWait,
  maxWaitForUnmountSeconds,
  parseUniqueVolumeName,
  uniqueVolumeName,
} from '../../../api/storage/attachments'
import type { ApiClient } from '../../../client/api-client'
import { stepObject } from '../../../client/causes'
import { changeCause, explain, laterCause, recordTimeout } from '../../../client/decisions'
import type { EventRecorder, EventType } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { type EventCause, mergeCauses } from '../../../sim/causes'
import type { Task } from '../../../sim/task'
import { type Micros, millis, minutes, seconds } from '../../../sim/time'
import { goQuote } from '../../../std/go-text'
import type { ControllerContext } from '../context'
import { outOfServiceTaint } from '../pod-state'
import { CsiAttacher } from './csi-attacher'
import { AttachedVolumesUpdater } from './node-status-updater'
import { type AttachPlan, type DetachReason, multiAttachDetail, planAttachment } from './plan'
import { Populator } from './populator'
import { csiVolumeOf, type VolumeOperation, type VolumeState, VolumeStates } from './volume-states'

/**
 * Attaches CSI volumes to the nodes of the pods that need them, and detaches them afterwards.
 * Upstream's `AttachDetachController`, which reconciles all volumes every 100 ms. Here a volume is
 * reconciled when something about it changes.
 */
export function setUpAttachDetach(context: ControllerContext): () => void {
  const controller = new AttachDetachController(context)
  context.inspectors.detachWaits = () => controller.detachWaits()
  return () => controller.run()
}

/** The backoff of a failed operation: upstream's `exponentialbackoff`. */
const retryDelays = { first: millis(500), max: seconds(122) }
/** The default of `--attach-detach-reconcile-sync-period`. */
const verifyPeriod: Micros = minutes(1)

class AttachDetachController {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #nodes: Reflector<Node>
  readonly #volumes: Reflector<PersistentVolume>
  readonly #attachments: Reflector<VolumeAttachment>
  readonly #states = new VolumeStates()
  readonly #attacher: CsiAttacher
  readonly #nodeStatus: AttachedVolumesUpdater
  /** Has unique volume names. */
  readonly #queue: WorkQueue
  readonly #detachWaits = new Map<VolumeState, DetachWait>()
  #startedAt: Micros = 0

  constructor(context: ControllerContext) {
    const { env } = context
    this.#context = context
    this.#client = context.client('attachdetach-controller')
    this.#recorder = context.recorder(this.#client, 'attachdetach-controller')
    this.#nodes = context.informer(NODES).store
    this.#volumes = context.informer(PERSISTENTVOLUMES).store
    this.#attachments = context.informer(VOLUMEATTACHMENTS).store
    this.#attacher = new CsiAttacher(env, this.#client, this.#attachments)
    this.#nodeStatus = new AttachedVolumesUpdater(env, this.#client, this.#states)
    this.#queue = new WorkQueue(env)
    new Populator(context, this.#states, (state) => this.#enqueue(state))
  }

  /** First reads what the previous leader attached: upstream's `populateActualStateOfWorld`. */
  run(): void {
    const { env } = this.#context
    this.#startedAt = env.clock.monotonic()
    this.#attachments.addHandler({
      onAdd: (attachment) => this.#adopt(attachment),
      onUpdate: (attachment) => this.#onAttachmentChanged(attachment),
      onDelete: (attachment) => this.#onAttachmentChanged(attachment),
    })
    for (const node of this.#nodes.values()) this.#restoreAttached(node)
    const syncNode = (node: Node) => this.#syncNode(node)
    this.#nodes.addHandler({ onAdd: syncNode, onUpdate: syncNode, onDelete: syncNode })
    this.#nodeStatus.run()
    startWorkers(env, this.#queue, 1, (name) => this.#reconcile(name))
  }

  detachWaits(): readonly DetachWait[] {
    return [...this.#detachWaits.values()]
  }

  #enqueue({ volume }: VolumeState): void {
    this.#queue.add(uniqueVolumeName(volume))
  }

  /** Counts a VolumeAttachment as uncertain if no operation of this process accounts for it. */
  #adopt({ metadata, spec }: VolumeAttachment): void {
    const source = this.#volumes.get(spec.source.persistentVolumeName ?? '')
    const volume = source && csiVolumeOf(source)
    if (!volume || attachmentName(volume, spec.nodeName) !== metadata.name) return
    const state = this.#states.getOrAdd(volume, spec.nodeName)
    if (state.attachment === 'detached') state.attachment = 'uncertain'
    this.#enqueue(state)
  }

  #restoreAttached({ metadata, status }: Node): void {
    for (const { name } of status.volumesAttached ?? []) {
      const id = parseUniqueVolumeName(name)
      if (!id) continue
      const volume = this.#states.ofVolume(name)[0]?.volume ?? {
        ...id,
        name: id.volumeHandle,
        allowsMultiAttach: false,
      }
      const state = this.#states.getOrAdd(volume, metadata.name)
      state.attachment = 'attached'
      this.#scheduleVerification(state)
    }
  }

  #onAttachmentChanged({ spec }: VolumeAttachment): void {
    for (const state of this.#states.onNode(spec.nodeName) ?? []) {
      if (state.volume.name === spec.source.persistentVolumeName) this.#scheduleVerification(state)
    }
  }

  /** Upstream's periodic `syncStates` notices that a user has deleted a VolumeAttachment. */
  #scheduleVerification(state: VolumeState): void {
    const { clock } = this.#context.env
    const isLost = () => state.attachment === 'attached' && !this.#attacher.isAttached(state)
    if (!isLost()) return
    const verify = () => {
      if (!isLost()) return
      state.attachment = 'detached'
      this.#nodeStatus.enqueue(state.node)
      this.#enqueue(state)
    }
    const elapsed = (clock.monotonic() - this.#startedAt) % verifyPeriod
    clock.after(verifyPeriod - elapsed, verify, 'attachment.verify')
  }

  #syncNode(node: Node): void {
    const states = this.#states.onNode(node.metadata.name)
    if (states || node.status.volumesAttached) this.#nodeStatus.check(node)
    for (const state of states ?? []) {
      state.isInUse = isInUse(node, state)
      this.#enqueue(state)
    }
  }

  *#reconcile(name: string): Task<SyncResult> {
    const { env, settings } = this.#context
    const now = env.clock.monotonic()
    const states = this.#states.ofVolume(name)
    // Detaching comes first, so that a pod that has moved gets no Multi-Attach error in between.
    for (const state of [...states].sort((a, b) => a.pods.size - b.pods.size)) {
      const node = this.#nodes.get(state.node)
      if (node) state.isInUse = isInUse(node, state)
      const others = states.filter((other) => other !== state)
      const { isForceDetachDisabled } = settings
      const plan = planAttachment(state, { others, node, now, isForceDetachDisabled })
      this.#apply(state, plan, others)
      this.#states.removeIfUnused(state)
    }
    return synced
  }

  #apply(state: VolumeState, plan: AttachPlan, others: readonly VolumeState[]): void {
    const { clock } = this.#context.env
    const now = clock.monotonic()
    this.#detachWaits.delete(state)
    if (plan.type === 'attach') this.#start(state, 'attach', this.#attach(state))
    else if (plan.type === 'detach') this.#start(state, 'detach', this.#detach(state, plan.reason))
    else if (plan.type === 'reportMultiAttach') this.#reportMultiAttach(state, others)
    else if (plan.type === 'waitForUnmount') state.detachRequestedAt ??= now
    if (!('until' in plan) || plan.until === undefined || plan.until <= now) return
    this.#queue.addAfter(uniqueVolumeName(state.volume), plan.until - now)
    if (plan.type !== 'waitForUnmount') return
    const [since, until] = [state.detachRequestedAt as Micros, plan.until]
    this.#detachWaits.set(state, { volume: state.volume.name, node: state.node, since, until })
  }

  /** Runs an operation, which returns whether it succeeded, and reconciles the volume again. */
  #start(state: VolumeState, operation: VolumeOperation, task: Task<boolean>): void {
    const { env } = this.#context
    const wasAttached = state.attachment === 'attached'
    state.running = operation
    state.attachment = 'uncertain'
    env.spawn(task).onDone((hasSucceeded) => {
      const previous = state.failure?.operation === operation ? state.failure.delay : 0
      const delay = Math.min(previous * 2 || retryDelays.first, retryDelays.max)
      const retryAt = env.clock.monotonic() + delay
      state.failure = hasSucceeded ? undefined : { operation, delay, retryAt }
      state.running = undefined
      if (hasSucceeded) state.attachment = operation === 'attach' ? 'attached' : 'detached'
      if (hasSucceeded ? operation === 'attach' : wasAttached) this.#nodeStatus.enqueue(state.node)
      this.#enqueue(state)
    })
  }

  *#attach(state: VolumeState): Task<boolean> {
    const { causes } = this.#context.env
    const { volume, node } = state
    const saw = `saw that a pod on ${node} needed the volume ${volume.name}`
    // After a Multi-Attach error, the other node's detach is what lets the attach begin.
    const decisive = state.hasReportedMultiAttach ? causes.current : state.cause
    causes.current = explain(saw, mergeCauses(mergeCauses(decisive, state.cause), causes.current))
    const error = yield* this.#attacher.attach(state)
    const subject = `for volume ${goQuote(volume.name)} `
    if (error !== undefined) {
      const message = `AttachVolume.Attach failed ${subject}: ${error}`
      this.#recordEvent(state, 'Warning', () => message)
      return false
    }
    this.#recordEvent(state, 'Normal', () => `AttachVolume.Attach succeeded ${subject}`)
    return true
  }

  /**
   * Withdraws the volume from the node's status, and only then checks that it is not in use. The
   * kubelet does the two in the opposite order, so a mount and a detach can't both go ahead.
   */
  *#detach(state: VolumeState, reason: DetachReason): Task<boolean> {
    this.#context.env.causes.current = this.#explainDetach(state, reason)
    if (!(yield* this.#nodeStatus.update(state.node)).ok) return false
    if (reason === 'unmounted') {
      const node = yield* this.#client.get(NODES, { name: state.node })
      if (node.ok ? isInUse(node.value, state) : !isNotFound(node.error)) return false
    }
    return yield* this.#attacher.detach(state)
  }

  #explainDetach({ volume, node, cause }: VolumeState, reason: DetachReason): EventCause {
    const { env } = this.#context
    const { causes } = env
    if (reason === 'unmounted') {
      const saw = `saw that ${node} no longer used the volume ${volume.name}`
      return explain(saw, mergeCauses(laterCause(cause, causes.current), cause))
    }
    if (reason === 'outOfService') {
      const isInService = ({ spec }: Node) => !spec.taints?.some((t) => t.key === outOfServiceTaint)
      const tainted = changeCause(causes, this.#nodes.get(node) as Node, isInService)
      const saw = `saw that ${node} was out of service`
      return explain(saw, mergeCauses(tainted, cause))
    }
    const timeout = {
      actor: 'attachdetach-controller',
      object: { kind: 'PersistentVolume', namespace: '', name: volume.name },
      text: `waited ${maxWaitForUnmountSeconds / 60} min for ${node} to unmount the volume ${volume.name}`,
    }
    return explain(`saw that ${node} was still not ready`, recordTimeout(env, timeout, cause))
  }

  #reportMultiAttach(state: VolumeState, others: readonly VolumeState[]): void {
    state.hasReportedMultiAttach = true
    const users = others.flatMap((other) =>
      other.attachment === 'detached' ? [] : [...other.pods.values()],
    )
    const prefix = `Multi-Attach error for volume ${goQuote(state.volume.name)}`
    this.#recordEvent(state, 'Warning', (pod) => `${prefix} ${multiAttachDetail(pod, users)}`)
    const { causes, self } = this.#context.env
    const holder = others.find(({ attachment }) => attachment !== 'detached')?.node
    const text = `couldn't attach volume ${state.volume.name} for {pod}, because it was still attached to ${holder} (Multi-Attach error)`
    const step = { actor: 'attachdetach-controller', verb: 'attachFailed', machine: self.machine }
    for (const pod of state.pods.values()) {
      const action = { ...step, object: stepObject('Pod', pod), text }
      causes.within({ steps: state.cause.steps }, () => causes.add(action))
    }
  }

  #recordEvent({ pods }: VolumeState, type: EventType, messageFor: (pod: Pod) => string): void {
    const reason = type === 'Normal' ? 'SuccessfulAttachVolume' : 'FailedAttachVolume'
    for (const pod of pods.values()) this.#recorder.event(pod, type, reason, messageFor(pod))
  }
}

function isInUse({ status }: Node, { volume }: VolumeState): boolean {
  return status.volumesInUse?.includes(uniqueVolumeName(volume)) === true
}
