// The site's name server and file server, and the placeholders for public sites. They aren't simulated
// machines, and every machine reaches them.
import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, micros } from '../../sim/time'
import { type HttpResponse, type PortService, transportOf } from '../../userland/net/network'
import { nfsPort } from '../../userland/net/nfs'
import { anyPortAddress, servePlaceholder } from '../../userland/net/placeholder-sites'
import type { Packet, PacketReply } from './packet'
import { dropPacket, refused } from './replies'
import { answerSiteDns, type NameLookup } from './site-dns'

const roundTripTime: Micros = micros(500)
const accepted: HttpResponse = { status: 200, body: '' }

export function queryNameServer(
  env: ProcessEnv,
  packet: Packet,
  find: NameLookup,
): Future<PacketReply> {
  const { protocolMessage } = packet.payload
  const body =
    packet.port === 53 && protocolMessage ? answerSiteDns(protocolMessage.text, find) : undefined
  return body === undefined
    ? dropPacket(env, packet)
    : delayedReply(env, { status: 200, body }, 'dns.site')
}

export function queryFileServer(
  env: ProcessEnv,
  { port, source, payload: { protocolMessage } }: Packet,
  server: () => PortService,
): Future<PacketReply> {
  if (port !== nfsPort) return Future.resolved(refused)
  if (protocolMessage) server().onMessage?.(protocolMessage, source)
  return delayedReply(env, accepted, 'nfs.site')
}

export function queryPlaceholder(
  env: ProcessEnv,
  { ip, port, payload, trace }: Packet,
): Future<PacketReply> {
  const { http } = payload
  const acceptsAll = ip === anyPortAddress
  const isOpen = (acceptsAll || port === 80 || port === 443) && transportOf(payload) === 'tcp'
  trace?.add({ type: 'server', machine: 'internet', port, ...(isOpen ? {} : { fault: 'refused' }) })
  if (!isOpen) return Future.resolved(refused)
  return delayedReply(
    env,
    http ? servePlaceholder(acceptsAll ? { ...http, path: '/' } : http) : accepted,
    'http.standIn',
  )
}

function delayedReply(
  { clock, self }: ProcessEnv,
  response: HttpResponse,
  kind: string,
): Future<PacketReply> {
  const reply = new Future<PacketReply>()
  const answer: PacketReply = { type: 'answer', response, node: self.machine }
  clock.after(roundTripTime, () => reply.resolve(answer), kind)
  return reply
}
