// What `curl` gets from etcd's ports: the `/health` and `/version` handlers of etcd's `etcdhttp`.
import type { EtcdMember } from '../control-plane/etcd/member'
import { clientPort, peerPort } from '../control-plane/etcd/rpc'
import type { ProcessEnv } from '../sim/process'
import { type HostServer, hostServerName } from '../userland/net/host-server'
import type { HttpRequest, HttpResponse } from '../userland/net/network'
import { memberOn } from './etcd-members'

const metricsPort = 2381

/** Serves etcd's ports to `curl` on a machine where etcd runs outside a container. */
export function provideEtcdHttp(env: ProcessEnv): void {
  for (const port of [clientPort, peerPort, metricsPort]) {
    const handle = (request: HttpRequest) => etcdHttpHandler(env, request, port)
    const server: HostServer = { handle, isLoopbackOnly: port === metricsPort }
    env.host.provide(hostServerName(port), server)
  }
}

/** Serves the client port, the peer port, and the metrics port, which has no TLS. */
export function etcdHttpHandler(env: ProcessEnv, request: HttpRequest, port: number): HttpResponse {
  const member = memberOn(env.host)
  if (!member) return { status: 503, body: '' }
  const listener = { [clientPort]: member.clientListener, [peerPort]: member.peerListener }[port]
  if (!listener?.settings) return route(member, request.path, port)
  if (request.tls === undefined) {
    return { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' }
  }
  const { certificate } = listener.settings
  const failure = listener.accept({ certificate: request.clientCertificate }, request.tls)
  if (!failure) return { ...route(member, request.path, port), certificate }
  const tlsAlert = failure.clientError.replace(/.*tls: /, '')
  return { status: 400, body: '', certificate, tlsAlert }
}

function route(member: EtcdMember, target: string, port: number): HttpResponse {
  const [path, query = ''] = target.split('?')
  if (path === '/version') return json(200, { etcdserver: member.version, etcdcluster: '3.6.0' })
  const isServed = port !== peerPort
  if (isServed && path === '/health') {
    const alarm = member.alarms.find(({ type }) => !query.includes(`exclude=${type}`))
    const needsLeader = !member.hasLeader && !query.includes('serializable=true')
    const reason = alarm ? `ALARM ${alarm.type}` : needsLeader ? 'RAFT NO LEADER' : ''
    return json(reason ? 503 : 200, { health: `${!reason}`, reason })
  }
  if (isServed && (path === '/livez' || path === '/readyz')) {
    const isOk = path === '/livez' || member.hasLeader
    return isOk
      ? { status: 200, body: 'ok\n' }
      : { status: 503, body: '[-]linearizable_read failed\n' }
  }
  if (isServed && path === '/metrics') return { status: 200, body: metricsOf(member) }
  return { status: 404, body: '404 page not found\n' }
}

function metricsOf({ size, hasLeader, isLeader }: EtcdMember): string {
  const gauges = {
    etcd_mvcc_db_total_size_in_bytes: size.bytes,
    etcd_mvcc_db_total_size_in_use_in_bytes: size.bytesInUse,
    etcd_server_has_leader: Number(hasLeader),
    etcd_server_is_leader: Number(isLeader),
    etcd_server_quota_backend_bytes: size.quotaBytes,
  }
  return Object.entries(gauges)
    .map(([name, value]) => `# TYPE ${name} gauge\n${name} ${value}\n`)
    .join('')
}

function json(status: number, body: object): HttpResponse {
  return { status, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }
}
