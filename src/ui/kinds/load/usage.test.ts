import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { Sample } from '../../session/objects/metrics-query'
import { leadingUse, podUseOf, resourceUseText } from './usage'

const MIB = 1024 ** 2
const STARTED = '2030-01-01T00:00:00Z'

function podWith(...resources: readonly object[]): Pod {
  const containers = resources.map((one, index) => ({ name: `c${index}`, resources: one }))
  const state = { running: { startedAt: STARTED } }
  const containerStatuses = containers.map(({ name }) => ({ name, state }))
  return { metadata: {}, spec: { containers }, status: { containerStatuses } } as unknown as Pod
}

function sampleOf(cpu: number, memoryMib: number, afterMs = 15_000): Sample {
  const usage = { cpu, memory: memoryMib * MIB }
  const timestampMs = Date.parse(STARTED) + afterMs
  return { ...usage, timestampMs, containers: { c0: usage, c1: usage } }
}

const limited = { requests: { cpu: '200m' }, limits: { cpu: '500m', memory: '100Mi' } }

it('has a limit for a pod only if every container has one', () => {
  const cpuText = (pod: Pod) => resourceUseText(podUseOf(pod, sampleOf(100, 1))!.cpu)
  expect(cpuText(podWith(limited, limited))).toBe('CPU: 200m used, 400m requested, limit 1000m')
  expect(cpuText(podWith(limited, {}))).toBe('CPU: 200m used, 200m requested, no limit')
})

it('counts a pod as throttled if one container averages its limit', () => {
  const isThrottled = (cpu: number) => podUseOf(podWith(limited, {}), sampleOf(cpu, 1))?.isThrottled
  expect([isThrottled(400), isThrottled(499)]).toEqual([false, true])
})

it("ignores a sample from before the container's start", () => {
  expect(podUseOf(podWith(limited), sampleOf(100, 1, -1000))).toBeUndefined()
})

it("compares usage with the status's resources while a resize is pending", () => {
  const pod = podWith({ requests: { cpu: '8' } })
  const [status] = pod.status.containerStatuses!
  const containerStatuses = [{ ...status!, resources: { requests: { cpu: '1' } } }]
  expect(podUseOf({ ...pod, status: { containerStatuses } }, sampleOf(1, 1))?.cpu.request).toBe(
    1000,
  )
})

it.each([
  [{}, 1, 5, undefined],
  [{}, 1000, 5, 'cpu'],
  [{}, 1, 900, 'memory'],
  [{ requests: { memory: '64Mi' } }, 1, 5, 'memory'],
  [{ requests: { cpu: '100m', memory: '64Mi' } }, 1, 5, 'cpu'],
  [{ requests: { cpu: '100m', memory: '64Mi' } }, 1, 60, 'memory'],
  [{ requests: { cpu: '100m' }, limits: { memory: '100Mi' } }, 1, 90, 'memory'],
])('with %j, %im and %i MiB, the stage shows %s', (resources, cpu, memory, shown) => {
  expect(leadingUse(podUseOf(podWith(resources), sampleOf(cpu, memory))!)?.resource).toBe(shown)
})
