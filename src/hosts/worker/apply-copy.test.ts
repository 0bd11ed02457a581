import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import type { KubeObject } from '#engine/api/object'
import { compareReplicas } from '#engine/import-export/copy/compare-replicas'
import type { CopyResult } from '#engine/import-export/copy/plan'
import { planCopy } from '#engine/import-export/copy/plan-copy'
import { exportManifests } from '#engine/import-export/export/export-manifests'
import type { RunHistory } from '#engine/lab/runs/run'
import { applyCopy } from './apply-copy'
import { Engine } from './engine'

const file = readFileSync(
  new URL('../../engine/import-export/copy/testdata/cloud-cluster.yaml', import.meta.url),
  'utf8',
)
const plan = planCopy(parse(file, { merge: true }).items as KubeObject[])
const [zoneA, zoneB] = ['ip-10-0-1-1.ec2.internal', 'ip-10-0-2-1.ec2.internal']

const open: Engine[] = []
function start(past?: RunHistory): Engine {
  const onFailure = (message: string) => expect.fail(message)
  open.push(new Engine({ spec: plan.spec, speed: 0, past, onFailure }))
  return open.at(-1) as Engine
}

let lab: Engine
let result: CopyResult | undefined
beforeAll(async () => {
  lab = start()
  result = await applyCopy(plan, { transport: lab.transport, lab })
})
afterAll(() => {
  for (const session of open) session.close()
})

async function podsOf(app: string): Promise<readonly Pod[]> {
  const pods = (await lab.objects(['Pod'])) as Pod[]
  return pods.filter(({ metadata }) => metadata.labels?.app === app)
}

async function readyOf(name: string): Promise<number | undefined> {
  const objects = await lab.objects(['Deployment', 'StatefulSet'])
  return compareReplicas(plan.workloads, objects).find((row) => row.name === name)?.readyInCopy
}

describe('the copy of a cloud cluster', () => {
  it('has the ready replicas of every real workload, and nothing is refused', () => {
    const rows = result?.replicas.map(({ name, ready, readyInCopy }) => [name, ready, readyInCopy])
    expect(rows).toEqual([
      ['web', 2, 2],
      ['db', 1, 1],
      ['agent', 3, 3],
      ['mailer-abc', 0, 0],
      ['debug', 1, 1],
      ['typo', 0, 0],
      ['warming', 0, 0],
      ['large', 0, 0],
    ])
    expect(result?.report).toEqual(plan.report)
  })

  it('has the pods under their real names, on their real Nodes', async () => {
    const pods = [...(await podsOf('web')), ...(await podsOf('db')).filter(isReady)]
    expect(pods.map(({ metadata, spec }) => [metadata.name, spec.nodeName])).toEqual([
      ['web-5d8f7c9b6d-aaaaa', zoneA],
      ['web-5d8f7c9b6d-bbbbb', zoneB],
      ['db-0', zoneA],
    ])
  })

  it("serves a Service's target port, which no container declares", async () => {
    const [sent] = await lab.command([
      { type: 'request', from: 'pod/shop/db-0', url: 'http://web' },
    ])
    expect(sent).toMatchObject({ ok: true, response: { status: 200 } })
  })

  it('exports its workloads, but not the pods that reserve room', async () => {
    const inspection = await lab.inspect({ kind: 'userObjects' })
    const objects = inspection?.kind === 'userObjects' ? inspection.objects : []
    const exported = exportManifests(objects).map(({ metadata }) => metadata.name)
    expect(JSON.stringify(objects)).toContain('uncopied-pods')
    expect(exported).toContain('web')
    expect(exported.join()).not.toContain('uncopied-pods')
  })

  it('replays from its inputs', async () => {
    const run = await lab.run()
    const replayed = start(JSON.parse(JSON.stringify(run)))
    await replayed.booted
    expect((await replayed.run()).traceHash).toBe(run.traceHash)
  })

  it('moves the pods of a drained Node', async () => {
    const line = `kubectl drain ${zoneB} --ignore-daemonsets --delete-emptydir-data --force`
    const [drained] = await lab.command([
      { type: 'typeLine', session: 'main', line },
      { type: 'advance', by: '20s' },
    ])
    expect(drained).toMatchObject({ ok: true, typed: { exitCode: 0 } })
    expect((await podsOf('web')).map(({ spec }) => spec.nodeName)).not.toContain(zoneB)
    expect(await readyOf('web')).toBe(2)
  })

  it('loses the database with the zone of its volume, and replaces the other pods', async () => {
    const line = 'kubectl delete pod -n shop db-0 --force'
    await lab.command([
      { type: 'powerOff', machine: zoneA },
      { type: 'advance', by: '6m30s' },
      { type: 'typeLine', session: 'main', line },
      { type: 'advance', by: '10s' },
    ])
    expect([await readyOf('web'), await readyOf('db')]).toEqual([2, 0])
    const [replacement] = await podsOf('db')
    expect(replacement?.status?.conditions?.[0]?.message).toContain(
      "didn't match PersistentVolume's node affinity",
    )
  })

  it('stops when the caller cancels', async () => {
    const options = { signal: { aborted: true } }
    expect(await applyCopy(plan, { transport: lab.transport, lab }, options)).toBeUndefined()
  })
})

it("makes a copied web server's calls, except to the dummy host of a Secret", async () => {
  const app = (name: string, image: string, env: object[] = []) => [
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'shop', labels: { app: name } },
      spec: { containers: [{ name, image, env }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace: 'shop' },
      spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 80 }] },
    },
  ]
  const secret = {
    name: 'CACHE_DB_HOST',
    valueFrom: { secretKeyRef: { name: 'cache', key: 'host' } },
  }
  const blog = app('blog', 'wordpress:6', [{ name: 'WORDPRESS_DB_HOST', value: 'db' }, secret])
  const small = planCopy([...blog, ...app('db', 'mysql:8')] as KubeObject[])
  const copy = new Engine({ spec: small.spec, speed: 0, onFailure: (text) => expect.fail(text) })
  open.push(copy)
  await applyCopy(small, { transport: copy.transport, lab: copy })
  const visit = { type: 'request', from: 'outside', url: 'http://blog.shop' } as const
  const stop = { type: 'typeLine', session: 'main', line: 'kubectl delete pod -n shop db' } as const
  const [before, , after] = await copy.command([visit, stop, visit])
  expect([before, after]).toMatchObject([
    { response: { status: 200 } },
    { response: { status: 500 } },
  ])
})
