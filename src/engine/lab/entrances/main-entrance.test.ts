import { expect, it } from 'vitest'
import type { Deployment } from '../../api/generated/apps-v1'
import type { Pod, Service } from '../../api/generated/core-v1'
import { findEntrances } from './entrances'
import { namedHosts, nameScore, proxiedPaths } from './main-entrance'

it.each([
  ['store-front', 'store-admin'],
  ['grpc-web', 'shop'],
  ['shopclient-service', 'shopapi-service'],
  ['vote', 'result'],
  ['ui-svc', 'kafka-ui'],
  ['shop', 'shop-api'],
  ['orders-api', 'grafana'],
])('ranks the Service %s above %s', (first, second) => {
  expect(nameScore(first)).toBeGreaterThan(nameScore(second))
})

it('finds the prefixes that nginx proxies, but no comments, patterns or static files', () => {
  const config = `server {
    location / { root /html; }
    # location /old { proxy_pass http://old; }
    location ^~ /api/ { if ($a) { return 204; } proxy_pass http://api; }
    location ~ \\.php$ { proxy_pass http://php; }
    location = /ws { proxy_pass http://ws; }
  }`
  expect(proxiedPaths(config)).toEqual(['/api/', '/ws'])
})

it("finds the hosts in Deployments' variables, except a Deployment's own name", () => {
  const env = ['http://orders:8080/v1', 'db:5432', 'shop'].map((value) => ({ name: 'A', value }))
  const spec = { template: { spec: { containers: [{ name: 'main', env }] } } }
  expect([...namedHosts([{ metadata: { name: 'shop' }, spec } as unknown as Deployment])]).toEqual([
    'orders',
    'db',
  ])
})

it.each([
  ['web-grpc', { nodePort: 30_000 }, {}],
  ['web', { nodePort: 30_000, appProtocol: 'grpc' }, {}],
  ['web', { nodePort: 30_000, name: 'tcp-grpc' }, {}],
  ['web', {}, { clusterIP: 'None' }],
  ['web', {}, { publishNotReadyAddresses: true }],
])('the Service %s with the port %j and %j ranks below a site', (name, port, spec) => {
  const labels = { app: 'shop' }
  const pod = { metadata: { namespace: 'default', labels } } as unknown as Pod
  const service = (name: string, port: object, spec = {}) =>
    ({
      metadata: { namespace: 'default', name },
      spec: { ...spec, selector: labels, ports: [{ port: 3333, ...port }] },
    }) as unknown as Service
  const all = [service(name, port, spec), service('public-api', {})]
  const get = (key: string) => all.find(({ metadata }) => key === `default/${metadata.name}`)
  const none = { all: () => [], get: () => undefined }
  const rest = { deployments: none, ingresses: none, configMaps: none, entryPoints: [] }
  const tables = { ...rest, pods: { ...none, all: () => [pod] }, services: { all: () => all, get } }
  const [first] = findEntrances(tables, { nodeHost: 'any-worker', isRanked: true })
  expect(first?.key).toBe('default/public-api')
})
