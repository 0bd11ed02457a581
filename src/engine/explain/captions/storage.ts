import type { Node, PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1'
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { isReady } from '../../api/machinery/conditions'
import { maxWaitForUnmountSeconds } from '../../api/storage/attachments'
import { isPodTerminal } from '../../api/workloads/pod-phase'
import type { LabCommand } from '../../lab/commands/commands'
import { parseDuration } from '../../lab/commands/duration'
import { durationText, pluralize } from '../../lab/explanations/words'
import { podsText } from '../storage/storage-objects'
import type { CaptionDraft, Context } from './context'
import {
  beginsDeletion,
  machineSubjects,
  type Narrator,
  namesOrCount,
  type ObjectChange,
  reportAction,
  subjectOf,
} from './narrator'

/** Returns `claim data`, `claims a and b`, or `5 claims`. */
function claimsText(names: readonly string[]): string {
  const list = namesOrCount(names, 'claim')
  return names.length > 3 ? list : `${pluralize(names.length, 'claim')} ${list}`
}

/** Returns `The disk of claim data was`, or `The disks of 5 claims were`. */
function disksWere(names: readonly string[], noun = 'disk'): string {
  const { length } = names
  return `The ${pluralize(length, noun)} of ${claimsText(names)} ${pluralize(length, 'was')}`
}

/** Captions call a hostPath or local volume a "volume", because it is only a directory, and any other a "disk". */
const nounOf = (volume: PersistentVolume | undefined) =>
  volume?.spec.hostPath || volume?.spec.local ? 'volume' : 'disk'

export function isOutOfService(node: Node | undefined): boolean {
  return node?.spec.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service') ?? false
}

/** Narrates the life of a volume: binding, attaching, expansion, release and deletion. */
export class StorageNarrator implements Narrator {
  readonly #context: Context
  /** The node to which each existing volume was last attached. */
  readonly #lastNodes = new Map<string, string>()

  constructor(context: Context) {
    this.#context = context
  }

  onCommand(command: LabCommand): void {
    const draft = faultDraft(command)
    if (draft) this.#context.add({ ...draft, isInput: true })
  }

  onWrite(change: ObjectChange): void {
    const { kind } = change
    if (kind === 'PersistentVolumeClaim')
      this.#narrateClaim(change as ObjectChange<PersistentVolumeClaim>)
    else if (kind === 'PersistentVolume')
      this.#narrateVolume(change as ObjectChange<PersistentVolume>)
    else if (kind === 'VolumeAttachment')
      this.#narrateAttachment(change as ObjectChange<VolumeAttachment>)
    else if (kind === 'Node') this.#narrateTaint(change as ObjectChange<Node>)
  }

  #narrateClaim(change: ObjectChange<PersistentVolumeClaim>): void {
    const { object: claim, before, after } = change
    const context = this.#context
    const [name, { namespace }] = [context.index.nameOf(claim), claim.metadata]
    const base = { subjects: [subjectOf(claim)], namespace }
    if (!before || !after) return
    const [was, is] = [before.status?.phase, after.status?.phase]
    const size = after.status?.capacity?.storage
    if (beginsDeletion(change)) this.#narrateProtection(claim)
    else if (is === 'Bound' && was !== 'Bound') this.#narrateBinding(claim)
    else if (is === 'Lost' && was !== 'Lost') {
      const text = `The volume of claim ${name} is gone, so the claim is Lost.`
      context.add({ ...base, tone: 'bad', reason: 'Lost', mark: 'failure', text })
    } else if (is === 'Bound' && size !== before.status?.capacity?.storage) {
      const text = `Claim ${name} was expanded to ${size}. Its files were kept.`
      context.add({ ...base, tone: 'good', reason: 'Expanded', text })
    }
  }

  #narrateBinding(claim: PersistentVolumeClaim): void {
    const [name, { namespace }] = [this.#context.index.nameOf(claim), claim.metadata]
    const { volumeName } = claim.spec
    const isNew = volumeName === `pvc-${claim.metadata.uid}`
    const noun = nounOf(this.#context.index.get(`PersistentVolume ${volumeName}`))
    const one = isNew
      ? `A new ${claim.status?.capacity?.storage} ${noun} was provisioned for claim ${name}, which is now Bound.`
      : `Claim ${name} was bound to the existing volume ${volumeName}.`
    this.#context.group(`bound ${isNew} ${namespace}`, name, (names) => ({
      tone: 'good',
      reason: 'Bound',
      text:
        names.length === 1
          ? one
          : isNew
            ? `New ${noun}s were provisioned for ${claimsText(names)}, which are now Bound.`
            : `Existing volumes were bound to ${claimsText(names)}.`,
      subjects: [subjectOf(claim)],
      namespace,
    }))
  }

  #narrateProtection(claim: PersistentVolumeClaim): void {
    const { name, namespace } = claim.metadata
    const pods = this.#context.index
      .podsOfClaim(`${namespace}/${name}`)
      .filter((pod) => pod.spec.nodeName && !pod.metadata.deletionTimestamp && !isPodTerminal(pod))
    if (pods.length === 0) return
    this.#context.add({
      tone: 'warn',
      reason: 'Terminating',
      text: `Claim ${name} is in use by ${podsText(pods)}, so it stays Terminating until no pod uses it.`,
      action: { verb: 'was marked for deletion', objects: [`Claim ${name}`] },
      subjects: [subjectOf(claim)],
      namespace,
      isInput: true,
    })
  }

  #narrateVolume({ object: volume, before, after, step }: ObjectChange<PersistentVolume>): void {
    const context = this.#context
    const { name = '', namespace } = volume.spec?.claimRef ?? {}
    if (!after) this.#lastNodes.delete(volume.metadata.name)
    const policy = volume.spec?.persistentVolumeReclaimPolicy
    const phase = volume.status?.phase
    const isNewPhase = after !== undefined && phase !== before?.status?.phase
    const base = { subjects: after ? [subjectOf(volume)] : [], namespace }
    if (!after && phase === 'Released' && policy === 'Delete' && step.actor !== 'user') {
      context.group(`reclaimed ${namespace}`, name, (names) => ({
        ...base,
        tone: 'warn',
        reason: nounOf(volume) === 'disk' ? 'Disk deleted' : 'Volume deleted',
        text: `${disksWere(names, nounOf(volume))} deleted with all files, because the reclaim policy is Delete.`,
      }))
    } else if (isNewPhase && phase === 'Released' && policy === 'Retain') {
      context.group(`released ${namespace}`, name, (names) => ({
        ...base,
        tone: 'plain',
        reason: 'Released',
        text: `The ${pluralize(names.length, 'volume')} of ${claimsText(names)} ${pluralize(names.length, 'is')} Released. The reclaim policy is Retain, so the files are kept.`,
      }))
    } else if (isNewPhase && phase === 'Failed') {
      const text = `The volume of claim ${name} couldn't be reclaimed, so it is Failed.`
      context.add({ ...base, tone: 'bad', reason: 'Failed', mark: 'failure', text })
    }
  }

  #narrateAttachment({ object, before, after }: ObjectChange<VolumeAttachment>): void {
    const context = this.#context
    const { nodeName: node, source } = object.spec
    const volumeName = source.persistentVolumeName ?? ''
    const volume = context.index.get<PersistentVolume>(`PersistentVolume ${volumeName}`)
    const { name, namespace } = volume?.spec?.claimRef ?? {}
    const [wasAttached, isAttached] = [before, after].map((one) => one?.status?.attached === true)
    if (name === undefined || wasAttached === isAttached) return
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      namespace: namespace ?? '',
      name,
    }
    const base = { subjects: [claim, ...machineSubjects([node])], namespace }
    if (!isAttached) {
      const isForced = !isReady(context.index.node(node))
      const why = isOutOfService(context.index.node(node))
        ? 'because the node is out of service'
        : `because the node didn't report an unmount for ${maxWaitForUnmountSeconds / 60} min`
      context.group(`detached ${node} ${namespace}`, name, (names) => ({
        ...base,
        tone: isForced ? 'warn' : 'plain',
        reason: isForced ? 'Forced detach' : 'Detached',
        text: `${disksWere(names)} detached from ${node}${isForced ? ` by force, ${why}` : ''}.`,
        isMinor: !isForced,
      }))
      return
    }
    const last = this.#lastNodes.get(volumeName) ?? node
    this.#lastNodes.set(volumeName, node)
    context.group(`attached ${last !== node} ${namespace}`, name, (names) => {
      const where = names.length === 1 ? node : 'their nodes'
      const moved = names.length === 1 ? `moved from ${last} to ${node}` : 'moved to other nodes'
      const what = last === node ? `attached to ${where}` : `${moved}, with all files`
      return { ...base, tone: 'good', reason: 'Attached', text: `${disksWere(names)} ${what}.` }
    })
  }

  #narrateTaint({ before, after, step }: ObjectChange<Node>): void {
    if (!after || !before || isOutOfService(before) === isOutOfService(after)) return
    const { name } = after.metadata
    const base = { subjects: machineSubjects([name]), isInput: step.actor === 'user' }
    const effect = isReady(after)
      ? ', although it is Ready'
      : ', so its pods are force deleted and its disks detached'
    const report = isOutOfService(after)
      ? reportAction(name, 'was marked out of service', effect)
      : reportAction('The out-of-service taint', `was removed from ${name}`)
    this.#context.add({ ...base, tone: 'plain', reason: 'Out of service', ...report })
  }
}

/** Describes a fault of the storage backend, or its end. Undefined for any other command. */
function faultDraft(command: LabCommand): CaptionDraft | undefined {
  const fault = { tone: 'bad', mark: 'fault' } as const
  const repair = { tone: 'plain', mark: 'recovery' } as const
  if (command.type === 'setStorageBackend') {
    if (command.state === 'ok') {
      return {
        ...repair,
        reason: 'Storage works',
        ...reportAction('The storage API', 'works again'),
      }
    }
    const effect = ", so disks can't be created, attached or detached. Attached disks keep working"
    const report = reportAction('The storage API', 'is failing', effect)
    return { ...fault, reason: 'Storage failing', ...report }
  }
  if (command.type !== 'slowAttach') return undefined
  const delay = parseDuration(command.delay) ?? 0
  if (delay === 0) {
    const report = reportAction('Disks', 'attach at their normal speed again')
    return { ...repair, reason: 'Attach speed', ...report }
  }
  const report = reportAction('Attaching a disk', `now takes ${durationText(delay)} longer`)
  return { ...fault, reason: 'Slow attach', ...report }
}
