import { describe, expect, it } from 'vitest'
import type { Service } from '../../../api/generated/core-v1'
import type { Gateway, HTTPRoute, ReferenceGrant } from '../../../api/generated/gateway-v1'
import { subjectFor } from '../../../api/pki/name'
import { selfSignedCertificate } from '../../../api/pki/self-signed'
import { minutes, seconds } from '../../../sim/time'
import type { HttpRequest } from '../../../userland/net/network'
import { planOf } from './attach'
import { applyRequestFilters, redirectResponse } from './filters'
import { addressStatusOf } from './frontend'
import { findMatch, isMisdirected, listenerRoutesOf, selectListener } from './match'
import { timeoutOf } from './proxy'
import { type GatewaySnapshot, routeOf } from './snapshot'

const certificate = selfSignedCertificate(subjectFor('a'), ['a.com'])
const backendRefs = [{ name: 'web', port: 80 }]
const from = [{ group: 'gateway.networking.k8s.io', kind: 'HTTPRoute', namespace: 'shop' }]
const grant = { from, to: [{ group: '', kind: 'Service', name: 'web' }] }

function snapshotOf(changes: {
  readonly listeners?: readonly object[]
  readonly routes?: readonly object[]
  readonly grants?: readonly object[]
}): GatewaySnapshot {
  const { listeners = [{}], routes = [{}], grants = [] } = changes
  const named = listeners.map((listener) => ({
    name: 'http',
    port: 80,
    protocol: 'HTTP',
    ...listener,
  }))
  return {
    gateways: [
      {
        metadata: { name: 'gate', namespace: 'shop' },
        spec: { gatewayClassName: 'c', listeners: named },
      } as unknown as Gateway,
    ],
    routes: routes.map((spec, i) => {
      const {
        namespace = 'shop',
        kind = 'HTTPRoute',
        ...rest
      } = spec as { namespace?: string; kind?: string }
      const parentRefs = [{ name: 'gate', namespace: 'shop' }]
      return routeOf({
        kind,
        metadata: { name: `route-${i}`, namespace, creationTimestamp: `2026-01-01T00:00:0${i}Z` },
        spec: { parentRefs, rules: [{ backendRefs }], ...rest },
      } as unknown as HTTPRoute)
    }),
    backendTls: [],
    grants: grants.map(
      (spec) => ({ metadata: { name: 'g', namespace: 'other' }, spec }) as ReferenceGrant,
    ),
    labelsOf: (namespace) => ({ team: namespace }),
    service: (key) =>
      key.endsWith('/web')
        ? ({ spec: { ports: [{ port: 80 }] } } as unknown as Service)
        : undefined,
    slices: () => [],
    certificate: (key) => (key === 'shop/tls' ? certificate : undefined),
  }
}

/**
 * Summarizes the conditions of the only route, as in `Accepted=Accepted ResolvedRefs=ResolvedRefs`.
 */
function routeConditions(changes: Parameters<typeof snapshotOf>[0]): string {
  const { parents } = planOf(snapshotOf(changes))
  const [first = []] = parents.values()
  return (first[0]?.verdicts ?? []).map(({ type, reason }) => `${type}=${reason}`).join(' ')
}

describe('the conditions of a route', () => {
  const resolved = 'ResolvedRefs=ResolvedRefs'
  const other = { namespace: 'other' }
  const selected = (team: string) => ({
    allowedRoutes: { namespaces: { from: 'Selector', selector: { matchLabels: { team } } } },
  })
  const to = (ref: object) => [{ rules: [{ backendRefs: [{ name: 'web', port: 80, ...ref }] }] }]
  it.each([
    ['is accepted', {}, `Accepted=Accepted ${resolved}`],
    [
      'names a listener that does not exist',
      { routes: [{ parentRefs: [{ name: 'gate', sectionName: 'x' }] }] },
      `Accepted=NoMatchingParent ${resolved}`,
    ],
    [
      'has a filter of another controller',
      {
        routes: [{ rules: [{ backendRefs, filters: [{ extensionRef: { kind: 'Middleware' } }] }] }],
      },
      'Accepted=Accepted ResolvedRefs=InvalidKind',
    ],
    ['is in another namespace', { routes: [other] }, `Accepted=NotAllowedByListeners ${resolved}`],
    [
      'is allowed from all namespaces',
      { routes: [other], listeners: [{ allowedRoutes: { namespaces: { from: 'All' } } }] },
      `Accepted=Accepted ${resolved}`,
    ],
    [
      'is allowed by a namespace selector',
      { routes: [other], listeners: [selected('other')] },
      `Accepted=Accepted ${resolved}`,
    ],
    [
      'does not match the namespace selector',
      { routes: [other], listeners: [selected('shop')] },
      `Accepted=NotAllowedByListeners ${resolved}`,
    ],
    [
      'is of another kind',
      { listeners: [{ allowedRoutes: { kinds: [{ kind: 'GRPCRoute' }] } }] },
      `Accepted=NotAllowedByListeners ${resolved}`,
    ],
    [
      'has a different hostname',
      { routes: [{ hostnames: ['b.com'] }], listeners: [{ hostname: 'a.com' }] },
      `Accepted=NoMatchingListenerHostname ${resolved}`,
    ],
    [
      'has a hostname under a wildcard',
      { routes: [{ hostnames: ['x.a.com'] }], listeners: [{ hostname: '*.a.com' }] },
      `Accepted=Accepted ${resolved}`,
    ],
    [
      'refers to a missing Service',
      { routes: to({ name: 'nothing' }) },
      'Accepted=Accepted ResolvedRefs=BackendNotFound',
    ],
    [
      'refers to a missing port',
      { routes: to({ port: 81 }) },
      'Accepted=Accepted ResolvedRefs=BackendNotFound',
    ],
    [
      'refers to a kind other than Service',
      { routes: to({ kind: 'Pod' }) },
      'Accepted=Accepted ResolvedRefs=InvalidKind',
    ],
    [
      'refers to another namespace',
      { routes: to(other) },
      'Accepted=Accepted ResolvedRefs=RefNotPermitted',
    ],
    [
      'refers to another namespace with a ReferenceGrant',
      { routes: to(other), grants: [grant] },
      `Accepted=Accepted ${resolved}`,
    ],
  ])('that %s', (_, changes, expected) => expect(routeConditions(changes)).toBe(expected))
})

