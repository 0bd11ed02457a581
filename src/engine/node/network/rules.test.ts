import { describe, expect, it } from 'vitest'
import type { Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { formatIpv4, parseCidr, parseIpv4 } from '../../std/ipv4'
import { RouteTable } from './route-table'
import { RuleTable } from './rule-table'
import { serviceRules } from './rules'
import { resolveClusterName } from './service-names'
import { parseUrl } from './url'

function service(spec: Service['spec'], name = 'web'): Service {
  return {
    metadata: { name, namespace: 'default' },
    spec: { clusterIP: '10.96.0.9', ports: [{ port: 80, nodePort: 30080 }], ...spec },
    status: {},
  }
}

/**
 * Builds an EndpointSlice from entries such as `10.244.1.2@n1`. The suffix `!` means not ready, and
 * `~` means terminating but serving.
 */
function slice(text: string): EndpointSlice {
  return {
    metadata: { name: 's' },
    addressType: 'IPv4',
    ports: [{ name: '', port: 8080 }],
    endpoints: text
      .split(' ')
      .filter(Boolean)
      .map((part) => {
        const [, ip = '', nodeName = '', mark] = /^([\d.]+)@(\w+)([!~]?)$/.exec(part) ?? []
        const terminating = mark === '~'
        const conditions = { ready: mark === '', serving: mark !== '!', terminating }
        return { addresses: [ip], nodeName, conditions }
      }),
  }
}

const formatBackends = (backends: readonly { ip: string; port: number }[]) =>
  backends.map(({ ip, port }) => `${ip}:${port}`).join(' ')

/** Returns the backends that node n1, in zone a, selects for the cluster IP. */
function selectedBackends(slices: readonly EndpointSlice[], spec: object = {}): string {
  const [, destination] = serviceRules(service(spec), slices).destinations[0] ?? []
  if (!destination) return 'nothing'
  const { endpoints, isLocal } = destination
  return formatBackends(
    isLocal
      ? endpoints.localEndpoints('n1')
      : endpoints.clusterEndpoints({ node: 'n1', zone: 'a' }),
  )
}

describe('service rules', () => {
  it.each([
    ['10.1.0.1@n1 10.1.0.2@n2', {}, '10.1.0.1:8080 10.1.0.2:8080'],
    ['10.1.0.1@n1! 10.1.0.2@n2', {}, '10.1.0.2:8080'],
    ['10.1.0.1@n1! 10.1.0.2@n2~', {}, '10.1.0.2:8080'],
    ['10.1.0.1@n1 10.1.0.2@n2~', {}, '10.1.0.1:8080'],
    ['10.1.0.1@n1!', {}, ''],
    ['', {}, ''],
    ['10.1.0.1@n1 10.1.0.2@n2', { internalTrafficPolicy: 'Local' }, '10.1.0.1:8080'],
    ['10.1.0.1@n1~ 10.1.0.2@n2', { internalTrafficPolicy: 'Local' }, '10.1.0.1:8080'],
    ['10.1.0.2@n2', { internalTrafficPolicy: 'Local' }, ''],
  ])('NW1 [%s] %j: [%s]', (endpoints, spec, backends) => {
    expect(selectedBackends([slice(endpoints)], spec)).toBe(backends)
  })

  const hinted = (marks: readonly (readonly [zone?: string, node?: string])[]): EndpointSlice => ({
    ...slice(''),
    endpoints: marks.map(([zone, node], i) => ({
      addresses: [`10.1.0.${i + 1}`],
      hints: {
        ...(zone ? { forZones: [{ name: zone }] } : {}),
        ...(node ? { forNodes: [{ name: node }] } : {}),
      },
    })),
  })

  it.each([
    ['its zone', [['a'], ['b']], '10.1.0.1:8080'],
    [
      'its node before its zone',
      [
        ['a', 'n2'],
        ['a', 'n1'],
        ['b', 'n3'],
      ],
      '10.1.0.2:8080',
    ],
    [
      'its zone when no hint names its node',
      [
        ['a', 'n2'],
        ['b', 'n3'],
      ],
      '10.1.0.1:8080',
    ],
    ['all when its zone has none', [['b'], ['c']], '10.1.0.1:8080 10.1.0.2:8080'],
    ['all when a hint is missing', [['a'], []], '10.1.0.1:8080 10.1.0.2:8080'],
  ] as const)('follow topology hints to %s', (_, marks, backends) => {
    expect(selectedBackends([hinted(marks)])).toBe(backends)
  })

  it('distinguishes ports with the same name by protocol, and ignores slices of another IP family', () => {
    const ports = [
      { name: 'dns', port: 53, protocol: 'UDP' },
      { name: 'dns', port: 5353, protocol: 'TCP' },
    ]
    const both = { ...slice('10.1.0.1@n1'), ports }
    const spec = { ports: [{ name: 'dns', port: 53, protocol: 'TCP' }] }
    expect(selectedBackends([both], spec)).toBe('10.1.0.1:5353')
    expect(selectedBackends([{ ...both, addressType: 'IPv6' }], spec)).toBe('')
  })

  it('are cached and shared by all nodes', () => {
    const [one, slices] = [service({}), [slice('10.1.0.1@n1')]]
    expect(serviceRules(one, slices)).toBe(serviceRules(one, [...slices]))
    expect(serviceRules(one, [slice('')])).not.toBe(serviceRules(one, slices))
  })

  it('cover each address of a Service, except a load balancer IP with ipMode Proxy', () => {
    const balanced: Service = {
      ...service({
        externalIPs: ['192.0.2.1'],
        loadBalancerSourceRanges: ['10.0.0.0/8'],
        healthCheckNodePort: 30_999,
      }),
      status: {
        loadBalancer: { ingress: [{ ip: '203.0.113.1' }, { ip: '203.0.113.2', ipMode: 'Proxy' }] },
      },
    }
    const { destinations, healthPort } = serviceRules(balanced, [])
    expect(destinations.map(([key, { reach }]) => `${reach} ${key}`)).toEqual([
      'clusterIP 10.96.0.9:80/TCP',
      'externalIP 192.0.2.1:80/TCP',
      'balancer 203.0.113.1:80/TCP',
      'nodePort :30080/TCP',
    ])
    expect(destinations.filter(([, { allowed }]) => allowed)).toHaveLength(1)
    expect(healthPort).toBe(30_999)
  })

  it('can be deleted for one Service without affecting another', () => {
    const table = new RuleTable()
    const slices = [slice('10.1.0.1@n1')]
    table.set('default/a', serviceRules(service({ clusterIP: '10.96.0.1' }, 'a'), slices))
    table.set('default/b', serviceRules(service({ clusterIP: '10.96.0.2' }, 'b'), slices))
    table.delete('default/a')
    expect(table.byAddress('10.96.0.1', 80, 'TCP')).toBeUndefined()
    expect(table.byAddress('10.96.0.2', 80, 'TCP')?.service).toBe('default/b')
    expect(table.byNodePort(30080, 'TCP')?.service).toBe('default/b')
  })

  it('resolve names with the search domains of a pod', () => {
    const table = new RuleTable()
    const slices = [slice('10.1.0.1@n1 10.1.0.2@n2')]
    table.set('default/web', serviceRules(service({}), slices))
    table.set('default/db', serviceRules(service({ clusterIP: 'None' }), slices))
    const type = 'ExternalName'
    const alias = { type, clusterIP: '', externalName: 'web.default.svc.cluster.local' }
    table.set('other/alias', serviceRules(service(alias), []))
    table.set(
      'other/loop',
      serviceRules(service({ type, clusterIP: '', externalName: 'loop.other' }), []),
    )
    expect(resolveClusterName(table, 'web', 'default')).toEqual(['10.96.0.9'])
    expect(resolveClusterName(table, 'web', 'other')).toEqual([])
    expect(resolveClusterName(table, 'web.default.svc', 'other')).toEqual(['10.96.0.9'])
    expect(resolveClusterName(table, 'db.default', 'other')).toEqual(['10.1.0.1', '10.1.0.2'])
    expect(resolveClusterName(table, 'alias', 'other')).toEqual(['10.96.0.9'])
    expect(resolveClusterName(table, 'loop', 'other')).toEqual([])
    const fqdn = 'web.default.svc.cluster.local'
    expect(resolveClusterName(table, `${fqdn}.`, 'other')).toEqual(['10.96.0.9'])
    expect(resolveClusterName(table, 'web.default.', 'default')).toEqual([])
    expect(resolveClusterName(table, 'web.svc.cluster.local', 'default')).toEqual([])
  })

  it('resolve the names of endpoints and pods', () => {
    const table = new RuleTable()
    const port = { name: 'http', port: 80 }
    const endpoints = [{ addresses: ['10.1.0.1'], hostname: 'db-0' }, { addresses: ['10.1.0.2'] }]
    const slices = [{ ...slice(''), endpoints, ports: [{ name: 'http', port: 8080 }] }]
    table.set('a/web', serviceRules(service({ ports: [port] }), slices))
    table.set('a/db', serviceRules(service({ clusterIP: 'None', ports: [port] }), slices))
    const find = (name: string) => resolveClusterName(table, name, 'a')
    expect(find('db-0.db')).toEqual(['10.1.0.1'])
    expect(find('10-1-0-2.db.a.svc.cluster.local')).toEqual(['10.1.0.2'])
    expect(find('db-1.db')).toEqual([])
    expect(find('10-1-0-9.a.pod.cluster.local')).toEqual(['10.1.0.9'])
  })
})

describe('addresses', () => {
  it('are parsed, formatted and routed by CIDR', () => {
    expect(formatIpv4(parseIpv4('203.0.113.255') ?? 0)).toBe('203.0.113.255')
    expect(parseIpv4('256.1.1.1')).toBeUndefined()
    expect(parseCidr('10.244.3.7/24')).toEqual({ first: parseIpv4('10.244.3.0'), size: 256 })
    expect(parseCidr('10.244.3.0/33')).toBeUndefined()
    const routes = new RouteTable()
    routes.set('n1', '10.0.0.1', ['10.244.1.0/24'])
    routes.set('n2', '10.0.0.2', ['10.244.2.0/24'])
    expect(routes.machineOf('10.244.2.200')).toBe('10.0.0.2')
    routes.set('n3', '10.0.0.3', ['10.244.2.0/24'])
    routes.set('n2', '10.0.0.2', ['10.244.3.0/24'])
    expect(routes.machineOf('10.244.2.200')).toBe('10.0.0.3')
    expect(routes.machineOf('10.244.3.200')).toBe('10.0.0.2')
    routes.set('n2', '10.0.0.2', [])
    expect(routes.machineOf('10.244.3.200')).toBeUndefined()
    expect(routes.machineOf('fd00:10:244:1::9')).toBeUndefined()
    routes.set('n1', '10.0.0.1', ['10.244.1.0/24', 'fd00:10:244:1::/64'])
    expect(routes.machineOf('fd00:10:244:1::9')).toBe('10.0.0.1')
  })

  it.each([
    ['http://web.default', 'web.default 80 /'],
    ['web:8080/a?b=c', 'web 8080 /a?b=c'],
    ['http://web?x=1', 'web 80 /?x=1'],
    ['https://Web/x/y', 'web 443 /x/y'],
    ['http://[fd00:10:96::A]:8080/x', 'fd00:10:96::a 8080 /x'],
    ['http://web:99999', undefined],
    ['ftp://web', undefined],
    ['http://', undefined],
  ])('are parsed from the URL %s', (text, expected) => {
    const url = parseUrl(text)
    expect(url && `${url.host} ${url.port} ${url.path}`).toBe(expected)
  })
})

it('has separate rules for TCP and UDP on the same port', () => {
  const table = new RuleTable()
  const ports = [
    { name: 'web', port: 53, nodePort: 30_053 },
    { name: 'dns', port: 53, nodePort: 30_053, protocol: 'UDP' },
  ]
  const service = {
    metadata: { name: 'a', namespace: 'b' },
    spec: { clusterIP: '10.96.0.9', ports },
  }
  table.set('b/a', serviceRules(service as unknown as Service, []))
  expect(table.byAddress('10.96.0.9', 53, 'TCP')?.port.name).toBe('web')
  expect(table.byAddress('10.96.0.9', 53, 'UDP')?.port.name).toBe('dns')
  expect(table.byNodePort(30_053, 'UDP')?.port.name).toBe('dns')
  table.delete('b/a')
  expect(table.byAddress('10.96.0.9', 53, 'UDP')).toBeUndefined()
})
