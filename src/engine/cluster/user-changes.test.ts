import { expect, it } from 'vitest'
import { scenario } from '../../testing/scenario/scenario'
import { seconds } from '../sim/time'
import { inspectUserChanges } from './user-changes'

it('lists what the user wrote or broke, and nothing that a controller wrote', () => {
  const c = scenario({ masters: 1, workers: 2 })
  c.boot()
  const changes = () => inspectUserChanges(c.sim.causes).changes
  expect(changes()).toEqual([])

  c.apply(`apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: default }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: nginx, image: "nginx:1.27" }] }
`)
  c.perform({ type: 'isolate', machine: 'worker-2' })
  c.advance(seconds(5))
  c.perform({ type: 'powerOff', machine: 'worker-2', how: 'abrupt' })
  c.advance(seconds(5))

  const [write, fault, ...others] = changes()
  const web = { kind: 'Deployment', namespace: 'default', name: 'web' }
  expect(write).toEqual({ object: web, anchor: { type: 'object', object: web } })
  expect(fault?.object).toEqual({ kind: 'Node', namespace: '', name: 'worker-2' })
  expect(fault?.anchor.type === 'step' && c.sim.causes.step(fault.anchor.id)?.verb).toBe('powerOff')
  expect(others).toEqual([])
})
