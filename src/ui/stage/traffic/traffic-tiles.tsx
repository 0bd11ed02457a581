import { DoorOpen, Network, Waypoints } from 'lucide-react'
import { splitKey } from '../../../api/object'
import { formatCount } from '../../base/words'
import type { Gate } from '../../kinds/gates'
import type { Tone } from '../../kinds/kind'
import { UNKNOWN_ENDPOINTS } from '../../kinds/service/endpoints'
import type { EndpointState, TrafficService } from '../../kinds/service/traffic-model'
import { ToneIcon } from '../../marks/tone-icon'
import type { Tile, TilePart } from '../tiles/tile'

const ICON = 'shrink-0 text-accent'
const icons = {
  Service: <Network size={14} aria-hidden className={ICON} />,
  Ingress: <DoorOpen size={14} aria-hidden className={ICON} />,
  Gateway: <Waypoints size={14} aria-hidden className={ICON} />,
}

const TONES: { readonly [state in EndpointState]: Tone } = {
  unreachable: 'red',
  'not ready': 'amber',
  terminating: 'grey',
  ready: 'green',
}

/**
 * Builds the tiles of the traffic overview: Ingresses and Gateways first, then Services with their
 * endpoints counted by state.
 */
export function trafficTiles(
  gates: readonly Gate[],
  services: readonly TrafficService[],
): readonly Tile[] {
  return [...gates.map(gateTile), ...services.map(serviceTile)]
}

function gateTile({ path, kind, namespace, name, address, backends }: Gate): Tile {
  return {
    id: path,
    kind,
    namespace,
    name,
    icon: icons[kind],
    parts: [],
    subject: { kind: 'object', key: path },
    count: formatCount(backends.length, 'Service'),
    tone: address ? 'green' : 'amber',
    word: address || 'no address',
  }
}

/** An ExternalName Service is only a DNS alias, so it has no endpoints that could be ready. */
const isExternalName = ({ type }: TrafficService) => type === 'ExternalName'

function serviceTile(service: TrafficService): Tile {
  const { key, ready, total, clusterIp } = service
  const parts = partsOf(service)
  const hasUnreachable = parts.some(({ state }) => state === 'unreachable')
  const base = {
    id: key,
    kind: 'Service',
    ...splitKey(key),
    icon: icons.Service,
    parts,
    subject: { kind: 'service', key } as const,
  }
  if (isExternalName(service)) return { ...base, count: '', tone: 'grey', word: clusterIp }
  if (service.areEndpointsHidden)
    return { ...base, count: '', tone: 'grey', word: UNKNOWN_ENDPOINTS }
  const tone = hasUnreachable ? 'red' : ready === 0 ? 'amber' : ready < total ? 'blue' : 'green'
  const word = total === 0 ? 'no endpoints' : `${ready} of ${formatCount(total, 'endpoint')} ready`
  return { ...base, count: `${ready}/${total}`, tone, word }
}

function partsOf({ endpoints, stacks }: TrafficService): readonly TilePart[] {
  const counts = new Map<EndpointState, number>()
  for (const { state, count } of [...stacks, ...endpoints.map((e) => ({ ...e, count: 1 }))]) {
    counts.set(state, (counts.get(state) ?? 0) + count)
  }
  const order = Object.keys(TONES) as EndpointState[]
  return order.flatMap((state) => {
    const count = counts.get(state)
    return count ? [{ state, tone: TONES[state], count }] : []
  })
}

interface SummaryProps {
  readonly gates: readonly Gate[]
  readonly services: readonly TrafficService[]
}

/**
 * The summary line above the traffic tiles: how many Services have ready endpoints, and how many
 * Ingresses and Gateways lack an address.
 */
export function TrafficSummary({ gates, services }: SummaryProps) {
  const routable = services.filter((service) => !isExternalName(service))
  const unready = routable.filter(({ ready }) => ready === 0).length
  const withoutAddress = gates.filter(({ address }) => !address).length
  return (
    <>
      <b>{formatCount(services.length, 'Service')}</b>
      {unready < routable.length && (
        <span>
          <ToneIcon tone="green" size={13} /> {routable.length - unready} with ready endpoints
        </span>
      )}
      {unready > 0 && (
        <span>
          <ToneIcon tone="amber" size={13} /> {unready} without ready endpoints
        </span>
      )}
      {withoutAddress > 0 && (
        <span>
          <ToneIcon tone="amber" size={13} /> Ingresses and Gateways without an address:{' '}
          {withoutAddress}
        </span>
      )}
    </>
  )
}
