import { expect, it } from 'vitest'
import { selfSignedCertificate } from '../api/pki/self-signed'
import type { ProcessEnv } from '../sim/process'
import { Future } from '../sim/task'
import type { HttpRequest } from '../userland/net/network'
import { apiServerHttpHandler } from './api-server-http'

const serving = selfSignedCertificate([], ['kubernetes.default.svc'])
const authenticator = { certificates: { serving }, options: {} }

/** A fake environment whose API server echoes each request. */
const env = {
  host: { process: () => ({ program: { authenticator } }) },
  network: {
    call: (_: string, received: unknown) => {
      const response = new Future<unknown>()
      response.resolve({ ok: true, value: { status: 200, body: received } })
      return response
    },
  },
} as unknown as ProcessEnv

const request: HttpRequest = { method: 'GET', path: '/api/v1/pods?limit=1', headers: {}, body: '' }

it('rejects a request without TLS', () => {
  expect(apiServerHttpHandler(env, request)).toMatchObject({ status: 400 })
})

it("forwards the request's path, query and bearer token", () => {
  const headers = { authorization: 'Bearer abc' }
  const response = apiServerHttpHandler(env, { ...request, headers, tls: 'kubernetes.default.svc' })
  if (!(response instanceof Future)) throw new Error('expected an asynchronous response')
  expect(JSON.parse(response.value?.body ?? '')).toMatchObject({
    identity: { user: 'system:anonymous' },
    request: { path: '/api/v1/pods', query: { limit: '1' }, token: 'abc' },
  })
  expect(response.value?.certificate?.names).toContain('kubernetes.default.svc')
})
