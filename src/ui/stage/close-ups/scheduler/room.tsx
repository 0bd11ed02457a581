import './room.css'
import { useMemo } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { NODES, PODS } from '#engine/api/resources'
import { requestsOf, totalRequests } from '#engine/api/workloads/node-room'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import type { PicturePart, SchedulerPart } from '#engine/lab/lessons/mark'
import { viewsOf } from '../../../kinds/cluster/views'
import { useBlindSpot } from '../../../kinds/cluster/visibility'
import { shortMachineName } from '../../../kinds/machine/names'
import { isSystemNamespace } from '../../../kinds/objects/system-namespaces'
import { workloadNameOf } from '../../../kinds/pod/names'
import { requestText } from '../../../kinds/pod/scheduling'
import { usePodHue } from '../../../kinds/workloads/hues'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useValue } from '../../../session/sources/hooks'
import { Box, litBy, Status } from '../parts'
import { outcomeOf, undecidedText } from './node-rows'
import { PLACEMENTS } from './placement-rules'
import { type RoomRow, roomRowsOf } from './room-model'

interface Props {
  /** The pod to place, or a workload's template if the workload has no pod. */
  readonly pod: Pod
  /** With `pods`, the rows list the pods instead of drawing their requests. */
  readonly resource: string
  readonly mark: PicturePart<SchedulerPart> | undefined
  /** Undefined if the scheduler's decision is unknown or hidden. */
  readonly inspection: PodInspection | undefined
  readonly isActive: boolean
  readonly explains: boolean
}

/** How all bars of a picture draw their blocks. */
interface Scale {
  readonly resource: string
  /** The amount that fills a bar's column, in thousandths. */
  readonly amountMax: number
  readonly showsPriority: boolean
}

const percent = (part: number, whole: number) => `${Math.min(100, (100 * part) / (whole || 1))}%`

/** A bar of requests for each worker, with the rule that decided, and one pod at the same scale. */
export function Room(props: Props) {
  const { pod, resource, mark, inspection, explains } = props
  const session = useSession()
  const nodes = useAll(session.cluster.nodes)
  const podsByNode = useValue(viewsOf(session).podsByNode)
  const blindSpot = [useBlindSpot(NODES), useBlindSpot(PODS)].find(Boolean)
  const decision = inspection?.decision
  const { rows, omitted } = useMemo(
    () => roomRowsOf({ pod, resource, nodes, podsByNode, decision }),
    [pod, resource, nodes, podsByNode, decision],
  )
  const requested = requestsOf(pod).get(resource) ?? 0
  const largest = Math.max(0, ...rows.map(({ total }) => total)) || requested
  // A huge request is cut off, so that the workers' bars stay readable.
  const amountMax = Math.min(Math.max(largest, requested), 3 * largest)
  const scale = { resource, amountMax, showsPriority: mark?.part === 'priorityClassName' }
  const factsOf = ({ node }: RoomRow) =>
    mark && explains ? PLACEMENTS[mark.part].factsOn(node, { pod, nodes, podsByNode }) : []
  const rule = mark && PLACEMENTS[mark.part].ruleOf(pod.spec, mark)
  return (
    <div className="room cu-table" data-resource={resource}>
      {rule && (
        <Box className="cu-flow" {...litBy(mark, mark.part)}>
          <b>{mark.part}</b> <code>{rule.values.join('; ') || 'not set in this pod'}</code>{' '}
          {explains && rule.values.length > 0 && <small>{rule.sentence}</small>}
        </Box>
      )}
      {rows.map((row) => (
        <div
          key={row.node.metadata.name}
          className="cu-row"
          data-testid="room-row"
          data-node={row.node.metadata.name}
        >
          <b title={row.node.metadata.name}>{shortMachineName(row.node.metadata.name)}</b>
          <Bar row={row} scale={scale} shown={pod} />
          <span className="room-notes cu-flow">
            {factsOf(row).map((fact) => (
              <span key={fact} className="cu-tag" data-tone="accent">
                {fact}
              </span>
            ))}
            <Verdict row={row} showsFree={!blindSpot} />
          </span>
        </div>
      ))}
      <div className="cu-row" data-testid="room-pod">
        <b className={pod.metadata.uid && !pod.spec.nodeName ? 'text-amber' : ''}>
          {pod.metadata.uid ? (pod.spec.nodeName ? 'This pod' : 'Pending') : 'No pod'}
        </b>
        <span className="room-request" data-cut={requested > amountMax || undefined}>
          {requested > 0 ? (
            <Block pod={pod} scale={scale} whole={amountMax} isShown />
          ) : (
            <small>requests no {resource}</small>
          )}
        </span>
        <span className="room-notes cu-flow">{outcomeText(props)}</span>
      </div>
      {(blindSpot || omitted) && <small>{blindSpot ?? `No row for ${omitted}`}</small>}
    </div>
  )
}

