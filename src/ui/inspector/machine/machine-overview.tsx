import type { Node } from '#engine/api/generated/core-v1'
import type { MachineInspection } from '#engine/lab/inspections/inspection'
import type { MachineState } from '#engine/lab/state'
import { clockText, durationText } from '../../base/time'
import { formatCount } from '../../base/words'
import type { Tone } from '../../kinds/kind'
import { pressureOf } from '../../kinds/load/pressure'
import { cpuCapacityText, memoryCapacityText } from '../../kinds/machine/capacity'
import { etcdMismatch } from '../../kinds/machine/etcd'
import { machineMismatch } from '../../kinds/machine/mismatch'
import { kubeletVersionOf, type MachineView } from '../../kinds/machine/state'
import { type MachineFacts, useEtcd } from '../../marks/machine-hooks'
import { ToneIcon } from '../../marks/tone-icon'
import { useCapability } from '../../session/capabilities'
import { useLab } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { ApiMismatch } from '../api-mismatch'
import { DiskList } from '../disk-details'
import { Folded } from '../folded'
import { NextList } from '../next-list'
import { ConditionsAndMetadata, EventsAndOwners } from '../object-overview'
import { Actions, Breakable, Facts, Section, StatusSummary } from '../parts'
import { useNow } from '../use-now'
import { Capacity } from './capacity'
import { Leadership } from './leadership'
import { Links } from './links'
import { NodeLease } from './node-lease'
import { NodePods } from './node-pods'
import { Images, Processes } from './processes-and-images'
import { ReportedComponents, ReportedMachine } from './reported-machine'

interface Props {
  readonly subject: Subject
  readonly facts: MachineFacts
  readonly inspection?: MachineInspection
}

/**
 * A machine's Overview tab: its actual state (power, processes, links, disk) next to what its Node
 * reports.
 */
export function MachineOverview({ subject, facts, inspection }: Props) {
  const { machine, node, view } = facts
  const id = machine.id
  const isLoadBalancer = machine.role === 'load-balancer'
  const isMaster = machine.role === 'master'
  const isDedicated = isMaster && !machine.runsWorkloads
  const hasXray = useCapability('xray')
  const tone = toneOf(view, node)
  const notReadyAt = inspection?.heartbeatDeadline?.at
  return (
    <>
      <StatusSummary
        tone={`tone-${tone}`}
        subject={subject}
        word={
          <>
            <ToneIcon tone={tone} /> {statusLabel(view, machine.role)}
          </>
        }
      >
        {isLoadBalancer ? balancerSentence(machine) : view.sentence}
      </StatusSummary>
      <ApiMismatch mismatch={machineMismatch(id, view, machine.since)} />
      <DeposedLeader id={id} />
      <Actions subject={subject} />
      <NextList subject={subject} object={node} />
      <Links machine={machine} />
      {isMaster && (hasXray ? <Leadership id={id} /> : <ReportedComponents machine={machine} />)}
      {node && !isDedicated && <NodeLease id={id} deadline={notReadyAt} />}
      {node && !isDedicated && <Capacity node={node} />}
      {node || !hasXray ? (
        <NodePods id={id} />
      ) : (
        <Processes machine={machine} inspection={inspection} />
      )}
      <DiskList node={id} />
      {(node || hasXray) && (
        <Folded>
          {node && isDedicated && <NodeLease id={id} deadline={notReadyAt} />}
          {node && hasXray && <Processes machine={machine} inspection={inspection} />}
          {node && isDedicated && <Capacity node={node} />}
          {node && <Taints node={node} />}
          {hasXray ? (
            <Section title="Machine">
              <MachineLine
                machine={machine}
                version={kubeletVersionOf(node)}
                inspection={inspection}
              />
            </Section>
          ) : (
            node && <ReportedMachine node={node} />
          )}
          {inspection && inspection.images.length > 0 && <Images images={inspection.images} />}
          {node && <EventsAndOwners object={node} />}
          {node && <ConditionsAndMetadata object={node} />}
        </Folded>
      )}
    </>
  )
}

function MachineLine({
  machine,
  version,
  inspection,
}: {
  readonly machine: MachineState
  readonly version: string | undefined
  readonly inspection?: MachineInspection
}) {
  const now = useNow()
  const { since } = machine
  const disk = inspection?.disk
  return (
    <Facts
      facts={[
        [
          'Power',
          since > 0
            ? `${machine.power} since ${clockText(since, 0)} (${durationText(now - since)})`
            : machine.power,
        ],
        ...(version ? [['Kubelet version', version] as const] : []),
        ['CPU', cpuCapacityText(machine.cpu)],
        ['Memory', memoryCapacityText(machine.memory)],
        ...(machine.remoteMicros
          ? [['Added latency', `${machine.remoteMicros / 1000} ms each way`] as const]
          : []),
        ...(disk
          ? [
              [
                'Disk',
                `${formatCount(disk.files, 'file')}, ${
                  disk.unsynced === 0
                    ? 'all synced'
                    : `${formatCount(disk.unsynced, 'record')} not synced yet (lost in a power failure)`
                }`,
              ] as const,
            ]
          : []),
      ]}
    />
  )
}

function DeposedLeader({ id }: { readonly id: string }) {
  const member = useEtcd(id)
  return (
    <ApiMismatch
      mismatch={etcdMismatch(
        member,
        useLab((state) => state?.etcd ?? [], []),
      )}
    />
  )
}

function Taints({ node }: { readonly node: Node }) {
  const taints = node.spec?.taints ?? []
  if (taints.length === 0) return null
  return (
    <Section title="Taints">
      <ul className="space-y-0.5 text-[13px]">
        {taints.map(({ key, value, effect }) => (
          <li key={`${key} ${effect}`} className="wrap-anywhere">
            <Breakable text={`${key}${value ? `=${value}` : ''}:${effect}`} />
          </li>
        ))}
      </ul>
    </Section>
  )
}

function balancerSentence(machine: MachineState): string {
  return machine.power === 'on'
    ? 'Forwards each request to an API server that passes its health check.'
    : "Off, so clients can't reach the API servers."
}

function statusLabel({ physical, readyWord }: MachineView, role: MachineState['role']): string {
  if (physical === 'unknown') return readyWord
  const power = physical === 'cut-off' ? 'cut off' : physical.replace('-', ' ')
  const hasNode = role === 'master' || role === 'worker'
  return hasNode ? `${readyWord} · ${power}` : power
}

function toneOf(view: MachineView, node: Node | undefined): Tone {
  if (view.disagreement || (view.physical === 'on' && view.reach.kind !== 'all')) return 'amber'
  if (view.physical === 'off') return 'grey'
  if (view.physical === 'unknown' && !node) return 'grey'
  if (view.ready === 'True') return pressureOf(node) ? 'amber' : 'green'
  return view.isJoining || view.ready === 'missing' ? 'blue' : 'red'
}
