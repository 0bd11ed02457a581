import type { AutoscalerReport } from '#engine/api/autoscaler-report'
import type { Job } from '#engine/api/generated/batch-v1'
import type { KubeObject } from '#engine/api/object'
import type { ControllerPart, PicturePart } from '#engine/lab/lessons/mark'
import { scaleTargetOf } from '../../../kinds/cluster/reconcilers'
import { ownedDirectly } from '../../../kinds/cluster/related'
import { podsOfObjects } from '../../../kinds/cluster/target-pods'
import { byAge } from '../../../kinds/objects/by-age'
import { controllerFigure } from '../../../kinds/workloads/controller-figures'
import { useSession } from '../../../session/owners/contexts'
import { derive } from '../../../session/sources/derive'
import { useDerived } from '../../../session/sources/hooks'
import { Figure } from '../figure'

interface Props {
  readonly object: KubeObject
  readonly mark: PicturePart<ControllerPart>
  readonly report: AutoscalerReport | undefined
}

/** Draws what the highlighted manifest field, such as `replicas`, does. Draws nothing if the object is deleted. */
export function MarkedField({ object, mark, report }: Props) {
  const session = useSession()
  const figure = useDerived(() => {
    const { cluster } = session
    const autoscalers = cluster.horizontalPodAutoscalers
    return derive([cluster.pods, cluster.jobs, autoscalers, session.lab], () => {
      const lab = session.lab.get()
      if (!lab || !object.metadata.uid) return undefined
      const autoscaler = autoscalers.all().find((one) => scaleTargetOf(session, one) === object)
      return controllerFigure(object, mark.part, {
        pods: podsOfObjects(cluster, [object]),
        jobs: ownedDirectly(session, object)
          .filter((one): one is Job => one.kind === 'Job')
          .sort(byAge),
        autoscaler: autoscaler?.metadata.name,
        lab,
        report,
      })
    })
  }, [session, object, mark, report])
  return figure && <Figure figure={figure} />
}
