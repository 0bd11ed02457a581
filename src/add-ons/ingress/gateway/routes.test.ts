import { describe, expect, it } from 'vitest'
import type { Service } from '../../../api/generated/core-v1'
import type { Gateway, HTTPRoute, ReferenceGrant } from '../../../api/generated/gateway-v1'
import type { HttpRequest } from '../../../userland/net/network'
import { planOf } from './attach'
import { filtered, redirected } from './filters'
import { doorFor, doorsOf, findMatch } from './match'
import { routeOf, type World } from './world'

const certificate = { subject: 'CN = a', issuer: 'CN = ca', names: ['a.com'] }
const backendRefs = [{ name: 'web', port: 80 }]
const from = [{ group: 'gateway.networking.k8s.io', kind: 'HTTPRoute', namespace: 'shop' }]
const grant = { from, to: [{ group: '', kind: 'Service', name: 'web' }] }

function world(changes: {
  readonly listeners?: readonly object[]
  readonly routes?: readonly object[]
  readonly grants?: readonly object[]
}): World {
  const { listeners = [{}], routes = [{}], grants = [] } = changes
  const named = listeners.map((one) => ({ name: 'http', port: 80, protocol: 'HTTP', ...one }))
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
function saidOfRoute(changes: Parameters<typeof world>[0]): string {
  const { parents } = planOf(world(changes))
  const [first = []] = parents.values()
  return (first[0]?.verdicts ?? []).map(({ type, reason }) => `${type}=${reason}`).join(' ')
}

describe('the conditions of a route', () => {
  const fine = 'ResolvedRefs=ResolvedRefs'
  const other = { namespace: 'other' }
  const selected = (team: string) => ({
    allowedRoutes: { namespaces: { from: 'Selector', selector: { matchLabels: { team } } } },
  })
  const to = (ref: object) => [{ rules: [{ backendRefs: [{ name: 'web', port: 80, ...ref }] }] }]
  it.each([
    ['is accepted', {}, `Accepted=Accepted ${fine}`],
    [
      'names a listener that does not exist',
      { routes: [{ parentRefs: [{ name: 'gate', sectionName: 'x' }] }] },
      `Accepted=NoMatchingParent ${fine}`,
    ],
    ['is in another namespace', { routes: [other] }, `Accepted=NotAllowedByListeners ${fine}`],
    [
      'is allowed from all namespaces',
      { routes: [other], listeners: [{ allowedRoutes: { namespaces: { from: 'All' } } }] },
      `Accepted=Accepted ${fine}`,
    ],
    [
      'is allowed by a namespace selector',
      { routes: [other], listeners: [selected('other')] },
      `Accepted=Accepted ${fine}`,
    ],
    [
      'does not match the namespace selector',
      { routes: [other], listeners: [selected('shop')] },
      `Accepted=NotAllowedByListeners ${fine}`,
    ],
    [
      'is of another kind',
      { listeners: [{ allowedRoutes: { kinds: [{ kind: 'GRPCRoute' }] } }] },
      `Accepted=NotAllowedByListeners ${fine}`,
    ],
    [
      'has a different hostname',
      { routes: [{ hostnames: ['b.com'] }], listeners: [{ hostname: 'a.com' }] },
      `Accepted=NoMatchingListenerHostname ${fine}`,
    ],
    [
      'has a hostname under a wildcard',
      { routes: [{ hostnames: ['x.a.com'] }], listeners: [{ hostname: '*.a.com' }] },
      `Accepted=Accepted ${fine}`,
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
      `Accepted=Accepted ${fine}`,
    ],
  ])('that %s', (_, changes, said) => expect(saidOfRoute(changes)).toBe(said))
})

describe('the conditions of a listener', () => {
  const tls = (name: string, more = {}) => ({ tls: { certificateRefs: [{ name, ...more }] } })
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
  ])('for %s', (_, listener, said) => {
    const [gateway] = planOf(world({ listeners: [listener] })).gateways.values()
    const verdicts = gateway?.listeners[0]?.verdicts ?? []
    expect(verdicts.map(({ reason }) => reason).join(' ')).toBe(said)
  })
})

const request = (url: string, more: Partial<HttpRequest> = {}): HttpRequest => {
  const slash = url.indexOf('/')
  const headers = { host: url.slice(0, slash), ...more.headers }
  return { method: 'GET', path: url.slice(slash), body: '', ...more, headers }
}

function found(routes: readonly object[], asked: HttpRequest, listeners?: readonly object[]) {
  const [gateway] = planOf(world({ routes, ...(listeners ? { listeners } : {}) })).gateways.values()
  const door = doorFor(doorsOf(gateway!), 80, asked.headers.host ?? '')
  return door && findMatch(door, asked)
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
  ])('%s with %j selects the rule %s', (url, more, name) => {
    expect(found(routes, request(url, more))?.rule.name).toBe(name)
  })

  it('uses only the routes of the listener with the most specific hostname', () => {
    const listeners = [
      { hostname: '*.a.com', name: 'wide' },
      { hostname: 'b.a.com', name: 'own' },
    ]
    const parentRefs = [{ name: 'gate', sectionName: 'wide' }]
    const wide = [{ parentRefs, rules: [rule('wide', path('/'))] }]
    expect(found(wide, request('c.a.com/'), listeners)?.rule.name).toBe('wide')
    expect(found(wide, request('b.a.com/'), listeners)).toBeUndefined()
  })
})

describe('filters', () => {
  const rules = [{ matches: [{ path: { type: 'PathPrefix', value: '/tea/' } }] }]
  const asked = request('a.com/tea/green?x=1', { headers: { a: '1', b: '2' } })
  const candidate = found([{ rules }], asked)!
  const location = (filter: object, port = 80, isSecure = false) => {
    const answer = redirected(filter, asked, candidate, { port, isSecure })
    return `${answer.status} ${answer.headers?.Location}`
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
    const changed = filtered(
      asked,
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
