import { describe, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { isReady } from '../../api/machinery/conditions'
import { GATEWAYS, INGRESSES, PODS } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import { minutes, seconds } from '../../sim/time'

const manifests = (workers: number | undefined) => `
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      tolerations: ${workers === 0 ? '[{ operator: Exists }]' : '[]'}
      containers: [{ name: c, image: "nginx:1.27", ports: [{ containerPort: 80, hostPort: 80 }] }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec: { ingressClassName: nginx, defaultBackend: { service: { name: web, port: { number: 80 } } } }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: gate }
spec: { gatewayClassName: kubarium, listeners: [{ name: http, port: 80, protocol: HTTP }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: web }
spec: { parentRefs: [{ name: gate }], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }`

function start(spec: Partial<ClusterSpec>) {
  const c = scenario({ masters: 1, ingress: true, ...spec })
  c.boot()
  c.until('the add-ons are installed', () => c.cluster.hasAddOns())
  c.apply(manifests(spec.workers))
  const addresses = () => [
    c.get(INGRESSES, 'default/web')?.status?.loadBalancer?.ingress?.[0]?.ip,
    c.get(GATEWAYS, 'default/gate')?.status?.addresses?.[0]?.value,
  ]
  c.until('both have an address', () => addresses().every(Boolean))
  c.advance(seconds(45))
  const urls = addresses().map((address) => `http://${address}/`)
  const proxies = () => ['ingress-nginx', 'gateway-system'].map((name) => c.list(PODS, name))
  return {
    c,
    urls,
    nodes: () => proxies().map((pods) => pods.filter(isReady).map(({ spec }) => spec.nodeName)),
    /** The distinct statuses of six requests to each of the two first addresses. */
    statuses: (from = 'internet') => [
      ...new Set(
        urls.flatMap((url) => Array.from({ length: 6 }, () => c.request(from, url).status)),
      ),
    ],
  }
}

describe('the ingress and Gateway controllers', () => {
  it('run on two workers each, leave host ports free, and serve without the masters', () => {
    const { c, urls, nodes, statuses } = start({ workers: 3 })
    for (const names of nodes()) {
      expect(new Set(names.filter((name) => name?.startsWith('worker-'))).size).toBe(2)
    }
    expect(c.list(PODS, 'default').filter(isReady)).toHaveLength(3)
    expect(workstationAt(c).type(`curl -s ${urls[0]}`).stdout).toContain('Welcome to nginx')
    c.perform({ type: 'powerOff', machine: 'master-1' })
    for (const from of ['internet', 'outside', 'worker-1']) expect(statuses(from)).toEqual([200])
  })

  it.each(['none', 'metallb', 'cloud'] as const)(
    'keep their addresses when either worker is off, with the provider %s',
    (provider) => {
      const { c, statuses } = start({ workers: 2, provider })
      for (const machine of ['worker-1', 'worker-2']) {
        c.perform({ type: 'powerOff', machine })
        c.advance(seconds(65))
        expect(statuses(), machine).toEqual([200])
        c.perform({ type: 'powerOn', machine })
        c.advance(minutes(1))
      }
    },
  )

  it('move away from a drained worker', () => {
    const { c, nodes, statuses } = start({ workers: 2 })
    const drain = workstationAt(c).type('kubectl drain worker-1 --ignore-daemonsets')
    expect(drain.stdout).toContain('node/worker-1 drained')
    expect(statuses()).toEqual([200])
    c.advance(seconds(30))
    expect(nodes().flat()).toEqual(Array(4).fill('worker-2'))
  })

  it.each([
    [0, 'master-1'],
    [1, 'worker-1'],
  ])('run in a cluster with %i workers on %s', (workers, node) => {
    const { nodes, statuses } = start({ workers })
    expect(nodes().flat()).toEqual(Array(4).fill(node))
    expect(statuses()).toEqual([200])
  })
})
