import { describe, expect, it } from 'vitest'
import type { ResourceQuota } from '../../generated/core-v1'
import { formatQuantity } from '../../machinery/quantity'
import type { KubeObject, ResourceRef } from '../../object'
import { DEPLOYMENTS, PERSISTENTVOLUMECLAIMS, PODS, SERVICES } from '../../resources'
import { isCounted, isInScope, totalUsage, usageOf } from './quota-usage'

const resources = (cpu: string, memory: string) => ({
  requests: { cpu, memory },
  limits: { memory },
})
const object = (fields: object) => ({ metadata: { name: 'x' }, ...fields }) as KubeObject
const used = (ref: ResourceRef, fields: object) =>
  Object.fromEntries(
    [...usageOf(ref, object(fields), 0)].map(([name, amount]) => [name, formatQuantity(amount)]),
  )

describe('quota usage', () => {
  it('charges a pod the sum of its containers, or its largest init container', () => {
    const spec = {
      containers: [
        { name: 'a', resources: resources('100m', '64Mi') },
        { name: 'b', resources: resources('200m', '64Mi') },
      ],
      initContainers: [{ name: 'i', resources: resources('1', '32Mi') }],
    }
    expect(used(PODS, { spec })).toEqual({
      'count/pods': '1',
      pods: '1',
      cpu: '1',
      'requests.cpu': '1',
      memory: '128Mi',
      'requests.memory': '128Mi',
      'limits.memory': '128Mi',
    })
    expect(used(PODS, { spec, status: { phase: 'Succeeded' } })).toEqual({ 'count/pods': '1' })
  })

  it('charges the node ports of a Service and the storage of a claim', () => {
    const ports = [{ port: 80 }, { port: 81 }]
    expect(used(SERVICES, { spec: { type: 'NodePort', ports } })).toMatchObject({
      services: '1',
      'services.nodeports': '2',
      'services.loadbalancers': '0',
    })
    const spec = { storageClassName: 'fast', resources: { requests: { storage: '2Gi' } } }
    expect(used(PERSISTENTVOLUMECLAIMS, { spec })).toMatchObject({
      'requests.storage': '2Gi',
      'fast.storageclass.storage.k8s.io/requests.storage': '2Gi',
    })
  })

  it.each([
    [PODS, 'limits.cpu', true],
    [PODS, 'requests.nvidia.com/gpu', true],
    [PODS, 'services', false],
    [DEPLOYMENTS, 'count/deployments.apps', true],
    [DEPLOYMENTS, 'deployments', false],
    [PERSISTENTVOLUMECLAIMS, 'fast.storageclass.storage.k8s.io/persistentvolumeclaims', true],
  ])('%o is counted under %s: %s', (ref, name, expected) =>
    expect(isCounted(ref, name)).toBe(expected),
  )

  it('counts a pod only if it matches the scopes of the quota', () => {
    const inScope = (spec: object, pod: object) =>
      isInScope({ spec } as ResourceQuota, PODS, object({ spec: { containers: [], ...pod } }))
    expect(inScope({ scopes: ['Terminating'] }, { activeDeadlineSeconds: 5 })).toBe(true)
    expect(inScope({ scopes: ['NotBestEffort'] }, {})).toBe(false)
    const high = { scopeName: 'PriorityClass', operator: 'In', values: ['high'] }
    const scopeSelector = { matchExpressions: [high] }
    expect(inScope({ scopeSelector }, { priorityClassName: 'high' })).toBe(true)
    expect(inScope({ scopeSelector }, {})).toBe(false)
  })

  it('sums usage in the format of the first quantity', () => {
    const spec = { containers: [{ name: 'a', resources: resources('100m', '64Mi') }] }
    const usage = usageOf(PODS, object({ spec }), 0)
    expect(totalUsage(['requests.memory', 'pods', 'secrets'], [usage, usage])).toEqual({
      'requests.memory': '128Mi',
      pods: '2',
      secrets: '0',
    })
  })
})
