import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { PODS, SERVICES } from '../../api/resources'
import { hopText } from '../../lab/traffic/hop-text'
import { minutes, seconds } from '../../sim/time'

const pod = (name: string, container = '') => `
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec: { containers: [{ name: c, image: "nginx:1.27", ports: [{ containerPort: 80 }], ${container} }] }
---`

const service = (
  name: string,
  port: string,
  spec = 'selector: { app: web }',
  namespace = 'default',
) => `
apiVersion: v1
kind: Service
metadata: { name: ${name}, namespace: ${namespace} }
spec: { ports: [{ ${port} }], ${spec} }
---`

const c = scenario({ masters: 1, workers: 1 })
const fromPod = 'pod/default/web'

beforeAll(() => {
  c.boot()
  const manifests = [
    pod('web'),
    pod('slow', 'readinessProbe: { tcpSocket: { port: 81 } }'),
    service('web', 'port: 80'),
    service('mapped', 'port: 8000, targetPort: 80'),
    service('udp', 'port: 80, protocol: UDP'),
    service('target', 'port: 80, targetPort: 8080'),
    service('named', 'port: 80, targetPort: http'),
    service('typo', 'port: 80', 'selector: { app: wbe }'),
    service('slow', 'port: 80', 'selector: { app: slow }'),
    service('manual', 'port: 80', 'type: ClusterIP'),
    service('open', 'port: 80, nodePort: 30080', 'type: NodePort, selector: { app: web }'),
    service('far', 'port: 80', 'type: ClusterIP', 'kube-public'),
  ]
  c.apply(manifests.join('').slice(0, -3))
  c.advance(minutes(1))
})

function failure(from: string, host: string) {
  const { hops = [], mend } = c.request(from, `http://${host}`)
  const hop = hops.find((step) => 'fault' in step)
  return { hop, text: hop && hopText(hop), mend }
}

it.each([
  ['web:8080', 'Service web has no port 8080. It has 80.', 'Use port 80, or add port 8080'],
  ['mapped', 'Service mapped has no port 80. It has 8000.', 'Use port 8000. 80 is its targetPort'],
  ['open:30080', 'Service open has no port 30080', "The node port 30080 works at a node's address"],
  ['udp', 'Service udp has no TCP port 80. It has 80/UDP.', 'Add port 80 with protocol TCP'],
  [
    'target',
    'Nothing listens on port 8080',
    'on 80. Check service/target spec.ports[0].targetPort',
  ],
  ['named', 'no ready endpoints', 'Pod web has no port http. Check service/named'],
  ['typo', 'no ready endpoints', 'No pod has the labels app=wbe.'],
  ['slow', 'no ready endpoints', 'Container c fails its readiness probe'],
  ['manual', 'no ready endpoints', 'It has no selector'],
  ['far', "The name far doesn't exist.", 'Use far.kube-public.'],
])('explains a request from a pod to %s by the objects', (host, text, mend) => {
  expect(failure(fromPod, host)).toMatchObject({
    text: expect.stringContaining(text),
    mend: expect.stringContaining(mend),
  })
})

it('attributes a wrong port or targetPort to the Service, and a lookup to the cluster DNS', () => {
  expect(failure('outside', 'web.default:8080').hop).toMatchObject({ service: 'default/web' })
  expect(failure(fromPod, 'target').hop).toMatchObject({ service: 'default/target' })
  expect(c.request(fromPod, 'http://web').hops?.[0]).toMatchObject({ dns: 'kube-system/kube-dns' })
})

it.each(['outside', 'worker-1'])('sends from %s as the node, which resolves no Service', (from) => {
  const { hops = [], legs } = c.request(from, 'http://web.default')
  const clusterIp = c.get(SERVICES, 'default/web')?.spec.clusterIP
  expect(hops.map(hopText)).toContain(
    `web.default resolves only in pods, not on a node. This test used its address, ${clusterIp}.`,
  )
  expect(legs).toEqual([{ caller: 'worker-1', service: 'default/web', pod: 'default/web' }])
  expect(c.request(from, 'http://worker-1:30080').hops?.map(hopText).join()).not.toContain(
    'in pods',
  )
})

it("explains why the user's computer reaches neither a ClusterIP nor its name", () => {
  const clusterIp = c.get(SERVICES, 'default/web')?.spec.clusterIP as string
  expect(failure('internet', 'web.default')).toMatchObject({
    text: 'web.default is the name of a Service, so it resolves only inside the cluster.',
    mend: expect.stringContaining('Test from a pod, or expose Service web'),
  })
  expect(failure('internet', clusterIp).text).toContain('is the ClusterIP of Service web')
  expect(failure('internet', 'open').mend).toContain('192.168.1.1:30080')
  expect(failure('internet', '192.168.1.1').mend).toContain('Service open has port 30080')
  expect(c.request('outside', 'http://web.default').status).toBe(200)
})

it("lets curl on the user's computer reach a node port, but no ClusterIP and no pod", () => {
  const curl = (host: unknown) => workstationAt(c).type(`curl -sS -m 3 ${host}`)
  expect(curl('192.168.1.1:30080').stdout).toContain('Welcome to nginx')
  expect(curl('x.192.168.1.1.nip.io:30080').stdout).toContain('Welcome to nginx')
  expect(curl(c.get(SERVICES, 'default/web')?.spec.clusterIP).stderr).toContain('(28)')
  expect(curl(c.get(PODS, 'default/web')?.status.podIP).stderr).toContain('(28)')
})

it("forgets failures and pods in a stream's recent results after 10 s", () => {
  const retarget = (app: string) => {
    c.patch(SERVICES, 'default/typo', { spec: { selector: { app } } })
    c.advance(seconds(12))
    return c.state.traffic?.[0]
  }
  c.perform({ type: 'startTraffic', from: 'outside', url: 'http://typo.default' })
  expect(retarget('none')?.lastFailure?.response.mend).toContain('app=none')
  const served = retarget('web')
  expect(served?.failed).toBeGreaterThan(100)
  expect(served?.recent).toMatchObject({
    failed: 0,
    pods: { 'default/web': served?.recent.answered },
  })
  expect(retarget('none')?.recent.pods).toEqual({})
})
