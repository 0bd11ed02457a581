import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import type { Engine } from '#hosts/worker/engine'
import { hostOf } from '#hosts/worker/trial-engine'
import type { DataStore } from '#teaching/what-if/databases'
import { AppObjects } from '#teaching/what-if/trials/app-objects'
import { readRecords, writeRecords } from '#teaching/what-if/trials/data/records'
import { findSharedDirectories } from '#teaching/what-if/trials/data/shared-directory'
import { PodHistory } from '#teaching/what-if/trials/pod-history'
import { small, startApp, startEngine, tier, type } from './local-pool'

interface Options {
  readonly env?: string
  readonly args?: string
  /** Where a volume is mounted. It is a claim, unless `volume` is set. */
  readonly at?: string
  readonly volume?: string
  readonly claim?: string
  readonly kind?: string
  readonly replicas?: number
  readonly spec?: string
}

const settings = `
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: "it's $x"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {redis.conf: "appendonly yes\\nrequirepass abc\\n"}}
`
const secret = (name: string) =>
  `{name: ${name}, valueFrom: {secretKeyRef: {name: db, key: password}}},`

function store(name: string, [image, port]: readonly [string, number], options: Options): string {
  const { env = '', args = '', at, claim = '', volume } = options
  const mount = at ? `{name: data, mountPath: ${at}, subPath: data}` : ''
  const data = at ? `{name: data, ${volume ?? `persistentVolumeClaim: {claimName: ${name}}`}}` : ''
  const workload = tier(name, {
    ...options,
    image,
    port,
    container: `env: [${env}], args: [${args}], volumeMounts: [{name: secret, mountPath: /secret}, ${mount}],`,
    pod: `securityContext: {fsGroup: 1001}, volumes: [{name: secret, secret: {secretName: db}}, ${data}],`,
  })
  if (!at || volume) return workload
  return `${workload}---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}},
  spec: {${claim} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`
}

const write = (engine: Engine) =>
  writeRecords(hostOf(engine), new AppObjects(engine.cluster.objects()))

async function experiment(engine: Engine, stores: readonly DataStore[], line: string) {
  const host = hostOf(engine)
  const pods = new PodHistory(host.cluster, new AppObjects(host.cluster.objects()).pods.all())
  const shared = new Set<string>()
  host.play({ type: 'typeLine', session: 'fault', line })
  await host.runFor(seconds(90), () => {
    for (const id of findSharedDirectories(stores, pods)) shared.add(id)
    return false
  })
  return { ...(await readRecords(host, stores, pods)), shared: [...shared] }
}

