// The diagnosis of a real cluster, from the API's objects alone. `testing/swarm/diagnosis` checks the simulator's.
import { beforeAll, expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import type { KubeObject } from '../../api/object'
import { entryOf } from '../../lab/diagnosis/diagnosis'
import { formatDiagnosis, longText, problemsOf, sourceText } from '../../lab/diagnosis/text'
import { minutes, seconds } from '../../sim/time'
import { diagnose } from './diagnose'
import { IndexedObjects } from './object-store'

const deployment = (name: string, container: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, ${container} }] }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }`

const container = 'spec.template.spec.containers[0]'
const secretKey = '{ name: A, valueFrom: { secretKeyRef: { name: login, key: password } } }'
const broken = [
  ['typo', 'image: "nginx:1.99"', `${container}.image`],
  [
    'secret',
    `image: nginx, env: [${secretKey}]`,
    `${container}.env[0].valueFrom.secretKeyRef.name`,
  ],
  [
    'huge',
    'image: nginx, resources: { limits: { cpu: 100 } }',
    `${container}.resources.limits.cpu`,
  ],
  [
    'probe',
    'image: nginx, readinessProbe: { httpGet: { path: /none, port: 80 } }',
    `${container}.readinessProbe.httpGet.path`,
  ],
] as const

let c: Scenario

function fromApi(hiddenKinds: readonly string[] = [], order = (all: readonly KubeObject[]) => all) {
  const objects = new IndexedObjects()
  for (const object of order(c.cluster.objects())) {
    if (!hiddenKinds.includes(object.kind ?? '')) objects.set(object)
  }
  const isListed = (kind: string) => !hiddenKinds.includes(kind)
  return diagnose({ now: c.now, epochMs: c.sim.epochMs, objects, isListed })
}

beforeAll(() => {
  c = scenario({ masters: 1, workers: 3 })
  c.boot()
  for (const [name, fields] of [['web', 'image: nginx'], ...broken])
    c.apply(deployment(name, fields))
  c.advance(minutes(1))
})

it.each(broken)('finds the mistake in %s, as the simulator does', (name, _, field) => {
  for (const diagnosis of [fromApi(), c.cluster.diagnose()]) {
    for (const kind of ['deployment', 'service']) {
      const { state, source } = entryOf(diagnosis, `${kind}/${name}`)!
      expect([state, sourceText(source!)]).toEqual(['stuck', `deployment/${name} ${field}`])
    }
  }
})

it('tells each cause once', () => {
  const ids = problemsOf(fromApi()).map(({ id }) => id)
  expect(ids).toEqual(broken.map(([name]) => `deployment/${name}`).sort())
})

it("doesn't depend on the order in which the objects arrived", () => {
  expect(fromApi([], (all) => all.toReversed())).toEqual(fromApi())
})

it("takes the kubelet's word for a Secret that it may not read", () => {
  const entry = entryOf(fromApi(['Secret']), 'deployment/secret')!
  expect(longText(entry, c.now)).toBe("Secret login doesn't exist.")
})

it('is unknown, and not stuck, without the pods', () => {
  expect(formatDiagnosis(fromApi(['Pod']), c.now)).toMatch(
    /^deployment\/web +unknown .*\n(.*\n)*service\/web +unknown /m,
  )
})

it("counts down to a lost pod's eviction as the controller does", () => {
  const pod = c.cluster
    .objects()
    .find(({ kind, metadata }) => kind === 'Pod' && metadata.labels?.app === 'web')
  const machine = (pod as KubeObject & { spec: { nodeName: string } }).spec.nodeName
  c.machine(machine).powerOff('abrupt')
  c.advance(seconds(80))
  const [reported, actual] = [fromApi(), c.cluster.diagnose()].map(
    (one) => entryOf(one, 'deployment/web')!,
  )
  expect(reported).toMatchObject({
    state: 'waiting',
    wait: { type: 'podEviction' },
    source: { machine },
  })
  expect(Math.abs(reported!.wait!.until! - actual!.wait!.until!)).toBeLessThan(seconds(2))
})
