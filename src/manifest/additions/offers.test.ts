import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { childAt, withField } from '#engine/std/plain-object'
import { appAfter, empty, offerOf } from '../../testing/additions/steps'
import { applyPlan } from '../trial/edit-plan'
import type { App, FieldPlace, Plan } from './addition'
import { offersFor } from './offers'
import { skeletons } from './skeletons'

const valueAt = (objects: readonly KubeObject[], { object, path }: FieldPlace): unknown =>
  path.reduce<unknown>(childAt, objects[object])

function fieldOf({ file }: App, target: string, path: string): unknown {
  const object = file.findIndex(({ kind, metadata }) => `${kind}/${metadata.name}` === target)
  return valueAt(file, { object, path: path.replace('POD', 'spec.template.spec').split('.') })
}

const withReplicas = (app: App, count: number): App => ({
  ...app,
  file: withField(app.file, [0, 'spec', 'replicas'], count) as KubeObject[],
})

describe('an addition writes', () => {
  const mount = 'POD.containers.0.volumeMounts.0'
  const password = (name: string) => ({ secretKeyRef: { name, key: 'password' } })
  it.each<[steps: string, target: string, path: string, value: unknown]>([
    [
      'redis, disk Deployment/redis',
      'Deployment/redis',
      mount,
      { name: 'data', mountPath: '/data' },
    ],
    ['redis, disk Deployment/redis', 'Deployment/redis', 'spec.strategy', { type: 'Recreate' }],
    ['mysql, disk Deployment/mysql', 'Deployment/mysql', `${mount}.subPath`, 'data'],
    [
      'web-app, disk Deployment/web',
      'Deployment/web',
      `${mount}.mountPath`,
      '/usr/share/nginx/data',
    ],
    [
      'stateful-set, disk StatefulSet/store',
      'StatefulSet/store',
      'spec.volumeClaimTemplates.0.metadata.name',
      'data',
    ],
    ['stateful-set, service StatefulSet/store', 'Service/store', 'spec.clusterIP', 'None'],
    ['web-app, web-app', 'Deployment/web-2', 'spec.selector.matchLabels', { app: 'web-2' }],
    ['namespace, postgres', 'Secret/postgres-password', 'metadata.namespace', 'my-project'],
    [
      'own-image, service Deployment/my-app',
      'Service/my-app',
      'spec.ports',
      [{ port: 80, targetPort: 8080 }],
    ],
    [
      'web-app, service Deployment/web, ingress Service/web',
      'Ingress/web',
      'spec.rules.0.host',
      'web.test',
    ],
    ['web-app, autoscaler Deployment/web', 'Deployment/web', 'spec.replicas', undefined],
    [
      'web-app, autoscaler Deployment/web',
      'Deployment/web',
      'POD.containers.0.resources',
      { requests: { cpu: '50m' } },
    ],
    [
      'web-app, autoscaler Deployment/web, sidecar Deployment/web',
      'Deployment/web',
      'POD.containers.1.resources.requests.cpu',
      '50m',
    ],
    ['job, sidecar Job/task', 'Job/task', 'POD.initContainers.0.restartPolicy', 'Always'],
    [
      'wordpress, mysql, connection Deployment/wordpress mysql',
      'Deployment/wordpress',
      'POD.containers.0.env',
      [
        { name: 'WORDPRESS_DB_HOST', value: 'mysql' },
        { name: 'WORDPRESS_DB_USER', value: 'root' },
        { name: 'WORDPRESS_DB_PASSWORD', valueFrom: password('mysql-password') },
        { name: 'WORDPRESS_DB_NAME', value: 'app' },
      ],
    ],
    [
      'worker, redis, network-policy Deployment/redis, namespace, own-image, connection Deployment/my-app redis.default',
      'NetworkPolicy/redis',
      'spec.ingress.1.from.0.podSelector.matchLabels',
      { app: 'my-app' },
    ],
    [
      'web-app, service Deployment/web, ingress Service/web, network-policy Deployment/web',
      'NetworkPolicy/web',
      'spec.ingress.0.from.0.namespaceSelector.matchLabels',
      { 'kubernetes.io/metadata.name': 'ingress-nginx' },
    ],
  ])('%s: %s %s', (steps, target, path, value) => {
    expect(fieldOf(appAfter(steps), target, path)).toEqual(value)
  })

  it('no name that another file or the cluster has', () => {
    const [web, second] = appAfter('web-app, web-app').file as [KubeObject, KubeObject]
    const { objects } = offerOf({ ...empty, otherFiles: [web], live: [second] }, 'web-app').plan()
    expect(objects[0]?.metadata).toEqual({ name: 'web-3' })
  })
})

