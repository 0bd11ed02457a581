import type { PersistentVolume, Pod } from '#engine/api/generated/core-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import type { KubeObject } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import {
  kindOfPlural,
  type PathParts,
  partsOfPath,
  pathOfSubject,
} from '../../session/objects/object-path'
import type { ObjectTable } from '../../session/objects/table'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type DataSource, derive } from '../../session/sources/derive'
import type { Subject } from '../../session/subject'
import { kindOf } from '../built-in-kinds'
import type { RelatedObjects } from '../kind'
import { selectorOf } from '../objects/relations'
import { canExplainStorage, storageObjectsOf } from '../storage/storage-index'
import { viewsOf } from './views'
import { blindSpotOf } from './visibility'

/** Returns the informer caches of the kinds that can have an owner. */
function ownableTables({ cluster }: Session) {
  return [
    cluster.customObjects,
    cluster.deployments,
    cluster.statefulSets,
    cluster.daemonSets,
    cluster.cronJobs,
    cluster.replicaSets,
    cluster.jobs,
    cluster.services,
    cluster.ingresses,
    cluster.configMaps,
    cluster.secrets,
    cluster.persistentVolumeClaims,
    cluster.podDisruptionBudgets,
    cluster.policyObjects,
    cluster.endpointSlices,
    cluster.leases,
    cluster.pods,
  ]
}

/** Returns the objects of all kinds that can have an owner. */
export function watchedObjects(session: Session): readonly KubeObject[] {
  return ownableTables(session).flatMap((table): readonly KubeObject[] => table.all())
}

/** Returns the sources to subscribe to for changes in the result of `relatedTo`. */
export function relatedSources(session: Session): readonly DataSource[] {
  return [...ownableTables(session), storageObjectsOf(session), session.cluster.access]
}

export interface ObjectWithRelated {
  readonly object?: KubeObject
  readonly related: RelatedObjects
}

/**
 * Returns the informer cache for a resource. Undefined for resources that aren't read from a shared
 * cache.
 */
export function tableOf(
  { cluster }: Session,
  { group, resource }: Pick<PathParts, 'group' | 'resource'>,
): ObjectTable | undefined {
  const tables: { readonly [name: string]: unknown } = {
    '/nodes': cluster.nodes,
    '/pods': cluster.pods,
    '/replicationcontrollers': cluster.replicationControllers,
    '/services': cluster.services,
    '/persistentvolumeclaims': cluster.persistentVolumeClaims,
    '/events': cluster.events,
    '/namespaces': cluster.namespaces,
    'discovery.k8s.io/endpointslices': cluster.endpointSlices,
    'coordination.k8s.io/leases': cluster.leases,
    'apps/deployments': cluster.deployments,
    'apps/replicasets': cluster.replicaSets,
    'apps/statefulsets': cluster.statefulSets,
    'apps/daemonsets': cluster.daemonSets,
    'batch/jobs': cluster.jobs,
    'batch/cronjobs': cluster.cronJobs,
  }
  return tables[`${group}/${resource}`] as ObjectTable | undefined
}

/** Looks up an object in the page's tables by its API path. Undefined if it isn't there. */
export function findObject(session: Session, path: string): KubeObject | undefined {
  const parts = partsOfPath(path)
  if (!parts) return undefined
  const { group, resource, namespace, name } = parts
  const key = namespace ? `${namespace}/${name}` : name
  const table = tableOf(session, parts)
  if (table) return table.get(key)
  const { customObjects, policyObjects } = session.cluster
  const typedKey = `${group}/${kindOfPlural(resource, group)} ${key}`
  return customObjects.get(typedKey) ?? policyObjects.get(typedKey)
}

/**
 * Returns a subject's object with its related objects: dependents, pods and endpoints. Pass the
 * object as `provided` if the page has no table for its kind.
 */
export function relatedTo(
  session: Session,
  subject: Subject,
  provided?: KubeObject,
): ObjectWithRelated {
  const path = pathOfSubject(subject)
  const object = provided ?? (path === undefined ? undefined : findObject(session, path))
  const state = session.lab.get()
  const owned = object ? ownedDeep(session, object) : []
  return {
    object,
    related: {
      isInferred: state?.isInferred,
      blindSpot: object && relatedBlindSpot(session, object),
      now: state?.time ?? 0,
      epochMs: state?.epochMs ?? 0,
      owned: owned.filter(({ kind }) => kind !== 'Pod'),
      pods: object ? podsOf(session, object, owned) : [],
      endpoints:
        (subject.kind === 'service' && viewsOf(session).endpoints.get().get(subject.key)) || [],
      nodeReady: viewsOf(session).nodeReady.get(),
      storage:
        object && !canExplainStorage(session, storageNamespaceOf(object))
          ? undefined
          : storageObjectsOf(session).get(),
    },
  }
}

function relatedBlindSpot(session: Session, object: KubeObject): string | undefined {
  const { namespace } = object.metadata
  if (!namespace || object.kind === 'Pod') return undefined
  const kinds = [...(kindOf(object).relatedKinds ?? []), PODS]
  return kinds.map((kind) => blindSpotOf(session, kind, namespace)).find(Boolean)
}

/** Returns the namespace of the claims that concern an object. Undefined if it could be any. */
function storageNamespaceOf(object: KubeObject): string | undefined {
  return object.metadata.namespace ?? (object as PersistentVolume).spec?.claimRef?.namespace
}

const DEPTH_MAX = 3

/** An index from an owner's UID to the objects whose `ownerReferences` name it. */
const ownedIndex = perSession((session) => {
  const tables = ownableTables(session)
  return derive(tables, () => {
    const byOwner = new Map<string, KubeObject[]>()
    for (const table of tables) {
      for (const object of table.all() as readonly KubeObject[]) {
        for (const { uid } of object.metadata.ownerReferences ?? []) {
          const found = byOwner.get(uid)
          if (found) found.push(object)
          else byOwner.set(uid, [object])
        }
      }
    }
    return byOwner
  })
})

/** Returns the direct dependents of an owner, ordered by kind and then by name. */
export function ownedDirectly(session: Session, owner: KubeObject): readonly KubeObject[] {
  return (
    ownedIndex(session)
      .get()
      .get(owner.metadata.uid ?? '') ?? []
  )
}

/** Returns an object's transitive dependents: for a Deployment, its ReplicaSets and their pods. */
function ownedDeep(session: Session, object: KubeObject): readonly KubeObject[] {
  const found: KubeObject[] = []
  let level: readonly KubeObject[] = [object]
  for (let depth = 0; depth < DEPTH_MAX && level.length > 0; depth += 1) {
    level = level.flatMap((owner) => ownedDirectly(session, owner))
    found.push(...level)
  }
  return found
}

/** Returns the pods that an object owns or, if it owns none, the pods that it selects. */
function podsOf(
  { cluster }: Session,
  object: KubeObject,
  owned: readonly KubeObject[],
): readonly Pod[] {
  const ownedPods = owned.filter((object): object is Pod => object.kind === 'Pod')
  if (ownedPods.length > 0) return ownedPods
  const { selects, next } = kindOf(object)
  if (selects) return cluster.pods.all().filter(selects(object))
  const selector = selectorOf(object)
  // A controller's pods are only those that it owns, even if other pods match its selector.
  if (!selector || next) return []
  const { namespace } = object.metadata
  return cluster.pods
    .all()
    .filter(
      ({ metadata }) =>
        metadata.namespace === namespace && selectorMatches(selector, metadata.labels),
    )
}
