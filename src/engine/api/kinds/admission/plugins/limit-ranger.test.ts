import { expect, it } from 'vitest'
import type { LimitRange, LimitRangeItem, Pod } from '../../../generated/core-v1'
import { claimLimitViolations, podLimitViolations, withLimitDefaults } from './limit-ranger'

const range = (...limits: LimitRangeItem[]): LimitRange[] => [
  { metadata: { name: 'usual' }, spec: { limits } },
]
const podWith = (...resources: object[]): Pod =>
  ({
    metadata: { name: 'a' },
    spec: { containers: resources.map((resource, i) => ({ name: `c${i}`, resources: resource })) },
  }) as unknown as Pod

it('defaults missing requests and limits, and records them in an annotation', () => {
  const defaults = { type: 'Container', default: { cpu: '300m' }, defaultRequest: { cpu: '70m' } }
  const pod = withLimitDefaults(podWith({}, { requests: { cpu: '1' } }), range(defaults))
  expect(pod.spec.containers.map(({ resources }) => resources)).toEqual([
    { requests: { cpu: '70m' }, limits: { cpu: '300m' } },
    { requests: { cpu: '1' }, limits: { cpu: '300m' } },
  ])
  expect(pod.metadata.annotations).toEqual({
    'kubernetes.io/limit-ranger':
      'LimitRanger plugin set: cpu request for container c0; cpu limit for container c0; cpu limit for container c1',
  })
  const complete = podWith({ requests: { cpu: '1' }, limits: { cpu: '1' } })
  expect(withLimitDefaults(complete, range(defaults))).toBe(complete)
})

it('rejects containers and pods outside the limit range', () => {
  const bounds = range(
    { type: 'Container', min: { cpu: '100m' }, max: { cpu: '1' } },
    { type: 'Pod', max: { memory: '1Gi' }, maxLimitRequestRatio: { cpu: 2 } },
  )
  const one = { requests: { cpu: '1', memory: '1Gi' }, limits: { cpu: '1', memory: '1Gi' } }
  expect(podLimitViolations(podWith(one), bounds)).toBeUndefined()
  expect(podLimitViolations(podWith(one, one), bounds)).toBe(
    'maximum memory usage per Pod is 1Gi, but limit is 2Gi',
  )
  const uneven = { requests: { cpu: '50m' }, limits: { cpu: '2', memory: '1Gi' } }
  expect(podLimitViolations(podWith(uneven), bounds)).toBe(
    '[minimum cpu usage per Container is 100m, but request is 50m, ' +
      'maximum cpu usage per Container is 1, but limit is 2, ' +
      'cpu max limit to request ratio per Pod is 2, but provided ratio is 40.000000]',
  )
  expect(podLimitViolations(podWith({}), bounds)).toContain(
    'minimum cpu usage per Container is 100m.  No request is specified',
  )
})

it('rejects claims that request too much or too little storage', () => {
  const bounds = range({
    type: 'PersistentVolumeClaim',
    min: { storage: '1Gi' },
    max: { storage: '2Gi' },
  })
  const claim = (storage: string) => ({
    metadata: { name: 'c' },
    spec: { resources: { requests: { storage } } },
    status: {},
  })
  expect(claimLimitViolations(claim('2Gi'), bounds)).toBeUndefined()
  expect(claimLimitViolations(claim('3Gi'), bounds)).toBe(
    'maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 3Gi',
  )
  expect(claimLimitViolations(claim('1Mi'), bounds)).toBe(
    'minimum storage usage per PersistentVolumeClaim is 1Gi, but request is 1Mi',
  )
})
