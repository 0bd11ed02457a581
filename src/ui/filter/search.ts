import { type KubeObject, keyOf } from '#engine/api/object'
import type { MachineState } from '#engine/lab/state'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { pathOf, subjectOfPath } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'

/** A machine or object whose name matches the search. */
export interface SearchResult {
  readonly subject: Subject
  readonly name: string
  /** The machine's role or the object's kind, such as `worker` or `Deployment`. */
  readonly kind: string
  /** The namespace to display. Empty for machines and for the `default` namespace. */
  readonly namespace: string
}

export interface SearchResults {
  readonly found: readonly SearchResult[]
  /** The number of further matches that are not listed. */
  readonly more: number
}

const RESULTS_MAX = 10

/**
 * Finds the machines, custom resources, workloads, Services and pods whose name contains `text`. Prefix matches come
 * first; within each group, machines come first and pods last.
 */
export function searchByName(session: Session, text: string, showSystem: boolean): SearchResults {
  const query = text.trim().toLowerCase()
  if (query === '') return { found: [], more: 0 }
  const { cluster, lab } = session
  const prefixMatches: SearchResult[] = []
  const substringMatches: SearchResult[] = []
  const addIfMatch = (name: string, createResult: () => SearchResult) => {
    const index = name.toLowerCase().indexOf(query)
    if (index >= 0) (index === 0 ? prefixMatches : substringMatches).push(createResult())
  }
  for (const machine of lab.get()?.machines ?? []) {
    if (machine.role !== 'client') addIfMatch(machine.id, () => machineResult(machine))
  }
  const tables: readonly (readonly [string, readonly KubeObject[]])[] = [
    ...cluster.customObjects.all().map((object) => [object.kind ?? '', [object]] as const),
    ['Deployment', cluster.deployments.all()],
    ['StatefulSet', cluster.statefulSets.all()],
    ['DaemonSet', cluster.daemonSets.all()],
    ['CronJob', cluster.cronJobs.all()],
    ['Job', cluster.jobs.all()],
    ['Service', cluster.services.all()],
    ['PersistentVolumeClaim', cluster.persistentVolumeClaims.all()],
    ['PersistentVolume', cluster.persistentVolumes.all()],
    ['StorageClass', cluster.storageClasses.all()],
    ['ReplicaSet', cluster.replicaSets.all()],
    ['Pod', cluster.pods.all()],
  ]
  for (const [kind, objects] of tables) {
    for (const object of objects) {
      if (!showSystem && isSystemNamespace(object.metadata.namespace)) continue
      addIfMatch(object.metadata.name, () => objectResult(object, kind))
    }
  }
  const all = [...prefixMatches, ...substringMatches]
  return { found: all.slice(0, RESULTS_MAX), more: Math.max(0, all.length - RESULTS_MAX) }
}

function machineResult({ id, role }: MachineState): SearchResult {
  const kind = role === 'load-balancer' ? 'load balancer' : role
  return { subject: { kind: 'machine', key: id }, name: id, kind, namespace: '' }
}

function objectResult(object: KubeObject, kind: string): SearchResult {
  const { name, namespace = '' } = object.metadata
  const subject: Subject =
    kind === 'Pod' ? { kind: 'pod', key: keyOf(object) } : subjectOfPath(pathOf(object))
  return { subject, name, kind, namespace: namespace === 'default' ? '' : namespace }
}
