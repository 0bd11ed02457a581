// The HTTPS port of a control plane component: upstream's `SecureServingOptions`.

import { addFields } from '../../api/kinds/copy-on-write'
import { requestInfo } from '../../api/machinery/request-info'
import { subjectFor } from '../../api/pki/name'
import { selfSignedCertificate } from '../../api/pki/self-signed'
import { accessDeniedStatus } from '../../api/rbac/access'
import { type HealthChecks, healthResponse } from '../../client/healthz'
import { toApiRequest, toHttpResponse } from '../../client/http-conversion'
import type { ElectionState } from '../../client/leader-election'
import { anonymousUser } from '../../client/request'
import { isLoopbackHost } from '../../node/network/request-trace'
import { listenHttp, usesHostNetwork } from '../../node/runtime/component'
import type { Service } from '../../sim/network'
import { recordComponentGap } from '../../sim/notices'
import type { ProcessEnv, ProcessFactory } from '../../sim/process'
import { refusedGap } from '../../std/gap'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { failingProcess } from './command'
import type { ComponentFlags } from './flags'
import { commandFailed } from './startup-failure'

export const httpsRequired = {
  status: 400,
  body: 'Client sent an HTTP request to an HTTPS server.\n',
}
export const pageNotFound = { status: 404, body: '404 page not found\n' }

/** The default of `--authorization-always-allow-paths`. */
const publicPaths = ['/healthz', '/readyz', '/livez']

/** Returns which connections a listener on `address` refuses, or Go's error if it can't listen. */
export function bind(env: ProcessEnv, address: string, port: number) {
  const isLoopbackOnly = isLoopbackHost(address)
  const refusesLoopback = !isLoopbackOnly && address !== '0.0.0.0' && address !== '::'
  if (usesHostNetwork(env)) {
    const error = `listen tcp ${address}:${port}: bind:`
    if (refusesLoopback && address !== env.self.ip)
      return `${error} cannot assign requested address`
    if (env.network.listening.some((used) => used.port === port))
      return `${error} address already in use`
  }
  return { isLoopbackOnly, refusesLoopback }
}

export const listenFailure = (endpoint: string, error: string): ProcessFactory =>
  failingProcess(
    commandFailed(`failed to create listener: failed to listen on ${endpoint}: ${error}`),
  )

/** Makes a scheduler or a controller manager serve its health checks, unless its port is 0. */
export function withHealth(
  flags: ComponentFlags,
  defaultPort: number,
  program: ProcessFactory,
): ProcessFactory {
  const address = flags.text('bind-address') ?? '0.0.0.0'
  const port = flags.number('secure-port') ?? defaultPort
  if (port === 0) return program
  if (port < 0 || port > 65_535) {
    const range = 'must be between 0 and 65535, inclusive. 0 for turning off secure port'
    return failingProcess(commandFailed(`--secure-port ${port} ${range}`))
  }
  return (env) => {
    const binding = bind(env, address, port)
    if (typeof binding === 'string') return listenFailure(`${address}:${port}`, binding)(env)
    listenHttp(env, port, { ...binding, handle: createHealthHandler(env) })
    if (usesHostNetwork(env)) {
      // The API server calls this port for ComponentStatuses.
      const service: Service = { onCall: (_, reply) => reply({ status: 200, body: 'ok' }) }
      env.network.listen(port, service)
      env.readOnly.network.listen(port, service)
    }
    return program(env)
  }
}

function createHealthHandler(env: ProcessEnv): (request: HttpRequest) => HttpResponse {
  let certificate: HttpResponse['certificate']
  let hasSynced = false
  const checksAt = (path: string): HealthChecks | undefined => {
    if (path === '/healthz') return { leaderElection: true }
    if (!env.self.process.startsWith('kube-scheduler')) return undefined
    if (path === '/livez') return { ping: true }
    hasSynced ||= hasSeenLeader(env)
    return { leaderElection: true, shutdown: true, 'sched-handler-sync': hasSynced }
  }
  return (request) => {
    if (request.tls === undefined) return httpsRequired
    certificate ??= selfSignedCertificate(subjectFor('localhost'), ['localhost', '127.0.0.1'])
    const { path, query = {} } = toApiRequest(request)
    if (!publicPaths.includes(path)) return { ...refuse(env, request, path), certificate }
    const checks = checksAt(path)
    const response = (checks && healthResponse(path, query, checks)) ?? pageNotFound
    return addFields(response, { certificate, isStillHealthy: () => true })
  }
}

/** A standby scheduler has no informers here, so it counts as synced once it has read the Lease. */
function hasSeenLeader({ host, self }: ProcessEnv): boolean {
  const election = host.process(self.process)?.program.inspect?.() as ElectionState | undefined
  return Boolean(election?.leading || election?.holder)
}

function refuse(
  env: ProcessEnv,
  { method, headers, clientCertificate }: HttpRequest,
  path: string,
): HttpResponse {
  if (headers.authorization || clientCertificate) {
    const gap = refusedGap(
      'operand',
      path,
      'Kubarium simulates only the health checks on this port.',
    )
    return { status: 501, body: `${recordComponentGap(env, gap)}\n` }
  }
  const body = accessDeniedStatus(anonymousUser, requestInfo(method, path, {}), '')
  return toHttpResponse({ status: 403, body }, { path })
}
