import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import type { MachineState } from '#engine/lab/state'
import { unitNameOf } from '#engine/std/unit-name'
import { clockText } from '../../base/time'
import { viewsOf } from '../../kinds/cluster/views'
import {
  type ComponentId,
  componentProcess,
  componentSubject,
  isSystemdUnit,
} from '../../kinds/machine/component-catalog'
import { componentOf, usesLeaderElection } from '../../kinds/machine/components'
import { useEtcd } from '../../marks/machine-hooks'
import { useMachineInspection } from '../../session/engine/use-inspection'
import { usePage, useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived, useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { type InspectorTab, inspectorTabStore } from '../../session/view/inspector-tab'
import { select } from '../../session/view/ui-state'
import { type Fact, Facts, Section, SubjectLink } from '../parts'

interface Props {
  readonly machine: MachineState
  readonly component: ComponentId
}

/** A component's leadership and process, and the way to its pod and its logs. */
export function ComponentFacts(props: Props) {
  const facts = [...useLeadershipFacts(props), ...useProcessFacts(props)]
  if (facts.length === 0) return null
  return (
    <Section title="Details">
      <Facts facts={facts} />
    </Section>
  )
}

function useLeadershipFacts({ machine, component }: Props): readonly Fact[] {
  const holders = useValue(viewsOf(useSession()).holders)
  const member = useEtcd(machine.id)
  const link = (id: string | undefined) => {
    if (!id) return 'none'
    return id === machine.id ? (
      'this instance'
    ) : (
      <SubjectLink subject={componentSubject(id, component)}>{id}</SubjectLink>
    )
  }
  if (usesLeaderElection(component)) {
    const holder = holders[component]
    // A real cluster's Lease may be hidden from the user, or leader election may be off.
    return holder || machine.power !== 'unknown' ? [['Lease holder', link(holder)]] : []
  }
  if (component !== 'etcd' || !member || member.role === 'down') return []
  return [
    ['Role', `${member.role} in term ${member.term}`],
    ['Leader', link(member.leader)],
    [
      'Raft',
      <TabLink
        key="raft"
        subject={{ kind: 'machine', key: machine.id }}
        tab="etcd"
        label="Show log"
      />,
    ],
  ]
}

function useProcessFacts({ machine, component }: Props): readonly Fact[] {
  const name = componentProcess(machine, component)?.name
  const process = useMachineInspection(machine.id)?.processes.find((p) => p.name === name)
  const pod = useComponentPod(machine.id, component)
  if (machine.power === 'unknown') return pod ? [...versionFacts(pod), ...podFacts(pod)] : []
  if (name === undefined || machine.power === 'off') return []
  const isUnit = isSystemdUnit(machine, name)
  const podKind = component === 'kube-proxy' ? "a DaemonSet's pod" : 'a static pod'
  const facts: Fact[] = [['Started by', isUnit ? 'systemd' : `the kubelet, as ${podKind}`]]
  if (process?.state === 'running' && process.startedAt !== undefined) {
    facts.push(['Running since', clockText(process.startedAt, 0)])
  }
  facts.push(...versionFacts(pod))
  if (process?.restarts) facts.push(['Restarts', process.restarts])
  if (!machine.processes.some((other) => other.name === 'sshd')) {
    facts.push(['Logs', 'only the provider can read them'])
  } else if (isUnit) {
    facts.push([
      'Logs',
      <code key="logs" className="font-mono text-xs">
        ssh {machine.id} journalctl -u {unitNameOf(name)}
      </code>,
    ])
  } else if (pod) {
    facts.push(...podFacts(pod))
  }
  return facts
}

function versionFacts(pod: Pod | undefined): readonly Fact[] {
  const tag = /^[^@]*:([^:/@]+)(@|$)/.exec(pod?.spec?.containers[0]?.image ?? '')?.[1]
  return tag ? [['Version', tag]] : []
}

function podFacts(pod: Pod): readonly Fact[] {
  const subject: Subject = { kind: 'pod', key: keyOf(pod) }
  return [
    [
      'Pod',
      <SubjectLink key="pod" subject={subject}>
        {pod.metadata.name}
      </SubjectLink>,
    ],
    ['Logs', <TabLink key="logs" subject={subject} tab="logs" label="Show logs" />],
  ]
}

/** Returns the pod in which a component runs. Undefined if the API has none, as for the kubelet. */
function useComponentPod(machine: string, component: ComponentId): Pod | undefined {
  const { podsByNode } = viewsOf(useSession())
  return useDerived(
    () =>
      derive([podsByNode], () =>
        podsByNode
          .get()
          .get(machine)
          ?.find(
            (pod) =>
              pod.metadata.namespace === 'kube-system' &&
              (componentOf(pod) ?? pod.metadata.labels?.['k8s-app']) === component,
          ),
      ),
    [podsByNode, machine, component],
  )
}

interface TabLinkProps {
  readonly subject: Subject
  readonly tab: InspectorTab
  readonly label: string
}

/** A link that opens one tab of another subject's inspector. */
function TabLink({ subject, tab, label }: TabLinkProps) {
  const page = usePage()
  const session = useSession()
  const open = () => {
    inspectorTabStore(session).getState().show(tab)
    select(page, subject)
  }
  return (
    <button type="button" className="link" onClick={open}>
      {label}
    </button>
  )
}
