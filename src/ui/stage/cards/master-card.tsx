import './machine.css'
import { Circle, CircleDashed, Crown } from 'lucide-react'
import { memo } from 'react'
import type { EtcdState } from '../../../lab/state'
import type { ComponentView } from '../../kinds/machine/components'
import {
  ApiBadge,
  DisagreementBadge,
  PowerBadge,
  ReadyBadge,
  XrayBadge,
} from '../../marks/machine-badges'
import {
  type MachineFacts,
  useComponents,
  useDeposed,
  useEtcd,
  useMachine,
} from '../../marks/machine-hooks'
import { useXray } from '../../session/xray-state'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { cardWidthClass } from './card-width-class'
import { Magnified } from './magnified'

/**
 * The card of a master. Shows its power state, its etcd role and term, and the four control plane
 * components, with leaders marked.
 */
export const MasterCard = memo(function MasterCard({ id }: { readonly id: string }) {
  const facts = useMachine(id)
  return (
    <>
      {facts && (
        <Magnified id={facts.machine.id}>
          <MasterCardContent facts={facts} />
        </Magnified>
      )}
    </>
  )
})

function MasterCardContent({ facts }: { readonly facts: MachineFacts }) {
  const { machine, view } = facts
  const etcd = useEtcd(machine.id)
  const components = useComponents(machine)
  const role = etcd?.role ?? 'down'
  const xray = useXray((state) => state.on)
  const { layout } = useStageContext()
  return (
    <StageItem
      subject={{ kind: 'machine', key: machine.id }}
      aria-label={`Machine ${machine.id}, master, ${view.sentence} etcd: ${role}`}
      data-testid="machine"
      data-name={machine.id}
      data-role="master"
      data-power={machine.power}
      data-physical={view.physical}
      data-ready={view.ready}
      data-etcd-role={role}
      data-etcd-term={etcd?.term ?? ''}
      data-room={cardWidthClass(layout, machine.id)}
      className="machine-card"
      title={view.sentence}
    >
      <div className="machine-head">
        <b>{machine.id}</b>
        <EtcdRole etcd={etcd} on={machine.power === 'on'} />
        <span className="grow" />
        {xray ? (
          <>
            <XrayBadge view={view} />
            <ApiBadge view={view} />
          </>
        ) : view.disagreement ? (
          <DisagreementBadge view={view} />
        ) : (
          <>
            <PowerBadge view={view} />
            {view.physical === 'on' && view.ready !== 'True' && <ReadyBadge view={view} />}
          </>
        )}
      </div>
      <div className="components">
        {components.map((component) => (
          <Component key={component.name} component={component} etcd={etcd} />
        ))}
      </div>
    </StageItem>
  )
}

/** Shows an etcd member's Raft role and term. */
export function EtcdRole({ etcd, on }: { readonly etcd?: EtcdState; readonly on: boolean }) {
  const deposed = useDeposed(etcd)
  if (!etcd || !on || etcd.role === 'down') return null
  if (etcd.role === 'leader') {
    const sentence = deposed
      ? `Thinks it still leads etcd (term ${etcd.term}), but the others elected a new leader`
      : `etcd leader in term ${etcd.term}`
    return (
      <span className="chip tone-amber" title={sentence} data-deposed={deposed}>
        <Crown size={12} aria-hidden />
        <span className="spare">{deposed ? 'old leader' : 'leader'}</span>
        <span className="wide-only etcd-term">· term {etcd.term}</span>
      </span>
    )
  }
  return (
    <span
      className="etcd-role truncate text-xs text-muted"
      title={`etcd ${etcd.role} in term ${etcd.term}`}
    >
      {etcd.role}
      <span className="wide-only etcd-term"> · term {etcd.term}</span>
    </span>
  )
}

function Component({ component, etcd }: { component: ComponentView; etcd?: EtcdState }) {
  const { name, label, state, active, deposed, lapsed, sentence } = component
  const usesLeaderElection = name === 'kube-controller-manager' || name === 'kube-scheduler'
  return (
    <div
      className="component"
      data-state={state}
      data-active={active}
      data-deposed={deposed || lapsed}
      data-testid="component"
      data-name={name}
      title={sentence}
    >
      <ComponentIcon state={state} standby={usesLeaderElection && !active} />
      <span className="truncate">{label}</span>
      {name === 'etcd' && etcd && state !== 'down' && (
        <span
          className="wide-only ml-auto font-mono text-[11.5px] text-muted tabular-nums"
          title={`etcd revision ${etcd.revision}. It increases with every write.`}
        >
          rev {etcd.revision}
        </span>
      )}
      {active && state !== 'down' && (
        <span className="chip tone-green roomy-only ml-auto px-1.5" title="Holds the leader lease">
          active
        </span>
      )}
    </div>
  )
}

function ComponentIcon({ state, standby }: { state: ComponentView['state']; standby: boolean }) {
  if (state === 'starting')
    return <CircleDashed size={11} aria-label="starting" className="text-blue" />
  if (state === 'down') return <Circle size={11} aria-label="down" className="text-muted" />
  return (
    <Circle
      size={11}
      aria-label={standby ? 'standby' : 'running'}
      className="text-green"
      fill={standby ? 'none' : 'currentColor'}
    />
  )
}
