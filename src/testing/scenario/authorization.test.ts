import { beforeAll, describe, expect, it } from 'vitest'
import type { Status } from '#engine/api/generated/meta-v1'
import { resourcePath } from '#engine/api/object'
import {
  CLUSTERROLEBINDINGS,
  CLUSTERROLES,
  DEPLOYMENTS,
  EVENTS,
  NODES,
  PODS,
} from '#engine/api/resources'
import { seconds } from '#engine/sim/time'
import { webDeployment } from './manifest'
import { type Scenario, scenario } from './scenario'

let c: Scenario

beforeAll(() => {
  c = scenario({ masters: 1, workers: 1, ingress: false })
  c.boot()
  c.settle()
})

const pods = (namespace: string, prefix: string) =>
  c.list(PODS, namespace).filter(({ metadata }) => metadata.name.startsWith(prefix))

function logOf(prefix: string): string {
  const name = pods('kube-system', prefix)[0]?.metadata.name
  const path = resourcePath(PODS, { namespace: 'kube-system', name, subresource: 'log' })
  const { status, body } = c.sendRaw({ method: 'GET', path })
  return status === 200 ? String(body) : ''
}

function restartApiServer(): void {
  c.machine('master-1').crash('kube-apiserver')
  c.until('the API server is back', () => c.send({ method: 'GET', path: '/readyz' }).ok)
}

describe('removing a binding', () => {
  it('AU1 stops the ReplicaSet controller, but not the Deployment controller', () => {
    c.delete(CLUSTERROLEBINDINGS, 'system:controller:replicaset-controller')
    c.apply(webDeployment('web', 1))
    expect(() => c.advance(seconds(1))).toThrow('AU1: replicaset-controller was refused')
    c.access.isEnabled = false
    c.advance(seconds(2))
    expect(c.list(EVENTS, 'default').map(({ reason }) => reason)).toContain('ScalingReplicaSet')
    expect(pods('default', 'web')).toEqual([])
    expect(logOf('kube-controller-manager')).toContain(
      'User \\"system:serviceaccount:kube-system:replicaset-controller\\" cannot',
    )
  })

  it('AZ5 is undone for the default policy when an API server starts', () => {
    const optOut = { 'rbac.authorization.kubernetes.io/autoupdate': 'false' }
    c.patch(CLUSTERROLES, 'system:heapster', { metadata: { annotations: optOut }, rules: [] })
    c.patch(CLUSTERROLES, 'system:kube-dns', { rules: [] })
    c.patch(CLUSTERROLEBINDINGS, 'system:monitoring', { subjects: [{ kind: 'User', name: 'eve' }] })
    restartApiServer()
    c.until('web runs', () => c.get(DEPLOYMENTS, 'default/web')?.status.readyReplicas === 1)
    expect(c.get(CLUSTERROLES, 'system:heapster')?.rules ?? []).toEqual([])
    expect(c.get(CLUSTERROLES, 'system:kube-dns')?.rules).toHaveLength(4)
    const { subjects = [] } = c.get(CLUSTERROLEBINDINGS, 'system:monitoring') ?? {}
    expect(subjects.map(({ name }) => name)).toEqual(['eve', 'system:monitoring'])
  })

  it('keeps a new CoreDNS pod from becoming ready', () => {
    c.delete(CLUSTERROLEBINDINGS, 'system:coredns')
    for (const { metadata } of pods('kube-system', 'coredns')) {
      c.delete(PODS, `kube-system/${metadata.name}`)
    }
    c.advance(seconds(30))
    expect(c.get(DEPLOYMENTS, 'kube-system/coredns')?.status.readyReplicas).toBeUndefined()
    expect(logOf('coredns')).toMatch(/\[ERROR\] plugin\/kubernetes: .*failed to list \*v1\.Service/)
  })

  it('leaves a new pod Pending', () => {
    c.delete(CLUSTERROLEBINDINGS, 'system:kube-scheduler')
    c.apply(webDeployment('late', 1))
    c.advance(seconds(5))
    expect(pods('default', 'late').map(({ spec }) => spec.nodeName)).toEqual([undefined])
  })

  it('locks the administrator out', () => {
    c.delete(CLUSTERROLEBINDINGS, 'kubeadm:cluster-admins')
    const { body } = c.sendRaw({ method: 'GET', path: resourcePath(NODES, {}) })
    expect((body as Status).message).toBe(
      'nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes" in API group "" at the cluster scope',
    )
  })
})
