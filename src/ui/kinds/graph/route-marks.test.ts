import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { routeMarks } from './route-marks'

function marksOf(kind: string, spec: string, item: string) {
  const metadata = { name: 'shop', namespace: 'default' }
  const route = { apiVersion: 'gateway.networking.k8s.io/v1', kind, metadata, spec: parse(spec) }
  return routeMarks(route, { part: 'rules', item }, { nodes: [], edges: [] })
}

const split = `
hostnames: [shop.test]
rules:
  - backendRefs: [{ name: old, port: 80, weight: 9 }, { name: new, port: 80, namespace: next }]
  - matches: [{ path: { value: /api }, headers: [{ name: beta, value: 'on' }] }]
    backendRefs: [{ name: api, port: 80 }]
  - filters: [{ type: RequestRedirect }]`

it("labels the wires of one rule with the route's host, and its path and weights", () => {
  expect(marksOf('HTTPRoute', split, '0').parts).toMatchObject({
    'HTTPRoute default/shop routes Service default/old': { label: 'shop.test/ (weight 9)' },
    'HTTPRoute default/shop routes Service next/new': { label: 'shop.test/ (weight 1)' },
  })
})

it.each([
  ['HTTPRoute', split, '1', 'shop.test/api with beta: on → api:80'],
  ['HTTPRoute', split, '2', 'It names no Service as a backend.'],
  ['HTTPRoute', split, '3', "The cluster's version of this object has no such rule."],
  [
    'GRPCRoute',
    'rules: [{ matches: [{ method: { service: Cart } }], backendRefs: [{ name: cart, port: 9 }] }]',
    '0',
    '/Cart/* → cart:9',
  ],
])('says what a rule of a %s does (%#)', (kind, spec, item, text) => {
  expect(marksOf(kind, spec, item).text).toBe(text)
})
