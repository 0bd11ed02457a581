// Why a claim isn't bound, or a pod doesn't get its volumes. `explain/storage` has the sentences.

import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import { isReady } from '../../../api/machinery/conditions'
import { keyOf } from '../../../api/object'
import { forcedDetachTime } from '../../../api/storage/attachments'
import {
  capacityBytes,
  claimKeysOf,
  classNameOf,
  noProvisioner,
  requestedBytes,
} from '../../../api/storage/claims'
import { provisionerOf } from '../../../api/storage/local-provisioners'
import { hasAccessModes, matchingVolumes } from '../../../api/storage/matching'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { Cause } from '../../../lab/diagnosis/causes'
import type { FieldPath, Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import { driverWorkloads } from '../../../lab/spec/storage-driver'
import { seconds } from '../../../sim/time'
import { claimWait, waitsForConsumer } from '../../storage/claim-wait'
import type { StorageObjects, StorageWait } from '../../storage/storage-objects'
import { volumeWait } from '../../storage/volume-wait'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { nodeTrouble } from '../machines/machines'
import { heldVerdict } from '../pods/finalizers'
import { fieldSource, ok, stuck, waiting, worst } from '../verdict'
import { inUseVerdict, takenVolumeVerdict } from './holders'

type Claim = PersistentVolumeClaim

/** The driver's pods are ready this long after their node is. */
const driverStartTime = seconds(90)

const provisionerPodsOf = ({ objects }: DiagnosisContext) =>
  objects.list<Pod>('Pod').filter(provisionerOf)

function storageObjectsOf(context: DiagnosisContext): StorageObjects {
  const { objects, machinery } = context
  const { namespace, controller, node: plugin } = driverWorkloads
  return {
    mayHaveOtherProvisioners: !machinery,
    claim: (key) => objects.get('PersistentVolumeClaim', key),
    volume: (name) => objects.get('PersistentVolume', name),
    storageClass: (name) => objects.get('StorageClass', name),
    driver: (name) => objects.get('CSIDriver', name),
    node: (name) => context.node(name),
    attachmentsOf: (volume) => objects.attachmentsOf(volume),
    podsOf: (key) => objects.podsOfClaim(key).filter((pod) => !isPodTerminal(pod)),
    isDriverDown(driver, node) {
      if (driver !== machinery?.storageDriver) return false
      const workload = objects.get(
        node ? 'DaemonSet' : 'Deployment',
        `${namespace}/${node ? plugin : controller}`,
      )
      const pods = workload ? objects.podsOf(workload) : []
      return !pods.some((pod) => isReady(pod) && (!node || pod.spec.nodeName === node))
    },
    provisionerPods: (name) =>
      context.once(provisionerPodsOf).filter((pod) => provisionerOf(pod) === name),
    provisioningError: (claim) =>
      context
        .latestEvent(claim, ({ reason }) => reason === 'ProvisioningFailed')
        ?.message?.replace(/^.*rpc error: code = (\w+) desc =(.*?)\.?$/, '$1:$2'),
    forcedDetachAt: (attachment) =>
      forcedDetachTime(machinery?.state.detachWaits ?? [], attachment),
  }
}

const causeOf = ({ brief, sentence }: StorageWait): Cause => ({ type: 'storage', brief, sentence })

const canRead = (context: DiagnosisContext) =>
  context.isListed('StorageClass') && context.isListed('PersistentVolume')

/** Returns why the driver's controller doesn't work. Undefined if it does. */
function driverVerdict(context: DiagnosisContext): Verdict | undefined {
  const { namespace, controller } = driverWorkloads
  const deployment = context.objects.get('Deployment', `${namespace}/${controller}`)
  const verdict = deployment && context.inheritFrom(deployment)
  if (verdict || !context.machinery?.state.storage?.isFailing) return verdict
  const sentence = "The storage API is failing, so disks can't be created or moved."
  return stuck({ type: 'storage', brief: 'Storage API fails', sentence })
}

export function claimVerdict(context: DiagnosisContext, claim: Claim): Verdict {
  const { name, deletionTimestamp, finalizers: [finalizer] = [] } = claim.metadata
  const objects = context.once(storageObjectsOf)
  const { controllers } = controlPlaneOf(context)
  const users = objects.podsOf(keyOf(claim))
  if (deletionTimestamp && finalizer) {
    const held = inUseVerdict(context, claim) ?? heldVerdict(context, claim)
    return held ?? controllers ?? waiting({ type: 'held', name, finalizer }, 'controller')
  }
  if (claim.status?.phase === 'Bound') return ok
  if (claim.status?.phase === 'Lost') {
    const cause: Cause = {
      type: 'missingObject',
      kind: 'PersistentVolume',
      name: claim.spec.volumeName ?? '',
    }
    return stuck(cause, claimSource(context, claim, ['volumeName']))
  }
  if (!canRead(context)) return { state: 'unknown', cause: { type: 'hidden', kind: 'volume' } }
  const wait = claimWait(claim, objects)
  const normal = controllers ?? waiting(causeOf(wait), 'volume')
  const storageClass = objects.storageClass(classNameOf(claim))
  const volumes = context.objects.list<PersistentVolume>('PersistentVolume')
  const hasMatch = !claim.spec.volumeName && matchingVolumes(claim, volumes).length > 0
  if (claim.spec.volumeName && !wait.isBlocked) return normal
  if (waitsForConsumer(claim, objects) && !wait.isBlocked) {
    if (users.length === 0) return { state: 'ok', cause: causeOf(wait) }
    if (hasMatch || storageClass?.provisioner !== noProvisioner) {
      return worst(users.map((pod) => context.inheritFrom(context.workloadOf(pod)))) ?? normal
    }
  } else if (hasMatch) return controllers ?? waiting({ type: 'binding', claim: name }, 'volume')
  else if (storageClass?.provisioner === context.machinery?.storageDriver && storageClass) {
    const error = objects.provisioningError(claim) ?? ''
    const isRefused = /InvalidArgument|OutOfRange|ResourceExhausted|not support/.test(error)
    if (!isRefused && !claim.spec.volumeName) return driverVerdict(context) ?? normal
  } else if (!wait.isBlocked) return normal
  const [provisioner] = objects.provisionerPods?.(storageClass?.provisioner ?? '') ?? []
  if (provisioner && wait.brief === 'Provisioner not ready')
    return context.inheritFrom(provisioner) ?? normal
  return mismatchVerdict(context, claim, { wait, storageClass })
}

/** Explains a claim that neither a volume nor a provisioner satisfies. */
function mismatchVerdict(
  context: DiagnosisContext,
  claim: Claim,
  { wait, storageClass }: { wait: StorageWait; storageClass: StorageClass | undefined },
): Verdict {
  const at = (...field: string[]) => claimSource(context, claim, field)
  const { volumeName, selector } = claim.spec
  const size = ['resources', 'requests', 'storage']
  const free = context.objects
    .list<PersistentVolume>('PersistentVolume')
    .filter(
      ({ metadata, spec }) => !spec.claimRef && metadata.name === (volumeName ?? metadata.name),
    )
  const error = context.once(storageObjectsOf).provisioningError(claim)
  if (storageClass && storageClass.provisioner !== noProvisioner && !volumeName) {
    if (!error) return stuck(causeOf(wait), fieldSource(storageClass, ['provisioner']))
    const field = /access|capabilit/i.test(error)
      ? ['accessModes']
      : /Range|Exhausted/.test(error) && size
    return stuck(
      causeOf(wait),
      field ? at(...field) : /selector/i.test(error) ? at('selector') : undefined,
      error,
    )
  }
  const near =
    free.find((one) => classNameOf(one) === classNameOf(claim)) ??
    (volumeName ? free[0] : undefined)
  const released = context.objects
    .list<PersistentVolume>('PersistentVolume')
    .find((one) => one.status?.phase === 'Released' && classNameOf(one) === classNameOf(claim))
  if (!near && released && !volumeName) {
    const difference = 'is Released, and its claimRef still reserves it for a deleted claim'
    const names = { claim: claim.metadata.name, volume: released.metadata.name }
    return stuck(
      { type: 'volumeMismatch', ...names, difference },
      fieldSource(released, ['spec', 'claimRef']),
    )
  }
  if (!near && volumeName) return stuck(causeOf(wait), at('volumeName'))
  if (!near)
    return takenVolumeVerdict(context, claim) ?? stuck(causeOf(wait), at('storageClassName'))
  const [field, difference] =
    capacityBytes(near) < requestedBytes(claim)
      ? [size, `has only ${near.spec.capacity?.storage}`]
      : !hasAccessModes(near, claim)
        ? [['accessModes'], `offers only ${near.spec.accessModes?.join(' and ')}`]
        : classNameOf(near) !== classNameOf(claim)
          ? [['storageClassName'], 'has another class']
          : selector
            ? [['selector'], 'has other labels']
            : [['volumeMode'], 'has another volume mode']
  if (volumeName && field[0] === 'volumeMode' && near.spec.volumeMode === claim.spec.volumeMode) {
    return (
      controlPlaneOf(context).controllers ??
      waiting({ type: 'binding', claim: claim.metadata.name }, 'volume')
    )
  }
  const cause: Cause = {
    type: 'volumeMismatch',
    claim: claim.metadata.name,
    volume: near.metadata.name,
    difference,
  }
  return stuck(cause, at(...field))
}

/** Names a field of a claim's spec, in the template that the claim was made from if there is one. */
function claimSource(context: DiagnosisContext, claim: Claim, field: FieldPath): Source {
  const { name, namespace } = claim.metadata
  for (const set of context.objects.listIn<StatefulSet>('StatefulSet', namespace)) {
    const index = (set.spec.volumeClaimTemplates ?? []).findIndex(
      ({ metadata }) => name.replace(/-\d+$/, '') === `${metadata?.name}-${set.metadata.name}`,
    )
    if (index >= 0)
      return fieldSource(set, ['spec', 'volumeClaimTemplates', index, 'spec', ...field])
  }
  return fieldSource(claim, ['spec', ...field])
}

/** Returns what a pod's volumes wait for. Undefined if they don't hold it up. */
export function volumeVerdict(context: DiagnosisContext, pod: Pod): Verdict | undefined {
  const objects = context.once(storageObjectsOf)
  const claims = claimKeysOf(pod).flatMap((key) => objects.claim(key) ?? [])
  if (claims.length === 0 || !canRead(context)) return undefined
  // A WaitForFirstConsumer claim waits for its pod, and not the reverse, unless no node can get a volume for it.
  const isBehindPod = (claim: Claim) =>
    waitsForConsumer(claim, objects) &&
    !pod.spec.nodeName &&
    (objects.storageClass(classNameOf(claim))?.provisioner !== noProvisioner ||
      matchingVolumes(claim, context.objects.list('PersistentVolume')).length > 0)
  const unbound = claims.filter((claim) => claim.status?.phase !== 'Bound' && !isBehindPod(claim))
  if (unbound.length > 0) return worst(unbound.map((claim) => context.inheritFrom(claim)))
  const wait = volumeWait(pod, objects)
  if (!wait) return undefined
  const cause = causeOf(wait)
  const { controllers } = controlPlaneOf(context)
  if (wait.forcedDetachAt) return waiting(cause, 'detach', wait.forcedDetachAt)
  const others = claims
    .flatMap((claim) => objects.podsOf(keyOf(claim)))
    .filter((one) => one !== pod)
  const holders = claims.flatMap(({ spec }) => objects.attachmentsOf(spec.volumeName ?? ''))
  const [lost] = holders.flatMap(({ spec }) => nodeTrouble(context, spec.nodeName) ?? [])
  const isHeld = others.some(({ spec }) =>
    holders.some((one) => one.spec.nodeName === spec.nodeName),
  )
  if (lost?.state === 'stuck' && isHeld) return stuck(cause, lost.source)
  const isShared = others.some(
    ({ spec, metadata }) =>
      spec.nodeName && spec.nodeName !== pod.spec.nodeName && !metadata.deletionTimestamp,
  )
  if (wait.isBlocked && isShared && !lost)
    return stuck(cause, claimSource(context, claims[0] as Claim, ['accessModes']))
  const since = Math.max(
    context.timeOf(pod.metadata.creationTimestamp),
    context.machinery?.disturbedAt() ?? 0,
  )
  const isLasting = wait.isBlocked && !lost && context.now > since + driverStartTime
  return (
    controllers ?? driverVerdict(context) ?? (isLasting ? stuck(cause) : waiting(cause, 'volume'))
  )
}
