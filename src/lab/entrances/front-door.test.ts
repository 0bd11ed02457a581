import { expect, it } from 'vitest'
import type { Deployment } from '../../api/generated/apps-v1'
import { namedHosts, nameScore, proxiedPaths } from './front-door'

it.each([
  ['store-front', 'store-admin'],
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
