import { beforeAll, describe, expect, it } from 'vitest'
import { GATEWAYS, INGRESSES, PODS } from '#engine/api/resources'
import { ingressAddress } from '#engine/cluster/add-ons/ingress-nginx'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { hopText } from '#engine/lab/traffic/hop-text'
import { minutes, seconds } from '#engine/sim/time'
import { type Scenario, scenario } from './scenario'

const echo = (name: string) => `
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec: { containers: [{ name: c, image: "hashicorp/http-echo:1.0", args: ["-text=${name}"] }] }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80, targetPort: 5678 }] }
---`

const ingress = (name: string, host: string, spec: string, service = 'tea') => `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: ${name} }
spec:
  ${spec}
  rules:
    - host: ${host}
      http:
        paths:
          - { path: /tea, pathType: Prefix, backend: { service: { name: ${service}, port: { number: 80 } } } }
---`

const objects = `${echo('tea')}
apiVersion: v1
kind: Service
metadata: { name: empty }
spec: { selector: { app: nothing }, ports: [{ port: 80 }] }
---${ingress('menu', 'menu.example.com', 'ingressClassName: nginx')}
${ingress('dry', 'dry.example.com', 'ingressClassName: nginx', 'empty')}
${ingress('lost', 'lost.example.com', 'ingressClassName: nginx', 'gone')}
${ingress('safe', 'safe.example.com', 'tls: [{ hosts: [safe.example.com], secretName: safe-tls }]')}
${ingress('other', 'other.example.com', 'ingressClassName: traefik')}
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: site }
spec: { gatewayClassName: kubarium, listeners: [{ name: http, port: 80, protocol: HTTP }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: tea }
spec:
  parentRefs: [{ name: site }]
  hostnames: [gate.example.com, '*.wide.example.com']
  rules: [{ matches: [{ path: { value: /tea } }], backendRefs: [{ name: tea, port: 80 }] }]
`

const hopTexts = ({ hops = [] }: TrafficResponse) => hops.map(hopText)

it("a request from the internet reaches an Ingress through the cloud's load balancer", () => {
  const c = scenario({ masters: 1, workers: 1, ingress: true, provider: 'cloud' })
  c.boot()
  c.apply(
    `${echo('tea')}${ingress('menu', 'menu.example.com', 'ingressClassName: nginx')}`.slice(0, -3),
  )
  const hasAddress = () => !!c.get(INGRESSES, 'default/menu')?.status?.loadBalancer?.ingress?.length
  c.until('the Ingress has an address', hasAddress, minutes(3))
  c.until('the pod runs', () => c.get(PODS, 'default/tea')?.status?.phase === 'Running')
  c.advance(seconds(10))
  const response = c.request('internet', 'http://menu.example.com/tea')
  expect(hopTexts(response)).toContainEqual(expect.stringMatching(/^The load balancer at 203/))
  expect(response).toMatchObject({ status: 200, body: 'tea\n' })
})

