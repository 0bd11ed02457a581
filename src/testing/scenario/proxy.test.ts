import { describe, expect, it } from 'vitest'
import type { ApiResponse } from '#engine/client/request'
import { defaultSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { createCluster } from '../fixtures/create-cluster'

const pods = '/api/v1/namespaces/default/pods'
const services = '/api/v1/namespaces/default/services'
const labels = { app: 'web' }

function startCluster(hosted: boolean) {
  const cluster = createCluster({ ...defaultSpec, masters: 1, workers: 1, hosted })
  const advance = (time: number) => cluster.sim.runUntil(cluster.sim.now + time)
  while (!cluster.ready()) advance(seconds(1))
  const send = (method: 'GET' | 'POST' | 'PUT', path: string, body?: object): ApiResponse => {
    let response: ApiResponse | undefined
    cluster.sim.inject('test', () => {
      const query: { [name: string]: string } = method === 'GET' ? { a: 'b c' } : {}
      cluster.outside.send({ method, path, body, query }).onDone((value) => {
        response = value
      })
    })
    while (!response) advance(seconds(1))
    return response
  }
  const ports = [{ name: 'http', containerPort: 80 }]
  const containers = [{ name: 'c', image: 'nginx:1.27', ports }]
  send('POST', pods, { metadata: { name: 'web', labels }, spec: { containers } })
  const spec = { selector: labels, ports: [{ name: 'main', port: 8080, targetPort: 'http' }] }
  send('POST', services, { metadata: { name: 'web' }, spec })
  const withoutPods = { selector: { app: 'none' }, ports: [{ port: 80 }] }
  send('POST', services, { metadata: { name: 'none' }, spec: withoutPods })
  const idle = [{ name: 'c', image: 'busybox', command: ['sleep', '1d'] }]
  send('POST', pods, { metadata: { name: 'idle' }, spec: { containers: idle } })
  send('POST', services, { metadata: { name: 'manual' }, spec: { ports: [{ port: 80 }] } })
  const targetRef = { kind: 'Pod', namespace: 'default', name: 'web' }
  const addresses = [{ ip: '10.0.2.1' }, { ip: '10.0.2.2', targetRef }]
  const subsets = [{ addresses, ports: [{ port: 80 }] }]
  send('POST', '/api/v1/namespaces/default/endpoints', { metadata: { name: 'manual' }, subsets })
  advance(minutes(1))
  return { send }
}

describe.each([false, true])("the API server's proxy subresource, hosted: %s", (hosted) => {
  const { send } = startCluster(hosted)

  it.each([
    [`${pods}/web/proxy/`, 'Welcome to nginx!'],
    [`${pods}/http:web:80/proxy/`, 'Welcome to nginx!'],
    [`${services}/web:main/proxy/`, 'Welcome to nginx!'],
    [`${services}/web:8080/proxy/`, 'Welcome to nginx!'],
    ['/api/v1/nodes/worker-1/proxy/healthz', 'ok'],
    ['/api/v1/nodes/worker-1:10250/proxy/pods', '"name":"web"'],
  ])('forwards GET %s', (path, text) => {
    const { status, body } = send('GET', path)
    expect(status).toBe(200)
    expect(body).toContain(text)
  })

  it.each([
    [`${pods}/web:81/proxy/`, 503, /^error trying to reach service: dial tcp .*:81: connect: conn/],
    [`${pods}/idle/proxy/`, 503, /dial tcp [\d.]+:80: connect: connection refused$/],
    [`${pods}/https:idle:/proxy/`, 503, /dial tcp [\d.]+:443: connect: connection refused$/],
    [`${services}/manual/proxy/`, 503, 'no endpoints available for service "manual"'],
    [`${pods}/gone/proxy/`, 404, 'pods "gone" not found'],
    [`${services}/none/proxy/`, 503, 'no endpoints available for service "none"'],
    [`${services}/web:9/proxy/`, 503, 'no service port 9 found for service "web"'],
    [`${services}/a:b:c:d/proxy/`, 400, 'invalid service request "a:b:c:d"'],
    ['/api/v1/nodes/gone/proxy/healthz', 404, 'nodes "gone" not found'],
  ])('returns an error for GET %s', (path, code, message) => {
    const { body } = send('GET', path)
    expect(body).toMatchObject({ code, message: expect.stringMatching(message) })
  })

  it("forwards a POST, and returns the response's headers", () => {
    const { status, headers } = send('POST', `${pods}/web/proxy/`, { a: 1 })
    // nginx rejects a POST to a static file with 405.
    expect([status, headers?.Server]).toEqual([405, 'nginx/1.27.5'])
  })

  it("returns the pod's own error responses", () => {
    const { status, body } = send('GET', `${pods}/web/proxy/x/y`)
    expect([status, body]).toEqual([404, expect.stringContaining('<center>nginx/1.27.5</center>')])
  })

  it('redirects a path without the trailing slash', () => {
    const { status, headers } = send('GET', `${pods}/web/proxy`)
    expect([status, headers?.Location]).toEqual([301, `${pods}/web/proxy/?a=b%20c`])
  })
})
