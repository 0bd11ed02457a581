import { describe, expect, it } from 'vitest'
import {
  type ApiFixture,
  apiFixture,
  createServiceAccount,
} from '../../../../testing/fixtures/api-fixture'
import type { ApiRequest } from '../../../client/request'
import { parseWarningHeader } from '../../../client/result'
import { withWarnings } from './warnings'

function sendForWarnings(
  api: ApiFixture,
  request: ApiRequest,
): [status: number, warnings: string[]] {
  const { status, headers } = api.runTask(api.client.send(request))
  return [status, parseWarningHeader(headers?.Warning)]
}

const template = {
  metadata: { labels: { a: 'b' } },
  spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] },
}
const jobs = '/apis/batch/v1/namespaces/default/jobs'
const orphanedPodsWarning =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning'

describe('P14 warnings', () => {
  it('are sent with every response for a deprecated kind', () => {
    const api = apiFixture()
    const path = '/api/v1/namespaces/default/endpoints'
    const deprecation =
      'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice'
    expect(sendForWarnings(api, { method: 'GET', path })).toEqual([200, [deprecation]])
    expect(sendForWarnings(api, { method: 'GET', path: `${path}/none` })).toEqual([
      404,
      [deprecation],
    ])
    expect(sendForWarnings(api, { method: 'GET', path: '/api/v1/componentstatuses' })).toEqual([
      200,
      ['v1 ComponentStatus is deprecated in v1.19+'],
    ])
    expect(
      sendForWarnings(api, { method: 'GET', path: '/api/v1/namespaces/default/services' })[1],
    ).toEqual([])
  })

  it('report deprecated and unknown fields on create, update and patch', () => {
    const api = apiFixture()
    createServiceAccount(api)
    const path = '/api/v1/namespaces/default/services'
    const ports = [{ port: 80 }]
    const body = { metadata: { name: 's' }, spec: { ports, externalIPs: ['10.1.1.1'] }, x: 1 }
    const deprecation =
      'spec.externalIPs is deprecated and may no longer be implemented in some clusters'
    const unknown = 'unknown field "x"'
    expect(sendForWarnings(api, { method: 'POST', path, body: JSON.stringify(body) })).toEqual([
      201,
      [unknown, deprecation],
    ])
    const patch = { metadata: { labels: { a: 'b' } }, x: 1 }
    const contentType = 'application/merge-patch+json'
    const patched = { method: 'PATCH', path: `${path}/s`, body: JSON.stringify(patch) } as const
    expect(sendForWarnings(api, { ...patched, contentType })).toEqual([200, [unknown, deprecation]])
    expect(
      sendForWarnings(api, { method: 'PUT', path: `${path}/s`, body: JSON.stringify(body) }),
    ).toEqual([200, [unknown, deprecation]])
  })

  it('report that deleting a Job orphans its pods, unless the client sets a policy', () => {
    const api = apiFixture()
    for (const name of ['a', 'b', 'c']) {
      const body = { metadata: { name }, spec: { template } }
      expect(sendForWarnings(api, { method: 'POST', path: jobs, body })[0]).toBe(201)
    }
    const query = { propagationPolicy: 'Background' }
    expect(sendForWarnings(api, { method: 'DELETE', path: `${jobs}/a` })).toEqual([
      200,
      [orphanedPodsWarning],
    ])
    expect(sendForWarnings(api, { method: 'DELETE', path: `${jobs}/b`, query })).toEqual([200, []])
    expect(sendForWarnings(api, { method: 'DELETE', path: jobs })).toEqual([
      200,
      [orphanedPodsWarning],
    ])
  })

  it('are deduplicated, and truncated when they are too long in total', () => {
    const once = withWarnings(withWarnings({ status: 200, body: {} }, ['"b"', 'c']), ['a', '"b"'])
    expect(parseWarningHeader(once.headers?.Warning)).toEqual(['a', '"b"', 'c'])
    const many = Array.from({ length: 100 }, (_, i) => `${i} `.padEnd(1_000, 'x'))
    const warnings = parseWarningHeader(
      withWarnings({ status: 200, body: {} }, many).headers?.Warning,
    )
    expect(warnings.map((text) => text.length)).toEqual(Array.from({ length: 16 }, () => 256))
  })
})
