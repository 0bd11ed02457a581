import { useMemo } from 'react'
import type { LabState, MachineState } from '../../../lab/state'
import { useServiceResponse } from '../../commands/service-responses'
import type { Gate } from '../../kinds/gates'
import type { EndpointState, TrafficService } from '../../kinds/service/traffic-model'
import { sharesOf } from '../../kinds/traffic'
import { useApiTargets } from '../../marks/machine-hooks'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { kindTitle, subjectOfPath } from '../../session/object-path'
import { useSession } from '../../session/session'
import type { IsNear } from '../surface/culling'
import { Wire, WireTag, type WireTone } from '../surface/wire'
import type { TrafficLayout, TrafficWire } from './traffic-layout'

interface WiresProps {
  readonly layout: TrafficLayout
  readonly services: readonly TrafficService[]
  readonly gates: readonly Gate[]
  readonly isNear: IsNear
}

/** Draws the wires of the traffic arrangement that are near the viewport, each with its tag. */
export function Wires({ layout, services, gates, isNear }: WiresProps) {
  const tones = useTones(services, gates)
  const near = layout.wires
    .filter(({ bounds }) => isNear(bounds))
    .sort((a, b) => PAINT_ORDER.indexOf(tones(a.key)) - PAINT_ORDER.indexOf(tones(b.key)))
  return (
    <>
      <svg className="wires" width={layout.width} height={layout.height} aria-hidden>
        {near.map(({ key, path }) => (
          <Wire key={key} wireKey={key} path={path} tone={tones(key)} />
        ))}
      </svg>
      {near.map((wire) => (
        <Tag key={wire.key} wire={wire} tone={tones(wire.key)} />
      ))}
    </>
  )
}

/**
 * The paint order of wire tones, so that a working connection covers a broken one where they share
 * a line.
 */
const PAINT_ORDER: readonly WireTone[] = ['dead', 'warn', 'calm', 'good']

const TONES: { readonly [state in EndpointState]: WireTone } = {
  ready: 'good',
  'not ready': 'warn',
  terminating: 'dead',
  unreachable: 'dead',
}

function useTones(
  services: readonly TrafficService[],
  gates: readonly Gate[],
): (key: string) => WireTone {
  const { lab } = useSession()
  const machines = useValue(useMemo(() => derive([lab], () => lab.get()?.machines ?? []), [lab]))
  const targets = useApiTargets()
  return useMemo(() => {
    const tones = new Map<string, WireTone>()
    for (const { key, ready, endpoints, stacks } of services) {
      tones.set(`service:client>${key}`, ready > 0 ? 'calm' : 'warn')
      tones.set(`exposed:client>${key}`, ready > 0 ? 'calm' : 'warn')
      for (const { id, state } of endpoints) tones.set(`endpoint:${key}>${id}`, TONES[state])
      for (const { state } of stacks) tones.set(`endpoint:${key}>*${state}`, TONES[state])
    }
    for (const { path, address, backends } of gates) {
      tones.set(`gate:client>${path}`, address ? 'calm' : 'warn')
      for (const { service, open } of backends) {
        tones.set(`gate:${path}>${service}`, open ? 'calm' : 'warn')
      }
    }
    return (key) => tones.get(key) ?? entranceTone(key, machines, targets)
  }, [services, gates, machines, targets])
}

function entranceTone(
  key: string,
  machines: readonly MachineState[],
  targets: LabState['apiTargets'],
): WireTone {
  const [from = '', to = ''] = key.slice(key.indexOf(':') + 1).split('>')
  const machine = machines.find(({ id }) => id === to)
  if (!machine) return 'calm'
  const cut = machine.links.some((link) => link.to === from && link.state === 'cut')
  const serves =
    machine.role !== 'master' || targets?.some((one) => one.machine === to && one.isHealthy)
  return machine.power === 'on' && !cut && serves ? 'calm' : 'dead'
}

function Tag({ wire, tone }: { readonly wire: TrafficWire; readonly tone: WireTone }) {
  const { key, tag } = wire
  const [from = '', to = ''] = key.slice(key.indexOf(':') + 1).split('>')
  const isEndpoint = key.startsWith('endpoint:')
  const result = useServiceResponse(isEndpoint ? from : '')
  const pod = result?.response.pod
  const hasResponded =
    pod !== undefined && (pod === to || (to === '*ready' && result !== undefined))
  const share = useShare(isEndpoint ? to : '')
  const text = hasResponded
    ? responseText(result!.response.status, result!.response.latencyMicros)
    : share
  const target = to.startsWith('*') ? `${to.slice(1)} pods` : to
  const clients = key.startsWith('service:') ? 'Pods and nodes' : 'Your computer'
  const source = from === 'client' || from === 'outside' ? clients : titleOf(from)
  const label = `${source} to ${titleOf(target)}`
  return (
    <WireTag
      wireKey={key}
      x={tag.x}
      y={tag.y}
      tone={hasResponded ? 'good' : tone}
      label={
        text
          ? `${label}: answered ${text}${share && !hasResponded ? ' of the traffic' : ''}`
          : label
      }
      text={text}
    />
  )
}

/**
 * Returns the share of the continuous test traffic that a pod has served recently, such as `34%`. Undefined
 * if it has served none.
 */
function useShare(pod: string): string | undefined {
  const { lab } = useSession()
  const source = useMemo(
    () =>
      derive([lab], () => {
        const traffic = lab.get()?.traffic?.find(({ recent }) => recent.pods[pod] !== undefined)
        const share = traffic && sharesOf(traffic.recent).find(([name]) => name === pod)
        return share && `${share[1]}%`
      }),
    [lab, pod],
  )
  return useValue(source)
}

/**
 * Returns the display name of a wire's end, which is either a name or the API path of an Ingress or
 * Gateway.
 */
const titleOf = (end: string) => (end.startsWith('/') ? kindTitle(subjectOfPath(end)) : end)

function responseText(status: number, latencyMicros: number): string {
  return `${status} · ${Math.round(latencyMicros / 100) / 10} ms`
}
