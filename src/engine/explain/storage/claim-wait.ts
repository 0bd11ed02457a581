// Explains why a claim is Pending, in the order of the PV controller's `syncUnboundClaim`.
import type { PersistentVolumeClaim } from '../../api/generated/core-v1'
import type { StorageClass } from '../../api/generated/storage-v1'
import { isReady } from '../../api/machinery/conditions'
import { keyOf } from '../../api/object'
import {
  classNameOf,
  hasAnnotation,
  needsDefaultClass,
  noProvisioner,
  storageAnnotations,
} from '../../api/storage/claims'
import { localProvisioners } from '../../lab/spec/spec'
import {
  blockedWait,
  normalWait,
  podsText,
  type StorageObjects,
  type StorageWait,
} from './storage-objects'

const createVolume = 'It is bound when you create a PersistentVolume that matches.'

export function claimWait(claim: PersistentVolumeClaim, objects: StorageObjects): StorageWait {
  const { name } = claim.metadata
  if (claim.spec.volumeName) return namedVolumeWait(claim, claim.spec.volumeName, objects)
  const className = classNameOf(claim)
  const storageClass = objects.storageClass(className)
  const noMatch = `No volume matches claim ${name}`
  if (needsDefaultClass(claim)) {
    const sentence = `${noMatch}, and there is no default StorageClass to provision one.`
    const next = 'It also gets a volume when a StorageClass becomes the default.'
    return blockedWait('No default class', sentence, createVolume, next)
  }
  if (className === '') {
    const sentence = `${noMatch}. Its storageClassName is empty, so none is provisioned.`
    return blockedWait('No matching volume', sentence, createVolume)
  }
  if (!storageClass) {
    const sentence = `${noMatch}, and StorageClass ${className} doesn't exist.`
    return blockedWait('No matching volume', sentence, createVolume)
  }
  if (waitsForConsumer(claim, objects)) return consumerWait(claim, objects)
  if (storageClass.provisioner !== noProvisioner) {
    return provisionerWait(claim, storageClass, objects)
  }
  const sentence = `${noMatch}, and StorageClass ${className} provisions none.`
  return blockedWait('No matching volume', sentence, createVolume)
}

/** Whether an unbound claim is left alone until the scheduler has chosen a node for its pod. */
export function waitsForConsumer(claim: PersistentVolumeClaim, objects: StorageObjects): boolean {
  return (
    !claim.spec.volumeName &&
    !hasAnnotation(claim, storageAnnotations.selectedNode) &&
    objects.storageClass(classNameOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer'
  )
}

function namedVolumeWait(
  claim: PersistentVolumeClaim,
  volumeName: string,
  objects: StorageObjects,
): StorageWait {
  const volume = objects.volume(volumeName)
  const request = `Claim ${claim.metadata.name} requests the volume ${volumeName}`
  if (!volume) {
    const next = `It is bound when you create ${volumeName}.`
    return blockedWait('Volume missing', `${request}, which doesn't exist.`, next)
  }
  const { uid, namespace, name } = volume.spec?.claimRef ?? {}
  if (name === undefined) {
    const sentence = `${request}. Their class, size, access modes and volume mode must match.`
    return blockedWait('Not bound', sentence)
  }
  if (uid ? uid === claim.metadata.uid : `${namespace}/${name}` === keyOf(claim)) {
    return normalWait('Binding', `${request}, and is being bound to it.`)
  }
  const next = `It can be bound after you remove spec.claimRef from ${volumeName}.`
  const sentence = `${request}, which is reserved for another claim.`
  return blockedWait('Volume taken', sentence, ...(volume.status?.phase === 'Bound' ? [] : [next]))
}

function consumerWait(claim: PersistentVolumeClaim, objects: StorageObjects): StorageWait {
  const pods = objects.podsOf(keyOf(claim))
  const subject = `Claim ${claim.metadata.name}`
  const next = 'It gets a volume when the scheduler has chosen a node for a pod that uses it.'
  if (pods.length === 0) {
    const sentence = `${subject} stays Pending until a pod uses it (WaitForFirstConsumer).`
    return normalWait('Waiting for a pod', sentence, next)
  }
  if (pods.every(({ spec }) => spec.nodeName)) {
    const sentence = `${subject} waits for the scheduler, which ignores pods that set nodeName.`
    return blockedWait('Scheduler bypassed', sentence, 'Use a nodeSelector instead of nodeName.')
  }
  const sentence = `${subject} stays Pending until the scheduler finds a node for ${podsText(pods)}.`
  return normalWait('Waiting for a node', sentence, next)
}

function provisionerWait(
  claim: PersistentVolumeClaim,
  { provisioner }: StorageClass,
  objects: StorageObjects,
): StorageWait {
  const waits = `Claim ${claim.metadata.name} waits for the provisioner ${provisioner}`
  const pods = objects.provisionerPods?.(provisioner) ?? []
  const isLocal = pods.length > 0
  if (isLocal ? !pods.some(isReady) : objects.isDriverDown(provisioner)) {
    const next = `The volume is created when ${isLocal ? 'the provisioner' : "the CSI driver's controller"} is ready.`
    return blockedWait('Provisioner not ready', `${waits}, which has no ready pod.`, next)
  }
  const error = objects.provisioningError(claim)
  // The binder's Event about a missing class outlasts the class's creation.
  if (error && !error.startsWith('storageclass.storage.k8s.io ')) {
    const sentence = `${waits}, which failed with “${error}”.`
    return blockedWait(
      'ProvisioningFailed',
      sentence,
      'The provisioner tries again, with back-off.',
    )
  }
  if (!isLocal && !objects.driver(provisioner) && !objects.mayHaveOtherProvisioners) {
    const sentence = localProvisioners.some((name) => name === provisioner)
      ? `${waits}, which no pod runs.`
      : `${waits}. No CSI driver with that name is installed.`
    return blockedWait('No provisioner', sentence, createVolume)
  }
  const next = 'The PersistentVolume controller then binds the claim to the new volume.'
  return normalWait('Provisioning', `${waits} to create a ${isLocal ? 'directory' : 'disk'}.`, next)
}
