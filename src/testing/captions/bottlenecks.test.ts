import { expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { DemoRunner } from './demo-runner'

const pod = (name: string, annotation: string, cpu: string) => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}, annotations: {${annotation}}}
spec: {containers: [{name: main, image: acme/${name}, resources: {requests: {cpu: "${cpu}"}}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 80}]}}
`

function overload(behavior: string, perSecond: number): readonly string[] {
  const runner = new DemoRunner({ masters: 1, workers: 1, calls: true })
  const c = runner.scenario
  const api = pod('api', `kubarium.io/behavior: "${behavior}"`, '1')
  c.apply(
    `${pod('web', 'kubarium.io/calls: api, kubarium.io/behavior: cpu=20ms', '100m')}---${api}`,
  )
  c.advance(seconds(20))
  c.perform({ type: 'startTraffic', from: 'outside', url: 'http://web.default', perSecond })
  c.advance(seconds(10))
  c.perform({ type: 'stopTraffic' })
  c.advance(seconds(30))
  return runner.displayed().filter((text) => /wait/.test(text))
}

it('names the busiest pod of a full node as the bottleneck, once', () => {
  expect(overload('cpu=200ms', 50)).toEqual([
    'api is the bottleneck. Its requests wait because the CPU of worker-1 is full.',
    'Requests to web also wait because the CPU of worker-1 is full.',
    'api has caught up. Its requests no longer wait for CPU time.',
    'web has caught up. Its requests no longer wait for CPU time.',
  ])
})

it.each(['delay=2s', 'cpu=1s'])(
  'finds no bottleneck in a slow app that keeps up: %s',
  (behavior) => {
    expect(overload(behavior, 2)).toEqual([])
  },
)
