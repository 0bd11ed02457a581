import { useMemo } from 'react'
import { type KubeObject, keyOf } from '#engine/api/object'
import { subjectOf } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { type Subject, sameSubject } from '../../session/subject'
import { uiStore } from '../../session/view/ui-state'
import { isSystemNamespace } from '../objects/system-namespaces'
import { workloadKeyOf } from './hues'

export interface ChartedWorkload {
  /** Its id in the run's history. */
  readonly id: string
  readonly name: string
  /** The key of its autoscaler. Undefined if it has none. */
  readonly autoscaler: string | undefined
}

/**
 * Returns the selected workload, or that of the selected pod or autoscaler. Without one, it is the
 * one with the id `fallback`, or else the first.
 */
export function useChartedWorkload(fallback?: string): ChartedWorkload | undefined {
  const session = useSession()
  const selection = uiStore.use((state) => state.selection)
  return useValue(
    useMemo(() => chartedWorkload(session, selection, fallback), [session, selection, fallback]),
  )
}

const idOf = (object: KubeObject) => `${object.kind} ${keyOf(object)}`

function chartedWorkload({ cluster }: Session, selection: Subject | undefined, fallback?: string) {
  const { deployments, statefulSets, daemonSets, horizontalPodAutoscalers, pods } = cluster
  const tables = [deployments, statefulSets, daemonSets]
  return derive([...tables, horizontalPodAutoscalers], (): ChartedWorkload | undefined => {
    const pod = selection?.kind === 'pod' ? pods.get(selection.key) : undefined
    const autoscalerOf = ({ kind, metadata }: KubeObject) =>
      horizontalPodAutoscalers
        .all()
        .find(
          ({ spec: { scaleTargetRef }, metadata: { namespace } }) =>
            scaleTargetRef.kind === kind &&
            scaleTargetRef.name === metadata.name &&
            namespace === metadata.namespace,
        )
    const isSelected = (one: KubeObject) =>
      pod
        ? keyOf(one) === workloadKeyOf(pod)
        : [one, autoscalerOf(one)].some((each) => each && sameSubject(subjectOf(each), selection))
    const all = tables
      .flatMap((table): readonly KubeObject[] => table.all())
      .filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
    const found = all.find(isSelected) ?? all.find((one) => idOf(one) === fallback) ?? all[0]
    if (!found) return undefined
    const autoscaler = autoscalerOf(found)
    return {
      id: idOf(found),
      name: found.metadata.name,
      autoscaler: autoscaler && keyOf(autoscaler),
    }
  })
}
