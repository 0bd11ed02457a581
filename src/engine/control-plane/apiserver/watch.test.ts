import { describe, expect, it } from 'vitest'
import { type ApiFixture, admin, apiFixture } from '../../../testing/fixtures/api-fixture'
import type { ConfigMap } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { CONFIGMAPS } from '../../api/resources'
import type { Table } from '../../api/tables/table'
import { Informer } from '../../client/informer'
import type { ApiResponse, WatchEvent } from '../../client/request'
import { apiServerPort, type WatchFrame } from '../../client/wire'
import { type Task, wait } from '../../sim/task'
import { millis, minutes, seconds } from '../../sim/time'
import { EtcdClient, prefixEnd } from '../etcd/client'
import { historyEventsMin, ResourceCache } from './cache/resource-cache'
import { Watcher } from './cache/watcher'

interface WatchRecording {
  readonly events: WatchEvent<KubeObject>[]
  end: ApiResponse | undefined
}

const configMaps = '/api/v1/namespaces/default/configmaps'

function watch(
  api: ApiFixture,
  path: string,
  query: { [name: string]: string },
  { master = 0, accept }: { readonly master?: number; readonly accept?: string } = {},
): WatchRecording {
  const recording: WatchRecording = { events: [], end: undefined }
  const request = {
    request: { method: 'GET', path, query: { watch: '1', ...query }, accept },
    identity: admin,
  }
  const stream = api.env.network.stream(`${api.masters[master]?.ip}:${apiServerPort}`, request)
  stream.onMessage = (message) => {
    const frame = message as WatchFrame
    if (frame.type === 'events')
      recording.events.push(...(frame.events as WatchEvent<KubeObject>[]))
    if (frame.type === 'end') recording.end = frame.response
  }
  return recording
}

const put = (api: ApiFixture, name: string, labels: { [key: string]: string }, n: number) =>
  api.runTask(
    api.client.send({
      method: 'POST',
      path: configMaps,
      body: { metadata: { name, labels }, data: { n: String(n) } },
    }),
  )

const patch = (api: ApiFixture, name: string, body: object) =>
  api.runTask(api.client.patch(CONFIGMAPS, { namespace: 'default', name }, 'merge', body))

const summarizeEvents = ({ events }: WatchRecording) =>
  events.map(({ type, object }) => `${type} ${object.metadata.name}`)

