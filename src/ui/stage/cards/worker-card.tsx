import './machine.css'
import { memo, useMemo } from 'react'
import type { MachineState } from '../../../lab/state'
import { viewsOf } from '../../kinds/cluster/views'
import { type Capacity, capacityOf, cpuText, memoryText } from '../../kinds/machine/capacity'
import {
  ApiBadge,
  DisagreementBadge,
  MachineTimer,
  PowerBadge,
  ReadyBadge,
  XrayBadge,
} from '../../marks/machine-badges'
import { type MachineFacts, useMachine } from '../../marks/machine-hooks'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { useXray } from '../../session/xray-state'
import { CARD_PADDING, WORKER_HEAD } from '../layout/stage-layout'
import { detailScale } from '../pods/detail-size'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { cardWidthClass } from './card-width-class'

/**
 * The card of a worker. Shows the Node's status, the machine's actual state, and the CPU and memory
 * that its pods request.
 */
export const WorkerCard = memo(function WorkerCard({ id, detail }: Props) {
  const facts = useMachine(id)
  return facts ? <WorkerCardContent facts={facts} detail={detail} /> : null
})

interface Props {
  readonly id: string
  /**
   * The detail factor: how many times smaller the content is drawn, so that more fits. 1 below the
   * detail zoom level.
   */
  readonly detail: number
}

/**
 * The size of a worker card's header (name and resource bars), and the height of each extra line at
 * the detail zoom level.
 */
const HEAD = { width: 320, height: 52 }
const FACT_LINE = 16
const FACTS_MAX = 2

interface CardProps {
  readonly facts: MachineFacts
  readonly detail: number
}

function WorkerCardContent({ facts, detail }: CardProps) {
  const { machine, node, view } = facts
  const views = viewsOf(useSession())
  const xray = useXray((state) => state.on)
  const { layout } = useStageContext()
  const inLane = layout.lanes.length > 0
  const card = layout.machines.get(machine.id)
  const available = {
    width: (card?.width ?? 0) - 2 * CARD_PADDING,
    height: WORKER_HEAD - CARD_PADDING,
  }
  const spare = Math.floor((available.height * detail - HEAD.height) / FACT_LINE)
  const lines = detail > 1 ? Math.max(0, Math.min(FACTS_MAX, spare)) : 0
  const needed = { ...HEAD, height: HEAD.height + lines * FACT_LINE }
  const shrinkFactor = detail > 1 ? detailScale(detail, available, needed) : 1
  const source = useMemo(
    () =>
      derive([views.podsByNode], () =>
        capacityOf(node, views.podsByNode.get().get(machine.id) ?? []),
      ),
    [views, node, machine.id],
  )
  const capacity = useValue(source)
  const isOn = view.physical === 'on' && !view.disagreement
  return (
    <StageItem
      subject={{ kind: 'machine', key: machine.id }}
      aria-label={`Machine ${machine.id}, worker, ${view.sentence}`}
      data-testid="machine"
      data-name={machine.id}
      data-role="worker"
      data-power={machine.power}
      data-physical={view.physical}
      data-ready={view.ready}
      data-room={cardWidthClass(layout, machine.id)}
      className="machine-card"
      title={view.sentence}
    >
      <div
        className="detail-head"
        style={
          shrinkFactor > 1
            ? { transform: `scale(${1 / shrinkFactor})`, width: `${shrinkFactor * 100}%` }
            : {}
        }
      >
        <div className="machine-head">
          <b className="machine-name" title={machine.id}>
            <bdi>{withoutDomain(machine.id)}</bdi>
          </b>
          {xray ? <XrayBadge view={view} /> : <ReadyBadge view={view} />}
          {!xray && isOn && <PowerBadge view={view} />}
          <span className="grow" />
          {machine.zone && !inLane && (
            <span className="wide-only zone text-xs text-muted">zone {machine.zone}</span>
          )}
        </div>
        {isOn ? (
          <Bars capacity={capacity} />
        ) : (
          <div className="mt-1 flex min-w-0 gap-2">
            {xray ? (
              <ApiBadge view={view} />
            ) : view.disagreement ? (
              <DisagreementBadge view={view} />
            ) : (
              <PowerBadge view={view} />
            )}
            <MachineTimer id={machine.id} view={view} />
          </div>
        )}
        {lines > 0 && <Facts machine={machine} capacity={capacity} lines={lines} />}
      </div>
    </StageItem>
  )
}

/**
 * Strips the domain from a machine name. A provider's machines may all share a long one, as in
 * `ip-10-0-0-11.eu-central-1.compute.internal`.
 */
const withoutDomain = (name: string) => name.replace(/\..*/, '')

interface FactsProps {
  readonly machine: MachineState
  readonly capacity: Capacity
  /** The number of lines that fit in the card's header. */
  readonly lines: number
}

/**
 * The extra lines of a worker card at the detail zoom level: unrequested resources first, then IP
 * address, zone and process count.
 */
function Facts({ machine, capacity, lines }: FactsProps) {
  const { cpuMilli, cpuMilliTotal, memoryBytes, memoryBytesTotal } = capacity
  const free = {
    cpu: cpuText(Math.max(0, cpuMilliTotal - cpuMilli)),
    memory: memoryText(Math.max(0, memoryBytesTotal - memoryBytes)),
  }
  const running = machine.processes.filter(({ state }) => state === 'running').length
  return (
    <div className="mt-1 text-xs leading-4 text-muted">
      <div className="truncate">
        Free: {free.cpu} of {cpuText(cpuMilliTotal)} cpu, {free.memory} of{' '}
        {memoryText(memoryBytesTotal)} memory
      </div>
      {lines > 1 && (
        <div className="truncate">
          {machine.ip}
          {machine.zone ? ` · zone ${machine.zone}` : ''} · {running} processes
        </div>
      )}
    </div>
  )
}

function Bars({ capacity }: { readonly capacity: Capacity }) {
  const { cpuMilli, cpuMilliTotal, memoryBytes, memoryBytesTotal } = capacity
  return (
    <div className="capacity mt-1.5 flex gap-3">
      <Bar
        label="cpu"
        fraction={cpuMilliTotal > 0 ? cpuMilli / cpuMilliTotal : 0}
        title={`${cpuText(cpuMilli)} of ${cpuText(cpuMilliTotal)} cpu requested`}
      />
      <Bar
        label="mem"
        fraction={memoryBytesTotal > 0 ? memoryBytes / memoryBytesTotal : 0}
        title={`${memoryText(memoryBytes)} of ${memoryText(memoryBytesTotal)} memory requested`}
      />
    </div>
  )
}

function Bar({ label, fraction, title }: { label: string; fraction: number; title: string }) {
  const percent = Math.round(fraction * 100)
  return (
    <div
      className="flex min-w-0 flex-1 items-center gap-1.5 text-xs whitespace-nowrap text-muted"
      title={title}
    >
      <span>{label}</span>
      <span className="h-1.5 min-w-3 flex-1 rounded-full bg-grey-soft">
        <span
          className={`block h-full rounded-full ${percent > 90 ? 'bg-amber' : 'bg-accent'}`}
          style={{ width: `${Math.min(100, percent)}%` }}
        />
      </span>
      <span className="tabular-nums">{percent}%</span>
    </div>
  )
}
