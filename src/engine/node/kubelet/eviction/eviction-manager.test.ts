import { describe, expect, it } from 'vitest'
import type { ApiFixture } from '../../../../testing/fixtures/api-fixture'
import {
  cluster,
  events,
  eventsOf,
  execIn,
  get,
  nodeName,
  pod,
  run,
  shell,
  state,
} from '../../../../testing/fixtures/node-fixture'
import type { Node } from '../../../api/generated/core-v1'
import { NODES } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import { flagDefaults } from '../configuration'
import { type EvictionConfiguration, type EvictionPolicy, evictionPolicy } from './thresholds'

/** A pod that allocates `size` at once. The node has 8Gi, of which its system takes 384Mi. */
const hog = (size: string, resources: object = {}) => ({
  containers: [
    {
      name: 'c',
      image: 'polinux/stress',
      command: ['stress', '--vm', '1', '--vm-bytes', size, '--vm-hang', '0'],
      resources,
    },
  ],
})

const withScratch = (script: string, emptyDir: object = {}, resources: object = {}) => ({
  ...shell(`${script}; exec sleep 3600`, {
    resources,
    volumeMounts: [{ name: 'scratch', mountPath: '/scratch' }],
  }),
  volumes: [{ name: 'scratch', emptyDir }],
})

const condition = (api: ApiFixture, type: string) =>
  get<Node>(api, NODES, nodeName)?.status?.conditions?.find((one) => one.type === type)?.status
const phases = (api: ApiFixture, ...names: string[]) =>
  names.map((name) => pod(api, name)?.status?.phase)
const configured = (fields: Partial<EvictionConfiguration>) =>
  cluster({ eviction: evictionPolicy({ ...flagDefaults, ...fields }) as EvictionPolicy })

describe('memory pressure', () => {
  it('evicts the pod that is furthest above its request, and ends after five minutes', () => {
    const { api } = cluster()
    run(api, 'within', hog('5000M', { requests: { memory: '5Gi' } }))
    run(api, 'small', hog('750M'))
    run(api, 'above', hog('2000M', { requests: { memory: '100Mi' } }))
    api.advance(seconds(30))
    expect(phases(api, 'within', 'small', 'above')).toEqual(['Running', 'Running', 'Failed'])
    const { reason, message, conditions } = pod(api, 'above')?.status ?? {}
    expect(reason).toBe('Evicted')
    expect(message).toMatch(
      /^The node was low on resource: memory\. Threshold quantity: 100Mi, available: \d+Ki\. Container c was using 2048320Ki, request is 100Mi, has larger consumption of memory\. $/,
    )
    expect(conditions).toContainEqual(
      expect.objectContaining({
        type: 'DisruptionTarget',
        reason: 'TerminationByKubelet',
        message,
      }),
    )
    expect(events(api, nodeName)).toEqual(
      expect.arrayContaining([
        'EvictionThresholdMet: Attempting to reclaim memory',
        'NodeHasInsufficientMemory: Node worker-1 status is now: NodeHasInsufficientMemory',
      ]),
    )

    run(api, 'best-effort', hog('1M'))
    run(api, 'burstable', hog('1M', { requests: { memory: '10Mi' } }))
    api.advance(minutes(4))
    expect(phases(api, 'best-effort', 'burstable')).toEqual(['Failed', 'Running'])
    expect(pod(api, 'best-effort')?.status?.message).toBe(
      'Pod was rejected: The node had condition: [MemoryPressure]. ',
    )
    expect(condition(api, 'MemoryPressure')).toBe('True')
    api.advance(minutes(1))
    expect(condition(api, 'MemoryPressure')).toBe('False')
  })

  it('lets the kernel kill by QoS class when memory runs out at once', () => {
    const { api } = cluster()
    run(api, 'best-effort', { ...hog('2G'), restartPolicy: 'Never' })
    api.advance(seconds(5))
    run(api, 'guaranteed', hog('6G', { limits: { cpu: '1', memory: '7Gi' } }))
    api.advance(seconds(5))
    expect(state(api, 'best-effort')?.state?.terminated).toMatchObject({
      reason: 'OOMKilled',
      exitCode: 137,
    })
    expect(state(api, 'guaranteed')).toMatchObject({ ready: true, restartCount: 0 })
    expect(eventsOf(api, 'SystemOOM')[0]?.message).toMatch(
      /^System OOM encountered, victim process: stress, pid: \d+$/,
    )
  })

  it('waits for the grace period of a soft threshold, and subtracts reservations', () => {
    const { api } = configured({
      evictionSoft: { 'memory.available': '50%' },
      evictionSoftGracePeriod: { 'memory.available': '1m' },
      systemReserved: { cpu: '500m', memory: '1Gi' },
    })
    expect(get<Node>(api, NODES, nodeName)?.status?.allocatable).toMatchObject({
      cpu: '3500m',
      memory: '7068Mi',
    })
    run(api, 'it', hog('5G'))
    api.advance(seconds(60))
    expect([condition(api, 'MemoryPressure'), ...phases(api, 'it')]).toEqual(['True', 'Running'])
    api.advance(seconds(20))
    expect(pod(api, 'it')?.status?.message).toContain('Threshold quantity: 4Gi')
  })
})