describe('watch', () => {
  it('A6 starts with the existing objects, and sends ADDED or DELETED when a selector match changes', () => {
    const api = apiFixture()
    put(api, 'a', { w: 'y' }, 1)
    put(api, 'b', { w: 'n' }, 1)
    const selected = watch(api, configMaps, { labelSelector: 'w=y', allowWatchBookmarks: 'true' })
    const initial = watch(api, configMaps, {
      sendInitialEvents: 'true',
      resourceVersionMatch: 'NotOlderThan',
      allowWatchBookmarks: 'true',
      timeoutSeconds: '5',
    })
    api.advance(seconds(1))
    patch(api, 'a', { data: { n: '2' } })
    patch(api, 'a', { metadata: { labels: { w: 'n' } } })
    patch(api, 'b', { metadata: { labels: { w: 'y' } } })
    api.runTask(api.client.delete(CONFIGMAPS, { namespace: 'default', name: 'b' }))
    api.advance(seconds(70))
    expect(summarizeEvents(selected)).toEqual([
      'ADDED a',
      'MODIFIED a',
      'DELETED a',
      'ADDED b',
      'DELETED b',
      'BOOKMARK undefined',
    ])
    const versions = selected.events.map(({ object }) => Number(object.metadata.resourceVersion))
    expect(versions).toEqual([...versions].sort((x, y) => x - y))
    expect(summarizeEvents(initial).slice(0, 3)).toEqual([
      'ADDED a',
      'ADDED b',
      'BOOKMARK undefined',
    ])
    const bookmarks = initial.events.filter(({ type }) => type === 'BOOKMARK')
    expect(bookmarks[0]?.object.metadata.annotations).toEqual({
      'k8s.io/initial-events-end': 'true',
    })
    expect(bookmarks).toHaveLength(2)
    expect(initial.end?.status).toBe(200)
  })

  it('A6 P1 resumes from a resourceVersion, or fails with 410 if it is too old or too large', () => {
    const api = apiFixture()
    put(api, 'a', {}, 0)
    const listed = api.runTask(api.client.list<ConfigMap>(CONFIGMAPS, {}))
    const from = listed.ok ? listed.value.metadata.resourceVersion : ''
    for (let i = 1; i <= historyEventsMin; i++) patch(api, 'a', { data: { n: String(i) } })
    const resumed = watch(api, configMaps, { resourceVersion: from })
    api.advance(seconds(90))
    expect(resumed.events).toHaveLength(historyEventsMin)
    patch(api, 'a', { data: { n: 'last' } })
    const old = watch(api, configMaps, { resourceVersion: from })
    const brief = watch(api, configMaps, { resourceVersion: '999999', timeoutSeconds: '1' })
    const future = watch(api, configMaps, { resourceVersion: '999999' })
    api.advance(seconds(4))
    expect(brief).toMatchObject({ events: [], end: { status: 200 } })
    expect(old.events[0]).toMatchObject({
      type: 'ERROR',
      object: { code: 410, reason: 'Expired' },
    })
    const { message } = (old.events[0] as WatchEvent).object as { message: string }
    expect(message).toMatch(new RegExp(`^too old resource version: ${from} \\(\\d+\\)$`))
    const { object: error } = future.events[0] as WatchEvent
    expect(error).toMatchObject({ code: 410, reason: 'Expired' })
    expect((error as { message: string }).message).toMatch(
      /^Too large resource version: 999999, current: \d+$/,
    )
  })

  it('A6 an informer resyncs after the cluster loses its etcd data', () => {
    const api = apiFixture()
    for (let n = 0; n < 300; n++) put(api, `old-${n}`, {}, n)
    const informer = new Informer(api.env, api.client, CONFIGMAPS, { namespace: 'default' })
    api.sim.inject('start', () => informer.start())
    api.advance(seconds(1))
    expect(informer.store.size).toBe(300)
    const [master] = api.masters
    api.sim.inject('lose everything', () => {
      master?.powerOff('abrupt')
      for (const file of master?.disk.list('') ?? []) master?.disk.remove(file)
      master?.powerOn()
    })
    api.advance(seconds(20))
    put(api, 'new', {}, 0)
    api.advance(seconds(60))
    expect([...informer.store.values()].map(({ metadata }) => metadata.name)).toEqual(['new'])
  })

  it('rejects invalid options with the upstream messages', () => {
    const api = apiFixture()
    const bad = watch(api, configMaps, { sendInitialEvents: 'true' })
    const denied = watch(api, '/api/v1/componentstatuses', {})
    api.advance(millis(100))
    expect(bad.end).toMatchObject({
      status: 422,
      body: {
        message:
          'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan',
      },
    })
    expect(denied.end?.status).toBe(405)
  })

  it('computes the age in a Table row when the event is sent', () => {
    const api = apiFixture()
    put(api, 'a', {}, 1)
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io'
    const rows = watch(api, configMaps, {}, { accept })
    for (const wait of [minutes(5), minutes(10)]) {
      api.advance(wait)
      patch(api, 'a', { data: { at: String(wait) } })
    }
    api.advance(seconds(1))
    const tables = rows.events.map(({ object }) => object as unknown as Table)
    expect(tables.map((table) => table.rows?.[0]?.cells.at(-1))).toEqual(['0s', '5m', '15m'])
  })

  it('P2 evaluates an event only against the watchers that may match it', () => {
    const cache = new ResourceCache(0, true)
    let evaluations = 0
    const watcher = (nodeName: string) =>
      new Watcher({
        filter: {
          nodeName,
          matches: () => {
            evaluations++
            return true
          },
        },
        startRevision: 0,
        wantsBookmarks: false,
        deliver: () => {},
        end: () => {},
        bookmark: () => {},
      })
    for (let i = 0; i < 100; i++) cache.watchers.add(watcher(`n${i}`))
    const pod = (nodeName: string) =>
      ({ metadata: { name: 'a', namespace: 'x' }, spec: { nodeName } }) as unknown as KubeObject
    const touched: Watcher[] = []
    const key = { namespace: 'x', name: 'a', full: 'x/a' }
    cache.apply(key, pod('n7'), { revision: 1, time: 0 }, touched)
    cache.apply(key, pod('n8'), { revision: 2, time: 0 }, touched)
    expect(evaluations).toBeLessThanOrEqual(4)
    expect(touched).toHaveLength(2)
  })
})

