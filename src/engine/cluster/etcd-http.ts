// What `curl` and the kubelet's probes get from etcd's ports: the handlers of etcd's `etcdhttp`.
import type { EtcdMember } from '../control-plane/etcd/member'
import { clientPort, peerPort } from '../control-plane/etcd/rpc'
import { listenHttp } from '../node/runtime/component'
import type { ProcessEnv } from '../sim/process'
import { type Task, wait } from '../sim/task'
import { millis, seconds } from '../sim/time'
import type { HttpRequest, HttpResponse } from '../userland/net/network'
import { parseUrl } from '../userland/net/url'
import { bind, httpsRequired, pageNotFound } from './control-plane/secure-serving'
import { memberOn } from './etcd-members'

/** How long a linearizable read waits for a leader, and how often it retries. */
const readTimeout = seconds(7)
const readRetryInterval = millis(500)

interface Port {
  readonly port: number
  /** The listener whose TLS settings apply. Undefined for plain HTTP. */
  readonly tls: 'clientListener' | 'peerListener' | undefined
}

/** Opens the client port, the peer port and `--listen-metrics-urls`. Returns Go's error, if any. */
export function listenEtcdHttp(
  env: ProcessEnv,
  metricsUrls: readonly string[],
): string | undefined {
  const handlerOf = (port: Port) => (request: HttpRequest) => env.spawn(serve(env, request, port))
  listenHttp(env, clientPort, { handle: handlerOf({ port: clientPort, tls: 'clientListener' }) })
  listenHttp(env, peerPort, { handle: handlerOf({ port: peerPort, tls: 'peerListener' }) })
  const urls = metricsUrls.flatMap((url) => parseUrl(url) ?? [])
  for (const { scheme, host, port } of urls) {
    const binding = bind(env, host, port)
    if (typeof binding === 'string') return binding
    const handle = handlerOf({ port, tls: scheme === 'https' ? 'clientListener' : undefined })
    const hasBothAddresses = urls.some((other) => other.port === port && other.host !== host)
    listenHttp(env, port, hasBothAddresses ? { handle } : { ...binding, handle })
  }
  return undefined
}

function* serve(env: ProcessEnv, request: HttpRequest, { port, tls }: Port): Task<HttpResponse> {
  const member = memberOn(env.host)
  if (!member) return { status: 503, body: '' }
  const listener = tls && member[tls]
  const respond = () => route(env, member, { target: request.path, port })
  if (!listener?.settings) return yield* respond()
  if (request.tls === undefined) return httpsRequired
  const { certificate } = listener.settings
  const failure = listener.accept({ certificate: request.clientCertificate }, request.tls)
  if (!failure) return { ...(yield* respond()), certificate }
  const tlsAlert = failure.clientError.replace(/.*tls: /, '')
  return { status: 400, body: '', certificate, tlsAlert }
}

function* route(
  env: ProcessEnv,
  member: EtcdMember,
  { target, port }: { readonly target: string; readonly port: number },
): Task<HttpResponse> {
  const [path, query = ''] = target.split('?')
  if (path === '/version') return json(200, { etcdserver: member.version, etcdcluster: '3.6.0' })
  const isServed = port !== peerPort
  if (isServed && path === '/health') {
    const alarm = member.alarms.find(({ type }) => !query.includes(`exclude=${type}`))
    const needsLeader = !member.hasLeader && !query.includes('serializable=true')
    const reason = alarm ? `ALARM ${alarm.type}` : needsLeader ? 'RAFT NO LEADER' : ''
    return json(reason ? 503 : 200, { health: `${!reason}`, reason })
  }
  if (isServed && path === '/livez') return checkResponse({ serializable_read: '' }, query)
  if (isServed && path === '/readyz') return yield* checkReadiness(env, member, query)
  if (isServed && path === '/metrics') return { status: 200, body: metricsOf(member) }
  return pageNotFound
}

function* checkReadiness(
  { clock }: ProcessEnv,
  member: EtcdMember,
  query: string,
): Task<HttpResponse> {
  const deadline = clock.monotonic() + readTimeout
  while (!member.hasLeader && clock.monotonic() < deadline) {
    yield* wait(clock.sleep(readRetryInterval, 'etcd.readyz'))
  }
  const errors = {
    data_corruption: '',
    serializable_read: '',
    linearizable_read: member.hasLeader ? '' : 'etcdserver: request timed out',
    non_learner: member.isLearner() ? 'not supported for learner' : '',
  }
  return { ...checkResponse(errors, query), isStillHealthy: () => member.hasLeader }
}

/** etcd's `runHealthChecks`. The error of a check that passes is empty. */
function checkResponse(errors: { readonly [check: string]: string }, query: string): HttpResponse {
  const checks = Object.entries(errors).filter(([name]) => !query.includes(`exclude=${name}`))
  const report = checks
    .map(([name, error]) => (error ? `[-]${name} failed: ${error}\n` : `[+]${name} ok\n`))
    .join('')
  if (checks.some(([, error]) => error)) return { status: 503, body: `${report}\n` }
  const body = `${query.includes('verbose') ? report : ''}ok\n`
  return { status: 200, body, isStillHealthy: () => true }
}

function metricsOf({ size, hasLeader, isLeader, syncDurations }: EtcdMember): string {
  const gauges = {
    etcd_mvcc_db_total_size_in_bytes: size.bytes,
    etcd_mvcc_db_total_size_in_use_in_bytes: size.bytesInUse,
    etcd_server_has_leader: Number(hasLeader),
    etcd_server_is_leader: Number(isLeader),
    etcd_server_quota_backend_bytes: size.quotaBytes,
  }
  const lines = Object.entries(gauges).map(
    ([name, value]) => `# TYPE ${name} gauge\n${name} ${value}\n`,
  )
  return syncDurations.format() + lines.join('')
}

function json(status: number, body: object): HttpResponse {
  return { status, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }
}
