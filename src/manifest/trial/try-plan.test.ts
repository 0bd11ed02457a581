import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { containersAt } from '#engine/explain/references/pod-template'
import { withField } from '#engine/std/plain-object'
import { appAfter, empty, offerOf, triedPlan } from '../../testing/additions/steps'
import type { App } from '../additions/addition'

const rule = (kind: string, spec: object) =>
  ({ kind, metadata: { name: 'rule', namespace: 'default' }, spec }) as KubeObject
const limits = (item: object) => rule('LimitRange', { limits: [{ type: 'Container', ...item }] })
const quota = (hard: object) => rule('ResourceQuota', { hard })
const withLive = (app: App, ...live: KubeObject[]): App => ({ ...app, live })
const withFile = (app: App, ...more: KubeObject[]): App => ({
  ...app,
  file: [...app.file, ...more],
})
const resourcesOf = ({ file }: App) => containersAt(file.at(-1)!)[0]?.[0].resources

describe('sizes', () => {
  it.each<[string, KubeObject, object]>([
    ['a minimum', limits({ min: { cpu: '200m' } }), { requests: { cpu: '200m', memory: '64Mi' } }],
    ['a maximum', limits({ max: { memory: '100M' } }), { limits: { cpu: '500m', memory: '100M' } }],
    [
      'a ratio',
      limits({ maxLimitRequestRatio: { cpu: 2 } }),
      { requests: { cpu: '50m' }, limits: { cpu: '100m', memory: '256Mi' } },
    ],
    ['a quota', quota({ 'limits.cpu': '300m' }), { limits: { cpu: '100m', memory: '256Mi' } }],
  ])('fit %s', (_, live, expected) => {
    const app = appAfter('resources Deployment/web', withLive(appAfter('web-app'), live))
    expect(resourcesOf(app)).toMatchObject(expected)
  })

  it('are written for a new pod only if its namespace needs them', () => {
    expect(resourcesOf(appAfter('pod', withLive(empty, quota({ pods: 5 }))))).toBeUndefined()
    expect(resourcesOf(appAfter('pod', withLive(empty, quota({ 'limits.cpu': 4 }))))).toEqual({
      requests: { cpu: '50m' },
      limits: { cpu: '500m' },
    })
  })

  it('replace a default that is too small for a database, and warn of a small maximum', () => {
    const small = { memory: '128Mi' }
    const app = appAfter('mysql', withLive(empty, limits({ default: small })))
    expect(resourcesOf(app)?.limits?.memory).toBe('1Gi')
    const { warning } = triedPlan(withLive(empty, limits({ max: small })), 'mysql')
    expect(warning).toContain('only 128Mi of memory')
  })

  it('of a disk fit a LimitRange', () => {
    const live = limits({ type: 'PersistentVolumeClaim', min: { storage: '2Gi' } })
    const { objects } = triedPlan(withLive(appAfter('redis'), live), 'disk Deployment/redis')
    expect(objects).toMatchObject([{ spec: { resources: { requests: { storage: '2Gi' } } } }])
  })
})

describe('a refusal', () => {
  it('counts the pods of the file, and gives the reason of the API server', () => {
    expect(() => appAfter('web-app, worker, pod', withLive(empty, quota({ pods: 2 })))).toThrow(
      'exceeded quota: rule, requested: pods=1, used: pods=2, limited: pods=2',
    )
  })

  it('counts the extra pod of a rollout', () => {
    const app = appAfter('web-app')
    const step = 'readiness Deployment/web'
    expect(triedPlan(withLive(app, quota({ pods: 1 })), step).fields).toHaveLength(1)
    expect(() => triedPlan(withLive(app, ...app.file, quota({ pods: 1 })), step)).toThrow('pods=1')
  })

  it("ignores a fault that the user's object has already", () => {
    const { file } = appAfter('web-app')
    const slipped = withField(file, [0, 'spec', 'selector', 'matchLabels', 'app'], 'wbe')
    const app = { ...empty, file: slipped as KubeObject[] }
    expect(triedPlan(app, 'readiness Deployment/web').fields).toHaveLength(1)
  })
})

describe('a new connection', () => {
  const app = appAfter('worker, postgres')
  const step = 'connection Deployment/worker postgres'
  const policy = (app: string, spec: object) =>
    rule('NetworkPolicy', { podSelector: { matchLabels: { app } }, ...spec })
  const onlyMetrics = policy('postgres', { ingress: [{ ports: [{ port: 9187 }] }] })
  const rulesAfter = (start: App) =>
    appAfter(step, start).file.find(({ kind }) => kind === 'NetworkPolicy')

  it('gets a rule in a policy that allows only another port', () => {
    expect(rulesAfter(withFile(app, onlyMetrics))).toMatchObject({
      spec: { ingress: [{}, { from: [{ podSelector: { matchLabels: { app: 'worker' } } }] }] },
    })
  })

  it("gets rules for the database and for DNS in the caller's policy", () => {
    expect(rulesAfter(withFile(app, policy('worker', { policyTypes: ['Egress'] })))).toMatchObject({
      spec: { egress: [{ ports: [{ port: 5432 }] }, { ports: [{ port: 53 }, { port: 53 }] }] },
    })
  })

  it('gets a warning for a policy that the file lacks', () => {
    expect(triedPlan(withLive(app, onlyMetrics), step).warning).toBe(
      'The NetworkPolicy rule blocks the calls from worker to postgres.',
    )
  })
})

describe("a policy for an Ingress's pods", () => {
  const labels = { 'app.kubernetes.io/name': 'traefik' }
  const ingressClass = { kind: 'IngressClass', metadata: { name: 'traefik', labels } }
  const controller = {
    kind: 'Deployment',
    metadata: { name: 'traefik', namespace: 'edge' },
    spec: { template: { metadata: { labels }, spec: { containers: [{ name: 'traefik' }] } } },
  }
  const steps = 'web-app, service Deployment/web, ingress Service/web'
  const step = 'network-policy Deployment/web'

  it("admits the controller of the Ingress's class", () => {
    const { objects } = triedPlan(appAfter(steps, withLive(empty, ingressClass, controller)), step)
    expect(JSON.stringify(objects)).toContain('"kubernetes.io/metadata.name":"edge"')
  })

  it("isn't offered if that controller is unknown", () => {
    const app = appAfter(steps, withLive(empty, ingressClass))
    expect(offerOf(app, step).disabled).toBe('It would block the visitors of web')
  })
})
