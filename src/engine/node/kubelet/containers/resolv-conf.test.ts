import { expect, it } from 'vitest'
import type { PodSpec } from '../../../api/generated/core-v1'
import { flagDefaults } from '../configuration'
import { podResolvConf } from './resolv-conf'

function resolve(spec: Partial<PodSpec>, fields = {}, nodeFile = 'nameserver 192.168.0.1\n') {
  const pod = {
    metadata: { name: 'it', namespace: 'a' },
    spec: { containers: [], ...spec },
    status: {},
  }
  const configuration = {
    ...flagDefaults,
    clusterDNS: ['10.96.0.10'],
    clusterDomain: 'cluster.local',
    ...fields,
  }
  const warnings: string[] = []
  const text = podResolvConf(pod, { configuration, nodeFile }, (...parts) =>
    warnings.push(parts.join(' ')),
  )
  return { text, warnings: warnings.join('\n') }
}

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
  expect(resolve(spec)).toEqual({ text, warnings: '' })
})

it("searches the cluster's domain, and then those of the node's last search line", () => {
  const { text } = resolve({}, { clusterDomain: 'k8s' }, 'search old\r\nsearch lan.\r\n')
  expect(text).toContain('search a.svc.k8s svc.k8s k8s lan\n')
})

it('cuts the name servers and the search list to their limits, with warnings', () => {
  const searches = Array.from({ length: 30 }, (_, index) => `d${index}`)
  const nameservers = ['10.0.0.1', '10.0.0.2', '10.0.0.3']
  const { text, warnings } = resolve({ dnsConfig: { nameservers, searches } })
  expect(text).not.toMatch(/10\.0\.0\.3|d29/)
  expect(warnings).toMatch(
    /^DNSConfigForming Nameserver .* 10.0.0.2\nDNSConfigForming Search .* d28$/,
  )
})

it("falls back to the node's settings without clusterDNS", () => {
  const { text, warnings } = resolve({}, { clusterDNS: [] })
  expect(text).toBe('nameserver 192.168.0.1\n')
  expect(warnings).toMatch(/^MissingClusterDNS /)
})