describe('the conditions of a listener', () => {
  const tls = (name: string, overrides = {}) => ({
    tls: { certificateRefs: [{ name, ...overrides }] },
  })
  it.each([
    ['HTTP', {}, 'Accepted Programmed ResolvedRefs NoConflicts'],
    ['TCP', { protocol: 'TCP' }, 'UnsupportedProtocol Invalid ResolvedRefs NoConflicts'],
    ['HTTPS', { protocol: 'HTTPS', ...tls('tls') }, 'Accepted Programmed ResolvedRefs NoConflicts'],
    [
      'HTTPS without a Secret',
      { protocol: 'HTTPS', ...tls('no') },
      'Accepted Invalid InvalidCertificateRef NoConflicts',
    ],
    [
      "HTTPS with another namespace's Secret",
      { protocol: 'HTTPS', ...tls('tls', { namespace: 'other' }) },
      'Accepted Invalid RefNotPermitted NoConflicts',
    ],
  ])('for %s', (_, listener, expected) => {
    const [gateway] = planOf(snapshotOf({ listeners: [listener] })).gateways.values()
    const verdicts = gateway?.listeners[0]?.verdicts ?? []
    expect(verdicts.map(({ reason }) => reason).join(' ')).toBe(expected)
  })
})

const request = (url: string, overrides: Partial<HttpRequest> = {}): HttpRequest => {
  const slash = url.indexOf('/')
  const headers = { host: url.slice(0, slash), ...overrides.headers }
  return { method: 'GET', path: url.slice(slash), body: '', ...overrides, headers }
}

function matchRequest(
  routes: readonly object[],
  incoming: HttpRequest,
  listeners?: readonly object[],
) {
  const [gateway] = planOf(
    snapshotOf({ routes, ...(listeners ? { listeners } : {}) }),
  ).gateways.values()
  const listener = selectListener(listenerRoutesOf(gateway!), 80, incoming.headers.host ?? '')
  return listener && findMatch(listener, incoming)
}

describe('route matching', () => {
  const rule = (name: string, match: object) => ({ name, matches: [match], backendRefs })
  const path = (value: string, type = 'PathPrefix') => ({ path: { type, value } })
  const header = { name: 'X-Next', value: 'yes' }
  const routes = [
    {
      rules: [
        rule('rest', path('/')),
        rule('tea', path('/tea')),
        rule('green', path('/tea/green')),
        rule('exact', path('/tea', 'Exact')),
        rule('post', { ...path('/tea'), method: 'POST' }),
        rule('header', { ...path('/tea'), headers: [header] }),
        rule('query', { ...path('/tea'), queryParams: [{ name: 'v', value: '2' }] }),
        rule('regex', path('/cups/[0-9]+', 'RegularExpression')),
      ],
    },
    { rules: [rule('younger', path('/tea/green'))] },
    { hostnames: ['a.com'], rules: [rule('host', path('/'))] },
    { hostnames: ['*.a.com'], rules: [rule('below', path('/'))] },
    {
      kind: 'GRPCRoute',
      hostnames: ['grpc.com'],
      rules: [
        {
          name: 'grpc',
          matches: [{ method: { service: 'shop.Tea', method: 'Pour' } }],
          backendRefs,
        },
      ],
    },
  ]
  it.each([
    ['x.com/', {}, 'rest'],
    ['x.com/teapot', {}, 'rest'],
    ['x.com/tea', {}, 'exact'],
    ['x.com/tea/', {}, 'tea'],
    ['x.com/tea/green/1', {}, 'green'],
    ['x.com/tea/1', { method: 'POST' }, 'post'],
    ['x.com/tea/1', { headers: { 'x-next': 'yes' } }, 'header'],
    ['x.com/tea/1?v=2', {}, 'query'],
    ['x.com/tea/1?v=2', { headers: { 'x-next': 'yes' } }, 'header'],
    ['x.com/cups/12', {}, 'regex'],
    ['x.com/cups/12/3', {}, 'rest'],
    ['a.com/tea', {}, 'host'],
    ['b.a.com/tea', {}, 'below'],
    ['grpc.com/shop.Tea/Pour', { method: 'POST' }, 'grpc'],
  ])('%s with %j selects the rule %s', (url, overrides, name) => {
    expect(matchRequest(routes, request(url, overrides))?.rule.name).toBe(name)
  })

  it('uses only the routes of the listener with the most specific hostname', () => {
    const listeners = [
      { hostname: '*.a.com', name: 'wide' },
      { hostname: 'b.a.com', name: 'own' },
    ]
    const parentRefs = [{ name: 'gate', sectionName: 'wide' }]
    const wide = [{ parentRefs, rules: [rule('wide', path('/'))] }]
    expect(matchRequest(wide, request('c.a.com/'), listeners)?.rule.name).toBe('wide')
    expect(matchRequest(wide, request('b.a.com/'), listeners)).toBeUndefined()
  })
})

