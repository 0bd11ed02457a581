import { expect, it } from 'vitest'
import { isSideTool } from './side-tools'

it.each([
  ['shop-prometheus-server', [], true],
  ['loadgenerator', ['acme/load:1'], true],
  ['db-ui', ['dpage/pgadmin4:8'], true],
  ['tracing', ['docker.io/jaegertracing/all-in-one:1.60'], true],
  ['stats', ['oliver006/redis_exporter'], true],
  ['cache', ['oliver006/redis_exporter', 'redis:7'], false],
  ['admin-service', ['acme/admin:1'], false],
  ['dashboard', [], false],
  ['pdf-exporter', ['acme/pdf-exporter'], false],
  ['prometheus-demo-api', ['acme/prometheus-example-app'], false],
])('%s with the images %j is a side tool: %s', (name, images, expected) => {
  expect(isSideTool(name, images)).toBe(expected)
})
