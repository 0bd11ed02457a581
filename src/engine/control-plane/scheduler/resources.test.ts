import { describe, expect, it } from 'vitest'
import type { Container, PodSpec } from '../../api/generated/core-v1'
import { podRequests, podRequestsForScoring } from './resources'
import { podOf } from './testing/fixtures'

const container = (cpu: string, more: Partial<Container> = {}): Container => ({
  name: 'c',
  image: 'x',
  resources: { requests: { cpu } },
  ...more,
})
const sidecar = (cpu: string) => container(cpu, { restartPolicy: 'Always' })

describe('podRequests', () => {
  it.each<[string, Partial<PodSpec>, number]>([
    ['container requests are summed', { containers: [container('1'), container('500m')] }, 1500],
    [
      'an init container only raises the peak',
      { initContainers: [container('2')], containers: [container('1')] },
      2000,
    ],
    [
      'init container requests are not summed',
      { initContainers: [container('2'), container('3')], containers: [container('1')] },
      3000,
    ],
    [
      'sidecars add to the containers and to later init containers',
      {
        initContainers: [sidecar('1'), container('3'), sidecar('1')],
        containers: [container('1')],
      },
      4000,
    ],
    [
      'a sidecar does not add to an earlier init container',
      { initContainers: [container('3'), sidecar('1')], containers: [container('1')] },
      3000,
    ],
    ['pod overhead is added', { overhead: { cpu: '250m' } }, 350],
    [
      'pod-level requests override the sum of the containers',
      { containers: [container('1')], resources: { requests: { cpu: '3' } } },
      3000,
    ],
  ])('%s', (_, spec, milliCpu) => {
    const pod = podOf('p', { requests: { cpu: '100m' }, spec })
    expect(podRequests(pod).milliCpu).toBe(milliCpu)
  })

  it('uses default requests in scoring for each container that has none', () => {
    const containers = [container('1'), { name: 'd', image: 'x' }]
    const pod = podOf('p', { spec: { containers } })
    const mebibyte = 1024 * 1024
    expect(podRequestsForScoring(pod)).toMatchObject({
      milliCpu: 1100,
      memoryBytes: 400 * mebibyte,
    })
  })
})
