import './machine.css'
import { memo } from 'react'
import { etcdStatus } from '../../kinds/machine/components'
import { PowerBadge } from '../../marks/machine-badges'
import { useDeposed, useEtcd, useMachine } from '../../marks/machine-hooks'
import { tierOf } from '../layout/component-slots'
import { useStageContext } from '../stage-context'
import { StageGroup } from '../stage-item'
import { cardWidthClass } from './card-width-class'
import { ComponentChip } from './component-chip'
import { EtcdTerm, SlowDiskBadge } from './etcd-role'
import { MachineHead } from './machine-head'

/** The card of a dedicated etcd machine (external etcd topology). */
export const EtcdCard = memo(function EtcdCard({ id }: { readonly id: string }) {
  const facts = useMachine(id)
  const etcd = useEtcd(id)
  const isDeposed = useDeposed(etcd)
  const { layout } = useStageContext()
  if (!facts) return null
  const { machine, view } = facts
  const role = etcd?.role ?? 'down'
  const member = machine.power === 'on' && role !== 'down' ? etcd : undefined
  const slots = tierOf(layout, id)?.slots
  const chip = (
    <ComponentChip
      machine={id}
      id="etcd"
      status={etcdStatus(member, isDeposed)}
      rect={slots?.get('etcd')}
      hasCrown={member?.role === 'leader'}
    />
  )
  return (
    <StageGroup
      subject={{ kind: 'machine', key: id }}
      aria-label={`Machine ${id}, ${view.sentence} etcd: ${role}`}
      data-testid="machine"
      data-name={id}
      data-role="etcd"
      data-power={machine.power}
      data-physical={view.physical}
      data-ready=""
      data-etcd-role={role}
      data-etcd-term={etcd?.term ?? ''}
      data-room={cardWidthClass(layout, id)}
      className={slots ? 'machine-card' : 'entrance'}
      title={view.sentence}
    >
      <MachineHead machine={machine}>
        <b className="machine-name">
          <bdi>{id}</bdi>
        </b>
        {!slots && chip}
        <PowerBadge view={view} />
        <SlowDiskBadge machine={machine} />
        {member && <EtcdTerm etcd={member} />}
      </MachineHead>
      {slots?.has('etcd') && <div className="components">{chip}</div>}
    </StageGroup>
  )
})
