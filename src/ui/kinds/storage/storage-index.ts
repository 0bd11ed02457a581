// The page's tables as `StorageObjects`, with the indexes that the lookups need.

import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { keyOf } from '#engine/api/object'
import {
  CSIDRIVERS,
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODS,
  STORAGECLASSES,
  VOLUMEATTACHMENTS,
} from '#engine/api/resources'
import { forcedDetachTime } from '#engine/api/storage/attachments'
import { claimKeysOf } from '#engine/api/storage/claims'
import { provisionerOf } from '#engine/api/storage/local-provisioners'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import type { StorageObjects } from '#engine/explain/storage/storage-objects'
import { driverWorkloads, storageDriverOf } from '#engine/lab/spec/storage-driver'
import { supports } from '../../session/capabilities'
import type { ObjectTable } from '../../session/objects/table'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive, deriveAsIs } from '../../session/sources/derive'
import { blindSpotOf } from '../cluster/visibility'

type PodsByKey = ReadonlyMap<string, Pod>

/** Derives the pods that match. An update reads only the changed pods. */
function matchingPods(pods: ObjectTable<Pod>, matches: (pod: Pod) => boolean): Derived<PodsByKey> {
  let lastVersion = -1
  return deriveAsIs<PodsByKey>([pods], (before) => {
    const changed = before && pods.changedSince(lastVersion)
    lastVersion = pods.version
    let next = changed ? undefined : new Map<string, Pod>()
    for (const key of changed ?? pods.all().map(keyOf)) {
      const pod = pods.get(key)
      const isMatch = pod !== undefined && matches(pod)
      if (!isMatch && !before?.has(key)) continue
      next ??= new Map(before)
      if (isMatch) next.set(key, pod)
      else next.delete(key)
    }
    return next ?? (before as PodsByKey)
  })
}

function groupBy<T>(items: Iterable<T>, keysOf: (item: T) => readonly string[]): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    for (const key of keysOf(item)) {
      const group = groups.get(key)
      if (group) group.push(item)
      else groups.set(key, [item])
    }
  }
  return groups
}

/** Returns which workload of the cluster's CSI driver a pod belongs to. Undefined for other pods. */
function driverRoleOf({ metadata }: Pod): 'controller' | 'node' | undefined {
  if (metadata.namespace !== driverWorkloads.namespace) return undefined
  return (['controller', 'node'] as const).find(
    (role) => driverWorkloads[role] === metadata.labels?.app,
  )
}

/** The pods that refer to a claim and haven't finished, by key. */
export const podsWithClaimsOf = perSession(({ cluster }) =>
  matchingPods(cluster.pods, (pod) => claimKeysOf(pod).length > 0 && !isPodTerminal(pod)),
)

/** Derives the message of each Pending claim's latest ProvisioningFailed Event, by the claim's uid. */
function provisioningErrors({ cluster }: Session): Derived<{ readonly [uid: string]: string }> {
  const { events, persistentVolumeClaims: claims } = cluster
  return derive([events, claims], () => {
    if (claims.all().every(({ status }) => status?.phase !== 'Pending')) return {}
    const failures = events.all().filter(({ reason }) => reason === 'ProvisioningFailed')
    failures.sort((a, b) => ((a.lastTimestamp ?? '') < (b.lastTimestamp ?? '') ? -1 : 1))
    return Object.fromEntries(
      failures.map(({ involvedObject, message = '' }) => [
        involvedObject.uid,
        message.replace(/^.*rpc error: code = \w+ desc = /, ''),
      ]),
    )
  })
}

const STORAGE_KINDS = [
  PERSISTENTVOLUMES,
  STORAGECLASSES,
  CSIDRIVERS,
  VOLUMEATTACHMENTS,
  PERSISTENTVOLUMECLAIMS,
  PODS,
]

/**
 * Whether the page has every object that the explanation of a namespace's claims may need. Otherwise
 * it would report hidden objects as missing.
 */
export function canExplainStorage(session: Session, namespace: string | undefined): boolean {
  return STORAGE_KINDS.every((kind) => !blindSpotOf(session, kind, namespace))
}

/** The session's storage objects. The value is replaced whenever a lookup may have changed. */
export const storageObjectsOf = perSession((session): Derived<StorageObjects> => {
  const { cluster, lab } = session
  const { persistentVolumeClaims: claims, persistentVolumes: volumes, nodes } = cluster
  const { storageClasses, csiDrivers, volumeAttachments } = cluster
  const users = podsWithClaimsOf(session)
  const podsByClaim = deriveAsIs([users], () => groupBy(users.get().values(), claimKeysOf))
  const attachments = deriveAsIs([volumeAttachments], () =>
    groupBy(volumeAttachments.all(), ({ spec }) => [spec.source.persistentVolumeName ?? '']),
  )
  const driverPods = matchingPods(cluster.pods, (pod) => !!driverRoleOf(pod) && isReady(pod))
  // The nodes with a ready plugin, and '' if a controller is ready.
  const readyPlaces = deriveAsIs([driverPods], () => {
    const pods = [...driverPods.get().values()]
    return new Set(pods.map((pod) => (driverRoleOf(pod) === 'node' ? pod.spec.nodeName : '')))
  })
  const provisioners = matchingPods(cluster.pods, (pod) => !!provisionerOf(pod))
  const errors = provisioningErrors(session)
  const detachWaits = derive([lab], () => lab.get()?.detachWaits ?? [])
  const tables = [claims, volumes, storageClasses, csiDrivers, nodes, volumeAttachments]
  const pods = [users, driverPods, provisioners]
  return deriveAsIs([...tables, ...pods, errors, detachWaits, cluster.access], () => ({
    mayHaveOtherProvisioners: !supports(session, 'xray'),
    claim: (key) => claims.get(key),
    volume: (name) => volumes.get(name),
    storageClass: (name) => storageClasses.get(name),
    driver: (name) => csiDrivers.get(name),
    node: (name) => nodes.get(name),
    attachmentsOf: (volume) => attachments.get().get(volume) ?? [],
    podsOf: (key) => podsByClaim.get().get(key) ?? [],
    isDriverDown: (driver, node = '') =>
      session.spec.storage &&
      driver === storageDriverOf(session.spec).name &&
      !readyPlaces.get().has(node),
    provisionerPods: (name) =>
      [...provisioners.get().values()].filter((pod) => provisionerOf(pod) === name),
    provisioningError: ({ metadata }) => errors.get()[metadata.uid ?? ''],
    forcedDetachAt: (attachment) => forcedDetachTime(detachWaits.get(), attachment),
  }))
})
