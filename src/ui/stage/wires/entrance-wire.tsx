import { Fragment, memo, type SVGProps } from 'react'
import type { LinkState, MachineState } from '#engine/lab/state'
import type { Point } from '../../base/rect'
import { centre } from '../../base/rect'
import { isAcross } from '../../kinds/machine/split'
import { latencyText } from '../../marks/latency-text'
import { useApiTargets, useMachine } from '../../marks/machine-hooks'
import { sameSubject } from '../../session/subject'
import { uiStore } from '../../session/view/ui-state'
import { roundedPath } from '../layout/polyline'
import { entranceWire, etcdWire } from '../layout/wires'
import { useSplit } from '../split/use-split'
import { entranceRect, useStageContext } from '../stage-context'
import { WireHit } from '../surface/wire'

interface WireProps {
  readonly source: string
  readonly target: string
}

/**
 * Draws the wires of the API request path: from the client to any load balancer, on to each master,
 * and on to any dedicated etcd machines.
 */
export function EntranceWires() {
  const { model, layout } = useStageContext()
  const { balancers, clients, workerMasters: masters = model.masters } = model
  const [client, balancer] = [clients[0], balancers[0]]
  const entrances = balancer ? balancers : model.components ? [] : clients
  return (
    <svg className="placed wires" width={layout.width} height={layout.height} aria-hidden>
      {client && balancer ? (
        <EntranceWire source={client} target={balancer} />
      ) : (
        <path d={roundedPath(layout.clientWire)} className="wire" />
      )}
      {entrances.map((entrance) => (
        <Fragment key={entrance}>
          <CurtainWire source={entrance} />
          {masters.map((master) => (
            <EntranceWire key={master} source={entrance} target={master} />
          ))}
        </Fragment>
      ))}
      {model.masters.flatMap((master) =>
        model.etcd.map((member) => (
          <EtcdWire key={`${master}>${member}`} source={master} target={member} />
        )),
      )}
    </svg>
  )
}

/** The wire from a load balancer to the card that represents hosted or folded masters. */
function CurtainWire({ source }: { readonly source: string }) {
  const stage = useStageContext()
  const { tiers, curtain = tiers?.[0]?.line } = stage.layout
  const from = entranceRect(stage, source)
  if (!from || !curtain) return null
  return <path d={`M${centre(from).x},${from.y + from.height}V${curtain.y}`} className="wire" />
}

const EntranceWire = memo(function EntranceWire({ source, target }: WireProps) {
  const stage = useStageContext()
  const { layout } = stage
  const to = useMachine(target)
  const isHealthy = useApiTargets()?.find(({ machine }) => machine === target)?.isHealthy
  const from = entranceRect(stage, source)
  const end = layout.machines.get(target)
  if (!from || !end) return null
  const across = end.y < layout.entranceBottom
  const points = across ? layout.clientWire : entranceWire(layout, from, end)
  const mark = points[points.length - 2] ?? points[0]!
  const label = across
    ? { x: (points[0]!.x + points[1]!.x) / 2, y: mark.y - 6, textAnchor: 'middle' as const }
    : { x: mark.x + 6, y: end.y - 2 * layout.magnification }
  return (
    <MachineWire
      source={source}
      target={target}
      points={points}
      label={label}
      kind="entrance"
      link={to?.machine.links.find((link) => link.to === source)}
      isServing={to?.view.physical === 'on' && acceptsRequests(to.machine) && isHealthy !== false}
      isLatencyOnCard={to?.view.slowMicros !== undefined}
    />
  )
})

/** The wire from a master's API server to a dedicated etcd machine. */
const EtcdWire = memo(function EtcdWire({ source, target }: WireProps) {
  const { layout } = useStageContext()
  const [from, to] = [useMachine(source), useMachine(target)]
  const [start, end] = [layout.machines.get(source), layout.machines.get(target)]
  const split = useSplit()
  if (!from || !to || !start || !end || isAcross(split, source, target)) return null
  const isRunning = acceptsRequests(from.machine) && runs(to.machine, 'etcd')
  const slow = from.view.slowMicros ?? to.view.slowMicros
  return (
    <MachineWire
      source={source}
      target={target}
      points={etcdWire(layout, start, end)}
      label={{ x: end.x + end.width / 2 + 6, y: end.y - 2 * layout.magnification }}
      kind="link"
      link={
        to.machine.links.find((link) => link.to === source) ??
        from.machine.links.find((link) => link.to === target)
      }
      isServing={isRunning && from.view.physical === 'on' && to.view.physical === 'on'}
      isLatencyOnCard={slow !== undefined}
    />
  )
})

interface MachineWireProps extends WireProps {
  /** The type of wire, which prefixes its selection key: `kind:source>target`. */
  readonly kind: 'entrance' | 'link'
  readonly points: readonly Point[]
  readonly link: LinkState | undefined
  /** True if both ends of the wire are able to handle requests. */
  readonly isServing: boolean
  /** True if a machine's card already shows the added latency, so that the wire omits its label. */
  readonly isLatencyOnCard: boolean
  /** The position of the wire's latency label. */
  readonly label: SVGProps<SVGTextElement>
}

function MachineWire(props: MachineWireProps) {
  const { source, target, kind, points, link, isServing, isLatencyOnCard, label } = props
  const subject = { kind: 'wire', key: `${kind}:${source}>${target}` } as const
  const isSelected = uiStore.use((state) => sameSubject(state.selection, subject))
  const path = roundedPath(points)
  const mark = points[points.length - 2] ?? points[0]!
  const isCut = link?.state === 'cut'
  const isSlow = link?.state === 'slow'
  const serves = isServing && !isCut
  return (
    <g>
      <path
        d={path}
        className={`wire ${serves ? '' : 'wire-dead'} ${isSlow ? 'wire-slow' : ''} ${isSelected ? 'wire-lit' : ''}`}
        data-testid="wire"
        data-kind={kind}
        data-ready={serves}
        data-fault={link?.state}
      />
      {isCut && <CutMark x={mark.x} y={mark.y} />}
      {isSlow && !isLatencyOnCard && (
        <text {...label} className="wire-label wire-text">
          {latencyText(link.extraLatencyMicros ?? 0)}
        </text>
      )}
      <WireHit path={path} subject={subject} title={`${source} → ${target}. Click for details.`} />
    </g>
  )
}

function runs({ processes }: MachineState, name: string): boolean {
  return processes.some((p) => p.name.endsWith(name) && p.state === 'running')
}

function acceptsRequests(machine: MachineState): boolean {
  return machine.role !== 'master' || runs(machine, 'kube-apiserver')
}

/** The cross that marks a cut network link. */
export function CutMark({ x, y }: { readonly x: number; readonly y: number }) {
  return (
    <g className="wire-torn" transform={`translate(${x} ${y})`}>
      <circle r="9" />
      <path d="M-4,-4L4,4M4,-4L-4,4" />
    </g>
  )
}
