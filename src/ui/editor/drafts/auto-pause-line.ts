// Finds the line of the manifest from which an auto-pause's decision follows.
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { AutoPauseSource } from '#engine/lab/explanations/auto'
import { imageFields } from '../../kinds/graph/unpulled'
import type { ClusterStore } from '../../session/objects/cluster-store'
import type { Draft } from '../../session/work/editor-link'

type Tables = Pick<ClusterStore, 'pods' | 'replicaSets' | 'jobs' | 'deployments' | 'statefulSets'>
type Scalable = KubeObject & { readonly spec?: { readonly replicas?: number } }

/** Undefined if the editor doesn't have the field, or has another value than the cluster. */
export function autoPauseLine(
  source: AutoPauseSource,
  drafts: readonly Draft[],
  tables: Tables,
): number | undefined {
  const { kind, namespace, name } = source.object
  const { pods, replicaSets, jobs, deployments, statefulSets } = tables
  const table = {
    Pod: pods,
    ReplicaSet: replicaSets,
    Job: jobs,
    Deployment: deployments,
    StatefulSet: statefulSets,
  }[kind]
  const live = table?.get(`${namespace}/${name}`) as Scalable | undefined
  const draft = drafts.find(({ object }) => isSame(object, source.object))
  if (!draft) {
    const owner = live && controllerOf(live)
    const object = owner && { kind: owner.kind, namespace, name: owner.name }
    // During a rollout, a ReplicaSet wants only a share of its Deployment's replicas.
    const wanted = object && deployments.get(`${namespace}/${object.name}`)?.spec?.replicas
    if (source.field === 'replicas' && wanted !== live?.spec?.replicas) return undefined
    return object && autoPauseLine({ ...source, object }, drafts, tables)
  }
  const lineOf = (path: readonly (string | number)[] = []) => draft.fieldLines?.[path.join('.')]
  if (source.field === 'kind') return lineOf(['kind'])
  if (source.field === 'image') {
    return lineOf(imageFields(draft.object).find(({ image }) => image === source.image)?.path)
  }
  const { spec = {} } = draft.object as Scalable
  const isOutdated = source.field === 'replicas' && spec.replicas !== live?.spec?.replicas
  return source.field in spec && !isOutdated ? lineOf(['spec', source.field]) : undefined
}

function isSame({ kind, metadata }: KubeObject, object: AutoPauseSource['object']): boolean {
  const { namespace = '', name } = metadata
  return kind === object.kind && namespace === object.namespace && name === object.name
}
