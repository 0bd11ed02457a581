// podinfo's HTTP API: the handlers in its `pkg/api/http`.

import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { GoRoutes } from '../servers/go'
import { goNotFound, textResponse } from '../servers/http'
import type { Server } from '../servers/server'
import { isoTime } from '../servers/times'
import { issueToken, verifyToken } from './token'

export interface Podinfo {
  readonly server: Server
  readonly version: string
  readonly color: string
  readonly message: string
  isHealthy: boolean
  isReady: boolean
}

const delaySecondsMax = 3_600
const tokenLifetime = seconds(60)
const unsimulatedPaths = `/metrics /store /store/ /cache/ /configs /ws/ /chunked /chunked/ /swagger/
  /swagger.json /debug/pprof/ /fault_injection/`

function json(value: unknown, status = 200): HttpResponse {
  const headers = { 'Content-Type': 'application/json; charset=utf-8' }
  return { status, headers, body: bytesOf(JSON.stringify(value, undefined, 2)) }
}

const titleCase = (name: string) => name.replace(/(^|-)[a-z]/g, (text) => text.toUpperCase())

export function podinfoRoutes(podinfo: Podinfo): GoRoutes {
  const { server, version, color, message } = podinfo
  const { computer, variables } = server.process
  const { hostname } = computer
  const info = () => json({ hostname, version, color, message, goos: 'linux', goarch: 'amd64' })
  const health = (isUp: boolean) => (isUp ? json({ status: 'OK' }) : textResponse('', 503))
  const echo: GoRoutes[string] = ({ request }) => ({ status: 202, body: request.body })
  const setReady =
    (isReady: boolean): GoRoutes[string] =>
    ({ request }) => {
      if (request.method !== 'POST') return textResponse('', 405)
      podinfo.isReady = isReady
      return textResponse('', 202)
    }
  const unsimulated: GoRoutes[string] = ({ path }) =>
    textResponse(`# ${computer.recordGap(refusedGap('operand', `podinfo's ${path}`))}\n`)
  return {
    ...Object.fromEntries(unsimulatedPaths.split(/\s+/).map((path) => [path, unsimulated])),
    '/': ({ path }) => (path === '/' ? info() : goNotFound),
    '/api/info': info,
    '/version': () => json({ version }),
    '/healthz': () => health(podinfo.isHealthy),
    '/readyz': () => health(podinfo.isReady),
    '/readyz/enable': setReady(true),
    '/readyz/disable': setReady(false),
    '/echo': echo,
    '/api/echo': echo,
    '/env': () => json([...variables].map(([name, value]) => `${name}=${value}`)),
    '/headers': ({ request }) => {
      const entries = Object.entries(request.headers).filter(([name]) => name !== 'host')
      return json(Object.fromEntries(entries.map(([name, value]) => [titleCase(name), [value]])))
    },
    '/status/': ({ path }) => {
      const status = Number(/^\/status\/([2-5]\d\d)$/.exec(path)?.[1])
      return status ? json({ status }, status) : goNotFound
    },
    '/delay/': ({ path }) => {
      const delay = Number(/^\/delay\/(\d+)$/.exec(path)?.[1])
      if (Number.isNaN(delay)) return goNotFound
      const response = new Future<HttpResponse>()
      computer
        .sleep(seconds(Math.min(delay, delaySecondsMax)))
        .onDone(() => response.resolve(json({ delay })))
      return response
    },
    '/panic': () => {
      server.exit(255)
      return new Future()
    },
    '/token': ({ request }) => {
      if (request.method !== 'POST') return textResponse('', 405)
      const expiresAt = computer.now() + tokenLifetime
      const token = issueToken({ name: request.body || 'anonymous', expiresAt })
      return json({ token, expires_at: isoTime(expiresAt) })
    },
    '/token/validate': ({ request }) => validateToken(request, computer.now()),
  }
}

function validateToken({ headers }: HttpRequest, now: number): HttpResponse {
  const token = /^bearer (\S+)$/i.exec(headers.authorization ?? '')?.[1]
  const claims =
    token === undefined ? 'authorization bearer header required' : verifyToken(token, now)
  if (typeof claims === 'string') return json({ code: 401, message: claims }, 401)
  return json({ token_name: claims.name, expires_at: isoTime(claims.expiresAt) })
}
