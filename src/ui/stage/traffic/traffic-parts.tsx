import '../ownership/owner-card.css'
import '../surface/cell-button.css'
import './traffic.css'
import {
  CircleCheck,
  CircleDashed,
  CircleMinus,
  CircleX,
  type LucideIcon,
  Network,
  Send,
  Split,
  Unplug,
} from 'lucide-react'
import { memo } from 'react'
import { splitKey } from '../../../api/object'
import type { Rect } from '../../base/rect'
import { showRequestTrace } from '../../commands/connection-test'
import { sendServiceRequest } from '../../commands/service-request'
import { useServiceResponse } from '../../commands/service-responses'
import { healthText } from '../../kinds/machine/api-targets'
import { shortMachineName } from '../../kinds/machine/names'
import { UNKNOWN_ENDPOINTS } from '../../kinds/service/endpoints'
import type {
  EndpointState,
  TrafficEndpoint,
  TrafficService,
} from '../../kinds/service/traffic-model'
import { PowerBadge } from '../../marks/machine-badges'
import { useApiTargets, useMachine } from '../../marks/machine-hooks'
import { Needs, useCapability } from '../../session/capabilities'
import { useSession } from '../../session/session'
import { PodChip } from '../ownership/pod-chip'
import { StageButton, StageItem } from '../stage-item'
import { sameRect } from '../surface/culling'

export function rectStyle({ x, y, width, height }: Rect) {
  return { left: x, top: y, width, height }
}

/** The card of the clients outside the cluster. The user's computer may not reach a real one's Services. */
export function TrafficClientCard({ rect }: { readonly rect: Rect }) {
  const isUser = useCapability('traffic')
  return (
    <div
      className="flow-card justify-center !px-0"
      style={rectStyle(rect)}
      title={
        isUser
          ? 'Outside the cluster. It reaches the API, and only the Services that are exposed.'
          : 'Clients outside the cluster can reach only the Services that are exposed.'
      }
    >
      <span className="font-medium">{isUser ? 'Your computer' : 'Outside'}</span>
    </div>
  )
}

/** The card that represents the clients inside the cluster, which reach every Service. */
export function EntryCard({ rect }: { readonly rect: Rect }) {
  return (
    <div
      className="flow-entry"
      style={{ ...rectStyle(rect), height: 'auto', minHeight: rect.height }}
    >
      <p className="font-semibold">Pods and nodes</p>
      <p className="text-muted">Only they reach a ClusterIP.</p>
    </div>
  )
}

interface MachineProps {
  readonly id: string
  readonly rect: Rect
}

/**
 * A load balancer or master in the traffic arrangement. Shows whether it can serve API requests.
 */
export function TrafficMachineCard({ id, rect }: MachineProps) {
  const facts = useMachine(id)
  const targets = useApiTargets()
  if (!facts) return null
  const { machine, view } = facts
  const isMaster = machine.role === 'master'
  const isHealthy = targets?.find((target) => target.machine === id)?.isHealthy
  const problem = machine.power === 'on' && isHealthy === false ? 'unhealthy' : ''
  const hasRoom = rect.width >= PURPOSE_MIN_WIDTH
  const purpose = !isMaster && hasRoom && targets ? healthText(targets) : ''
  const Icon = isMaster ? CircleCheck : Split
  return (
    <StageItem
      subject={{ kind: 'machine', key: id }}
      className="flow-card"
      style={rectStyle(rect)}
      aria-description={`Machine ${id}, ${view.physical}. ${problem}`}
      title={view.sentence}
      data-testid="flow-machine"
      data-name={id}
      data-power={machine.power}
      data-physical={view.physical}
    >
      {isMaster && (isHealthy === false || machine.power !== 'on') ? (
        <CircleX size={14} aria-hidden className="shrink-0 text-red" />
      ) : (
        <Icon
          size={14}
          aria-hidden
          className={isMaster ? 'text-green' : 'rotate-180 text-accent'}
        />
      )}
      <span className={`font-medium ${isMaster ? 'truncate' : 'shrink-0'}`}>
        {isMaster ? view.label : 'load balancer'}
      </span>
      <span className="truncate text-xs text-muted">{problem || purpose}</span>
      <PowerBadge view={view} />
    </StageItem>
  )
}

interface ServiceProps {
  readonly service: TrafficService
  readonly rect: Rect
}

/**
 * The card of a Service in the traffic arrangement. Shows its type, addresses and ports, and a
 * button that sends a test request.
 */
export const TrafficServiceCard = memo(
  function TrafficServiceCard({ service, rect }: ServiceProps) {
    const session = useSession()
    const { key, type, clusterIp, externalIp, ports, ready, total } = service
    const { namespace, name } = splitKey(key)
    const none = service.areEndpointsHidden ? UNKNOWN_ENDPOINTS : 'no endpoints'
    const endpointsText = total === 0 ? none : `${ready} of ${total} endpoints ready`
    return (
      <>
        <StageItem
          subject={{ kind: 'service', key }}
          className="owner-card flow-service"
          style={rectStyle(rect)}
          aria-description={`Service ${name}, ${type}, ${endpointsText}`}
          title={`Service ${key}: ${endpointsText}`}
          data-testid="service"
          data-name={name}
          data-namespace={namespace}
          data-endpoints={ready}
          data-state={ready > 0 ? 'ready' : 'empty'}
        >
          <p className="owner-head">
            <Network size={15} aria-hidden className="shrink-0 text-accent" />
            <b className="truncate">{name}</b>
            <span className="owner-kind">{type}</span>
          </p>
          <p className="owner-sub font-mono">
            {clusterIp === 'None' ? 'None (headless)' : clusterIp}
            {externalIp && (
              <span
                className={externalIp === '<pending>' ? 'text-amber' : 'text-accent'}
                title={`External address: ${externalIp}`}
              >
                {' '}
                {externalIp}
              </span>
            )}
          </p>
          <p className="owner-sub font-mono" title={ports.join('\n')}>
            {ports.join(', ')}
          </p>
        </StageItem>
        <Needs capability="traffic">
          <StageButton
            className="btn flow-ask"
            style={{ left: rect.x + 9, top: rect.y + rect.height - 34 }}
            aria-label={`Send request to ${name}`}
            title="Sends one request from a shell on a worker"
            id={`ask|${key}`}
            data-testid="ask-service"
            data-name={name}
            disabled={ports.length === 0}
            onClick={() => void sendServiceRequest(session, key)}
          >
            <Send size={13} aria-hidden /> Send request
          </StageButton>
        </Needs>
        <LastResponse service={key} rect={rect} />
      </>
    )
  },
  (a, b) => a.service === b.service && sameRect(a.rect, b.rect),
)