describe('filters', () => {
  const rules = [{ matches: [{ path: { type: 'PathPrefix', value: '/tea/' } }] }]
  const incoming = request('a.com/tea/green?x=1', { headers: { a: '1', b: '2' } })
  const candidate = matchRequest([{ rules }], incoming)!
  const location = (filter: object, port = 80, isSecure = false) => {
    const response = redirectResponse(filter, incoming, candidate, { port, isSecure })
    return `${response.status} ${response.headers?.Location}`
  }
  it.each([
    [{ scheme: 'https', statusCode: '301' }, '301 https://a.com/tea/green?x=1'],
    [{ hostname: 'b.com' }, '302 http://b.com/tea/green?x=1'],
    [{ port: 8080 }, '302 http://a.com:8080/tea/green?x=1'],
    [{ path: { type: 'ReplaceFullPath', replaceFullPath: '/new' } }, '302 http://a.com/new?x=1'],
    [
      { path: { type: 'ReplacePrefixMatch', replacePrefixMatch: '/' } },
      '302 http://a.com/green?x=1',
    ],
  ])('redirect according to %j', (filter, to) => expect(location(filter)).toBe(to))

  it('modify the headers and path of the forwarded request', () => {
    const requestHeaderModifier = {
      set: [{ name: 'A', value: '3' }],
      add: [{ name: 'B', value: '4' }],
      remove: ['host'],
    }
    const path = { type: 'ReplacePrefixMatch', replacePrefixMatch: '/cup' }
    const changed = applyRequestFilters(
      incoming,
      [
        { type: 'RequestHeaderModifier', requestHeaderModifier },
        { type: 'URLRewrite', urlRewrite: { hostname: 'b.com', path } },
      ],
      candidate,
    )
    expect(changed.headers).toEqual({ a: '3', b: '2,4', host: 'b.com' })
    expect(changed.path).toBe('/cup/green?x=1')
  })
})

it.each([
  ['b.a.com', 'b.a.com', false],
  ['c.a.com', 'd.a.com', false],
  ['c.a.com', 'b.a.com', true],
  ['b.a.com', 'c.a.com', true],
  ['b.a.com', 'other.com', false],
])('with the TLS name %s, the Host %s is misdirected: %s', (serverName, host, expected) => {
  const snapshot = snapshotOf({ listeners: [{ hostname: '*.a.com' }, { hostname: 'b.a.com' }] })
  const listeners = listenerRoutesOf(planOf(snapshot).gateways.get('shop/gate')!)
  const selected = selectListener(listeners, 80, serverName)!
  expect(isMisdirected(listeners, selected, request(`${host}/`))).toBe(expected)
})

it('waits for the shorter of two timeouts, and without limit for 0s', () => {
  expect(timeoutOf(undefined)).toBe(seconds(15))
  expect(timeoutOf({ request: '10s', backendRequest: '2s' })).toBe(seconds(2))
  expect(timeoutOf({ request: '0s', backendRequest: '2s' })).toBe(seconds(2))
  expect(timeoutOf({ request: '0s' })).toBeGreaterThan(minutes(100_000))
})

it('does not accept a Gateway with an unsupported type of address', () => {
  const gateway = { spec: { addresses: [{ type: 'Hostname', value: 'a.com' }] } }
  const { rejection } = addressStatusOf(gateway as unknown as Gateway, undefined)
  expect(rejection).toMatchObject({ type: 'Accepted', reason: 'UnsupportedAddress' })
})
