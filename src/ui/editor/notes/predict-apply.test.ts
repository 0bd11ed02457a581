import { expect, it } from 'vitest'
import { apiVersionOf, type KubeObject, type ResourceRef } from '#engine/api/object'
import * as resources from '#engine/api/resources'
import { withoutAddOns } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { withField } from '#engine/std/plain-object'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { accessKeyOf } from '../../session/objects/kind-access'
import type { ObjectTable } from '../../session/objects/table'
import { sessionWith } from '../../session/owners/session-fixture'
import { predictApply } from './predict-apply'

const c = scenario({
  ...withoutAddOns,
  masters: 1,
  workers: 3,
  seed: Number(process.env.SEED ?? 1),
})
c.boot()
const { type } = workstationAt(c)
const [MAIN, REPLICAS] = ['spec.template.spec.containers.0', 'spec.replicas']
const image = (tag = '1.28') => ({ [`${MAIN}.image`]: `nginx:${tag}` })
const edit = (object: object, fields: object) =>
  Object.entries(fields).reduce<unknown>(
    (all, [path, value]) => withField(all, path.split('.'), value),
    object,
  ) as KubeObject

function workload(kind: string, name: string, fields: object): KubeObject {
  const labels = { app: name }
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
  }
  const spec = { replicas: 3, selector: { matchLabels: labels }, template }
  return edit({ apiVersion: 'apps/v1', kind, metadata: { name, namespace: name }, spec }, fields)
}

function run(line: string) {
  const result = type(line)
  c.advance(seconds(40))
  return result
}
const apply = (object: KubeObject) => run(`echo '${JSON.stringify(object)}' | kubectl apply -f -`)

/** The session has no engine, so any request or inspection would fail. */
async function predict(manifest: KubeObject) {
  const session = sessionWith({})
  const listed: string[] = []
  for (const [name, table] of Object.entries(session.cluster) as [string, ObjectTable][]) {
    const ref = (resources as Record<string, ResourceRef>)[name.toUpperCase()]
    if (!ref || ref.group.startsWith('gateway')) continue
    for (const object of c.list(ref, manifest.metadata.namespace))
      table.put({ ...object, kind: ref.kind, apiVersion: apiVersionOf(ref) })
    table.flush()
    listed.push(accessKeyOf(ref))
  }
  session.cluster.listedKinds.get = () => listed
  const { traceHash } = c.state
  const [effects] = await predictApply(session, [JSON.parse(JSON.stringify(manifest))])
  expect(c.state.traceHash).toBe(traceHash)
  const attached = Object.create(session, { attachment: { value: {} } })
  if (manifest.kind !== 'Secret' && !effects?.[0]?.isRefused)
    expect(await predictApply(attached, [JSON.parse(JSON.stringify(manifest))])).toEqual([effects])
  return effects!
}

const D = 'Deployment'
const STAY = "pods stay until they're deleted"
const single = { [REPLICAS]: undefined }
const job = {
  ...single,
  apiVersion: 'batch/v1',
  'spec.selector': undefined,
  'spec.template.spec.restartPolicy': 'Never',
}
const partition = (at: number) => ({ 'spec.updateStrategy.rollingUpdate.partition': at })
const cpu = (value: unknown) => ({ [`${MAIN}.resources.requests.cpu`]: value })
const five = { [REPLICAS]: 5 }
let caseCount = 0

