// The Kinds of claims, volumes, StorageClasses and VolumeAttachments.
import type { PersistentVolume, PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import type { StorageClass, VolumeAttachment } from '#engine/api/generated/storage-v1'
import { keyOf } from '#engine/api/object'
import { claimKeysOf, classNameOf, isDefaultClass, noProvisioner } from '#engine/api/storage/claims'
import { attachmentWait } from '#engine/explain/storage/attachment-wait'
import { claimOfVolume, type StorageObjects } from '#engine/explain/storage/storage-objects'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import { equalityRow, limitRow } from '../cluster/comparison'
import type { Detail, Kind } from '../kind'
import { claimView, type DiskView, unclaimedVolumeView } from './disk-view'
import { volumePhase } from './volume-phase'

const STORAGE_API = 'storage.k8s.io/v1'

export const ACCESS_MODES: { readonly [mode: string]: string } = {
  ReadWriteOnce: 'one node at a time',
  ReadWriteOncePod: 'one pod at a time',
  ReadOnlyMany: 'many nodes, read-only',
  ReadWriteMany: 'many nodes',
}

const RECLAIM_POLICIES: { readonly [policy: string]: string } = {
  Delete: 'deleting the claim deletes the files',
  Retain: 'deleting the claim keeps the files',
}

function explained(term: string, meanings: { readonly [term: string]: string }): string {
  return meanings[term] ? `${term} (${meanings[term]})` : term
}

function accessDetail({ spec }: PersistentVolumeClaim | PersistentVolume): Detail {
  const modes = (spec?.accessModes ?? []).map((mode) => explained(mode, ACCESS_MODES))
  return { label: 'Access', text: modes.join(', ') }
}

/** Returns a detail that links to an object, or says `none` if the name is empty. */
function link(label: string, reference: Parameters<typeof pathOfReference>[0]): Detail {
  if (!reference.name) return { label, text: 'none' }
  return { label, text: reference.name, subject: subjectOfPath(pathOfReference(reference)) }
}

function classLink(object: PersistentVolumeClaim | PersistentVolume): Detail {
  return link('Class', { apiVersion: STORAGE_API, kind: 'StorageClass', name: classNameOf(object) })
}

export const persistentVolumeClaim = {
  status(claim, { storage }) {
    const word = claim.status?.phase ?? 'Pending'
    if (!storage)
      return { tone: word === 'Bound' ? 'green' : 'amber', word, sentence: `Its phase is ${word}.` }
    const { tone, sentence, brief } = claimView(claim, storage)
    return { tone, word, sentence, brief }
  },
  next: (claim, { storage }) => (storage ? claimView(claim, storage).next : []),
  comparison: ({ spec, status }) => [
    equalityRow('Phase', 'Bound', status?.phase ?? 'Pending'),
    limitRow(
      'Storage',
      String(spec.resources?.requests?.storage),
      status?.capacity?.storage ?? '–',
    ),
  ],
  details: (claim) => ({
    title: 'Claim',
    facts: [
      link('Volume', { kind: 'PersistentVolume', name: claim.spec.volumeName ?? '' }),
      classLink(claim),
      accessDetail(claim),
    ],
  }),
  conditions: {
    Resizing: { yes: 'Its disk is being expanded.', no: "Its disk isn't being expanded." },
    FileSystemResizePending: {
      yes: 'A kubelet still has to grow its file system.',
      no: 'Its file system fills the disk.',
    },
  },
  selects: (claim) => (pod) => claimKeysOf(pod).includes(keyOf(claim)),
} satisfies Kind<PersistentVolumeClaim>

function volumeView(volume: PersistentVolume, storage: StorageObjects): DiskView {
  const claim = claimOfVolume(volume, storage)
  if (!claim) return unclaimedVolumeView(volume, storage)
  const view = claimView(claim, storage)
  return { ...view, sentence: `Bound to claim ${claim.metadata.name}. ${view.sentence}` }
}

/** Returns where a volume's files are. */
function sourceText({ spec }: PersistentVolume): string {
  const { csi, nfs, hostPath, local } = spec ?? {}
  if (csi) return `${csi.volumeHandle}, from the CSI driver ${csi.driver}`
  if (nfs) return `NFS export ${nfs.server}:${nfs.path}`
  if (local) return `${local.path} on one node`
  return hostPath ? `${hostPath.path} on the pod's node` : 'see the YAML'
}

export const persistentVolume = {
  status(volume, { storage }) {
    const word = volumePhase(volume)
    if (!storage)
      return { tone: word === 'Bound' ? 'green' : 'grey', word, sentence: `Its phase is ${word}.` }
    const { tone, sentence, brief } = volumeView(volume, storage)
    return { tone, word, sentence, brief }
  },
  next: (volume, { storage }) => (storage ? volumeView(volume, storage).next : []),
  details(volume) {
    const { claimRef, capacity, persistentVolumeReclaimPolicy = 'Retain' } = volume.spec ?? {}
    const { namespace, name = '' } = claimRef ?? {}
    return {
      title: 'Volume',
      facts: [
        link('Claim', { kind: 'PersistentVolumeClaim', namespace, name }),
        classLink(volume),
        { label: 'Capacity', text: String(capacity?.storage) },
        accessDetail(volume),
        { label: 'Reclaim', text: explained(persistentVolumeReclaimPolicy, RECLAIM_POLICIES) },
        { label: 'Source', text: sourceText(volume) },
      ],
    }
  },
} satisfies Kind<PersistentVolume>

export const storageClass = {
  status(object) {
    const isDefault = isDefaultClass(object)
    const source =
      object.provisioner === noProvisioner
        ? 'Its claims are bound to volumes that you create.'
        : `The provisioner ${object.provisioner} creates a volume for each of its claims.`
    const sentence = isDefault ? `Claims that name no class get this one. ${source}` : source
    return { tone: 'grey', word: isDefault ? 'Default' : 'Stored', sentence }
  },
  summary: (object) => (isDefaultClass(object) ? 'default class' : object.volumeBindingMode),
  details: ({
    volumeBindingMode = 'Immediate',
    reclaimPolicy = 'Delete',
    allowVolumeExpansion,
  }) => ({
    title: 'Class',
    facts: [
      {
        label: 'Binding',
        text: explained(volumeBindingMode, {
          Immediate: 'when the claim is created',
          WaitForFirstConsumer: 'when the first pod is scheduled',
        }),
      },
      { label: 'Reclaim', text: explained(reclaimPolicy, RECLAIM_POLICIES) },
      { label: 'Expansion', text: allowVolumeExpansion ? 'allowed' : 'not allowed' },
    ],
  }),
} satisfies Kind<StorageClass>

export const volumeAttachment = {
  status(attachment, { storage }) {
    const word = attachment.status?.attached ? 'Attached' : 'Not attached'
    const wait = storage && attachmentWait(attachment, storage)
    if (wait) return { tone: wait.isBlocked ? 'amber' : 'blue', word, sentence: wait.sentence }
    return { tone: 'green', word, sentence: `The disk is attached to ${attachment.spec.nodeName}.` }
  },
  next: (attachment, { storage }) => (storage && attachmentWait(attachment, storage)?.next) ?? [],
  details: ({ spec }) => ({
    title: 'Attachment',
    facts: [
      link('Volume', { kind: 'PersistentVolume', name: spec.source.persistentVolumeName ?? '' }),
      link('Node', { kind: 'Node', name: spec.nodeName }),
      { label: 'Attacher', text: spec.attacher },
    ],
  }),
} satisfies Kind<VolumeAttachment>
