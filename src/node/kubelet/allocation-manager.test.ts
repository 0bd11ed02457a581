import { expect, it } from 'vitest'
import { PODS } from '../../api/resources'
import { seconds } from '../../sim/time'
import type { ApiFixture } from '../../testing/fixtures/api-fixture'
import {
  cluster,
  events,
  pod,
  run,
  shell,
  startKubelet,
  state,
} from '../../testing/fixtures/node-fixture'

function resize(api: ApiFixture, name: string, resources: object) {
  const where = { namespace: 'default', name, subresource: 'resize' }
  const body = { spec: { containers: [{ name: 'c', resources }] } }
  const result = api.runTask(api.client.patch(PODS, where, 'strategic-merge', body))
  api.advance(seconds(5))
  return result
}

const sleeper = (cpu: string, more: object = {}) => ({
  ...shell('exec sleep 3600', { resources: { requests: { cpu } }, ...more }),
  terminationGracePeriodSeconds: 1,
})

const resizeConditions = (api: ApiFixture, name: string) =>
  pod(api, name)?.status?.conditions?.filter(({ type }) => type.startsWith('PodResize'))

it('refuses a resize above allocatable, and defers one until a neighbor leaves', () => {
  const { api, machine } = cluster()
  run(api, 'it', sleeper('1'))
  run(api, 'neighbor', sleeper('2'))
  api.advance(seconds(5))
  expect(resize(api, 'it', { requests: { cpu: '100' } })).toMatchObject({
    error: {
      code: 403,
      message: `pods "it" is forbidden: node didn't have enough allocatable resources: cpu, requested: 100000, allocatable: 4000`,
    },
  })

  resize(api, 'it', { requests: { cpu: '3' } })
  const message =
    "Node didn't have enough resource: cpu, requested: 3000, used: 2000, capacity: 4000"
  const deferred = [
    { type: 'PodResizePending', reason: 'Deferred', message, observedGeneration: 2 },
  ]
  expect(resizeConditions(api, 'it')).toMatchObject(deferred)
  api.sim.inject('test.restart', () => machine.process('kubelet')?.kill())
  api.sim.inject('test.restart', () => startKubelet(machine.host(machine.bootOwner), {}))
  api.advance(seconds(5))
  expect(resizeConditions(api, 'it')).toMatchObject(deferred)
  expect(state(api, 'it')).toMatchObject({
    allocatedResources: { cpu: '1' },
    resources: { requests: { cpu: '1' } },
  })

  api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'neighbor' }))
  api.advance(seconds(5))
  expect(resizeConditions(api, 'it')).toEqual([])
  expect(state(api, 'it')).toMatchObject({
    allocatedResources: { cpu: '3' },
    resources: { requests: { cpu: '3' } },
    restartCount: 0,
  })
  expect(events(api, 'it').at(-1)).toBe(
    'ResizeCompleted: Pod resize completed: {"containers":[{"name":"c","resources":{"requests":{"cpu":"3"}}}],"generation":2}',
  )
})

it('keeps a memory limit below the current use in progress, unless the container restarts', () => {
  const { api } = cluster()
  const resources = { limits: { memory: '200Mi' }, requests: { memory: '10Mi' } }
  const script = 'dd if=/dev/zero of=/dev/shm/x bs=1M count=50; exec sleep 3600'
  const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }]
  run(api, 'it', shell(script, { resources }))
  run(api, 'restarts', sleeper('1', { resources, resizePolicy }))
  api.advance(seconds(5))
  resize(api, 'it', { limits: { memory: '20Mi' } })
  expect(resizeConditions(api, 'it')).toMatchObject([
    {
      type: 'PodResizeInProgress',
      reason: 'Error',
      message: expect.stringContaining('container "c" memory limit (20971520) below current usage'),
    },
  ])
  expect(state(api, 'it')).toMatchObject({ resources, restartCount: 0 })
  resize(api, 'it', { limits: { memory: '100Mi' } })
  expect(resizeConditions(api, 'it')).toEqual([])

  resize(api, 'restarts', { limits: { memory: '20Mi' } })
  expect(resizeConditions(api, 'restarts')).toEqual([])
  expect(state(api, 'restarts')).toMatchObject({
    resources: { limits: { memory: '20Mi' } },
    restartCount: 1,
  })
})
