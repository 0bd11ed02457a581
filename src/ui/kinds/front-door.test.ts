import { expect, it } from 'vitest'
import { nameScore, proxiedPaths } from './front-door'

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
