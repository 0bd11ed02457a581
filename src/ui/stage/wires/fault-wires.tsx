import type { LabState, LinkState, MachineRole } from '#engine/lab/state'
import { machinesByName } from '../../kinds/machine/lookup'
import { reachOf, slowLinkOf } from '../../kinds/machine/reach'
import { isAcross } from '../../kinds/machine/split'
import { latencyText } from '../../marks/latency-text'
import { useLab } from '../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../session/teaching/spoilers'
import { gapPath } from '../layout/gap-path'
import { pointAt, roundedPath } from '../layout/polyline'
import { useStageContext } from '../stage-context'
import { WireHit } from '../surface/wire'
import { CutMark } from './entrance-wire'

interface LinkFault {
  readonly from: string
  readonly to: string
  readonly state: LinkState['state']
  /** True if the fault affects only traffic from `from` to `to`. */
  readonly oneWay: boolean
  readonly extraLatencyMicros: number
  readonly lossPermille: number
}

/**
 * The maximum number of link faults drawn, since more would obscure the stage. The inspector lists
 * all of them.
 */
const FAULTS_MAX = 40

/**
 * Draws cut or slow network links between machines that have no permanent wire, such as two masters
 * or a master and a worker.
 */
export function FaultWires() {
  const { layout } = useStageContext()
  const faults = useLab(faultsOf, [])
  const isHidden = spoilersStore.use(hidesMachineFaults)
  if (faults.length === 0 || isHidden) return null
  return (
    <svg
      className="placed wires fault-wires"
      width={layout.width}
      height={layout.height}
      aria-hidden
    >
      {faults.map((fault, index) => {
        const { from, to, state } = fault
        const points = gapPath(layout, [from, to], index)
        if (!points) return null
        const at = pointAt(points, 0.5)
        const d = roundedPath(points)
        return (
          <g
            key={`${from}>${to}`}
            data-testid="fault-wire"
            data-fault={state}
            data-from={from}
            data-to={to}
          >
            <path
              d={d}
              className={`wire ${state === 'cut' ? 'wire-dead wire-cut' : 'wire-slow'}`}
            />
            {state === 'cut' ? (
              <CutMark x={at.x} y={at.y} />
            ) : (
              <text x={at.x} y={at.y - 6} className="wire-label wire-text" textAnchor="middle">
                {latencyText(fault.extraLatencyMicros)}
              </text>
            )}
            <WireHit
              path={d}
              subject={{ kind: 'wire', key: `link:${from}>${to}` }}
              title={describeFault(fault)}
            />
          </g>
        )
      })}
    </svg>
  )
}

function describeFault({ from, to, state, oneWay, lossPermille }: LinkFault): string {
  const between = oneWay ? `from ${from} to ${to}` : `between ${from} and ${to}`
  if (state === 'cut') return `The connection ${between} is cut.`
  const loss = lossPermille > 0 ? ` and loses ${lossPermille / 10}% of messages` : ''
  return `The connection ${between} is slow${loss}.`
}

/** Returns whether machines with these roles have a permanent wire, which shows its own faults. */
function hasPermanentWire(role: MachineRole, other: MachineRole): boolean {
  return role === 'load-balancer' || (role === 'master' && other === 'etcd')
}

/**
 * Returns the link faults to draw, one per pair of machines. Skips a machine that is cut off or
 * slow on all links, because its card shows that, and the links across a split's dividing line.
 */
function faultsOf(lab: LabState | undefined): readonly LinkFault[] {
  const { machines = [], split } = lab ?? {}
  const faulty = machines.filter(({ role, links }) => role !== 'client' && links.length > 0)
  const shownOnCard = new Set(
    machines
      .filter((m) => reachOf(m, machines).kind === 'nobody' || slowLinkOf(m, machines))
      .map(({ id }) => id),
  )
  const byName = machinesByName(machines)
  const faults = new Map<string, LinkFault>()
  for (const { id, role, links } of faulty) {
    for (const { to, state, extraLatencyMicros = 0, lossPermille = 0 } of links) {
      const other = byName.get(to)
      if (!other || other.role === 'client' || shownOnCard.has(id) || shownOnCard.has(to)) continue
      if (hasPermanentWire(role, other.role) || hasPermanentWire(other.role, role)) continue
      if (isAcross(split, id, to)) continue
      const back = faults.get(`${to}>${id}`)
      if (back) faults.set(`${to}>${id}`, { ...back, oneWay: back.state !== state })
      else {
        const fault = { from: id, to, state, oneWay: true, extraLatencyMicros, lossPermille }
        faults.set(`${id}>${to}`, fault)
      }
    }
  }
  return [...faults.values()].slice(0, FAULTS_MAX)
}
