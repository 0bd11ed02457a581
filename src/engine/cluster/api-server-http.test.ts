import { expect, it } from 'vitest'
import { selfSignedCertificate } from '../api/pki/self-signed'
import type { ApiServer } from '../control-plane/apiserver/server'
import { Future } from '../sim/task'
import type { HttpRequest } from '../userland/net/network'
import { serveHttp } from './api-server-http'

const serving = selfSignedCertificate([], ['kubernetes.default.svc'])
const authenticator = { certificates: { serving }, options: {} }

/** A fake API server that echoes each request. */
const server = {
  authenticator,
  serve: (body: unknown, _from: string, reply: (response: unknown) => void) =>
    reply({ status: 200, body }),
} as unknown as ApiServer

const request: HttpRequest = { method: 'GET', path: '/api/v1/pods?limit=1', headers: {}, body: '' }

it('rejects a request without TLS', () => {
  expect(serveHttp(server, request, '10.244.0.2')).toMatchObject({ status: 400 })
})

it("forwards the request's path, query and bearer token", () => {
  const headers = { authorization: 'Bearer abc' }
  const response = serveHttp(
    server,
    { ...request, headers, tls: 'kubernetes.default.svc' },
    '10.244.0.2',
  )
  if (!(response instanceof Future)) throw new Error('expected an asynchronous response')
  expect(JSON.parse(response.value?.body ?? '')).toMatchObject({
    identity: { user: 'system:anonymous' },
    request: { path: '/api/v1/pods', query: { limit: '1' }, token: 'abc' },
  })
  expect(response.value?.certificate?.names).toContain('kubernetes.default.svc')
})
