import type { MachineState } from '#engine/lab/state'
import { capitalize } from '../../base/words'
import { useEtcd, useMachine } from '../../marks/machine-hooks'
import { useMachineInspection } from '../../session/engine/use-inspection'
import { pathOfSubject } from '../../session/objects/object-path'
import type { Subject } from '../../session/subject'
import { ObjectPanel, StaleBanner, useYamlTab } from '../object-panel'
import { PanelFrame } from '../panel-frame'
import { useLiveObject } from '../use-live-object'
import { Etcd } from './etcd'
import { MachineOverview } from './machine-overview'

/**
 * The inspector panel for a machine. If the machine has been removed, its Node is shown like any
 * other object.
 */
export function MachinePanel({ subject }: { readonly subject: Subject }) {
  const id = subject.key
  const facts = useMachine(id)
  const hasMember = useEtcd(id) !== undefined
  const path = pathOfSubject(subject) ?? ''
  const live = useLiveObject(path)
  const yaml = useYamlTab(path, live)
  const inspection = useMachineInspection(id)
  if (!facts) return <ObjectPanel subject={subject} />
  const { machine, node } = facts
  const hasNode = node !== undefined || live.state === 'gone'
  return (
    <PanelFrame
      kind={kindOf(machine)}
      name={id}
      subtitle={subtitleOf(machine)}
      banner={<StaleBanner live={live} />}
      tabs={[
        {
          id: 'overview',
          label: 'Overview',
          content: () => (
            <MachineOverview subject={subject} facts={facts} inspection={inspection} />
          ),
        },
        ...(hasMember
          ? [
              {
                id: 'etcd',
                label: 'etcd and Raft',
                content: () => <Etcd id={id} inspection={inspection?.etcd} />,
              } as const,
            ]
          : []),
        ...(hasNode ? [{ ...yaml, label: 'Node YAML' }] : []),
      ]}
    />
  )
}

function kindOf({ role, power }: MachineState): string {
  if (power === 'unknown') return role === 'master' ? 'Control-plane Node' : 'Node'
  if (role === 'etcd') return 'etcd machine'
  const roleText = role.replace('-', ' ')
  return capitalize(roleText)
}

function subtitleOf({ ip, zone }: MachineState): string {
  return [ip, zone && `zone ${zone}`].filter(Boolean).join(' · ')
}