describe('an addition is disabled', () => {
  it.each([
    ['redis, disk Deployment/redis', 'disk Deployment/redis', 'It has a disk already'],
    ['daemon-set', 'disk DaemonSet/agent', "Pods on different nodes can't share a disk"],
    [
      'web-app, autoscaler Deployment/web',
      'disk Deployment/web',
      "Pods on different nodes can't share a disk",
    ],
    [
      'web-app, disk Deployment/web',
      'autoscaler Deployment/web',
      "Pods on other nodes can't use its disk",
    ],
    ['web-app, redis', 'connection Deployment/web', 'nginx calls no database'],
    ['wordpress, redis', 'connection Deployment/wordpress', 'Add MySQL first'],
    [
      'worker, redis, connection Deployment/worker redis',
      'connection Deployment/worker redis',
      'It is connected already',
    ],
    ['web-app', 'ingress Deployment/web', 'Add an address first'],
    [
      'wordpress, worker',
      'connection Deployment/worker wordpress',
      'wordpress needs its database first',
    ],
    ['worker', 'service Deployment/worker', 'Its container has no port'],
    ['redis, service Deployment/redis', 'ingress Service/redis', 'It has no port for HTTP'],
    [
      'web-app, service Deployment/web, network-policy Deployment/web',
      'node-port Service/web',
      'The policy web keeps visitors out',
    ],
  ])('after %s: %s', (steps, step, reason) => {
    expect(offerOf(appAfter(steps), step).disabled).toBe(reason)
  })

  it('for one disk and three replicas, and for an own image without remedies', () => {
    const three = withReplicas(appAfter('web-app'), 3)
    expect(offerOf(three, 'disk Deployment/web').disabled).toBe(
      "3 pods on different nodes can't share a disk",
    )
    expect(offerOf({ ...empty, hasRemedies: false }, 'own-image').disabled).toBeDefined()
  })
})

describe('a manifest that someone else wrote', () => {
  const edited = (app: App, path: string, value: unknown): App => {
    const steps = path.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step))
    return { ...app, file: withField(app.file, steps, value) as KubeObject[] }
  }
  const twins = edited(appAfter('web-app, pod'), '1.metadata.labels.app', 'web')
  const shared = 'Its labels also select the Pod hello'

  it.each(['autoscaler', 'budget', 'network-policy'])("gets no %s for another's pods", (id) => {
    expect(offerOf(twins, `${id} Deployment/web`).disabled).toBe(shared)
  })

  it('gets nothing for an object that a later one replaces', () => {
    const { file } = appAfter('pod')
    const twice = { ...empty, file: [...file, ...file] }
    const isEnabled = (at: number) => offersFor(twice, at).some(({ disabled }) => !disabled)
    expect([isEnabled(0), isEnabled(1)]).toEqual([false, true])
  })

  it("gets a warning with a Service for another's pods", () => {
    expect(offerOf(twins, 'service Deployment/web').plan().warning).toContain(shared)
  })

  it.each([
    [['sleep', 'infinity'], 80],
    [['/bin/sh', '-c', 'while true; do sleep 3600; done'], 80],
    [['sh', '-c', 'sleep 5; exec server'], 8080],
  ])('with a first container that runs %j gets a probe of port %i', (command, port) => {
    const app = edited(appAfter('pod'), '0.spec.containers', [
      { name: 'tools', image: 'acme/tools', command, ports: [{ containerPort: 8080 }] },
      { name: 'site', image: 'acme/site', ports: [{ containerPort: 80 }] },
    ])
    const { fields } = offerOf(app, 'readiness Pod/hello').plan()
    expect(fields).toMatchObject([{ value: { tcpSocket: { port } } }])
  })
})

