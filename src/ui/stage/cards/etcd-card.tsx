import './machine.css'
import { Database } from 'lucide-react'
import { memo } from 'react'
import { PowerBadge } from '../../marks/machine-badges'
import { useEtcd, useMachine } from '../../marks/machine-hooks'
import { StageItem } from '../stage-item'
import { Magnified } from './magnified'
import { EtcdRole } from './master-card'

/** The card of a dedicated etcd machine (external etcd topology). */
export const EtcdCard = memo(function EtcdCard({ id }: { readonly id: string }) {
  const facts = useMachine(id)
  const etcd = useEtcd(id)
  if (!facts) return null
  const { machine, view } = facts
  const role = etcd?.role ?? 'down'
  return (
    <Magnified id={id}>
      <StageItem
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
        className="entrance"
        title={view.sentence}
      >
        <Database size={15} aria-hidden className="text-accent" />
        <b className="font-semibold">{id}</b>
        <EtcdRole etcd={etcd} on={machine.power === 'on'} />
        <span className="ml-auto" />
        <PowerBadge view={view} />
      </StageItem>
    </Magnified>
  )
})
