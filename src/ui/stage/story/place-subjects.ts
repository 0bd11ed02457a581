import type { Place } from '#engine/lab/explanations/story'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { Subject } from '../../session/subject'

type StoryObject = Extract<Place, { type: 'object' }>['object']
type Tables = Pick<ClusterStore, 'pods' | 'replicaSets' | 'jobs' | 'endpointSlices'>

/** The API versions of the kinds that the stage draws, unless they are in the core group. */
const API_VERSIONS: { readonly [kind: string]: string } = {
  CronJob: 'batch/v1',
  DaemonSet: 'apps/v1',
  Deployment: 'apps/v1',
  EndpointSlice: 'discovery.k8s.io/v1',
  Gateway: 'gateway.networking.k8s.io/v1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
  Ingress: 'networking.k8s.io/v1',
  Job: 'batch/v1',
  NetworkPolicy: 'networking.k8s.io/v1',
  PodDisruptionBudget: 'policy/v1',
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
}

/**
 * Returns the stage items that can represent a component, machine or object of an explanation, the best one first: a
 * component and then its machine, a pod and then its node, an object and then its owner.
 */
export function placeSubjects(place: Place, tables: Tables): readonly Subject[] {
  if (place.type === 'object') return objectSubjects(place.object, tables)
  const machine: Subject = { kind: 'machine', key: place.machine }
  if (place.type === 'machine') return [machine]
  return [{ kind: 'component', key: `${place.machine}/${place.component}` }, machine]
}

function objectSubjects(object: StoryObject, tables: Tables): readonly Subject[] {
  const { kind, namespace, name } = object
  const own = subjectOfPath(pathOfReference({ ...object, apiVersion: API_VERSIONS[kind] }))
  const key = `${namespace}/${name}`
  if (kind === 'Endpoints') return [own, { kind: 'service', key }]
  const node = kind === 'Pod' && tables.pods.get(key)?.spec?.nodeName
  if (node) return [own, { kind: 'machine', key: node }]
  const { pods, replicaSets, jobs, endpointSlices } = tables
  const table = { Pod: pods, ReplicaSet: replicaSets, Job: jobs, EndpointSlice: endpointSlices }[
    kind
  ]
  const [owner] = table?.get(key)?.metadata.ownerReferences ?? []
  if (!owner) return [own]
  return [own, ...objectSubjects({ kind: owner.kind, namespace, name: owner.name }, tables)]
}