describe('an addition warns only if its target runs', () => {
  it.each([
    ['postgres', 'disk Deployment/postgres', /data that postgres has now will be lost/],
    ['pod', 'settings Pod/hello', /A Pod can't be changed/],
    ['job', 'resources Job/task', /A Job can't be changed/],
    ['stateful-set', 'disk StatefulSet/store', /claim templates can't be changed/],
  ])('%s: %s', (steps, step, warning) => {
    const app = appAfter(steps)
    expect(offerOf(app, step).plan().warning).toBeUndefined()
    expect(offerOf({ ...app, live: app.file }, step).plan().warning).toMatch(warning)
  })
})

it('an addition to a running Deployment with a disk keeps its rollout from hanging', () => {
  const { file } = appAfter('redis, disk Deployment/redis')
  const rolling = withField(file, [0, 'spec', 'strategy'], undefined) as KubeObject[]
  const app = { ...empty, file: rolling }
  const pathsOf = (one: App) =>
    offerOf(one, 'sidecar Deployment/redis')
      .plan()
      .fields.map(({ path }) => path[1])
  expect(pathsOf(app)).toEqual(['template'])
  expect(pathsOf({ ...app, live: rolling })).toEqual(['template', 'strategy'])
  const ownFields = { strategy: { rollingUpdate: { maxSurge: 0 } }, replicas: 2 }
  for (const [field, value] of Object.entries(ownFields)) {
    const own = withField(rolling, [0, 'spec', field], value) as KubeObject[]
    expect(pathsOf({ ...app, file: own, live: own })).toEqual(['template'])
  }
})

it('an autoscaler says that it removes replicas', () => {
  const { warning } = offerOf(appAfter('web-app'), 'autoscaler Deployment/web').plan()
  expect(warning).toContain('replicas is removed')
})

it('an autoscaler warns of lost capacity only if several pods run', () => {
  const app = withReplicas(appAfter('web-app'), 3)
  const warningOf = (one: App) => offerOf(one, 'autoscaler Deployment/web').plan().warning
  expect(warningOf(app)).not.toContain('one pod')
  expect(warningOf({ ...app, live: app.file })).toContain('takes web down to one pod')
})

it('an autoscaler warns of the files that each pod saves', () => {
  const { warning } = offerOf(appAfter('wordpress'), 'autoscaler Deployment/wordpress').plan()
  expect(warning).toContain('its own uploads and login keys')
})

describe('blanks', () => {
  const pathsOf = ({ tabStops }: Plan) =>
    tabStops.map(({ places }) => places.map(({ object, path }) => `${object} ${path.join('.')}`))

  it("tie a claim's name to its volume, and the volume's to its mount", () => {
    expect(pathsOf(offerOf(appAfter('redis'), 'disk Deployment/redis').plan())).toEqual([
      ['1 metadata.name', '0 spec.template.spec.volumes.0.persistentVolumeClaim.claimName'],
      ['1 spec.resources.requests.storage'],
      [
        '0 spec.template.spec.containers.0.volumeMounts.0.name',
        '0 spec.template.spec.volumes.0.name',
      ],
    ])
  })

  it('begin with what only the user knows', () => {
    const plan = offerOf(empty, 'own-image').plan()
    const values = plan.tabStops.map(({ places }) => valueAt(plan.objects, places[0] as FieldPlace))
    expect(values).toEqual(['you/your-image:1.0', 8080, 'my-app', 1])
    expect(plan.tabStops.map(({ isUnknown }) => isUnknown)).toEqual([
      true,
      true,
      undefined,
      undefined,
    ])
  })
})

const everything = appAfter(
  [
    ...offersFor(empty).map(({ id }) => id),
    'service StatefulSet/store',
    'service Deployment/web',
    'ingress Service/web',
    'disk Deployment/redis',
    'autoscaler Deployment/web',
    'network-policy Deployment/redis',
  ].join(),
)
const enabledOffers = (app: App) =>
  [undefined, ...app.file.keys()].flatMap((at) => offersFor(app, at)).filter((one) => !one.disabled)

it('every plan has short notes, and blanks whose places agree', () => {
  for (const offer of enabledOffers(everything)) {
    const plan = offer.plan()
    const objects = applyPlan(everything, plan).file
    expect(plan.notes.length, offer.id).toBeGreaterThan(0)
    for (const { text } of plan.notes) expect(text.split(' ').length, text).toBeLessThanOrEqual(8)
    for (const { places } of plan.tabStops) {
      const values = [...new Set(places.map((place) => valueAt(objects, place)))]
      expect(values.map((value) => typeof value).join(), offer.id).toMatch(/^(string|number)$/)
    }
  }
})

it('a workload or a Service that is half written gets offers with plans', () => {
  const named = { metadata: { name: 'a', namespace: 'default' } }
  const container = { containers: [{ name: '', ports: [{ containerPort: 0 }], env: [] }] }
  const specs = [undefined, {}, { template: {} }, container, { template: { spec: container } }]
  const kinds = [
    'Pod',
    'Deployment',
    'StatefulSet',
    'Job',
    'CronJob',
    'Service',
    'Ingress',
    'NetworkPolicy',
  ]
  for (const spec of specs) {
    const halves = kinds.map((kind) => ({ apiVersion: 'v1', kind, ...named, spec }))
    const offers = enabledOffers({ ...everything, file: [...halves, ...everything.file] })
    expect(offers.map((offer) => offer.plan().summary)).not.toContain('')
  }
})

it('a skeleton is found by its short name', () => {
  const claim = skeletons.find(({ kindNames }) => kindNames.includes('pvc'))
  expect(claim?.objects).toMatchObject([{ kind: 'PersistentVolumeClaim' }])
})
