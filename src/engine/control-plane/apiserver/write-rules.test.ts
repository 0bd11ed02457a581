import { expect, it } from 'vitest'
import { apiFixture, createServiceAccount } from '../../../testing/fixtures/api-fixture'
import type { ApiRequest } from '../../client/request'

const api = apiFixture()
createServiceAccount(api)

const send = (request: ApiRequest) => api.runTask(api.client.send(request)).body
const post = (path: string, fields: object, query = {}) =>
  send({ method: 'POST', path, query, body: { metadata: { name: 'a' }, ...fields } })
const patch = (path: string, body: object) =>
  send({ method: 'PATCH', path, body, contentType: 'application/merge-patch+json' })
const withMessage = (text: string) => ({ message: expect.stringContaining(text) })

const core = '/api/v1/namespaces/default'
const rbac = '/apis/rbac.authorization.k8s.io/v1'
const containers = [{ name: 'c', image: 'nginx' }]

it('shows a forbidden pod update as a diff, and keeps podIP and podIPs in step', () => {
  post(`${core}/pods`, { spec: { containers } })
  expect(patch(`${core}/pods/a`, { spec: { hostPID: true } })).toMatchObject(
    withMessage('   "HostNetwork": false,\n-  "HostPID": false,\n+  "HostPID": true,\n'),
  )
  expect(patch(`${core}/pods/a/status`, { status: { podIP: '1.2.3.4' } })).toMatchObject({
    status: { podIPs: [{ ip: '1.2.3.4' }] },
  })
  const body = { preconditions: { uid: 'z' } }
  expect(send({ method: 'DELETE', path: `${core}/pods/a`, body })).toMatchObject(
    withMessage('on Pod "a": the UID in the precondition (z) does not match'),
  )
})

it('writes nothing for a misspelled dryRun', () => {
  expect(post(`${core}/secrets`, {}, { dryRun: 'true' })).toMatchObject({ code: 422 })
  expect(send({ method: 'GET', path: `${core}/secrets/a` })).toMatchObject({ code: 404 })
})

it("validates a quota's scopes, which can't change", () => {
  const quotas = `${core}/resourcequotas`
  expect(post(quotas, { spec: { hard: { cpu: '1' }, scopes: ['BestEffort'] } })).toMatchObject(
    withMessage('unsupported scope applied to resource'),
  )
  const matchExpressions = [{ scopeName: 'PriorityClass', operator: 'In' }]
  expect(post(quotas, { spec: { scopeSelector: { matchExpressions } } })).toMatchObject(
    withMessage('must be at least one value'),
  )
  post(quotas, { spec: {} })
  expect(patch(`${quotas}/a`, { spec: { scopes: ['Terminating'] } })).toMatchObject(
    withMessage('field is immutable'),
  )
})

const failOn = (...values: number[]) => ({
  podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values } }] },
})

it.each([
  [failOn(1), 'only "Never" is supported when podFailurePolicy is specified'],
  [failOn(0), 'must not be 0 for the In operator'],
  [failOn(2, 1), 'must be ordered'],
  [{ backoffLimitPerIndex: 1 }, 'requires indexed completion mode'],
])('refuses a Job with %j', (fields, message) => {
  const spec = { template: { spec: { containers, restartPolicy: 'OnFailure' } }, ...fields }
  expect(post('/apis/batch/v1/namespaces/default/jobs', { spec })).toMatchObject(
    withMessage(message),
  )
})

it('lets a suspended Job change its node selector, but not its image', () => {
  const jobs = '/apis/batch/v1/namespaces/default/jobs'
  const withPod = (spec: object) => ({ spec: { suspend: true, template: { spec } } })
  post(jobs, withPod({ containers, restartPolicy: 'Never' }))
  expect(patch(`${jobs}/a`, withPod({ nodeSelector: { a: 'b' } }))).toMatchObject({ kind: 'Job' })
  expect(
    patch(`${jobs}/a`, withPod({ containers: [{ name: 'c', image: 'httpd' }] })),
  ).toMatchObject(withMessage('field is immutable'))
})

it("clears a Service's external address when it stops being a load balancer", () => {
  const path = `${core}/services/a`
  post(`${core}/services`, { spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } })
  const status = { loadBalancer: { ingress: [{ ip: '1.2.3.4' }] } }
  expect(patch(`${path}/status`, { status })).toMatchObject({ status })
  expect(patch(path, { spec: { type: 'ClusterIP' } })).toHaveProperty('status.loadBalancer', {})
})

it('returns an empty list without omitempty as null', () => {
  expect(post(`${rbac}/clusterroles`, { rules: [] })).toMatchObject({ rules: null })
})

it("names a client's first field manager after its user agent", () => {
  const body = { metadata: { name: 'a' }, data: { a: 'b' } }
  expect(
    send({ method: 'POST', path: `${core}/configmaps`, body, userAgent: 'curl/8' }),
  ).toMatchObject({ metadata: { managedFields: [{ manager: 'curl' }] } })
})

it('keeps the system priority classes', () => {
  const path = '/apis/scheduling.k8s.io/v1/priorityclasses/system-node-critical'
  expect(send({ method: 'DELETE', path })).toMatchObject({ code: 403 })
})

it('responds without a Status only outside the built-in groups', () => {
  expect(send({ method: 'GET', path: '/apis/example.com/v1/widgets' })).toBe('404 page not found\n')
  expect(send({ method: 'GET', path: '/apis/apps/v1/widgets' })).toMatchObject({ code: 404 })
})
