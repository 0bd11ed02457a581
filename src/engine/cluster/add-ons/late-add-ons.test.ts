import { expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { seconds } from '../../sim/time'

const ingress = {
  path: '/apis/networking.k8s.io/v1/namespaces/default/ingresses',
  body: { metadata: { name: 'web' }, spec: { rules: [{ host: 'web.test' }] } },
}
const gateway = {
  path: '/apis/gateway.networking.k8s.io/v1/namespaces/default/gateways',
  body: {
    metadata: { name: 'web' },
    spec: {
      gatewayClassName: 'kubarium',
      listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }],
    },
  },
}

const claim = {
  path: '/api/v1/namespaces/default/persistentvolumeclaims',
  body: {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  },
}
const podWithClaim = {
  path: '/api/v1/namespaces/default/pods',
  body: {
    metadata: { name: 'web' },
    spec: {
      containers: [
        { name: 'web', image: 'nginx:1.27', volumeMounts: [{ name: 'data', mountPath: '/data' }] },
      ],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    },
  },
}
const autoscaler = {
  path: '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers',
  body: {
    metadata: { name: 'web' },
    spec: {
      maxReplicas: 2,
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    },
  },
}

const namesOf = (c: Scenario, wanted: string) =>
  c.cluster.objects().flatMap(({ kind, metadata }) => (kind === wanted ? metadata.name : []))
const hasControllers = (c: Scenario) => namesOf(c, 'Deployment').includes('gateway-controller')
const hasWebhook = (c: Scenario) => namesOf(c, 'ValidatingWebhookConfiguration').length > 0

function boot(masters: number): Scenario {
  const c = scenario({
    masters,
    workers: 2,
    ingress: true,
    storage: true,
    metrics: true,
    lateAddOns: true,
  })
  c.boot()
  c.advance(seconds(3))
  expect(namesOf(c, 'IngressClass')).toEqual(['nginx'])
  expect(namesOf(c, 'GatewayClass')).toEqual(['kubarium'])
  expect(namesOf(c, 'StorageClass')).toHaveLength(1)
  expect(namesOf(c, 'Deployment')).toEqual(['coredns'])
  return c
}

it('starts the controllers after half a minute if nothing needs them', () => {
  const c = boot(1)
  expect(c.cluster.diagnose().entries.filter(({ state }) => state !== 'ok')).toEqual([])
  c.until('the webhook is registered', () => hasWebhook(c), seconds(45))
  expect(c.now).toBeGreaterThan(seconds(30))
})

it('starts the controllers for the first Gateway', () => {
  const c = boot(1)
  expect(c.sendRaw({ method: 'POST', ...gateway }).status).toBe(201)
  c.until('the controllers exist', () => hasControllers(c), seconds(0.5))
})

it('starts metrics-server for the first autoscaler', () => {
  const c = boot(1)
  expect(c.sendRaw({ method: 'POST', ...autoscaler }).status).toBe(201)
  const hasServer = () => namesOf(c, 'Deployment').includes('metrics-server')
  c.until('metrics-server exists', hasServer, seconds(0.5))
})

it('starts the CSI driver for the first claim, and diagnoses nothing as stuck meanwhile', () => {
  const c = boot(1)
  for (const request of [claim, podWithClaim]) c.sendRaw({ method: 'POST', ...request })
  const entries = () => c.cluster.diagnose().entries
  for (let step = 0; step < 150; step++) {
    expect(entries().filter(({ state }) => state === 'stuck')).toEqual([])
    c.advance(seconds(step < 50 ? 0.005 : 0.2))
  }
  expect(entries().filter(({ id, state }) => /web|data/.test(id) && state !== 'ok')).toEqual([])
})

it('starts them for the first Ingress while master-1 is off, and never diagnoses it as stuck', () => {
  const c = boot(3)
  c.machine('master-1').powerOff('abrupt')
  c.until('the Ingress exists', () => c.sendRaw({ method: 'POST', ...ingress }).status === 201)
  const isStuck = () =>
    c.cluster.diagnose().entries.some(({ id, state }) => id === 'ingress/web' && state === 'stuck')
  for (let step = 0; step < 100; step++) {
    expect(isStuck()).toBe(false)
    c.advance(seconds(0.005))
  }
  expect(hasControllers(c)).toBe(true)
  c.until('the webhook is registered', () => hasWebhook(c), seconds(20))
})
