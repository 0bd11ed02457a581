import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { parseOptions } from './options'

it('parses flags in the forms that pflag accepts', () => {
  const args = [
    '--kubelet-insecure-tls',
    '--metric-resolution',
    '20s',
    '-v=2',
    '--secure-port=4443',
  ]
  expect(parseOptions(args)).toMatchObject({
    skipsKubeletVerification: true,
    resolution: seconds(20),
    securePort: 4443,
    addressTypes: ['Hostname', 'InternalDNS', 'InternalIP', 'ExternalDNS', 'ExternalIP'],
  })
})

it.each([
  ['--kubelet-insecure', 'unknown flag: --kubelet-insecure'],
  ['--secure-port', 'flag needs an argument: --secure-port'],
  ['--metric-resolution=15', 'flag: time: missing unit in duration "15"'],
  ['--metric-resolution=1s', 'metric-resolution should be a time duration at least 10s'],
  ['--metric-resolution=10s', 'metric-resolution should be larger than kubelet-request-timeout'],
])('refuses %s', (arg, error) => {
  expect(parseOptions([arg])).toContain(error)
})
