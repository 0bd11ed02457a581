import { expect, it } from 'vitest'
import type { ApiFixture } from '../../../testing/fixtures/api-fixture'
import {
  cluster,
  events,
  pod,
  run,
  shell,
  startKubelet,
  state,
} from '../../../testing/fixtures/node-fixture'
import { PODS } from '../../api/resources'
import { seconds } from '../../sim/time'
import type { Containerd } from '../runtime/containerd'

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

function resizePod(api: ApiFixture, resources: object | null) {
  const where = { namespace: 'default', name: 'it', subresource: 'resize' }
  const result = api.runTask(api.client.patch(PODS, where, 'merge', { spec: { resources } }))
  api.advance(seconds(15))
  return result
}

const criOf = ({ machine }: ReturnType<typeof cluster>) =>
  machine.process('containerd')?.program as Containerd

const pairOf = (a: string, b: string, limits: object) => ({
  restartPolicy: 'Never',
  resources: { limits },
  containers: [a, b].map((script, i) => ({
    name: `c${i}`,
    image: 'polinux/stress',
    command: ['sh', '-c', script],
  })),
})
const allocate = (size: string) => `stress --vm 1 --vm-bytes ${size} --vm-hang 0`

it("updates downward API files and the pod's totals", () => {
  const { api } = cluster()
  const resourceFieldRef = { containerName: 'c', resource: 'limits.cpu', divisor: '1m' }
  const resources = { requests: { cpu: '100m' }, limits: { cpu: '200m' } }
  const volumeMounts = [{ name: 'd', mountPath: '/d' }]
  const [container] = shell('until grep 400 /d/cpu; do sleep 1; done', {
    resources,
    volumeMounts,
  }).containers
  run(api, 'it', {
    restartPolicy: 'Never',
    containers: [container, { name: 'unlimited', image: 'nginx' }],
    volumes: [{ name: 'd', downwardAPI: { items: [{ path: 'cpu', resourceFieldRef }] } }],
  })
  api.advance(seconds(5))
  resize(api, 'it', { requests: { cpu: '300m' }, limits: { cpu: '400m' } })
  expect(state(api, 'it')?.state?.terminated?.exitCode).toBe(0)
  expect(pod(api, 'it')?.status?.allocatedResources).toEqual({ cpu: '300m' })
  expect(pod(api, 'it')?.status?.resources).toEqual({ requests: { cpu: '300m' } })
})

it("holds a pod's memory limit for the sum of its containers, and kills the largest", () => {
  const node = cluster()
  const { api } = node
  const spec = pairOf(allocate('150M'), `sleep 10; ${allocate('80M')}`, { memory: '200Mi' })
  run(api, 'it', spec)
  run(api, 'small', spec)
  api.advance(seconds(5))
  const [first] = criOf(node).pod(pod(api, 'it')?.metadata.uid ?? '').containers
  expect(first?.config.oomScoreAdj).toBe(988)
  resizePod(api, { limits: { memory: '300Mi' } })
  const reasons = (name: string) =>
    pod(api, name)?.status?.containerStatuses?.map(({ state }) => state?.terminated?.reason)
  expect(reasons('small')).toEqual(['OOMKilled', undefined])
  expect(reasons('it')).toEqual([undefined, undefined])
  resizePod(api, { limits: { memory: '200Mi' } })
  expect(resizeConditions(api, 'it')?.[0]?.message).toContain('pod memory limit (209715200) below')
  expect(pod(api, 'it')?.status?.resources?.limits).toEqual({ memory: '300Mi' })
  expect(JSON.stringify(resizePod(api, null))).toContain('pod-level resources cannot be removed')
})

it("shares a pod's CPU limit among its containers, also after a resize", () => {
  const node = cluster()
  const { api } = node
  run(api, 'it', pairOf('stress --cpu 1', 'stress --cpu 1', { cpu: '400m' }))
  api.advance(seconds(20))
  const stats = () => criOf(node).stats().pods[0]
  const usage = () => stats()?.containers.map(({ cpuMillis }) => Math.round(cpuMillis))
  expect(usage()).toEqual([200, 200])
  expect(stats()?.throttling.recentPercent).toBe(100)
  resizePod(api, { limits: { cpu: '1' } })
  expect(usage()).toEqual([500, 500])
  resizePod(api, { limits: { cpu: '3' } })
  expect(usage()).toEqual([1000, 1000])
  expect(stats()?.throttling.recentPercent).toBe(0)
})
