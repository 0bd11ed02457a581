import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '#engine/api/generated/apps-v1'
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import { controllerOf, type KubeObject, splitKey } from '#engine/api/object'
import { namespaceSuffix } from '../../session/objects/listed-objects'
import { partsOfPath, pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { ObjectTable } from '../../session/objects/table'
import type { Session } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import { inNamespace } from '../kubectl'

/** The kinds that create pods, directly or through another workload. */
export type WorkloadKind =
  'Deployment' | 'StatefulSet' | 'DaemonSet' | 'ReplicaSet' | 'Job' | 'CronJob'

export interface Workload {
  readonly kind: WorkloadKind
  readonly namespace: string
  readonly name: string
  /** The workload's API path. */
  readonly path: string
  readonly subject: Subject
}

const GROUPS: { readonly [kind in WorkloadKind]: string } = {
  Deployment: 'apps',
  StatefulSet: 'apps',
  DaemonSet: 'apps',
  ReplicaSet: 'apps',
  Job: 'batch',
  CronJob: 'batch',
}

export function workloadOf(kind: WorkloadKind, key: string): Workload {
  const { namespace, name } = splitKey(key)
  const path = pathOfReference({ apiVersion: `${GROUPS[kind]}/v1`, kind, namespace, name })
  return { kind, namespace, name, path, subject: subjectOfPath(path) }
}

/** The workload at an API path. Undefined if the path is not that of a workload. */
export function workloadAt(path: string): Workload | undefined {
  const parts = partsOfPath(path)
  const kinds = Object.keys(GROUPS) as WorkloadKind[]
  const kind = kinds.find((workloadKind) => `${workloadKind.toLowerCase()}s` === parts?.resource)
  if (!parts || !kind || parts.group !== GROUPS[kind]) return undefined
  return workloadOf(kind, `${parts.namespace}/${parts.name}`)
}

export type WorkloadObject = Deployment | StatefulSet | DaemonSet | ReplicaSet | Job | CronJob

/** A workload's name as kubectl prints it: `deployment.apps/web`. */
export function kubectlName({ kind, name }: Workload): string {
  return `${kind.toLowerCase()}.${GROUPS[kind]}/${name}`
}

/** A workload's name for a button or a dialog: `web`, or `web in prod` if two namespaces have one. */
export const shownName = ({ cluster }: Session, { name, path }: Workload): string =>
  name + namespaceSuffix(cluster, path)

/** The kubectl arguments that identify a workload: `deployment/web -n shop`. */
export function workloadArgs({ kind, namespace, name }: Workload): readonly string[] {
  return [`${kind.toLowerCase()}/${name}`, ...inNamespace(namespace)]
}

export function objectOf({ cluster }: Session, workload: Workload): WorkloadObject | undefined {
  const tables: { readonly [kind in WorkloadKind]: ObjectTable<WorkloadObject> } = {
    Deployment: cluster.deployments as ObjectTable<WorkloadObject>,
    StatefulSet: cluster.statefulSets as ObjectTable<WorkloadObject>,
    DaemonSet: cluster.daemonSets as ObjectTable<WorkloadObject>,
    ReplicaSet: cluster.replicaSets as ObjectTable<WorkloadObject>,
    Job: cluster.jobs as ObjectTable<WorkloadObject>,
    CronJob: cluster.cronJobs as ObjectTable<WorkloadObject>,
  }
  return tables[workload.kind].get(`${workload.namespace}/${workload.name}`)
}

/** A workload's desired replica count. Undefined if it can't be scaled or doesn't exist. */
export function replicasOf(session: Session, workload: Workload): number | undefined {
  if (!['Deployment', 'StatefulSet', 'ReplicaSet'].includes(workload.kind)) return undefined
  const object = objectOf(session, workload) as Deployment | undefined
  return object && (object.spec?.replicas ?? 1)
}

/** The workload at the top of an object's owner chain: a pod's Deployment, not its ReplicaSet. */
export function topOwnerOf(session: Session, object: KubeObject): Workload | undefined {
  let found: Workload | undefined
  let current: KubeObject | undefined = object
  while (current) {
    const owner = controllerOf(current)
    const kind = owner?.kind as WorkloadKind | undefined
    if (!owner || !kind || !(kind in GROUPS)) break
    found = workloadOf(kind, `${current.metadata.namespace}/${owner.name}`)
    current = objectOf(session, found)
  }
  return found
}