const pg = { env: secret('POSTGRES_PASSWORD') }
const pgData = { ...pg, at: '/var/lib/postgresql/data' }
const my = { env: secret('MYSQL_ROOT_PASSWORD') }
const mongo = {
  env: `{name: MONGO_INITDB_ROOT_USERNAME, value: a}, ${secret('MONGO_INITDB_ROOT_PASSWORD')}`,
}
const cases: readonly [image: string, port: number, Options, RegExp][] = [
  ['postgres:16', 5432, pg, /^row .*inside its container/],
  ['postgres:16', 5432, pgData, /^row kept/],
  ['postgres:16', 5432, { ...pg, at: '/var/lib/postgresql' }, /^row .*beside/],
  ['postgres:16', 5432, { ...pg, replicas: 2 }, /No setting copies data/],
  ['postgres:16', 5432, {}, /no record could be written/],
  [`postgres@sha256:${'1a'.repeat(32)}`, 5432, pgData, /^file kept/],
  [`postgres:16@sha256:${'2a'.repeat(32)}`, 5432, pgData, /^row kept/],
  ['postgis/postgis:18-3.6', 5432, { ...pg, at: '/var/lib/postgresql' }, /^row kept/],
  ['bitnami/postgresql:16', 5432, { ...pg, at: '/bitnami/postgresql' }, /^row kept/],
  ['bitnami/pgbouncer', 5432, pg, /^none/],
  ['acme/api:1', 8080, pg, /^none/],
  ['acme/db:1', 5432, {}, /image is unknown/],
  ['acme/db:1', 5432, pg, /^file has no persistent volume/],
  ['acme/db:1', 3306, { ...my, at: '/var/lib/mysql', volume: 'emptyDir: {}' }, /^file .*emptyDir/],
  ['acme/db:1', 3306, { ...my, at: '/db' }, /unclear/],
  ['mysql:8', 3306, { ...my, at: '/data' }, /^row .*beside/],
  ['mysql:8', 3306, { ...my, at: '/data', args: '--datadir=/data' }, /^file kept/],
  ['mysql:8', 3306, { env: '{name: MYSQL_RANDOM_ROOT_PASSWORD, value: a}' }, /^file .*inside/],
  [
    'mariadb:11',
    3306,
    { env: '{name: MARIADB_ROOT_PASSWORD_FILE, value: /secret/password}' },
    /^row .*inside/,
  ],
  ['bitnami/mysql', 3306, { ...my, at: '/bitnami/mysql' }, /^row kept/],
  ['mongo:4.4', 27017, {}, /^document .*inside/],
  ['mongo:7', 27017, { ...mongo, at: '/data/db' }, /^document kept/],
  ['bitnami/mongodb', 27017, { env: secret('MONGODB_ROOT_PASSWORD') }, /^document .*inside/],
  ['redis:7', 6379, {}, /cache/],
  ['redis:7', 6379, { at: '/data', args: '--save, ""' }, /cache/],
  ['redis:7', 6379, { at: '/data', env: secret('P'), args: '--requirepass, $(P)' }, /^key kept/],
  [
    'redis:7',
    6379,
    {
      at: '/c/redis.conf',
      volume: 'configMap: {name: db, items: [{key: redis.conf, path: data}]}',
      args: '/c/redis.conf',
    },
    /^key .*inside/,
  ],
  ['bitnami/redis', 6379, { env: secret('REDIS_PASSWORD'), at: '/bitnami' }, /^key kept/],
  ['memcached', 11211, {}, /cache/],
  ['rabbitmq:3', 5672, { at: '/var/lib/rabbitmq' }, /^file .*pod's name/],
  ['rabbitmq:3', 5672, { at: '/var/lib/rabbitmq', kind: 'StatefulSet' }, /^file kept/],
  ['apache/kafka', 9092, {}, /^file has no persistent volume/],
  ['minio/minio', 9000, { at: '/s3', args: 'server, /s3' }, /^file kept/],
  ['elasticsearch:8.15.0', 9200, {}, /^file .*inside/],
  ['mcr.microsoft.com/mssql/server', 1433, { at: '/var/opt/mssql' }, /^file kept/],
]

describe('after all pods are deleted in a replay', () => {
  let stores: readonly DataStore[]
  let result: Awaited<ReturnType<typeof experiment>>
  beforeAll(async () => {
    const app = cases.map(([image, port, options], i) => store(`s${i}`, [image, port], options))
    const first = await startApp(settings + app.join(''), small)
    await write(first)
    stores = await write(first)
    const { spec, inputs, time } = await first.run()
    first.close()
    const engine = startEngine(spec, { inputs, time })
    await engine.booted
    result = await experiment(engine, stores, 'kubectl delete pods --all')
    engine.close()
  })

  it.each(cases.map((row, i) => [...row, i] as const))('%s:%i with %j: %s', (...row) => {
    const {
      workload,
      record = 'none',
      note,
    } = stores.find((one) => one.workload.endsWith(`/s${row[4]}`)) ?? {}
    const { title = 'kept' } = result.losses.find((one) => one.workload === workload) ?? {}
    expect(note ?? `${record} ${title}`).toMatch(row[3])
  })

  it('has read every record, and no servers have overlapped', () => {
    expect(result).toMatchObject({ unread: [], shared: [] })
  })
})

describe('databases that start on one worker', () => {
  let engine: Engine
  beforeAll(async () => {
    engine = await startApp(settings, { ...small, workers: 2 })
    const text = [
      `{apiVersion: v1, kind: PersistentVolume, metadata: {name: local}, spec: {storageClassName: manual,
        accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /mnt/data}}}\n`,
      store('local', ['postgres:16', 5432], { ...pgData, claim: 'storageClassName: manual,' }),
      store('mysql', ['mysql:8', 3306], { ...my, at: '/var/lib/mysql' }),
      store('recreate', ['postgres:16', 5432], { ...pgData, spec: 'strategy: {type: Recreate},' }),
    ].join('')
    await engine.command([{ type: 'writeFile', path: 'db.yaml', text }])
    await type(engine, 'kubectl cordon worker-2 && kubectl apply -f db.yaml')
    await type(engine, 'kubectl wait deploy --all --for condition=Available --timeout 5m')
  })
  afterAll(() => engine.close())

  it('share a directory in a rolling update, and leave a hostPath behind in a drain', async () => {
    const stores = await write(engine)
    const run = (line: string) => experiment(engine, stores, line)
    expect(stores.map(({ record }) => record)).toEqual(['row', 'row', 'row'])
    const { shared, losses } = await run('kubectl rollout restart deploy')
    expect(shared.sort()).toEqual(['default/Deployment/local', 'default/Deployment/mysql'])
    expect(losses).toEqual([])
    expect(await run('kubectl delete pods --all')).toEqual({ shared: [], losses: [], unread: [] })
    expect(
      await run(
        'kubectl uncordon worker-2; kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data',
      ),
    ).toMatchObject({
      shared: [],
      unread: [],
      losses: [{ workload: 'default/Deployment/local', title: 'keeps its data on one worker' }],
    })
    const unread = stores.map(({ workload }) => workload)
    expect(await run('lab powerOff --machine worker-2')).toEqual({ shared: [], losses: [], unread })
  })
})

it('writes files where stand-ins replace known images, as in the copy of a real cluster', async () => {
  const engine = await startApp(settings, { ...small, workers: 1 })
  const image = ['postgres:16', 5432] as const
  const text = store('a', image, pg) + store('b', image, pgData)
  await engine.command([
    { type: 'addStandIns', namespace: 'default', containers: [{ name: 'main', image: image[0] }] },
    { type: 'writeFile', path: 'db.yaml', text },
  ])
  await type(engine, 'kubectl apply -f db.yaml && sleep 60')
  const stores = await write(engine)
  const result = await experiment(engine, stores, 'kubectl delete pods --all')
  engine.close()
  expect(stores.map(({ record }) => record)).toEqual(['file', 'file'])
  expect(result).toMatchObject({ losses: [{ workload: 'default/Deployment/a' }], unread: [] })
})
