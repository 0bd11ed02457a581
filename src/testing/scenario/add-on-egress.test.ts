import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { PODS } from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const allowOnly = (cidr: string, port: number) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: egress, namespace: kube-system }
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress: [{ to: [{ ipBlock: { cidr: ${cidr} } }], ports: [{ port: ${port} }] }]
`

it("CoreDNS needs an egress rule for the API server's endpoint, not its Service (K31)", () => {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  const user = typistAt(c)
  const readyPods = () =>
    c
      .list<Pod>(PODS, 'kube-system')
      .filter((pod) => pod.metadata.name.startsWith('coredns') && isReady(pod))
  c.apply(allowOnly('10.96.0.1/32', 443))
  user.run('kubectl -n kube-system delete pod -l k8s-app=kube-dns')
  c.advance(seconds(70))
  expect(readyPods()).toEqual([])
  expect(user.run('kubectl -n kube-system logs deploy/coredns')).toContain(
    'dial tcp 10.96.0.1:443: i/o timeout',
  )
  c.apply(allowOnly(`${c.sim.machine('master-1')?.ip}/32`, 6443))
  c.until('CoreDNS is ready', () => readyPods().length > 0, seconds(90))
})
