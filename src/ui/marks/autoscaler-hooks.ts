import type { AutoscalerReport } from '#engine/api/autoscaler-report'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import {
  currentOutlook,
  outlookOf,
  reportedOutlook,
  type ScaleOutlook,
} from '../kinds/load/autoscaler-outlook'
import { supports } from '../session/capabilities'
import { useInspection } from '../session/engine/use-inspection'
import { usePage, useSession } from '../session/owners/contexts'
import { timeOf } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useDerived } from '../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../session/teaching/spoilers'

interface AutoscalerFacts {
  /** Undefined until the active controller manager has synced the autoscaler. */
  readonly report: AutoscalerReport | undefined
  readonly outlook: ScaleOutlook
}

/** Polls the controller's decisions about an autoscaler. */
export function useAutoscaler(autoscaler: HorizontalPodAutoscaler): AutoscalerFacts {
  const page = usePage()
  const session = useSession()
  const { namespace = '', name } = autoscaler.metadata
  const report = useInspection<AutoscalerReport>({ kind: 'autoscaler', namespace, name })
  return {
    report,
    outlook: useDerived(
      () =>
        derive([session.lab, spoilersStore(page)], () =>
          !supports(session, 'xray')
            ? reportedOutlook(autoscaler)
            : hidesExplanations(spoilersOf(page))
              ? currentOutlook(autoscaler)
              : outlookOf(autoscaler, report, timeOf(session)),
        ),
      [session, autoscaler, report],
    ),
  }
}
