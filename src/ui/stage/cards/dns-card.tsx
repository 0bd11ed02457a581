import './service.css'
import { CircleX, Signpost } from 'lucide-react'
import { memo } from 'react'
import { viewsOf } from '../../kinds/cluster/views'
import { offMachinesOf } from '../../kinds/pod/off'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { StageItem } from '../stage-item'

/** The card of the cluster DNS Service, which pods use to resolve Service names. */
export const DnsCard = memo(function DnsCard({ id: key }: { readonly id: string }) {
  const session = useSession()
  const { total, ready, off } = useDerived(() => {
    const [{ endpoints }, offMachines] = [viewsOf(session), offMachinesOf(session)]
    return derive([endpoints, offMachines], () => {
      const all = endpoints.get().get(key) ?? []
      const ready = all.filter((endpoint) => endpoint.ready)
      // The name servers' pods are usually hidden, so this card has to show why lookups time out.
      const off = ready.filter(({ node = '' }) => offMachines.get().includes(node))
      return { total: all.length, ready: ready.length, off: off.length }
    })
  }, [session, key])
  const offText = off > 0 ? `, but ${off} powered off` : ''
  const readyText = `${ready} of ${total} name servers ready${offText}`
  const effect = ready > 0 ? '' : ", so pods can't resolve names"
  return (
    <StageItem
      subject={{ kind: 'service', key }}
      aria-description={`Cluster DNS, ${readyText}${effect}`}
      title={`Cluster DNS: ${readyText}${effect}`}
      data-testid="dns"
      data-ready={ready}
      data-state={ready > 0 ? 'ready' : 'empty'}
      className="card service-pill dns-pill"
    >
      {ready > 0 && off === 0 && <Signpost size={14} aria-hidden />}
      {ready === 0 && <CircleX size={14} aria-hidden className="text-red" />}
      <b>DNS</b>
      {off > 0 && <span className="text-xs text-red">{off} off</span>}
    </StageItem>
  )
})