// The prediction, the pods that come and go, the kind, its fields, the edit, and a step before it.
it.each<[string, string, string, object, object, (string | object)?]>([
  ['replaces 3 pods', '+3 -3', D, {}, image()],
  ['adds 2 pods; replaces 3 pods', '+5 -3', D, {}, { ...five, ...image() }],
  ['removes 2 pods', '+0 -2', D, {}, single],
  ['', '+0 -0', D, cpu('100m'), { ...cpu(0.1), 'spec.revisionHistoryLimit': 10 }],
  ['', '+0 -2', D, {}, {}, 'scale deploy/$ --replicas=5'],
  ['replaces 3 pods, removes 2 pods', '+3 -5', D, {}, image(), 'scale deploy/$ --replicas=5'],
  [
    'adds 2 pods',
    '+2 -0',
    D,
    cpu(0.1),
    five,
    'annotate deploy/$ kubectl.kubernetes.io/last-applied-configuration-',
  ],
  ['removes 1 pod', '+0 -1', D, {}, {}, { [`${MAIN}.image`]: 'ngnix' }],
  ['stops all 3 pods first', '+3 -3', D, { 'spec.strategy.type': 'Recreate' }, image()],
  ['no rollout while paused', '+0 -0', D, {}, image(), 'rollout pause deploy/$'],
  ['the autoscaler decides the count', '+0 -0', D, {}, five, 'autoscale deploy/$ --max=3'],
  ['adds 2 pods, if the quota allows', '+1 -0', D, {}, five, 'create quota q --hard=pods=4'],
  ['will be refused: immutable', '+0 -0', D, {}, { 'spec.selector.matchLabels.app': 'x' }],
  [
    'will be refused: invalid; not applied',
    '+0 -0',
    D,
    {},
    { [REPLICAS]: -1, 'spec.selector.matchLabels.app': 'x' },
  ],
  ['will be refused: unknown field', '+0 -0', D, {}, { 'spec.replica': 1 }],
  ['will be refused: invalid', '+0 -0', D, {}, { [REPLICAS]: 'x' }],
  ['will be refused: immutable', '+0 -0', 'Job', job, image()],
  [STAY, '+0 -0', 'StatefulSet', { 'spec.updateStrategy.type': 'OnDelete' }, image()],
  ['replaces 1 pod', '+1 -1', 'StatefulSet', partition(2), image()],
  [
    'replaces 2 pods',
    '+2 -2',
    'StatefulSet',
    partition(2),
    { ...image(), ...partition(0) },
    image(),
  ],
  ['replaces 3 pods', '+3 -3', 'DaemonSet', single, image()],
  [STAY, '+0 -0', 'ReplicaSet', {}, image()],
])('predicts "%s" for %s pods of a %s', async (...[text, pods, kind, fields, change, step]) => {
  const name = `case-${++caseCount}`
  const first = workload(kind, name, fields)
  const uids = () => c.list(resources.PODS, name).map(({ metadata }) => metadata.uid)
  type(`kubectl create ns ${name}`)
  expect(await predict(first)).toEqual([{ path: ['kind'], text: 'not applied' }])
  expect(apply(first).stderr).toBe('')
  if (typeof step === 'string') run(`kubectl -n ${name} ${step.replace('$', name)}`)
  else if (step) apply(edit(first, step))
  const [before, edited] = [uids(), edit(first, change)]
  const effects = await predict(edited)
  expect(effects.map((effect) => effect.text).join('; ')).toBe(text)
  expect(apply(edited).exitCode !== 0).toBe(effects.some(({ isRefused }) => isRefused))
  const after = uids()
  const kept = after.filter((uid) => before.includes(uid)).length
  expect(`+${after.length - kept} -${before.length - kept}`).toBe(pods)
})

it.each([
  ['ConfigMap', 'configMap', 'data'],
  ['Secret', 'secret', 'stringData'],
])('predicts which values of a %s reach running pods', async (kind, source, field) => {
  const name = kind.toLowerCase()
  const config = (value: string) =>
    edit(
      { apiVersion: 'v1', kind, metadata: { name, namespace: name } },
      { [field]: { a: value, b: value, c: value } },
    )
  type(`kubectl create ns ${name}`)
  apply(config('old'))
  apply(
    workload(D, name, {
      'spec.template.spec.volumes': ['b', 'c'].map((key) => ({
        name: key,
        [source]: {
          [kind === 'Secret' ? 'secretName' : 'name']: name,
          items: [{ key, path: key }],
        },
      })),
      [`${MAIN}.env`]: [{ name: 'A', valueFrom: { [`${source}KeyRef`]: { name, key: 'a' } } }],
      [`${MAIN}.volumeMounts`]: [
        { name: 'b', mountPath: '/b' },
        { name: 'c', mountPath: '/c', subPath: 'c' },
      ],
    }),
  )
  expect(await predict(config('new'))).toMatchObject([
    { path: [field, 'a'], text: 'pods keep the old value until they restart' },
    { path: [field, 'b'], text: 'files update without a restart' },
    { path: [field, 'c'], text: 'pods keep the old value until they restart' },
  ])
  apply(config('new'))
  c.advance(seconds(90))
  const read = `kubectl -n ${name} exec deploy/${name} -- sh -c 'echo $A; cat /b/b /c'`
  expect(type(read).stdout).toBe('old\nnewold')
})
