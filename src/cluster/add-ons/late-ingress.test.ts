import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { type Scenario, scenario } from '../../testing/scenario/scenario'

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

const namesOf = (c: Scenario, wanted: string) =>
  c.cluster.objects().flatMap(({ kind, metadata }) => (kind === wanted ? metadata.name : []))
const hasControllers = (c: Scenario) => namesOf(c, 'Deployment').includes('gateway-controller')
const hasWebhook = (c: Scenario) => namesOf(c, 'ValidatingWebhookConfiguration').length > 0

function boot(masters: number): Scenario {
  const c = scenario({ masters, workers: 2, ingress: true, lateIngress: true })
  c.boot()
  c.advance(seconds(3))
  expect(namesOf(c, 'IngressClass')).toEqual(['nginx'])
  expect(namesOf(c, 'GatewayClass')).toEqual(['kubarium'])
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