/**
 * A minimal reflector for ConfigMaps: lists, watches through random servers, and retries after any
 * failure.
 */
class TestReflector {
  readonly state = new Map<string, string>()
  revision = 0
  lists = 0
  wentBack = false
  readonly #api: ApiFixture
  readonly #labelSelector: string | undefined
  readonly #random: () => number

  constructor(api: ApiFixture, labelSelector: string | undefined) {
    this.#api = api
    this.#labelSelector = labelSelector
    const stream = api.sim.random(`follower/${labelSelector}`)
    this.#random = () => stream.below(api.masters.length)
    api.env.spawn(this.#listAndWatch())
  }

  *#listAndWatch(): Task<void> {
    const { clock } = this.#api.env
    for (;;) {
      if (this.revision === 0 && !(yield* this.#list())) yield* wait(clock.sleep(millis(300)))
      else if (this.revision > 0) {
        yield* this.#watch()
        yield* wait(clock.sleep(millis(100)))
      }
    }
  }

  *#list(): Task<boolean> {
    const client = this.#api.clientOf(this.#random())
    const options = { labelSelector: this.#labelSelector }
    const listed = yield* client.list<ConfigMap>(CONFIGMAPS, { namespace: 'default', ...options })
    if (!listed.ok) return false
    this.lists++
    this.state.clear()
    for (const item of listed.value.items) this.#store(item)
    this.#advanceTo(Number(listed.value.metadata.resourceVersion))
    return true
  }

  *#watch(): Task<void> {
    const client = this.#api.clientOf(this.#random())
    const ended = this.#api.env.clock.sleep(seconds(3))
    const options = {
      namespace: 'default',
      resourceVersion: String(this.revision),
      labelSelector: this.#labelSelector,
    }
    const handle = client.watch<ConfigMap>(CONFIGMAPS, options, {
      onEvent: ({ type, object }) => {
        if (type === 'ERROR') this.revision = 0
        if (ended.done || type === 'ERROR') return
        if (type === 'DELETED') this.state.delete(object.metadata.name)
        else if (type !== 'BOOKMARK') this.#store(object)
        this.#advanceTo(Number(object.metadata.resourceVersion))
      },
      onClose: () => ended.resolve(undefined),
    })
    yield* wait(ended)
    handle.close()
  }

  #store({ metadata, data }: ConfigMap): void {
    this.state.set(metadata.name, `${metadata.resourceVersion} ${data?.n}`)
  }

  #advanceTo(revision: number): void {
    if (revision < this.revision) this.wentBack = true
    this.revision = revision
  }
}

function* workload(api: ApiFixture, worker: number, acknowledged: Map<string, string>): Task<void> {
  const random = api.sim.random(`workload/${worker}`)
  for (let i = 0; i < 60; i++) {
    const client = api.clientOf(random.below(api.masters.length))
    const name = `w${worker}-${random.below(5)}`
    const labels = { w: random.chance(500) ? 'y' : 'n' }
    const body = { metadata: { name, namespace: 'default', labels }, data: { n: `${worker}.${i}` } }
    const where = { namespace: 'default', name }
    const action = random.below(4)
    if (action === 0) {
      const deleted = yield* client.delete(CONFIGMAPS, where)
      acknowledged.delete(name)
      if (!deleted.ok && deleted.error.code !== 404) acknowledged.set(name, '?')
    } else {
      const created = yield* client.create<ConfigMap>(CONFIGMAPS, body)
      const written =
        !created.ok && created.error.reason === 'AlreadyExists'
          ? yield* client.patch<ConfigMap>(CONFIGMAPS, where, 'merge', body)
          : created
      acknowledged.set(name, written.ok ? `${worker}.${i}` : '?')
      if (written.ok) yield* expectVisible(api, random.below(api.masters.length), written.value)
    }
    yield* wait(api.env.clock.sleep(millis(random.below(200))))
  }
}

