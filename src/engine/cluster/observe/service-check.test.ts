import { expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { SERVICES } from '../../api/resources'
import { seconds } from '../../sim/time'

const pod = (name: string, node: string, container: string) => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec: {nodeName: ${node}, containers: [{name: main, ${container}}]}`
const service = (name: string, app: string, spec: string) => `
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${app}}, ${spec}}`

function start() {
  const c = scenario({ masters: 1, workers: 2 })
  c.boot()
  const objects = [
    pod('web', 'worker-1', 'image: nginx, lifecycle: {preStop: {sleep: {seconds: 10}}}'),
    pod('game', 'worker-2', 'image: acme/game, ports: [{containerPort: 7777, protocol: UDP}]'),
    service('web', 'web', 'ports: [{name: a, port: 81}, {name: b, port: 80}]'),
    service('web-wrong', 'web', 'ports: [{port: 81}]'),
    service('game', 'game', 'ports: [{port: 7777, protocol: UDP}]'),
    service('headless', 'game', 'clusterIP: None'),
  ]
  c.apply(objects.join('\n---'))
  c.advance(seconds(40))
  const services = c.list(SERVICES, 'default')
  const up = () => services.filter((one) => c.cluster.isServiceUp(one)).map((s) => s.metadata.name)
  return { c, up }
}

it('a Service is up while an endpoint is serving, powered and listening, also without etcd', () => {
  const { c, up } = start()
  expect(up()).toEqual(['game', 'headless', 'web'])
  c.sendRaw({ method: 'DELETE', path: '/api/v1/namespaces/default/pods/web' })
  c.advance(seconds(5))
  expect(up()).toContain('web')
  c.advance(seconds(10))
  c.machine('master-1').powerOff('abrupt')
  expect(up()).toEqual(['game', 'headless'])
  c.machine('worker-2').powerOff('abrupt')
  expect(up()).toEqual([])
})

it("the check doesn't change the run", () => {
  const [checked, unchecked] = [start(), start()]
  checked.up()
  for (const { c } of [checked, unchecked]) c.advance(seconds(30))
  expect(checked.c.sim.traceHash()).toBe(unchecked.c.sim.traceHash())
})
