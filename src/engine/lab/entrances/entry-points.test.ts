import { describe, expect, it } from 'vitest'
import type { Gateway, HTTPRoute } from '../../api/generated/gateway-v1'
import type { Ingress } from '../../api/generated/networking-v1'
import { entryPointsOf } from './entry-points'

const metadata = { name: 'site', namespace: 'shop' }
const none = { ingresses: [], gateways: [], routes: [] }

describe('entryPointsOf', () => {
  it('lists the backends of all rules of an Ingress, which are open once it has an address', () => {
    const backend = (name: string) => ({ service: { name, port: { number: 80 } } })
    const paths = ['web', 'api', 'web'].map((name) => ({
      path: `/${name}`,
      pathType: 'Prefix',
      backend: backend(name),
    }))
    const spec = { rules: [{ http: { paths } }], defaultBackend: backend('rest') }
    const ingress = (status: object) => ({ metadata, spec, status }) as unknown as Ingress
    const [closed] = entryPointsOf({ ...none, ingresses: [ingress({})] })
    expect(closed!.address).toBe('')
    expect(closed!.backends).toEqual(
      ['web', 'api', 'rest'].map((name) => ({ service: `shop/${name}`, open: false })),
    )
    const [open] = entryPointsOf({
      ...none,
      ingresses: [ingress({ loadBalancer: { ingress: [{ ip: '192.168.0.21' }] } })],
    })
    expect(open).toMatchObject({ address: '192.168.0.21', backends: [{ open: true }, {}, {}] })
    expect(closed!.urls).toEqual([])
    expect(open!.urls).toEqual(['192.168.0.21/web', '192.168.0.21/api', '192.168.0.21'])
  })

  it('needs HTTPS below a wildcard certificate, and on an HTTPS listener', () => {
    const spec = { tls: [{ hosts: ['*.a.io'] }], rules: [{ host: 'b.a.io' }] }
    const listeners = ['HTTP', 'HTTPS'].map((name) => ({ name, protocol: name, hostname: 'c.io' }))
    const conditions = [{ type: 'Accepted', status: 'True' }]
    const parents = [{ parentRef: { name: 'site', sectionName: 'HTTPS' }, conditions }]
    const found = entryPointsOf({
      ingresses: [{ metadata, spec } as unknown as Ingress],
      gateways: [{ metadata, spec: { listeners } } as unknown as Gateway],
      routes: [{ metadata, spec: {}, status: { parents } } as unknown as HTTPRoute],
    })
    expect(found.map(({ secureHosts }) => secureHosts)).toEqual([['c.io'], ['b.a.io']])
  })

  it('lists the backends of the routes that a Gateway accepts', () => {
    const yes = (type: string) => ({ type, status: 'True' })
    const gateway = {
      metadata,
      status: { addresses: [{ value: '192.168.0.130' }], conditions: [yes('Programmed')] },
    } as unknown as Gateway
    const route = (service: string, conditions: object[]) =>
      ({
        metadata: { name: service, namespace: 'shop' },
        spec: { rules: [{ backendRefs: [{ name: service }] }] },
        status: { parents: [{ parentRef: { name: 'site' }, conditions }] },
      }) as unknown as HTTPRoute
    const routes = [
      route('web', [yes('Accepted'), yes('ResolvedRefs')]),
      route('gone', [yes('Accepted'), { type: 'ResolvedRefs', status: 'False' }]),
      route('refused', [{ type: 'Accepted', status: 'False' }]),
    ]
    const [entryPoint] = entryPointsOf({ ...none, gateways: [gateway], routes })
    expect(entryPoint!.backends).toEqual([
      { service: 'shop/web', open: true },
      { service: 'shop/gone', open: false },
    ])
  })
})