/**
 * Asserts read-after-write consistency (A7): a GET on any API server returns the ConfigMap version
 * just written, or an error other than 404. The ConfigMap has no other writer.
 */
function* expectVisible(api: ApiFixture, master: number, written: ConfigMap): Task<void> {
  const { name, resourceVersion } = written.metadata
  const read = yield* api.clientOf(master).get(CONFIGMAPS, { namespace: 'default', name })
  if (read.ok) expect(read.value.metadata.resourceVersion).toBe(resourceVersion)
  else expect(read.error.code).not.toBe(404)
}

/** Lists the ConfigMaps through each server, and returns one summary string per server. */
function serverSnapshots(api: ApiFixture, labelSelector: string | undefined): string[] {
  return api.masters.map((_, master) => {
    const options = { namespace: 'default', labelSelector }
    const listed = api.runTask(api.clientOf(master).list<ConfigMap>(CONFIGMAPS, options))
    if (!listed.ok) throw new Error(JSON.stringify(listed.error))
    const { items } = listed.value
    return items.map((o) => `${o.metadata.name} ${o.metadata.resourceVersion} ${o.data?.n}`).join()
  })
}

describe('several servers under faults', () => {
  it.each([1, 2, 3, 4, 5, 6])(
    'A4 A5 A6 A7 P6 P7 watch clients converge on the state in etcd through any server, seed %i',
    (seed) => {
      const api = apiFixture({ masters: 3, seed })
      const reflectors = [undefined, 'w=y', 'w!=y'].map(
        (selector) => new TestReflector(api, selector),
      )
      const acknowledged = new Map<string, string>()
      const work = [0, 1, 2, 3].map((i) => api.env.spawn(workload(api, i, acknowledged)))
      const random = api.sim.random('faults')
      for (let i = 0; i < 6; i++) {
        api.advance(seconds(2))
        const machine = api.masters[random.below(3)]!
        const fault = random.below(3)
        api.sim.inject('fault', () => {
          if (fault === 0) machine.powerOff('abrupt')
          else if (fault === 1) machine.process('etcd')?.terminate()
          else for (const other of api.masters) cut(api, machine, other)
        })
        api.advance(seconds(3))
        api.sim.inject('heal', () => {
          for (const other of api.masters) heal(api, machine, other)
          machine.powerOff('abrupt')
          machine.powerOn()
        })
      }
      api.until(() => work.every((task) => task.done), seconds(600))
      api.advance(seconds(60))
      for (const [i, selector] of [undefined, 'w=y', 'w!=y'].entries()) {
        const shown = serverSnapshots(api, selector)
        expect(new Set(shown).size).toBe(1)
        const reflector = reflectors[i]!
        const state = [...reflector.state].sort(([a], [b]) => (a < b ? -1 : 1))
        expect(state.map(([name, rest]) => `${name} ${rest}`).join()).toBe(shown[0])
        expect(reflector.wentBack).toBe(false)
      }
      expect(acknowledged.size).toBeGreaterThan(5)
      const final = new Map(
        serverSnapshots(api, undefined)[0]
          ?.split(',')
          .map((line) => {
            const [name = '', , n = ''] = line.split(' ')
            return [name, n]
          }),
      )
      for (const [name, n] of acknowledged)
        if (n !== '?') expect([name, final.get(name)]).toEqual([name, n])
      expect(etcdSnapshot(api)).toBe(serverSnapshots(api, undefined)[0])
    },
    30_000,
  )
})

type Machine = ApiFixture['masters'][number]

