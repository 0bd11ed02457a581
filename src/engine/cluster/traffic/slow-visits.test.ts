import { expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { visitTimeoutSeconds } from '../../lab/commands/commands'
import { seconds } from '../../sim/time'

const pod = (node: string) => `
apiVersion: v1
kind: Pod
metadata: {name: web-${node}, labels: {app: web}}
spec: {nodeName: ${node}, containers: [{name: web, image: nginx}]}
---`
const app = `${pod('worker-1')}${pod('worker-2')}
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: nginx
  rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]`

it('behind ingress-nginx, a dead worker fails only the visits that give up before the retry', () => {
  const c = scenario({ masters: 1, workers: 2, ingress: true })
  c.boot()
  c.apply(app)
  c.advance(seconds(90))
  const visit = { type: 'startTraffic', from: 'internet', url: 'http://shop.example.com' } as const
  const patient = { ...visit, name: 'patient' }
  c.perform({ ...patient, perSecond: 2, timeoutSeconds: visitTimeoutSeconds })
  c.perform({ ...visit, perSecond: 3 })
  c.advance(seconds(5))
  c.perform({ ...patient, perSecond: 5 })
  const stream = () => c.state.traffic?.[0]
  expect(stream()).toMatchObject({ answered: 10, timeoutSeconds: 15 })

  c.machine('worker-2').powerOff('abrupt')
  c.advance(seconds(3))
  expect(stream()?.waiting).toBeGreaterThan(0)
  c.advance(seconds(27))
  expect(stream()?.failed).toBeLessThanOrEqual(2)
  expect(stream()?.recent.latency?.p95Micros).toBeGreaterThan(seconds(5))
  expect(c.state.traffic?.[1]?.failed).toBeGreaterThan(10)
})

it('a visit that fails after 15 s is recent, although later ones have succeeded', () => {
  const c = scenario({ masters: 1, workers: 2, ingress: true })
  c.boot()
  const annotations = 'annotations: {nginx.ingress.kubernetes.io/proxy-connect-timeout: "60"}'
  c.apply(app.replace('Ingress\nmetadata: {', `$&${annotations}, `))
  c.advance(seconds(90))
  const url = 'http://shop.example.com'
  c.perform({ type: 'startTraffic', from: 'internet', url, timeoutSeconds: visitTimeoutSeconds })
  c.machine('worker-2').powerOff('abrupt')
  c.advance(seconds(14))
  expect(c.state.traffic?.[0]?.failed).toBe(0)
  c.advance(seconds(4))
  expect(c.state.traffic?.[0]?.recent.failed).toBeGreaterThan(5)
})

it.each([
  ['time out', 'worker-2'],
  ['are refused', undefined],
])('counts as many visits that %s in 10 s as the total and the timeline do', (_, machine) => {
  const c = scenario({ masters: 1, workers: 2 })
  c.boot()
  const target = `type: NodePort, ports: [{port: 80, nodePort: 30080, targetPort: ${machine ? 80 : 81}}]`
  c.apply(app.replace('ports: [{port: 80}]', target))
  c.advance(seconds(20))
  c.perform({ type: 'startTraffic', from: 'internet', url: 'http://any-worker:30080' })
  if (machine) c.machine(machine).powerOff('abrupt')
  c.advance(seconds(10))
  const stream = () => c.state.traffic?.[0] ?? c.fail('no traffic')
  const before = stream().failed
  c.advance(seconds(10))
  const { ended, failed, perSecond, seconds: timeline } = stream()
  const lane = timeline.slice(-15, -5).reduce((sum, second) => sum + second.failed, 0)
  expect(ended.failed).toBeGreaterThan(perSecond * 3)
  expect(Math.abs(ended.failed - (failed - before))).toBeLessThanOrEqual(1)
  expect(Math.abs(ended.failed - lane)).toBeLessThanOrEqual(perSecond)
})
