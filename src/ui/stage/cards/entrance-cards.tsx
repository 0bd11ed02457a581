import './machine.css'
import { MonitorSmartphone, Split } from 'lucide-react'
import { memo, useMemo } from 'react'
import { PowerBadge } from '../../marks/machine-badges'
import { useMachine } from '../../marks/machine-hooks'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { Magnified } from './magnified'

/** The card of the client, which represents the user's kubectl or this page. */
export const ClientCard = memo(function ClientCard({ id }: { readonly id: string }) {
  return (
    <Magnified id={id}>
      <div className="entrance text-muted" title="You, with this page or kubectl">
        <MonitorSmartphone size={15} aria-hidden />
        <span className="font-medium text-ink">client</span>
      </div>
    </Magnified>
  )
})

/**
 * Minimum widths of the load balancer card for showing the API server count in full (`2 of 3 API
 * servers`) and in short (`2/3`).
 */
const FULL_TEXT_MIN_WIDTH = 262
const SHORT_TEXT_MIN_WIDTH = 176

/** The card of the load balancer in front of the API servers. */
export const BalancerCard = memo(function BalancerCard({ id }: { readonly id: string }) {
  const facts = useMachine(id)
  const servers = useApiServers()
  const { layout } = useStageContext()
  if (!facts) return null
  const { machine, view } = facts
  const text = `${servers.running} of ${servers.total} API servers`
  const width = (layout.machines.get(id)?.width ?? 0) / layout.magnification
  const short = width < SHORT_TEXT_MIN_WIDTH ? '' : `${servers.running}/${servers.total}`
  return (
    <Magnified id={id}>
      <StageItem
        subject={{ kind: 'machine', key: id }}
        aria-label={`Machine ${id}, load balancer, ${machine.power}. ${text} running`}
        data-testid="machine"
        data-name={id}
        data-role="load-balancer"
        data-power={machine.power}
        data-physical={view.physical}
        data-ready=""
        className="entrance justify-center"
        title={`${id} sends each request to a healthy API server. ${text} running`}
      >
        <Split size={15} aria-hidden className="rotate-180 text-accent" />
        <span className="font-semibold">load balancer</span>
        <span className="truncate text-xs text-muted">
          {width < FULL_TEXT_MIN_WIDTH ? short : text}
        </span>
        <PowerBadge view={view} />
      </StageItem>
    </Magnified>
  )
})

function useApiServers(): { readonly running: number; readonly total: number } {
  const { lab } = useSession()
  const source = useMemo(
    () =>
      derive([lab], () => {
        const masters = lab.get()?.machines.filter((m) => m.role === 'master') ?? []
        const running = masters.filter(
          (m) =>
            m.power === 'on' &&
            m.processes.some((p) => p.name.endsWith('kube-apiserver') && p.state === 'running'),
        )
        return { running: running.length, total: masters.length }
      }),
    [lab],
  )
  return useValue(source)
}