it("doesn't start a pod or a container whose memory limit is a few bytes", () => {
  const { api } = cluster()
  const tiny = shell('sleep 3600', { resources: { limits: { memory: '128' } } })
  run(api, 'alone', tiny)
  run(api, 'shared', {
    containers: [...tiny.containers, { name: 'other', image: 'nginx' }],
    restartPolicy: 'Never',
  })
  api.advance(seconds(5))
  const error = 'container process: container init was OOM-killed (memory limit too low?)'
  expect(eventsOf(api, 'FailedCreatePodSandBox')[0]?.message).toContain(error)
  expect(state(api, 'shared')?.state?.terminated).toMatchObject({
    reason: 'StartError',
    message: expect.stringContaining(error),
  })
})

it('counts the memory of idle and deferred servers, and waking them changes nothing', () => {
  const { api, runtime } = cluster()
  const add = (from: number, to: number) => {
    for (let i = from; i < to; i++)
      run(api, `web-${i}`, { containers: [{ name: 'c', image: 'nginx' }] })
    api.advance(seconds(20))
  }
  add(0, 1)
  add(1, 110)
  const serverBytes = 4 * 2 ** 20 + 320 * 2 ** 10
  expect(runtime().nodeUsage().podsMemory.usedBytes).toBe(110 * serverBytes)
  for (const name of ['web-0', 'web-50']) execIn({ api, runtime }, name, ['true'])
  expect(runtime().nodeUsage().podsMemory.usedBytes).toBe(110 * serverBytes)
})

describe('an emptyDir in memory', () => {
  it("has the size of the pod's memory limit, and counts toward it", () => {
    const node = cluster()
    const { api } = node
    run(api, 'large', withScratch('true', { medium: 'Memory' }, { limits: { memory: '1Gi' } }))
    run(api, 'unlimited', withScratch('true', { medium: 'Memory' }))
    const write = 'dd if=/dev/zero of=/scratch/x bs=1M count=40'
    run(api, 'small', {
      ...withScratch(write, { medium: 'Memory' }, { limits: { memory: '16Mi' } }),
      restartPolicy: 'Never',
    })
    api.advance(seconds(10))
    expect(execIn(node, 'large', ['df', '-h', '/scratch']).shown).toMatch(/tmpfs +1\.0G /)
    expect(execIn(node, 'unlimited', ['df', '-h', '/scratch']).shown).toMatch(/tmpfs +7\.9G /)
    expect(state(api, 'small')?.state?.terminated?.reason).toBe('OOMKilled')
  })
})

describe('disk pressure', () => {
  it('deletes unused images, evicts the largest writer, and frees its emptyDir', () => {
    const { api, runtime } = cluster()
    run(api, 'done', {
      containers: [{ name: 'c', image: 'debian:12', command: ['true'] }],
      restartPolicy: 'Never',
    })
    run(api, 'neighbor', withScratch('fallocate -l 1G /file'))
    api.advance(seconds(10))
    run(api, 'glutton', withScratch('cat /dev/zero > /scratch/all'))
    api.advance(minutes(4))
    expect(phases(api, 'done', 'neighbor', 'glutton')).toEqual(['Succeeded', 'Running', 'Failed'])
    expect(pod(api, 'glutton')?.status?.message).toMatch(
      /^The node was low on resource: ephemeral-storage\. Threshold quantity: 1[05]Gi/,
    )
    expect(
      runtime()
        .images()
        .flatMap(({ names }) => names),
    ).toEqual(['docker.io/library/busybox:1.36'])
    expect(runtime().nodeUsage().disk.usedBytes).toBeLessThan(4 * 2 ** 30)
    run(api, 'late', hog('1M', { requests: { memory: '10Mi' } }))
    api.advance(seconds(2))
    expect(pod(api, 'late')?.status?.message).toContain('The node had condition: [DiskPressure].')
  })

  it('stops a pod above its total limit without its grace period', () => {
    const { api } = cluster()
    const spec = withScratch(
      'fallocate -l 20M /scratch/x',
      {},
      { limits: { 'ephemeral-storage': '10Mi' } },
    )
    const containers = [
      ...spec.containers,
      { name: 'other', image: 'busybox:1.36', command: ['sleep', '3600'] },
    ]
    run(api, 'it', { ...spec, containers })
    api.until(() => eventsOf(api, 'Evicted').length > 0)
    api.advance(seconds(3))
    const message = 'Pod ephemeral local storage usage exceeds the total limit of containers 10Mi. '
    expect(pod(api, 'it')?.status).toMatchObject({ phase: 'Failed', reason: 'Evicted', message })
  })
})