describe('the trace of a request through an ingress controller', () => {
  let c: Scenario
  beforeAll(() => {
    c = scenario({ masters: 1, workers: 2, ingress: true })
    c.boot()
    c.apply(objects)
    const hasAddress = (name: string) =>
      !!c.get(INGRESSES, `default/${name}`)?.status?.loadBalancer?.ingress?.length
    c.until(
      'the Ingress has an address',
      () => hasAddress('menu') && hasAddress('safe'),
      minutes(2),
    )
    c.until('the pod runs', () => c.get(PODS, 'default/tea')?.status?.phase === 'Running')
    c.until(
      'the Gateway has an address',
      () => !!c.get(GATEWAYS, 'default/site')?.status?.addresses?.length,
    )
    c.advance(seconds(5))
  })

  it('shows the host lookup, the matching rule, the pod and the response', () => {
    const response = c.request('internet', 'http://menu.example.com/tea/green')
    expect(response).toMatchObject({ status: 200, body: 'tea\n' })
    // The request crosses a link only if the controller and the pod are on different workers.
    expect(hopTexts(response).filter((text) => !text.includes(' went from worker-'))).toEqual([
      expect.stringMatching(
        /^menu\.example\.com has no DNS record here\. This test used the address of Ingress menu, [\d.]+\.$/,
      ),
      expect.stringMatching(/^The request entered the cluster at worker-\d\.$/),
      expect.stringMatching(/^Service ingress-nginx\/ingress-nginx-controller chose /),
      'Rule menu.example.com/tea of Ingress menu (class nginx) leads to Service tea.',
      'The controller chose tea, the only endpoint of Service tea.',
      'tea answered on port 5678.',
      expect.stringMatching(/^ingress-nginx\/ingress-nginx-controller\S+ answered on port 80\.$/),
    ])
    expect(response.mend).toBeUndefined()
  })

  it.each([
    [
      'http://menu.example.com/coffee',
      /^No Ingress of class nginx matches menu\.example\.com\/coffee, so the answer is 404/,
      'Add a rule for the path /coffee',
    ],
    [
      'http://dry.example.com/tea',
      /^Service empty has no ready endpoints, so the controller answered 503/,
      'Check service/empty spec.selector.',
    ],
    [
      'http://lost.example.com/tea',
      /^Ingress lost takes .* Service default\/gone doesn't exist/,
      'Check the name and the port',
    ],
    [
      'http://other.example.com/tea',
      /^Ingress other has the host other\.example\.com, but its class traefik doesn't exist/,
      'Set ingressClassName of Ingress other',
    ],
    [
      'http://safe.example.com/tea',
      /^Ingress safe redirects to https:\/\/safe\.example\.com\/tea \(308\)/,
      'Test https://safe.example.com/tea',
    ],
    [
      'https://safe.example.com/tea',
      /^Secret safe-tls has no certificate for safe\.example\.com, so the controller showed its own/,
      'Create Secret safe-tls',
    ],
  ])('explains why %s fails or is redirected', (url, text, mend) => {
    const response = c.request('outside', url)
    expect(hopTexts(response)).toContainEqual(expect.stringMatching(text))
    expect(response.mend).toMatch(mend)
  })

  it('names a matching Ingress that the controller ignores because of its class', () => {
    const host = `x.${ingressAddress}.nip.io`
    expect(c.request('internet', `http://${host}/tea`).mend).toMatch(
      'Use a host that an Ingress has',
    )
    c.apply(ingress('wild', host, 'ingressClassName: traefik').replace(/---$/, ''))
    c.advance(seconds(5))
    const ignored = c.request('internet', `http://${host}/tea`)
    expect(hopTexts(ignored).join()).toMatch('but its class is traefik')
    expect(ignored.mend).toBe('Set ingressClassName of Ingress wild to nginx.')
  })

  it('shows the matching route of a Gateway', () => {
    const response = c.request('internet', 'http://gate.example.com/tea')
    expect(response).toMatchObject({ status: 200, body: 'tea\n' })
    expect(hopTexts(response)).toContain(
      'Rule gate.example.com/tea of HTTPRoute tea leads to Service tea.',
    )
    // In the Gateway API, a wildcard host name matches any number of labels.
    const deep = c.request('internet', 'http://a.b.wide.example.com/tea')
    expect(deep).toMatchObject({ status: 200, body: 'tea\n' })
    const lost = c.request('internet', 'http://gate.example.com/coffee')
    expect(hopTexts(lost)).toContain(
      'No route of Gateway site matches gate.example.com/coffee, so the answer is 404.',
    )
  })

  it('shows the controller timing out when a NetworkPolicy drops its requests', () => {
    c.apply(`
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed }
spec: { podSelector: { matchLabels: { app: tea } }, policyTypes: [Ingress] }
`)
    c.advance(seconds(5))
    const response = c.request('outside', 'http://menu.example.com/tea')
    expect(response.status).toBe(504)
    const lines = hopTexts(response)
    expect(
      lines.filter((text) => text.startsWith('NetworkPolicy closed allows no ingress')),
    ).toHaveLength(1)
    expect(lines).toContain('The controller tried 3 times without success, so it answered 504.')
    expect(response.mend).toMatch(
      /^Add a NetworkPolicy for tea that allows ingress from ingress-nginx/,
    )
  })
})