function outcomeText({ pod, inspection, isActive }: Props): string {
  const { decision, isPreassigned } = inspection ?? {}
  const node = pod.spec.nodeName && shortMachineName(pod.spec.nodeName)
  if (!pod.metadata.uid) return 'This is its template.'
  if (isPodTerminal(pod)) return 'It has ended, and takes no room.'
  if (inspection && !decision && (!node || isPreassigned))
    return undecidedText(pod, { isActive, isPreassigned })
  if (!decision) return node ? `on ${node}` : 'no node yet'
  if (decision.evaluated === 0 && decision.message) return decision.message
  return node && decision.node ? `on ${node}: ${outcomeOf(decision)}` : outcomeOf(decision)
}

function Verdict({ row, showsFree }: { readonly row: RoomRow; readonly showsFree: boolean }) {
  const { verdict, freeText } = row
  if (verdict?.type === 'rejected') return <Status tone="red">{verdict.text}</Status>
  return (
    <>
      {verdict?.type === 'chosen' && <Status tone="green">{verdict.text}</Status>}
      {verdict && verdict.type !== 'chosen' && <span>{verdict.text}</span>}
      {showsFree && freeText && <small>{freeText}</small>}
    </>
  )
}

interface BarProps {
  readonly row: RoomRow
  readonly scale: Scale
  readonly shown: Pod
}

function Bar({ row: { pods, total }, scale, shown }: BarProps) {
  const { resource, amountMax } = scale
  const isShown = (pod: Pod) => pod.metadata.uid === shown.metadata.uid
  const isSystem = (pod: Pod) => isSystemNamespace(pod.metadata.namespace) && !isShown(pod)
  const system = totalRequests(pods.filter(isSystem)).get(resource) ?? 0
  const isList = resource === 'pods'
  return (
    <span className="room-bar" style={isList ? {} : { width: percent(total, amountMax) }}>
      {system > 0 && !isList && (
        <span
          className="cu-segment"
          data-hue="0"
          title={`System pods: ${requestText(resource, system)}`}
          style={{ width: percent(system, total) }}
        >
          <span>system</span>
        </span>
      )}
      {pods
        .filter((pod) => !isSystem(pod) && requestsOf(pod).get(resource))
        .map((pod) => (
          <Block
            key={pod.metadata.uid}
            pod={pod}
            scale={scale}
            whole={total}
            isShown={isShown(pod)}
          />
        ))}
    </span>
  )
}

interface BlockProps {
  readonly pod: Pod
  readonly scale: Scale
  /** The amount that fills the block's parent. */
  readonly whole: number
  readonly isShown: boolean
}

function Block({ pod, scale: { resource, showsPriority }, whole, isShown }: BlockProps) {
  const amount = requestsOf(pod).get(resource) ?? 0
  const size = resource === 'pods' ? '' : requestText(resource, amount)
  const { priority } = pod.spec
  const detail = showsPriority && priority !== undefined ? `priority ${priority}` : size
  return (
    <span
      className="cu-segment"
      data-hue={usePodHue(pod)}
      data-shown={isShown || undefined}
      title={`${pod.metadata.name} ${size}`}
      style={size ? { width: percent(amount, whole) } : {}}
    >
      <span>{workloadNameOf(pod)}</span> {detail && <span>{detail}</span>}
    </span>
  )
}
