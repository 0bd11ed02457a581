// Reads what the labels' close-up needs of one namespace from the page's tables.
import { useMemo } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import { ENDPOINTSLICES, REPLICASETS } from '#engine/api/resources'
import { viewsOf } from '../../../kinds/cluster/views'
import { blindSpotOf } from '../../../kinds/cluster/visibility'
import { useSession } from '../../../session/owners/contexts'
import type { Session } from '../../../session/owners/session'
import { deriveAsIs } from '../../../session/sources/derive'
import { useValue } from '../../../session/sources/hooks'
import type { LabelsInput } from './labels-model'

type NamespaceInput = Pick<LabelsInput, 'objects' | 'pods' | 'tieOf'>

const tablesOf = ({ cluster }: Session) => [
  cluster.deployments,
  cluster.statefulSets,
  cluster.daemonSets,
  cluster.replicaSets,
  cluster.replicationControllers,
  cluster.jobs,
  cluster.cronJobs,
  cluster.services,
  cluster.podDisruptionBudgets,
  cluster.networkPolicies,
]

export function readNamespace(session: Session, namespace: string): NamespaceInput {
  const isInside = ({ metadata }: KubeObject) => metadata.namespace === namespace
  const objects = tablesOf(session).flatMap((table): readonly KubeObject[] =>
    table.all().filter(isInside),
  )
  const parentUids = new Map(objects.map((one) => [one.metadata.uid, controllerOf(one)?.uid]))
  const endpoints = viewsOf(session).endpoints.get()
  const tieOf = (object: KubeObject, pod: Pod) => {
    if (object.kind === 'Service') {
      if (blindSpotOf(session, ENDPOINTSLICES, namespace)) return 'unknown'
      const key = keyOf(pod)
      const endpoint = endpoints.get(keyOf(object))?.find((one) => one.pod === key)
      return endpoint && (endpoint.ready ? 'endpoint' : 'unready')
    }
    if (object.kind === 'Deployment' && blindSpotOf(session, REPLICASETS, namespace))
      return 'unknown'
    const owner = controllerOf(pod)?.uid
    return owner && [owner, parentUids.get(owner)].includes(object.metadata.uid)
      ? 'owned'
      : undefined
  }
  return { objects, pods: session.cluster.pods.all().filter(isInside), tieOf }
}

/** Like `readNamespace`, but re-renders when the objects change. */
export function useNamespace(namespace: string): NamespaceInput {
  const session = useSession()
  const source = useMemo(() => {
    const { pods, access } = session.cluster
    const sources = [...tablesOf(session), pods, access, viewsOf(session).endpoints]
    return deriveAsIs(sources, () => readNamespace(session, namespace))
  }, [session, namespace])
  return useValue(source)
}