function cut(api: ApiFixture, a: Machine, b: Machine): void {
  if (a === b) return
  api.sim.links.setFault(a, b, { cut: true })
  api.sim.links.setFault(b, a, { cut: true })
}

function heal(api: ApiFixture, a: Machine, b: Machine): void {
  if (a === b) return
  api.sim.links.setFault(a, b, undefined)
  api.sim.links.setFault(b, a, undefined)
}

function etcdSnapshot(api: ApiFixture): string {
  const prefix = '/registry/configmaps/default/'
  const etcd = new EtcdClient(api.env, [api.masters[1]!.ip])
  const result = api.runTask(etcd.range({ key: prefix, rangeEnd: prefixEnd(prefix) }))
  if (!result.ok) throw new Error(result.message)
  return result.value.kvs
    .map(({ value, modRevision }) => {
      const { metadata, data } = value as ConfigMap
      expect(metadata.resourceVersion).toBeUndefined()
      return `${metadata.name} ${modRevision} ${data?.n}`
    })
    .join()
}

describe('compaction', () => {
  it('P10 one of the servers compacts etcd every five minutes', () => {
    const api = apiFixture({ masters: 3 })
    put(api, 'a', {}, 0)
    api.advance(minutes(16))
    const oldest = api.masters.map(({ ip }) => {
      const status = api.runTask(new EtcdClient(api.env, [ip]).status())
      return status.ok ? status.value.compactRevision : 0
    })
    expect(oldest[0]).toBeGreaterThan(10)
    expect(new Set(oldest).size).toBe(1)
    expect(new Set(serverSnapshots(api, undefined)).size).toBe(1)
  })

  it('P4 a list at a compacted revision fails with 410', () => {
    const api = apiFixture()
    put(api, 'a', {}, 0)
    const etcd = new EtcdClient(api.env, ['10.0.0.1'])
    const at = patch(api, 'a', { data: { n: '1' } })
    const revision = at.ok ? (at.value.metadata.resourceVersion ?? '') : ''
    patch(api, 'a', { data: { n: '2' } })
    const query = { resourceVersion: revision, resourceVersionMatch: 'Exact' }
    const exact = () => api.runTask(api.client.send({ method: 'GET', path: configMaps, query }))
    expect(exact().body).toMatchObject({ items: [{ data: { n: '1' } }] })
    api.runTask(etcd.compact(Number(revision) + 1))
    expect(exact()).toMatchObject({
      status: 410,
      body: { message: 'The resourceVersion for the provided list is too old.' },
    })
  })

  it('P6 A5 a server that missed compacted events relists and closes its watches', () => {
    const api = apiFixture({ masters: 3 })
    put(api, 'a', {}, 0)
    const open = watch(api, configMaps, {})
    api.advance(seconds(1))
    api.sim.inject('kill', () => api.masters[0]?.process('etcd')?.kill())
    api.advance(seconds(3))
    const other = api.clientOf(1)
    const change = { data: { n: '1' } }
    for (let i = 0; i < 20; i++) {
      api.runTask(other.patch(CONFIGMAPS, { namespace: 'default', name: 'a' }, 'merge', change))
      api.runTask(other.create(CONFIGMAPS, { metadata: { name: `b${i}`, namespace: 'default' } }))
    }
    api.runTask(other.delete(CONFIGMAPS, { namespace: 'default', name: 'a' }))
    const etcd = new EtcdClient(api.env, [api.masters[1]!.ip])
    const etcdRevision = api.runTask(etcd.currentRevision())
    api.runTask(etcd.compact(etcdRevision.ok ? etcdRevision.value : 0))
    expect(open.end).toBeUndefined()
    api.startEtcd(0)
    api.advance(seconds(20))
    expect(open.end?.status).toBe(200)
    expect(summarizeEvents(open)).toEqual(['ADDED a'])
    expect(new Set(serverSnapshots(api, undefined)).size).toBe(1)
    const resumed = watch(api, configMaps, { resourceVersion: '20' })
    api.advance(seconds(1))
    expect(resumed.events[0]).toMatchObject({ type: 'ERROR', object: { code: 410 } })
  })
})
