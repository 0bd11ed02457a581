import { expect, it } from 'vitest'
import {
  type ApiFixture,
  apiFixture,
  createServiceAccount,
} from '../../../../testing/fixtures/api-fixture'
import type { TokenRequest } from '../../../api/generated/authentication-v1'
import type { ApiRequest } from '../../../client/request'
import { minutes, seconds } from '../../../sim/time'

const accounts = '/api/v1/namespaces/default/serviceaccounts'
const reviewPath = (kind: string, group: string) => `/apis/${group}/v1/${kind.toLowerCase()}s`

const send = (api: ApiFixture, request: ApiRequest) => api.runTask(api.client.send(request))

function tokenOf(api: ApiFixture, spec: object = {}): string {
  const request = { method: 'POST', path: `${accounts}/default/token`, body: { spec } } as const
  const { status, body } = send(api, request)
  expect(status).toBe(201)
  return (body as TokenRequest).status.token ?? ''
}

function whoAmI(api: ApiFixture, token: string) {
  const path = reviewPath('SelfSubjectReview', 'authentication.k8s.io')
  return send(api, { method: 'POST', path, body: {}, token })
}

it('authenticates a token as its service account until the token expires', () => {
  const api = apiFixture({ masters: 3 })
  createServiceAccount(api)
  const token = tokenOf(api, { expirationSeconds: 600 })
  const [header = '', claims = ''] = token
    .split('.')
    .map((part) => atob(part.replace(/-/g, '+').replace(/_/g, '/')))
  expect(JSON.parse(header)).toMatchObject({ alg: 'RS256' })
  expect(JSON.parse(claims)).toMatchObject({ sub: 'system:serviceaccount:default:default' })
  const userInfo = {
    username: 'system:serviceaccount:default:default',
    groups: ['system:serviceaccounts', 'system:serviceaccounts:default', 'system:authenticated'],
  }
  expect(whoAmI(api, token)).toMatchObject({ status: 201, body: { status: { userInfo } } })
  expect(whoAmI(api, `${token}x`)).toMatchObject({ status: 401, body: { reason: 'Unauthorized' } })
  api.advance(minutes(12))
  expect(whoAmI(api, token).status).toBe(401)
})

it('invalidates a token when its service account or bound pod is deleted', () => {
  const api = apiFixture()
  createServiceAccount(api)
  const pods = '/api/v1/namespaces/default/pods'
  const spec = { containers: [{ name: 'c', image: 'nginx' }] }
  send(api, { method: 'POST', path: pods, body: { metadata: { name: 'p' }, spec } })
  const bound = tokenOf(api, { boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p' } })
  const unbound = tokenOf(api)
  const isAuthenticated = (token: string) => {
    const path = reviewPath('TokenReview', 'authentication.k8s.io')
    const { body } = send(api, { method: 'POST', path, body: { spec: { token } } })
    return (body as { status: { authenticated?: boolean } }).status.authenticated
  }
  expect([isAuthenticated(bound), isAuthenticated(unbound)]).toEqual([true, true])
  send(api, { method: 'DELETE', path: `${pods}/p`, query: { gracePeriodSeconds: '0' } })
  expect(isAuthenticated(bound), 'an accepted token is cached for ten seconds').toBe(true)
  api.advance(seconds(10))
  expect([isAuthenticated(bound), isAuthenticated(unbound)]).toEqual([undefined, true])
  send(api, { method: 'DELETE', path: `${accounts}/default` })
  api.advance(seconds(10))
  expect(isAuthenticated(unbound)).toBeUndefined()
})

it('rejects invalid TokenRequests with the upstream messages', () => {
  const api = apiFixture()
  createServiceAccount(api)
  const errorOf = (name: string, spec: object) => {
    const request = { method: 'POST', path: `${accounts}/${name}/token`, body: { spec } } as const
    return (send(api, request).body as Error).message
  }
  expect(errorOf('ghost', {})).toBe('serviceaccounts "ghost" not found')
  expect(errorOf('default', { expirationSeconds: 5 })).toContain(
    'may not specify a duration less than 10 minutes',
  )
  expect(errorOf('default', { boundObjectRef: { kind: 'Pod', name: 'p' } })).toBe(
    'pods "p" not found',
  )
})
