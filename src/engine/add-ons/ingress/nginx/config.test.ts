import { describe, expect, it } from 'vitest'
import type { Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import type { Ingress } from '../../../api/generated/networking-v1'
import { subjectFor } from '../../../api/pki/name'
import { selfSignedCertificate } from '../../../api/pki/self-signed'
import { randomStream } from '../../../sim/random'
import type { HttpRequest } from '../../../userland/net/network'
import { RoundRobin } from './balance'
import { buildNginxConfig, fakeCertificate, type IngressSnapshot } from './config'
import { forwardedHeaders, withClient } from './forwarded'
import { guard } from './guards'
import { rewritePath, routeOf } from './route'
import { configWarnings } from './warnings'

type Annotations = { readonly [name: string]: string }
/**
 * A short description of an Ingress. Each rule is `host/path type service`, with `*` for no host.
 */
interface IngressSketch {
  readonly name: string
  readonly rules?: readonly string[]
  readonly annotations?: Annotations
  readonly defaultService?: string
  readonly tls?: readonly { readonly hosts?: readonly string[]; readonly secretName?: string }[]
}

const types = { p: 'Prefix', e: 'Exact', i: 'ImplementationSpecific' } as const

function ingressOf(sketch: IngressSketch, age: number): Ingress {
  const { name, rules = [], annotations = {}, defaultService, tls } = sketch
  const service = (one: string) => ({ service: { name: one, port: { number: 80 } } })
  const prefixed = Object.entries(annotations).map(([key, value]) => [
    `nginx.ingress.kubernetes.io/${key}`,
    value,
  ])
  return {
    metadata: {
      name,
      namespace: 'shop',
      creationTimestamp: `2026-01-01T00:00:${10 + age}Z`,
      annotations: Object.fromEntries(prefixed),
    },
    spec: {
      ...(defaultService ? { defaultBackend: service(defaultService) } : {}),
      ...(tls ? { tls } : {}),
      rules: rules.map((rule) => {
        const [, host, path, type, to = ''] = /^([^/]*)(\S*) (\w) (\S+)$/.exec(rule) ?? []
        const pathType = types[type as keyof typeof types]
        return {
          ...(host === '*' ? {} : { host }),
          http: { paths: [{ path, pathType, backend: service(to) }] },
        }
      }),
    },
  } as unknown as Ingress
}

const services = ['tea', 'green', 'coffee', 'next']
const certificate = selfSignedCertificate(subjectFor('tea'), ['tea.example.com'])

const configFor = (...sketches: readonly IngressSketch[]) =>
  buildNginxConfig(snapshotFor(...sketches))

function snapshotFor(...sketches: readonly IngressSketch[]): IngressSnapshot {
  return {
    ingresses: sketches.map(ingressOf),
    options: {},
    service: (key) =>
      services.includes(key.slice('shop/'.length))
        ? ({ spec: { ports: [{ port: 80, targetPort: 8080 }] } } as unknown as Service)
        : undefined,
    slices: (key) => {
      const index = services.indexOf(key.slice('shop/'.length))
      const endpoints = [1, 2].map((n) => ({ addresses: [`10.0.${index}.${n}`] }))
      return [{ ports: [{ port: 8080, protocol: 'TCP' }], endpoints } as unknown as EndpointSlice]
    },
    certificate: (key) => (key === 'shop/tea-tls' ? certificate : undefined),
    hasSecret: (key) => key.endsWith('/s'),
  }
}

const request = (url: string, headers: HttpRequest['headers'] = {}): HttpRequest => {
  const slash = url.indexOf('/')
  const host = url.slice(0, slash)
  return { method: 'GET', path: url.slice(slash), headers: { host, ...headers }, body: '' }
}

const incomingOf = (request: HttpRequest, options = {}) =>
  withClient({ request, from: '10.1.2.3', isSecure: request.tls !== undefined }, options)

/** Returns the Service that a URL is routed to, and the path that the Service receives. */
function routedTo(config: ReturnType<typeof configFor>, url: string): string {
  const { location, lacksSlash } = routeOf(config, request(url))
  if (lacksSlash) return `301 ${location.path}`
  const name = /^shop-(.*)-80$/.exec(location.upstream ?? '')?.[1] ?? '404'
  return `${name} ${rewritePath(location, request(url))}`
}

describe('paths', () => {
  const menu = configFor({
    name: 'menu',
    rules: [
      '*/tea p tea',
      '*/tea/green p green',
      '*/coffee e coffee',
      'a.com/ p next',
      '*/pot i tea',
      'a.com/cup/ p tea',
      '*/mug/ e tea',
    ],
  })
  it.each([
    ['x.com/tea', 'tea /tea'],
    ['x.com/tea/', 'tea /tea/'],
    ['x.com/tea/black', 'tea /tea/black'],
    ['x.com/teapot', '404 /teapot'],
    ['x.com/tea/green/1', 'green /tea/green/1'],
    ['x.com/coffee', 'coffee /coffee'],
    ['x.com/coffee/', '404 /coffee/'],
    // ImplementationSpecific is Prefix, unless the host has regular expressions.
    ['x.com/pot/1', 'tea /pot/1'],
    ['x.com/potato', '404 /potato'],
    ['a.com/cup', '301 /cup/'],
    ['x.com/mug', '301 /mug/'],
    ['a.com/tea', 'next /tea'],
    ['a.com:8080/x?q=1', 'next /x?q=1'],
    ['A.COM/', 'next /'],
    ['a.com./', 'next /'],
    ['x.com//tea', 'tea //tea'],
    ['x.com/tea/../coffee', 'coffee /tea/../coffee'],
  ])('%s is routed to %s', (url, to) => expect(routedTo(menu, url)).toBe(to))
})

describe('hosts', () => {
  const all = configFor(
    { name: 'old', rules: ['*.tea.com/ p tea', 'green.tea.com/ p green'] },
    { name: 'young', rules: ['green.tea.com/ p coffee', 'green.tea.com/new p next'] },
    { name: 'rest', defaultService: 'coffee' },
    { name: 'own', defaultService: 'next', rules: ['own.com/tea p tea'] },
  )
  it.each([
    ['green.tea.com/', 'green /'],
    ['green.tea.com/new', 'next /new'],
    ['black.tea.com/', 'tea /'],
    ['a.black.tea.com/', 'coffee /'],
    ['tea.com/', 'coffee /'],
    ['own.com/', 'next /'],
    ['own.com/tea', 'tea /tea'],
  ])('%s is routed to %s', (url, to) => expect(routedTo(all, url)).toBe(to))
})

describe('rewriting', () => {
  const groups = configFor({
    name: 'groups',
    rules: ['*/api(/|$)(.*) i tea'],
    annotations: { 'rewrite-target': '/$2', 'use-regex': 'true' },
  })
  const whole = configFor(
    { name: 'whole', rules: ['*/tea p tea'], annotations: { 'rewrite-target': '/' } },
    { name: 'beside', rules: ['*/coffee p coffee'] },
  )
  it.each([
    [groups, 'x/api/v1/cups?size=2', 'tea /v1/cups?size=2'],
    [groups, 'x/api', 'tea /'],
    [groups, 'x/apis', '404 /apis'],
    [whole, 'x/tea/green', 'tea /'],
    // One rule with a rewrite turns all paths of its host into regular expressions.
    [whole, 'x/coffeemaker', 'coffee /coffeemaker'],
    [whole, 'x/COFFEE', 'coffee /COFFEE'],
  ])('%#: %s is routed to %s', (at, url, to) => expect(routedTo(at, url)).toBe(to))
})

function guardResult(annotations: Annotations, url: string, changes: Partial<HttpRequest> = {}) {
  const tls = [{ hosts: ['tea.example.com'], secretName: 'tea-tls' }]
  const config = configFor({ name: 'a', rules: ['tea.example.com/ p tea'], annotations, tls })
  const incoming = { ...request(url), ...changes }
  const { location, server } = routeOf(config, incoming)
  const response = guard(incomingOf(incoming), {
    settings: location.settings,
    hasTls: server.certificate !== undefined,
    hasNoEndpoints: false,
    users: () => ['jane:{PLAIN}secret'],
    checkLimits: () => undefined,
  })
  return response && [response.status, response.headers?.Location ?? ''].join(' ').trim()
}

describe('responses from nginx itself', () => {
  const tls = 'tea.example.com'
  it.each([
    [{}, '/cup?x=1', {}, '308 https://tea.example.com/cup?x=1'],
    [{}, '/cup', { tls }, undefined],
    [{ 'ssl-redirect': 'false' }, '/cup', {}, undefined],
    [
      { 'ssl-redirect': 'false', 'force-ssl-redirect': 'true' },
      '/',
      {},
      '308 https://tea.example.com',
    ],
    [{ 'app-root': '/shop' }, '/', { tls }, '302 https://tea.example.com/shop'],
    [{ 'permanent-redirect': 'https://new.com' }, '/', {}, '301 https://new.com'],
    [{ 'temporal-redirect': 'https://new.com' }, '/', {}, '302 https://new.com'],
    [{ 'whitelist-source-range': '10.0.0.0/8' }, '/', { tls }, undefined],
    [{ 'whitelist-source-range': '192.168.0.0/16,10.9.0.0/16' }, '/', { tls }, '403'],
    [{ 'whitelist-source-range': 'home' }, '/', { tls }, '503'],
    [{ 'denylist-source-range': '10.1.2.3' }, '/', { tls }, '403'],
    [{ 'proxy-body-size': '1k' }, '/', { tls, body: 'x'.repeat(1_025) }, '413'],
    [{ 'proxy-body-size': '0' }, '/', { tls, body: 'x'.repeat(2_000_000) }, undefined],
    [{ 'auth-type': 'basic', 'auth-secret': 's' }, '/', { tls }, '401'],
    [{ 'auth-type': 'basic', 'auth-secret': 'missing' }, '/', { tls }, '503'],
    [{ 'auth-type': 'basic', 'auth-secret': 'other/s' }, '/', { tls }, '503'],
    // An invalid value leaves the default in place.
    [{ 'ssl-redirect': 'no' }, '/cup', {}, '308 https://tea.example.com/cup'],
    [{ 'proxy-body-size': '10MB' }, '/', { tls, body: 'x'.repeat(2_000_000) }, '413'],
  ] as const)('%j %s %j: %s', (annotations, path, changes, expected) => {
    expect(guardResult(annotations, `tea.example.com${path}`, changes)).toBe(expected)
  })

  it('accepts a valid user name and password', () => {
    const headers = { host: 'tea.example.com', authorization: 'Basic amFuZTpzZWNyZXQ=' }
    const annotations = { 'auth-type': 'basic', 'auth-secret': 's' }
    expect(guardResult(annotations, 'tea.example.com/', { tls, headers })).toBeUndefined()
  })
})

it('presents the certificate of a host, or the fake certificate', () => {
  const rules = ['tea.example.com/ p tea', 'other.com/ p tea', 'plain.com/ p tea']
  const tls = [{ hosts: ['tea.example.com'], secretName: 'tea-tls' }, { hosts: ['other.com'] }]
  const { servers } = configFor({ name: 'a', rules, tls }, { name: 'b', rules: ['no.com/ p tea'] })
  expect(servers.get('tea.example.com')?.certificate).toBe(certificate)
  expect(servers.get('other.com')?.certificate).toBe(fakeCertificate)
  expect(servers.get('no.com')?.certificate).toBeUndefined()
})

describe('a canary', () => {
  const share = (canary: Annotations, headers: HttpRequest['headers'] = {}) => {
    const config = configFor(
      { name: 'main', rules: ['a.com/ p tea'] },
      { name: 'canary', rules: ['a.com/ p next'], annotations: { canary: 'true', ...canary } },
    )
    const balancer = new RoundRobin(randomStream(1, 'test'))
    const primary = config.upstreams.get('shop-tea-80')!
    const chosen = Array.from({ length: 1_000 }, () =>
      balancer.choose(config.upstreams, primary, incomingOf(request('a.com/', headers)), 0),
    )
    return chosen.filter(({ upstream }) => upstream.name === 'shop-next-80').length
  }
  const byHeader = { 'canary-by-header': 'X-Next' }
  it('receives its weighted share of requests', () => {
    expect(share({ 'canary-weight': '20' })).toBeGreaterThan(150)
    expect(share({ 'canary-weight': '20' })).toBeLessThan(250)
    expect(share({})).toBe(0)
  })
  it.each([
    [byHeader, { 'x-next': 'always' }, 1_000],
    [{ ...byHeader, 'canary-weight': '100' }, { 'x-next': 'never' }, 0],
    [{ ...byHeader, 'canary-by-header-value': 'yes' }, { 'x-next': 'yes' }, 1_000],
    [{ ...byHeader, 'canary-by-header-value': 'yes' }, { 'x-next': 'always' }, 0],
    [{ 'canary-by-cookie': 'next' }, { cookie: 'a=b; next=always' }, 1_000],
  ])('%j with %j receives %i of 1000 requests', (canary, headers, count) => {
    expect(share(canary, headers as HttpRequest['headers'])).toBe(count)
  })
})

it('sends a client with an affinity cookie to the same pod', () => {
  const at = configFor({ name: 'a', rules: ['a.com/ p tea'], annotations: { affinity: 'cookie' } })
  const balancer = new RoundRobin(randomStream(1, 'test'))
  const primary = at.upstreams.get('shop-tea-80')!
  const choose = (cookie: string) =>
    balancer.choose(at.upstreams, primary, incomingOf(request('a.com/', { cookie })), 1)
  const first = choose('')
  expect(first.cookie).toMatch(/^1\.\d+\.\d+\|[0-9a-f]{32}$/)
  const again = Array.from({ length: 20 }, () => choose(`INGRESSCOOKIE=${first.cookie}`))
  expect(again.every(({ endpoints }) => endpoints[0]?.host === first.endpoints[0]?.host)).toBe(true)
  expect(again[0]?.cookie).toBeUndefined()
})

it('sends requests with the same upstream-hash-by key to the same pod', () => {
  const annotations = { 'upstream-hash-by': '$arg_user' }
  const { upstreams } = configFor({ name: 'a', rules: ['a.com/ p tea'], annotations })
  const balancer = new RoundRobin(randomStream(1, 'test'))
  const podsFor = (pathOf: (index: number) => string) => {
    const choices = Array.from({ length: 20 }, (_, index) => {
      const incoming = incomingOf(request(`a.com${pathOf(index)}`))
      return balancer.choose(upstreams, upstreams.get('shop-tea-80')!, incoming, 1)
    })
    return new Set(choices.map(({ endpoints }) => endpoints[0]?.host)).size
  }
  expect(podsFor((index) => `/${index}?user=jane`)).toBe(1)
  expect(podsFor((index) => `/?user=${index}`)).toBe(2)
})

it('uses the default backend and the default certificate of its flags', () => {
  const snapshot = snapshotFor({ name: 'a', rules: ['a.com/ p tea'], tls: [{ hosts: ['a.com'] }] })
  const flags = { defaultService: 'shop/coffee', defaultSecret: 'shop/tea-tls' }
  const { servers, upstreams } = buildNginxConfig({ ...snapshot, ...flags })
  expect(upstreams.get('upstream-default-backend')?.endpoints[0]?.host).toBe('10.0.2.1')
  expect(servers.get('a.com')?.certificate).toBe(certificate)
})

it('warns about missing Services, endpoints and certificates', () => {
  const rules = ['a.com/ p gone', 'b.com/ p tea']
  const tls = [
    { hosts: ['a.com'], secretName: 'gone-tls' },
    { hosts: ['b.com'], secretName: 'tea-tls' },
  ]
  const snapshot = { ...snapshotFor({ name: 'a', rules, tls }), slices: () => [] }
  expect(configWarnings(buildNginxConfig(snapshot), snapshot).map(([, text]) => text)).toEqual([
    'Error obtaining Endpoints for Service "shop/gone": no object matching key "shop/gone" in local store',
    'Service "shop/tea" does not have any active Endpoint.',
    'Error getting SSL certificate "shop/gone-tls": local SSL certificate shop/gone-tls was not found. Using default certificate',
    expect.stringContaining('x509: certificate is valid for tea.example.com, not b.com'),
    expect.stringContaining('does not contain a Common Name or Subject Alternative Name'),
    'Using default certificate',
  ])
})

const trusting = { 'use-forwarded-headers': 'true' }

it.each([
  [{}, '10.1.2.3', '10.1.2.3', 'http'],
  [trusting, '1.1.1.1', '1.1.1.1', 'https'],
  [{ ...trusting, 'proxy-real-ip-cidr': '10.0.0.0/8' }, '2.2.2.2', '2.2.2.2', 'https'],
  [
    { ...trusting, 'compute-full-forwarded-for': 'true' },
    '1.1.1.1',
    '1.1.1.1, 2.2.2.2, 10.1.2.3',
    'https',
  ],
  [{ 'enable-real-ip': 'true' }, '1.1.1.1', '1.1.1.1', 'http'],
])('with the options %j, reports the client %s', (options, client, forwardedFor, scheme) => {
  const headers = { 'x-forwarded-for': '1.1.1.1, 2.2.2.2', 'x-forwarded-proto': 'https' }
  expect(forwardedHeaders(incomingOf(request('a.com/', headers), options))).toMatchObject({
    'x-real-ip': client,
    'x-forwarded-for': forwardedFor,
    'x-forwarded-proto': scheme,
    'x-original-forwarded-for': '1.1.1.1, 2.2.2.2',
  })
})
