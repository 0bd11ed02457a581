// @vitest-environment jsdom
import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { sessionFixture } from '../../session/owners/session-fixture'
import { lab, machine } from '../machine/lab-fixture'
import { timersOf } from './timers'

it('lists no timers for the pods of system namespaces, which the stage hides', () => {
  const images = { default: 'nginx:1.27', 'ingress-nginx': 'registry.k8s.io/ingress-nginx:v1' }
  const pulls = Object.values(images).map((image) => ({ image, startedAt: 0, endsAt: 5_000_000 }))
  const { session } = sessionFixture(lab([machine('worker-1', { pulls })], { time: 0 }))
  for (const [namespace, image] of Object.entries(images)) {
    const spec = { nodeName: 'worker-1', containers: [{ name: 'main', image }] }
    session.cluster.pods.put({ metadata: { name: 'a', namespace }, spec, status: {} } as Pod)
  }
  session.cluster.pods.flush()
  const timers = timersOf(session).get()
  expect(timers.map(({ description }) => description)).toEqual([
    'the pull of nginx:1.27 on worker-1 ends',
  ])
})
