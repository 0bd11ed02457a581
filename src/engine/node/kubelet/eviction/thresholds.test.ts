import { expect, it } from 'vitest'
import { parseConfiguration } from '../configuration'
import { evictionPolicy } from './thresholds'

function policyOf(fields: string) {
  const header = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n'
  const file = parseConfiguration(header + fields)
  return typeof file === 'string' ? file : evictionPolicy(file.configuration)
}

const signalsOf = (fields: string) => {
  const policy = policyOf(fields)
  return typeof policy === 'string' ? policy : policy.thresholds.map(({ signal }) => signal)
}

it('turns the default thresholds off when the file sets one, unless it merges them', () => {
  const one = 'evictionHard: {nodefs.available: 1Gi}\n'
  expect(signalsOf(one)).toEqual(['nodefs.available'])
  expect(signalsOf(`${one}mergeDefaultEvictionSettings: true`)).toEqual(signalsOf(''))
  expect(signalsOf('')).toHaveLength(4)
})

it("takes kubeadm's transition period of 0s as the default", () => {
  expect(policyOf('evictionPressureTransitionPeriod: 0s')).toMatchObject({
    transitionPeriod: 300e6,
  })
})

it.each([
  ['evictionHard: {memory.free: 1Gi}', 'unsupported eviction signal memory.free'],
  [
    'evictionHard: {memory.available: 120%}',
    'eviction percentage threshold memory.available must be <= 100%: 120%',
  ],
  [
    'evictionSoft: {memory.available: 1Gi}',
    'grace period must be specified for the soft eviction threshold memory.available',
  ],
  ['systemReserved: {memory: lots}', 'failed to parse quantity "lots" for "memory" resource'],
])('refuses %s', (fields, message) => {
  expect(policyOf(fields)).toContain(message)
})
