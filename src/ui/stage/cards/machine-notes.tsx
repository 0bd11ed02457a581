// The minor details on a machine's card, such as etcd's term. Each appears only while it is relevant.

import { PODS } from '#engine/api/resources'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { cpuText, memoryText } from '../../kinds/machine/capacity'
import { isEtcdSteady } from '../../kinds/machine/etcd'
import { nodeMarks } from '../../kinds/machine/node-marks'
import { isFaultless } from '../../kinds/machine/state'
import type { MachineFacts } from '../../marks/machine-hooks'
import { useEtcd } from '../../marks/machine-hooks'
import { useSession } from '../../session/owners/contexts'
import { useLab, useValue } from '../../session/sources/hooks'
import { xrayStore } from '../../session/view/xray-state'
import { OtherPods } from '../focus/machine-traits'
import { tierOf } from '../layout/component-slots'
import { DEFAULT_TEXT_SIZE } from '../layout/sizes'
import { useCapacity, WorkerMeters } from '../load/worker-meters'
import { planeLabelsOf } from '../planes/plane-labels'
import { useStageContext } from '../stage-context'

interface Props {
  readonly facts: MachineFacts
}

/** The notes after a machine's state. The card leaves out those that don't fit. */
export function MachineNotes({ facts, detail }: Props & { readonly detail: number }) {
  const { id, role, runsWorkloads } = facts.machine
  const tier = tierOf(useStageContext().layout, id)

  const isAmongWorkers = role === 'worker' || runsWorkloads
  return (
    <>
      {role !== 'worker' && <EtcdTerm id={id} />}
      {role === 'master' && runsWorkloads && <span className="state-words">master and worker</span>}
      {isAmongWorkers && tier?.hasPods && <OtherPods id={id} />}
      {isAmongWorkers && detail > 1 && <Resources facts={facts} detail={detail} />}
    </>
  )
}

/** An etcd member's term, shown while etcd is disturbed but has a quorum. X-ray always shows term and revision. */
function EtcdTerm({ id }: { readonly id: string }) {
  const isXrayOn = xrayStore.use((state) => state.on)
  const isSteady = useLab((state) => isEtcdSteady(state), [])
  const isElecting = !useValue(planeLabelsOf(useSession())).control.isDown && !isSteady
  const etcd = useEtcd(id)
  if (!etcd || etcd.role === 'down' || !(isElecting || isXrayOn)) return null
  return (
    <>
      <span className="state-words" title="Each election of an etcd leader starts a new term">
        term {etcd.term}
      </span>
      {isXrayOn && (
        <span
          className="state-words tabular-nums"
          title="etcd's revision increases with every write"
        >
          rev {etcd.revision}
        </span>
      )}
    </>
  )
}

/** A worker's zone, its labels and the bar of its requests. */
export function WorkerFoot({ facts }: Props) {
  const { layout, views } = useStageContext()
  const { machine, node, view } = facts
  const hasMeters = useValue(views.hasMeters)
  const showsZone =
    useValue(views.showsZones) && !layout.lanes[0] && !tierOf(layout, machine.id)?.traitLines
  const isOn = isFaultless(view) && (view.physical === 'on' || view.ready === 'True')
  const labels = tierOf(layout, machine.id)?.traitLines ? [] : nodeMarks(node)
  return (
    <div className="fitting">
      {showsZone && machine.zone && <span>zone {machine.zone} </span>}
      {labels.map(({ text, title }) => (
        <b key={title} className="node-mark" title={title} data-testid="node-mark">
          {text}
        </b>
      ))}
      {hasMeters && isOn && <WorkerMeters facts={facts} />}
    </div>
  )
}

/** What a worker adds at the detail zoom level: its unrequested resources, address and processes. */
function Resources({ facts, detail }: Props & { readonly detail: number }) {
  const { machine, node } = facts
  const hasAllPods = useBlindSpot(PODS) === undefined
  const { cpuMilli, cpuMilliTotal, memoryBytes, memoryBytesTotal } = useCapacity(facts)
  const cpu = cpuText(Math.max(0, cpuMilliTotal - cpuMilli))
  const memory = memoryText(Math.max(0, memoryBytesTotal - memoryBytes))
  const running = machine.processes.filter(({ state }) => state === 'running').length
  const [cpuTotal, memoryTotal] = [cpuText(cpuMilliTotal), memoryText(memoryBytesTotal)]
  const details = [
    machine.ip,
    machine.zone && `zone ${machine.zone}`,
    machine.power !== 'unknown' && `${running} processes`,
  ]
  return (
    <div className="machine-facts" style={{ fontSize: DEFAULT_TEXT_SIZE / detail }}>
      {node && (
        <div className="truncate">
          {hasAllPods
            ? `Free: ${cpu} of ${cpuTotal} cpu, ${memory} of ${memoryTotal} memory`
            : `Allocatable: ${cpuTotal} cpu, ${memoryTotal} memory`}
        </div>
      )}
      <div className="truncate">{details.filter(Boolean).join(' · ')}</div>
    </div>
  )
}
