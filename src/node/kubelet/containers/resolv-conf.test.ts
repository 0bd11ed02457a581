import { expect, it } from 'vitest'
import type { PodSpec } from '../../../api/generated/core-v1'
import { podResolvConf } from './resolv-conf'

const machine = () => 'nameserver 192.168.0.1\n'

const cluster =
  'search a.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\n'
const dnsConfig = {
  nameservers: ['1.1.1.1'],
  searches: ['example.com'],
  options: [{ name: 'ndots', value: '2' }, { name: 'edns0' }],
}

it.each<[Partial<PodSpec>, string]>([
  [{}, `${cluster}options ndots:5\n`],
  [{ dnsPolicy: 'Default' }, 'nameserver 192.168.0.1\n'],
  [{ hostNetwork: true }, 'nameserver 192.168.0.1\n'],
  [{ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }, `${cluster}options ndots:5\n`],
  [
    { dnsPolicy: 'None', dnsConfig },
    'search example.com\nnameserver 1.1.1.1\noptions ndots:2 edns0\n',
  ],
  [
    { dnsConfig },
    `${cluster.replace('\n', ' example.com\n')}nameserver 1.1.1.1\noptions ndots:2 edns0\n`,
  ],
])('writes the resolv.conf of a pod with %j', (spec, text) => {
  const pod = { metadata: { name: 'it', namespace: 'a' }, spec: { containers: [], ...spec } }
  expect(podResolvConf({ ...pod, status: {} }, machine)).toBe(text)
})
