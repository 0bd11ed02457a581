import './service.css'
import { CircleX, Signpost } from 'lucide-react'
import { memo, useMemo } from 'react'
import { viewsOf } from '../../kinds/cluster/views'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { Magnified } from './magnified'

/** The card of the cluster DNS Service, which pods use to resolve Service names. */
export const DnsCard = memo(function DnsCard({ id: key }: { readonly id: string }) {
  const views = viewsOf(useSession())
  const rect = useStageContext().layout.services.get(key)
  const source = useMemo(
    () =>
      derive([views.endpoints], () => {
        const pods = new Map(
          views.endpoints
            .get()
            .get(key)
            ?.map(({ pod, ready }) => [pod, ready]),
        )
        return { total: pods.size, ready: [...pods.values()].filter(Boolean).length }
      }),
    [views, key],
  )
  const { total, ready } = useValue(source)
  const readyText = `${ready} of ${total} name servers ready`
  const effect = ready > 0 ? '' : ", so pods can't resolve names"
  return (
    <Magnified rect={rect}>
      <StageItem
        subject={{ kind: 'service', key }}
        aria-description={`Cluster DNS, ${readyText}${effect}`}
        title={`Cluster DNS: ${readyText}${effect}`}
        data-testid="dns"
        data-ready={ready}
        data-state={ready > 0 ? 'ready' : 'empty'}
        className="service-pill dns-pill"
      >
        {ready > 0 ? (
          <Signpost size={14} aria-hidden />
        ) : (
          <CircleX size={14} aria-hidden className="text-red" />
        )}
        <b>DNS</b>
      </StageItem>
    </Magnified>
  )
})
