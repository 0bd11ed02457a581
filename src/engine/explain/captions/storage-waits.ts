import type { Pod } from '../../api/generated/core-v1'
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { isReady } from '../../api/machinery/conditions'
import { type KubeObject, keyOf } from '../../api/object'
import { forcedDetachTime } from '../../api/storage/attachments'
import { claimKeysOf } from '../../api/storage/claims'
import { provisionerOf } from '../../api/storage/local-provisioners'
import { isPodTerminal } from '../../api/workloads/pod-phase'
import { formatCount } from '../../lab/explanations/words'
import { driverWorkloads } from '../../lab/spec/storage-driver'
import type { StepId } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import { claimWait, waitsForConsumer } from '../storage/claim-wait'
import type { StorageObjects, StorageWait } from '../storage/storage-objects'
import { volumeWait } from '../storage/volume-wait'
import type { ClusterFacts } from './cluster-facts'
import type { Context } from './context'
import { type Narrator, type ObjectChange, subjectOf } from './narrator'

/** A wait gets a caption only if its claim has been unchanged for this long. */
const settleTime = seconds(2)
const timerKey = 'storage waits'

/** A claim that is still Pending, or a pod that can't get its volume, with the text of its caption. */
interface Waiter {
  readonly object: KubeObject
  readonly text: string
  readonly wait: StorageWait
}

function storageObjectsOf(context: Context<ClusterFacts>): StorageObjects {
  const { index, facts } = context
  const { namespace, controller, node: plugin } = driverWorkloads
  return {
    claim: (key) => index.get(`PersistentVolumeClaim ${key}`),
    volume: (name) => index.get(`PersistentVolume ${name}`),
    storageClass: (name) => index.get(`StorageClass ${name}`),
    driver: (name) => index.get(`CSIDriver ${name}`),
    node: (name) => index.node(name),
    attachmentsOf: (volume) => index.attachmentsOf(volume),
    podsOf: (key) => index.podsOfClaim(key).filter((pod) => !isPodTerminal(pod)),
    isDriverDown(driver, node) {
      if (driver !== facts.storageDriver) return false
      const pods = node ? index.podsOn(node) : index.podsOf(`Deployment ${namespace}/${controller}`)
      return !pods.some((pod) => isReady(pod) && (!node || pod.metadata.labels?.app === plugin))
    },
    provisionerPods: (name) =>
      name === facts.storageDriver
        ? []
        : [...index.pods.values()].filter((pod) => provisionerOf(pod) === name),
    // The cause record has no Events.
    provisioningError: () => undefined,
    forcedDetachAt: (attachment) => forcedDetachTime(facts.detachWaits(), attachment),
  }
}

/** Narrates the claims that stay Pending, and the scheduled pods that can't get their volumes. */
export class StorageWaitNarrator implements Narrator {
  readonly #context: Context<ClusterFacts>
  readonly #objects: StorageObjects
  /** The claims to check, by key, with their latest change. Oldest change first. */
  readonly #changed = new Map<string, { readonly time: Micros; readonly step: StepId }>()
  /** The latest caption of each claim that still waits, by the claim's key. */
  readonly #reported = new Map<string, { readonly sentence: string; readonly caption: number }>()

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
    this.#objects = storageObjectsOf(context)
  }

  onWrite({ kind, object }: ObjectChange): void {
    if (kind === 'PersistentVolumeClaim') this.#touch(keyOf(object))
    if (kind === 'Pod') for (const key of claimKeysOf(object as Pod)) this.#touch(key)
    // A new leader of the controller manager starts the waits for a forced detach again.
    if (kind === 'Lease' && object.metadata.name === 'kube-controller-manager') {
      for (const key of this.#reported.keys()) this.#touch(key)
    }
    if (kind !== 'VolumeAttachment') return
    const volume = (object as VolumeAttachment).spec.source.persistentVolumeName ?? ''
    const claim = this.#objects.volume(volume)?.spec?.claimRef
    if (claim) this.#touch(`${claim.namespace}/${claim.name}`)
  }

  #touch(key: string): void {
    const context = this.#context
    this.#changed.delete(key)
    this.#changed.set(key, { time: context.now, step: context.step })
    if (!context.hasTimer(timerKey)) context.setTimer(timerKey, settleTime, () => this.#checkDue())
  }

  #checkDue(): void {
    const context = this.#context
    for (const [key, { time, step }] of this.#changed) {
      if (context.now - time < settleTime) {
        context.setTimer(timerKey, settleTime, () => this.#checkDue())
        return
      }
      this.#changed.delete(key)
      context.step = step
      this.#check(key)
    }
  }

  #check(key: string): void {
    const context = this.#context
    const waiter = this.#waiterOf(key)
    const reported = this.#reported.get(key)
    const endMicros = waiter?.wait.forcedDetachAt
    const ahead = endMicros ? { text: 'The disk is detached by force', endMicros } : undefined
    const isReported = reported !== undefined && reported.sentence === waiter?.wait.sentence
    context.captions.revise(reported?.caption, { ahead: isReported ? ahead : undefined })
    if (isReported) return
    this.#reported.delete(key)
    if (!waiter) return
    const { object, text, wait } = waiter
    const { brief, sentence, isBlocked } = wait
    const { name, namespace } = object.metadata
    const noun = object.kind === 'Pod' ? 'more pod' : 'more claim'
    const { id } = context.group(
      `${noun} ${brief} ${namespace} ${!endMicros}`,
      name,
      ({ length }) => ({
        tone: isBlocked ? 'warn' : 'plain',
        reason: object.kind === 'Pod' ? 'Volume' : 'Pending',
        mark: isBlocked ? 'failure' : undefined,
        text: length > 1 ? `${text} The same is true of ${formatCount(length - 1, noun)}.` : text,
        ahead,
        subjects: [subjectOf(object)],
        namespace,
      }),
    )
    this.#reported.set(key, { sentence, caption: id })
  }

  /** Returns the claim if it waits, or else its first pod that does. Undefined if all is well. */
  #waiterOf(key: string): Waiter | undefined {
    const objects = this.#objects
    const claim = objects.claim(key)
    const pods = objects.podsOf(key)
    if (claim?.status?.phase === 'Pending' && !claim.metadata.deletionTimestamp) {
      const wait = claimWait(claim, objects)
      const isNews = wait.isBlocked || (pods.length === 0 && waitsForConsumer(claim, objects))
      return isNews ? { object: claim, text: wait.sentence, wait } : undefined
    }
    for (const pod of pods) {
      const wait = pod.spec.nodeName ? volumeWait(pod, objects) : undefined
      if (!wait?.isBlocked) continue
      const text = `${pod.metadata.name} can't start on ${pod.spec.nodeName}. ${wait.sentence}`
      return { object: pod, text, wait }
    }
    return undefined
  }
}
