import { apiEndpointOf } from '#engine/lab/machine-roles'
import type { LabState, LinkState, MachineState } from '#engine/lab/state'
import { clockText } from '../../base/time'
import type { Session } from '../../session/owners/session'
import { linkFaultSince } from './link-history'
import type { WireView } from './wire-view'

/**
 * One direction of the network link between two machines. `link` is undefined if that direction is
 * healthy.
 */
interface LinkDirection {
  readonly from: string
  readonly to: string
  readonly link?: LinkState
  readonly since?: number
}

/** Describes the network link between two machines: the traffic that it carries, and any fault. */
export function machineWireView(session: Session, from: string, to: string): WireView {
  const lab = session.lab.get()
  const find = (id: string) => lab?.machines.find((machine) => machine.id === id)
  const [a, b] = [find(from), find(to)]
  const ends = [from, to].map((id) => ({
    subject: { kind: 'machine', key: id } as const,
    label: nameOf(find(id)) ?? id,
  }))
  const title = ends.map(({ label }) => label).join(' – ')
  if (!lab || !a || !b) {
    const sentence = 'One of the two machines no longer exists.'
    return { title, sub: 'Connection', tone: 'tone-grey', sentence, facts: [], ends }
  }
  const directions = [directionOf(session, a, b), directionOf(session, b, a)] as const
  const fault = faultOf(a, b, directions)
  const purpose = purposeOf(a, b, lab)
  const { latencyMicros } = session.spec
  const latency = latencyMicros + (a.remoteMicros ?? 0) + (b.remoteMicros ?? 0)
  return {
    title,
    sub: 'Network connection',
    tone: fault ? 'tone-amber' : 'tone-green',
    word: fault?.word,
    sentence: fault ? `${fault.sentence} ${purpose}` : purpose,
    facts: [
      ...directions.map(
        (direction) =>
          [
            `${nameOf(find(direction.from))} → ${nameOf(find(direction.to))}`,
            directionText(direction),
          ] as const,
      ),
      ['Latency', `${millis(latency)} one way, plus up to ${millis(latencyMicros / 5)}`] as const,
    ],
    ends: ends.filter(({ subject }) => find(subject.key)?.role !== 'client'),
  }
}

/** Returns a machine's display name, which is `Your computer` for the one outside the cluster. */
function nameOf(machine: MachineState | undefined): string | undefined {
  return machine?.role === 'client' ? 'Your computer' : machine?.id
}

function directionOf(session: Session, from: MachineState, to: MachineState): LinkDirection {
  const link = from.links.find((state) => state.to === to.id)
  const since = link && linkFaultSince(session.lab, from.id, to.id)
  return { from: from.id, to: to.id, link, since }
}

function directionText({ link, since }: LinkDirection): string {
  const from = since === undefined ? '' : ` since ${clockText(since, 0)}`
  if (!link) return 'connected'
  if (link.state === 'cut') return `cut${from}`
  const parts: string[] = []
  if (link.extraLatencyMicros) parts.push(`${millis(link.extraLatencyMicros)} added latency`)
  if (link.lossPermille) parts.push(`${link.lossPermille / 10}% packet loss`)
  return `slow${from}: ${parts.join(', ')}`
}

function millis(micros: number): string {
  return `${Math.round(micros / 100) / 10} ms`
}

interface Fault {
  readonly word: string
  readonly sentence: string
}

function faultOf(
  a: MachineState,
  b: MachineState,
  [forward, reverse]: readonly [LinkDirection, LinkDirection],
): Fault | undefined {
  const off = [a, b].find((machine) => machine.power !== 'on')
  const cut = [forward, reverse].filter((direction) => direction.link?.state === 'cut')
  const since = cut[0]?.since
  const from = since === undefined ? '' : ` since ${clockText(since, 0)}`
  if (cut.length === 2) return { word: 'Cut', sentence: `Cut${from}. No traffic passes.` }
  const direction = cut[0]
  if (direction) {
    const sentence = `Cut one way${from}. Traffic from ${direction.from} to ${direction.to} is lost; the other direction works.`
    return { word: 'Cut one way', sentence }
  }
  if (off) {
    const sentence = `No traffic passes. ${off.id} has been ${off.power === 'shutting-down' ? 'shutting down' : off.power} since ${clockText(off.since, 0)}.`
    return { word: off.power, sentence }
  }
  if (forward.link ?? reverse.link) {
    return { word: 'Slow', sentence: 'Slow. Messages are delayed or lost.' }
  }
  return undefined
}

const PURPOSES: { readonly [roles: string]: string } = {
  'client load-balancer': 'Requests from this page and kubectl go to the load balancer.',
  'load-balancer master':
    'The load balancer forwards requests to this API server while it passes its health check. Each client stays with one server.',
  'load-balancer worker':
    'The kubelet and kube-proxy on this worker reach the API through the load balancer.',
  'client worker': 'Carries requests to node ports and external addresses.',
  'client master': 'Clients reach this API server through the load balancer.',
  'master worker':
    'The API server requests logs from the kubelet. Pods on the two machines also use this connection.',
  'etcd master':
    "The API server reads and writes the cluster's state here. Every object is stored in etcd.",
  'worker worker': 'Carries traffic between pods on the two machines.',
}

/** The purposes that differ without an API load balancer. */
const DIRECT_PURPOSES: typeof PURPOSES = {
  'client master': 'Requests from this page and kubectl go directly to this API server.',
  'master worker': `The worker's kubelet and kube-proxy reach the API here. ${PURPOSES['master worker']}`,
}

/** Describes the traffic between two machines, based on their roles. */
function purposeOf(a: MachineState, b: MachineState, lab: LabState): string {
  const roles = [a.role, b.role].sort().join(' ')
  const master = [a, b].find(({ role }) => role === 'master')
  const direct = apiEndpointOf(lab.machines) === master && DIRECT_PURPOSES[roles]
  if (direct) return direct
  const target = lab.apiTargets?.find(({ machine }) => machine === master?.id)
  if (roles === 'load-balancer master' && target?.isHealthy === false) {
    return `The API server on ${target.machine} fails its health check, so the load balancer sends it no requests.`
  }
  if (roles !== 'master master' && roles !== 'etcd etcd')
    return PURPOSES[roles] ?? 'Carries traffic between the two machines.'
  const leader = lab.etcd.find(
    ({ machine, role }) => role === 'leader' && (machine === a.id || machine === b.id),
  )
  const follower = leader?.machine === a.id ? b.id : a.id
  if (!leader)
    return 'etcd members vote and replicate their log. Neither of these two is the leader.'
  return `The etcd leader ${leader.machine} sends heartbeats and log entries to ${follower}, which acknowledges them.`
}
