import { expect, it } from 'vitest'
import { CONFIGMAPS, PODS, SECRETS } from '#engine/api/resources'
import { type Holding, holdingsOf, type Lookup } from '#engine/explain/references/config-holdings'
import type { ConfigurationInspection } from '#engine/lab/inspections/configuration'
import { randomStream } from '#engine/sim/random'
import { seconds } from '#engine/sim/time'
import { scenario } from '../../../../testing/scenario/scenario'
import { typistAt } from '../../../../testing/workstation/typist'

const manifest = `
apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  volumes:
    - {name: all, configMap: {name: style}}
    - {name: item, configMap: {name: style, optional: true, items: [{key: a, path: sub/first}]}}
    - name: both
      projected: {sources: [{configMap: {name: style, optional: true}}, {secret: {name: keys}}]}
  containers:
    - name: main
      image: busybox:1.36
      command: [sh, -c, 'until [ -e /tmp/end ]; do sleep 1; done']
      envFrom: [{prefix: S_, configMapRef: {name: style}}]
      env:
        - {name: A, valueFrom: {configMapKeyRef: {name: style, key: a, optional: true}}}
        - {name: KEY, valueFrom: {secretKeyRef: {name: keys, key: key}}}
        - {name: URL, value: 'db://$(KEY)'}
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      volumeMounts:
        - {name: all, mountPath: /all}
        - {name: all, mountPath: /b, subPath: b}
        - {name: item, mountPath: /item}
        - {name: both, mountPath: /both}
`

function start(seed: number) {
  const c = scenario({ masters: 1, workers: 1, seed })
  c.boot()
  const { run } = typistAt(c)
  const lookup: Lookup = ({ kind, name }) =>
    (kind === 'Secret' ? c.view(SECRETS) : c.view(CONFIGMAPS)).get(`default/${name}`) ?? 'missing'
  const inspect = () =>
    c.cluster.inspect({
      kind: 'configuration',
      namespace: 'default',
      name: 'app',
    }) as ConfigurationInspection | undefined
  const holdings = () => holdingsOf(c.view(PODS).get('default/app')!, inspect(), lookup)
  const isRunning = () => inspect()?.containers[0]?.isRunning === true
  const write = (data: { [key: string]: string }, immutable = false) => {
    const object = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'style' },
      data,
      immutable,
    }
    run(`echo '${JSON.stringify(object)}' | kubectl apply -f -`)
    c.advance(seconds(0.1))
  }
  const restart = () => {
    run('kubectl exec app -- touch /tmp/end')
    c.advance(seconds(45))
  }
  write({ a: 'a0', b: 'b0' })
  run('kubectl create secret generic keys --from-literal key=sesame')
  c.apply(manifest)
  c.until('the container runs', isRunning)
  c.advance(seconds(3))
  return { c, run, holdings, isRunning, write, restart }
}

const commandOf = ({ use: { way, place } }: Holding) =>
  way === 'variable'
    ? `echo \${${place}-none}`
    : `if [ -d ${place} ]; then echo directory; else cat ${place} 2>/dev/null || printf none; echo; fi`

it.each([1, 2, 3])('shows what kubectl exec reads, and keeps its promises (seed %i)', (seed) => {
  const { c, run, holdings, isRunning, write, restart } = start(seed)
  const random = randomStream(seed, 'edits')
  const keys = () => ['a', 'b', 'c'].filter(() => random.chance(750))
  const edit = () => write(Object.fromEntries(keys().map((key) => [key, key + random.below(99)])))
  const remove = () => run('kubectl delete configmap style --ignore-not-found')
  const wait = () => c.advance(seconds(random.below(60)))
  const steps = [edit, edit, edit, remove, wait, restart]
  let promises = 0
  for (let step = 0; step < 14; step++) {
    steps[isRunning() ? random.below(steps.length) : 0]!()
    c.advance(seconds(0.1))
    if (!isRunning()) continue
    const shown = holdings().filter(({ use }) => !use.place.endsWith('*'))
    const dueAt = shown.find(({ refreshAt }) => refreshAt)?.refreshAt
    if (dueAt !== undefined && dueAt < c.now + seconds(2)) continue
    expect(
      run(`kubectl exec app -- sh -c '${shown.map(commandOf).join('; ')}'`)
        .trim()
        .split('\n'),
    ).toEqual(shown.map(({ value, isDirectory }) => value ?? (isDirectory ? 'directory' : 'none')))
    expect(shown.map(({ outlook }) => outlook)).not.toContain('unseen')
    if (dueAt === undefined || random.chance(300)) continue
    const promised = shown.filter(({ refreshAt }) => refreshAt).map(({ use }) => use.place)
    c.advance(dueAt - c.now + 1)
    expect(
      holdings().filter(({ use, isStale }) => isStale && promised.includes(use.place)),
    ).toEqual([])
    promises++
  }
  expect(promises).toBeGreaterThan(0)
})

it('forecasts each way, also after a deletion and for an immutable ConfigMap', () => {
  const { c, run, holdings, write, restart } = start(1)
  const outlooks = () =>
    ['A', 'S_b', '/all/a', '/b'].map(
      (at) => holdings().find(({ use }) => use.place === at)?.outlook,
    )
  expect(holdings().flatMap(({ use, isSecret }) => (isSecret ? use.place : []))).toEqual([
    'KEY',
    'URL',
    '/both/key',
  ])
  write({ a: 'a1', b: 'b1' })
  expect(outlooks()).toEqual(['restart', 'restart', 'refresh', 'restart'])
  run('kubectl delete configmap style')
  c.advance(seconds(0.1))
  expect(outlooks()).toEqual(['restartFails', 'restartFails', 'blocked', 'blocked'])
  write({ a: 'a2', b: 'b2' }, true)
  restart()
  expect(outlooks()).toEqual(['current', 'current', 'current', 'current'])
  run('kubectl delete configmap style')
  write({ a: 'a3', b: 'b3' })
  restart()
  expect(outlooks()).toEqual(['frozen', 'frozen', 'frozen', 'frozen'])
})
