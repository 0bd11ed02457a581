import { type KubeObject, keyOf } from '../../api/object'
import type { MachineState } from '../../lab/state'
import { isSystemNamespace } from '../kinds/system-namespaces'
import { pathOf, subjectOfPath } from '../session/object-path'
import type { Session } from '../session/session'
import type { Subject } from '../session/ui-state'

/** A machine or object whose name matches the search. */
export interface Found {
  readonly subject: Subject
  readonly name: string
  /** The machine's role or the object's kind, such as `worker` or `Deployment`. */
  readonly kind: string
  /** The namespace to display. Empty for machines and for the `default` namespace. */
  readonly where: string
}

export interface FoundList {
  readonly found: readonly Found[]
  /** The number of further matches that are not listed. */
  readonly more: number
}

const FOUND_MAX = 10

/**
 * Finds the machines, workloads, Services and pods whose name contains `text`. Prefix matches come
 * first; within each group, machines come first and pods last.
 */
export function searchByName(session: Session, text: string, showSystem: boolean): FoundList {
  const wanted = text.trim().toLowerCase()
  if (wanted === '') return { found: [], more: 0 }
  const { cluster, lab } = session
  const begins: Found[] = []
  const contains: Found[] = []
  const take = (name: string, found: () => Found) => {
    const at = name.toLowerCase().indexOf(wanted)
    if (at >= 0) (at === 0 ? begins : contains).push(found())
  }
  for (const machine of lab.get()?.machines ?? []) {
    if (machine.role !== 'client') take(machine.id, () => foundMachine(machine))
  }
  const tables: readonly (readonly [string, readonly KubeObject[]])[] = [
    ['Deployment', cluster.deployments.all()],
    ['StatefulSet', cluster.statefulSets.all()],
    ['DaemonSet', cluster.daemonSets.all()],
    ['CronJob', cluster.cronJobs.all()],
    ['Job', cluster.jobs.all()],
    ['Service', cluster.services.all()],
    ['ReplicaSet', cluster.replicaSets.all()],
    ['Pod', cluster.pods.all()],
  ]
  for (const [kind, objects] of tables) {
    for (const object of objects) {
      if (!showSystem && isSystemNamespace(object.metadata.namespace)) continue
      take(object.metadata.name, () => foundObject(object, kind))
    }
  }
  const all = [...begins, ...contains]
  return { found: all.slice(0, FOUND_MAX), more: Math.max(0, all.length - FOUND_MAX) }
}

function foundMachine({ id, role }: MachineState): Found {
  const kind = role === 'load-balancer' ? 'load balancer' : role
  return { subject: { kind: 'machine', key: id }, name: id, kind, where: '' }
}

function foundObject(object: KubeObject, kind: string): Found {
  const { name, namespace = '' } = object.metadata
  const subject: Subject =
    kind === 'Pod' ? { kind: 'pod', key: keyOf(object) } : subjectOfPath(pathOf(object))
  return { subject, name, kind, where: namespace === 'default' ? '' : namespace }
}