/**
 * Shows the status code or error of the last test request to a Service. The wire to the responding
 * pod shows the latency.
 */
function LastResponse({ service, rect }: { readonly service: string; readonly rect: Rect }) {
  const result = useServiceResponse(service)
  if (!result) return null
  const { status, error, pod = '' } = result.response
  const good = status >= 200 && status < 400
  const text = status === 0 ? (error ?? 'no response') : String(status)
  const x = rect.x + 140
  return (
    <button
      type="button"
      onClick={() => showRequestTrace(result.url, result.response)}
      className={`flow-answer nopan ${good ? 'text-green' : 'text-red'}`}
      style={{ left: x, top: rect.y + rect.height - 34, width: rect.x + rect.width - x - 8 }}
      title={`${text}${pod ? ` from ${pod}` : ''}. Show steps`}
      data-testid="flow-answer"
      data-status={status}
      data-pod={pod}
      data-count={result.count}
    >
      {good ? <CircleCheck size={13} aria-hidden /> : <CircleX size={13} aria-hidden />}
      <span className="truncate">{text}</span>
    </button>
  )
}

const STATE_ICONS: { readonly [state in EndpointState]: readonly [LucideIcon, string] } = {
  ready: [CircleCheck, 'text-green'],
  'not ready': [CircleDashed, 'text-amber'],
  terminating: [CircleMinus, 'text-muted'],
  unreachable: [Unplug, 'text-red'],
}

interface RowProps {
  readonly endpoint: TrafficEndpoint
  readonly service: string
  readonly rect: Rect
  readonly chipWidth: number
}

/** The minimum width next to the pod chip for showing state, node and address untruncated. */
const ADDRESS_MIN_WIDTH = 230
/** The minimum width next to the pod chip for showing the node as well as the state. */
const NODE_MIN_WIDTH = 122
/** The minimum width of a load balancer's card for showing its health checks. */
const PURPOSE_MIN_WIDTH = 230

/**
 * The row of one endpoint: its pod, state, node and address. If the endpoint is actually
 * unreachable, the row shows the reason instead.
 */
export const EndpointRow = memo(
  function EndpointRow({ endpoint, service, rect, chipWidth }: RowProps) {
    const { pod, address, node, state, faultText } = endpoint
    const [Icon, tone] = STATE_ICONS[state]
    const x = rect.x + (pod ? chipWidth + 10 : 0)
    const availableWidth = rect.x + rect.width - x
    return (
      <>
        {pod && <PodChip podKey={pod} rect={{ ...rect, width: chipWidth }} />}
        <p
          className="flow-endpoint"
          style={{ left: x, top: rect.y, width: availableWidth, height: rect.height }}
          title={[state, address, node, faultText].filter((part) => part).join('\n')}
          data-testid="endpoint-row"
          data-service={service}
          data-pod={pod}
          data-state={state}
        >
          <Icon size={14} aria-hidden className={`shrink-0 ${tone}`} />
          {faultText && (
            <span className="flow-truth">
              <b className={`font-medium ${tone}`}>{state}</b>: {faultText}
            </span>
          )}
          {!faultText && (
            <>
              <span className={`shrink-0 font-medium ${tone}`}>{state}</span>
              {availableWidth >= NODE_MIN_WIDTH && (
                <span className="min-w-0 shrink truncate text-muted">{shortMachineName(node)}</span>
              )}
              {availableWidth >= ADDRESS_MIN_WIDTH && (
                <span className="shrink-0 font-mono text-muted">{address}</span>
              )}
            </>
          )}
        </p>
      </>
    )
  },
  (a, b) => a.endpoint === b.endpoint && a.chipWidth === b.chipWidth && sameRect(a.rect, b.rect),
)

interface StackProps {
  readonly state: EndpointState
  readonly count: number
  readonly service: string
  readonly rect: Rect
  onOpen(): void
}

const STACK_TONES: { readonly [state in EndpointState]: string } = {
  ready: 'tone-green',
  'not ready': 'tone-amber',
  terminating: 'tone-grey',
  unreachable: 'tone-red',
}

/**
 * A button that shows the number of a Service's endpoints in one state, and expands them on click.
 */
export function EndpointStack({ state, count, service, rect, onOpen }: StackProps) {
  const [Icon] = STATE_ICONS[state]
  return (
    <StageButton
      className={`cell-button ${STACK_TONES[state]}`}
      style={{ ...rectStyle(rect), width: Math.min(rect.width, 180) }}
      id={`${service}|*${state}`}
      data-testid="endpoint-stack"
      data-state={state}
      data-count={count}
      aria-description={`${count} endpoints ${state}. Show all`}
      onClick={onOpen}
    >
      <Icon size={14} aria-hidden />
      {state}
      <span className="count">{count}</span>
    </StageButton>
  )
}
