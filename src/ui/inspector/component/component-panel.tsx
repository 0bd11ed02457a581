import type { MachineState } from '#engine/lab/state'
import { ManualLink } from '../../base/controls/manual-link'
import {
  type ComponentId,
  componentProcess,
  parseComponentKey,
} from '../../kinds/machine/component-catalog'
import { etcdStatus } from '../../kinds/machine/components'
import { Explanation } from '../../marks/explanation'
import { useComponents, useDeposed, useEtcd, useMachine } from '../../marks/machine-hooks'
import { ToneIcon } from '../../marks/tone-icon'
import { Needs, useCapability } from '../../session/capabilities'
import type { Subject } from '../../session/subject'
import { EtcdMembers } from '../machine/etcd-members'
import { PanelFrame } from '../panel-frame'
import { Actions, Section, StatusSummary, SubjectLink } from '../parts'
import { ComponentFacts } from './component-facts'
import { componentSummary } from './component-summary'
import { LatestActions } from './latest-actions'

/** The inspector panel for a component on a machine: its state and its latest actions. */
export function ComponentPanel({ subject }: { readonly subject: Subject }) {
  const ref = parseComponentKey(subject.key)
  const machine = useMachine(ref?.machine ?? '')?.machine
  if (!ref) return null
  const { component } = ref
  const content = () =>
    machine ? (
      <Overview subject={subject} machine={machine} component={component} />
    ) : (
      <StatusSummary tone="tone-grey" word="Not found">
        The cluster has no machine {ref.machine}.
      </StatusSummary>
    )
  return (
    <PanelFrame
      kind={component === 'runtime' ? 'Container runtime' : 'Component'}
      name={(machine && componentProcess(machine, component)?.name) ?? component}
      subtitle={
        <>
          on{' '}
          <SubjectLink subject={{ kind: 'machine', key: ref.machine }}>{ref.machine}</SubjectLink>
        </>
      }
      tabs={[{ id: 'overview', label: 'Overview', content }]}
    />
  )
}

interface OverviewProps {
  readonly subject: Subject
  readonly machine: MachineState
  readonly component: ComponentId
}

function Overview({ subject, machine, component }: OverviewProps) {
  const view = useComponents(machine).find(({ name }) => name === component)
  const member = useEtcd(machine.id)
  const isDeposed = useDeposed(member)
  const hasXray = useCapability('xray')
  const status = component === 'etcd' && hasXray ? etcdStatus(member, isDeposed) : view
  const { tone, word, sentence } = componentSummary(machine, component, status)
  const notice = componentProcess(machine, component)?.notice
  return (
    <>
      <StatusSummary
        tone={`tone-${tone}`}
        subject={subject}
        word={
          <>
            <ToneIcon tone={tone} /> {word}
          </>
        }
      >
        {sentence}
      </StatusSummary>
      <Actions subject={subject} />
      {notice && (
        <Section title="Not simulated">
          <p className="break-words text-sm">
            {notice} <ManualLink topic="settings" />
          </p>
        </Section>
      )}
      <Needs capability="xray">
        {component === 'etcd' && <EtcdMembers />}
        <Explanation>
          <LatestActions machine={machine.id} component={component} />
        </Explanation>
      </Needs>
      <ComponentFacts machine={machine} component={component} />
    </>
  )
}
