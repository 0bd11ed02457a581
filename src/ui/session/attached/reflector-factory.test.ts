// The page as a client of a scripted API server, on a fake clock.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { keyOf } from '#engine/api/object'
import { GATEWAYS, NODES, PODS, SECRETS } from '#engine/api/resources'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport, WatchSink } from '#engine/client/transport'
import type { AttachedClient } from '#hosts/worker/attached-client'
import { liveObject } from '../../inspector/live-object'
import { accessTo, type GroupKind } from '../objects/kind-access'
import '../objects/lazy-reflectors'
import { sessionWith } from '../owners/session-fixture'
import { openConnection } from './connection'
import { EAGER_DEFINITIONS_MAX } from './custom-kinds'
import { FALLBACK_NAMESPACES_MAX } from './discovery'
import { CONFIG_OBJECTS_MAX } from './reflector-factory'

const MINUTE = 60_000
const ALL_PODS = '/api/v1/pods'

/** Returns the response to a request, or `undefined` for an empty list or an open watch. */
type Script = (request: ApiRequest) => ApiResponse | Promise<ApiResponse> | undefined

const failure = (status: number, more = {}): ApiResponse => ({
  status,
  body: { message: `error ${status}` },
  ...more,
})
const list = (items: readonly object[], metadata = {}): ApiResponse => ({
  status: 200,
  body: { metadata: { resourceVersion: '7', ...metadata }, items },
})
const object = (namespace: string, name: string, more = {}) => ({
  metadata: { namespace, name, uid: name, resourceVersion: '5', ...more },
})
const isWatch = ({ query }: ApiRequest) => query?.watch === 'true'
const advance = (ms: number) => vi.advanceTimersByTimeAsync(ms)

let close = () => {}
beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  close()
  expect(vi.getTimerCount()).toBe(0)
  vi.useRealTimers()
})

async function start(script: Script, namespaces: readonly string[] = []) {
  const server = { script, requests: [] as ApiRequest[], watches: new Map<string, WatchSink>() }
  const transport = {
    send: async (request: ApiRequest) => {
      server.requests.push(request)
      const isNamespace = /namespaces\/[^/]+$/.test(request.path)
      return server.script(request) ?? (isNamespace ? failure(404) : list([]))
    },
    watch: (request: ApiRequest, sink: WatchSink) => {
      server.requests.push(request)
      void Promise.resolve(server.script(request)).then((response) => {
        if (response && response.status !== 200) return sink.onClose(response)
        server.watches.set(request.path, sink)
        sink.onOpen?.()
      })
      return { close: () => server.watches.delete(request.path) }
    },
  } as unknown as Transport
  const attachment = { namespaces, defaultNamespace: 'shop' }
  const client = {
    attachment,
    transport,
    state: () => 'open',
    subscribe: () => () => {},
    close() {},
  }
  const connection = openConnection(client as unknown as AttachedClient)
  close = connection.close
  await vi.dynamicImportSettled()
  await advance(500)
  const { cluster } = connection
  return {
    ...connection,
    server,
    accessOf: (kind: GroupKind) => accessTo(cluster.access.get(), kind),
    podKeys: () => cluster.pods.all().map(keyOf),
    /** Runs for a while, and returns the requests that were sent since the last call. */
    async requestsAfter(ms: number, path?: string) {
      await advance(ms)
      return server.requests.splice(0).filter((request) => !path || request.path === path)
    },
  }
}

/** Allows only reviews, discovery, the list of namespaces, and requests inside `allowed`. */
function limitedTo(allowed: readonly string[], visible: readonly string[] = []): Script {
  return ({ path, body }) => {
    if (path.endsWith('reviews')) {
      const { spec } = body as { spec: { resourceAttributes: { namespace: string } } }
      const status = { allowed: allowed.includes(spec.resourceAttributes.namespace) }
      return { status: 201, body: { status } }
    }
    if (/^\/apis\/[^/]+\/v\d$/.test(path)) return failure(path.includes('gateway') ? 404 : 500)
    if (path === '/api/v1/namespaces' && visible.length > 0) {
      return list(visible.map((name) => ({ metadata: { name } })))
    }
    const namespace = /namespaces\/([^/]+)\//.exec(path)?.[1] ?? ''
    if (!allowed.includes(namespace)) return failure(403)
    return path.endsWith('/pods') ? list([object(namespace, 'web')]) : undefined
  }
}

describe('access', () => {
  it('lists only inside the namespaces of --namespace', async () => {
    const page = await start(limitedTo(['shop']), ['shop', 'other'])
    expect(page.accessOf(PODS)).toMatchObject({ state: 'partial', namespaces: ['shop'] })
    const paths = (await page.requestsAfter(0)).map(({ path }) => path)
    expect(paths).toContain('/api/v1/namespaces/other')
    expect(paths.filter((path) => /v1\/(pods|secrets|namespaces)$/.test(path))).toEqual([])
  })

  it('falls back to a limited number of namespaces in which the user has rights', async () => {
    const allowed = ['b', 'c', 'd', 'e', 'f', 'shop']
    const page = await start(limitedTo(allowed, ['a', ...allowed]))
    const namespaces = [...allowed.slice(0, FALLBACK_NAMESPACES_MAX - 1), 'shop']
    expect(page.accessOf(PODS)).toMatchObject({ state: 'partial', namespaces })
    expect(page.podKeys()).toEqual(namespaces.map((name) => `${name}/web`))
    expect(page.accessOf(NODES)).toMatchObject({ state: 'forbidden', message: 'error 403' })
    expect(page.accessOf(GATEWAYS).state).toBe('notServed')
    expect(page.cluster.isListed()).toBe(true)
  })

  it('follows rights that are granted and revoked', async () => {
    const page = await start(limitedTo(['shop']))
    page.server.script = ({ path }) => (path === ALL_PODS ? list([object('a', 'web')]) : undefined)
    await advance(10 * MINUTE)
    expect([page.accessOf(PODS).state, page.podKeys()]).toEqual(['listed', ['a/web']])
    expect(page.server.watches.has('/api/v1/namespaces/shop/pods')).toBe(false)
    page.server.script = limitedTo([])
    page.server.watches.get(ALL_PODS)?.onClose({ status: 200, body: undefined })
    await advance(MINUTE)
    expect([page.accessOf(PODS).state, page.podKeys()]).toEqual(['forbidden', []])
  })

  it("doesn't report an inspected object as deleted when the rights to it are revoked", async () => {
    const pods = '/api/v1/namespaces/shop/pods'
    const page = await start(limitedTo(['shop']), ['shop'])
    const session = { ...page, engine: page, lab: { get() {} }, capabilities: new Set() }
    const live = liveObject(sessionWith(session), `${pods}/web`)
    const states = [live.get().state]
    const unsubscribe = live.subscribe(() => states.push(live.get().state))
    page.server.script = limitedTo([])
    page.server.watches.get(pods)?.onClose({ status: 200, body: undefined })
    await advance(MINUTE)
    unsubscribe()
    expect(states).toEqual(['live', 'absent'])
    expect(live.get()).toMatchObject({ isHidden: true })
  })

  it('reports a kind whose list keeps failing, and finishes without it', async () => {
    const page = await start(({ path }) => (path === ALL_PODS ? failure(500) : undefined))
    await advance(5000)
    expect(page.accessOf(PODS)).toMatchObject({ state: 'failed', message: 'error 500' })
    expect([page.cluster.isListed(), page.health.get().state]).toEqual([true, 'live'])
  })
})

describe('load on the API server', () => {
  const withoutGateways: Script = ({ path }) =>
    path.includes('gateway') ? failure(404) : undefined
  it.each([
    ['an admin', withoutGateways, 11],
    ['a user with one namespace', limitedTo(['shop']), 17],
  ])('stays small on the idle page of %s', async (_, script, perMinuteMax) => {
    const page = await start(script)
    await page.requestsAfter(0)
    expect((await page.requestsAfter(60 * MINUTE)).length / 60).toBeLessThan(perMinuteMax)
  })

  it('polls once a minute without the verb watch', async () => {
    const page = await start((request) => (isWatch(request) ? failure(403) : undefined))
    await page.requestsAfter(5000)
    expect((await page.requestsAfter(5 * MINUTE, ALL_PODS)).map(isWatch)).toEqual(
      Array(5).fill(false),
    )
    expect(page.accessOf(PODS).state).toBe('listed')
  })

  it('skips Secrets where there are very many', async () => {
    const many = list([object('shop', 'a')], { remainingItemCount: CONFIG_OBJECTS_MAX })
    const page = await start(({ path }) => (path === '/api/v1/secrets' ? many : undefined))
    const requests = await page.requestsAfter(0, '/api/v1/secrets')
    expect(requests.map(({ query }) => query)).toEqual([{ limit: '1' }])
    expect([page.accessOf(SECRETS).state, page.cluster.isListed()]).toEqual(['skipped', true])
  })

  it('watches only the custom kinds that own workloads or were asked for, if there are many', async () => {
    const group = 'example.com'
    const definitions = Array.from({ length: EAGER_DEFINITIONS_MAX + 1 }, (_, index) => ({
      metadata: { name: `k${index}s.${group}`, uid: `${index}` },
      spec: {
        group,
        names: { kind: `K${index}`, plural: `k${index}s` },
        versions: [{ name: 'v1', served: true }],
      },
      status: { conditions: [{ type: 'Established', status: 'True' }] },
    }))
    const ownerReferences = [{ apiVersion: `${group}/v1`, kind: 'K3', controller: true }]
    const page = await start(({ path }) => {
      if (path.endsWith('/customresourcedefinitions')) return list(definitions)
      return path === ALL_PODS ? list([object('shop', 'web', { ownerReferences })]) : undefined
    })
    const watched = () => [...page.server.watches.keys()].filter((path) => path.includes(group))
    expect(watched()).toEqual([`/apis/${group}/v1/k3s`])
    expect(page.accessOf({ group, kind: 'K5' }).state).toBe('skipped')
    page.cluster.reflectors.load?.({ group, kind: 'K5' })
    await advance(500)
    expect([watched().length, page.accessOf({ group, kind: 'K5' }).state]).toEqual([2, 'listed'])
  })

  it('waits for Retry-After, and reports the throttling', async () => {
    const throttled = failure(429, { headers: { 'retry-after': '20' } })
    const page = await start(({ path }) => (path === ALL_PODS ? throttled : undefined))
    page.server.script = () => undefined
    expect(await page.requestsAfter(19_000, ALL_PODS)).toHaveLength(1)
    expect(page.health.get().state).toBe('throttled')
    await advance(10_000)
    expect([page.accessOf(PODS).state, page.health.get().state]).toEqual(['listed', 'live'])
  })
})

describe('lists and watches', () => {
  it('asks for a timeout, and reopens a silent watch that outlasts it', async () => {
    const page = await start(() => undefined)
    const watch = (await page.requestsAfter(0, ALL_PODS)).find(isWatch)
    const seconds = Number(watch?.query?.timeoutSeconds)
    expect(seconds).toBeGreaterThanOrEqual(300)
    expect(seconds).toBeLessThan(600)
    expect(await page.requestsAfter(seconds * 1000, ALL_PODS)).toEqual([])
    expect(await page.requestsAfter(MINUTE, ALL_PODS)).toMatchObject([
      { query: { watch: 'true', resourceVersion: '7' } },
    ])
  })

  it('restarts a list whose continue token has expired', async () => {
    const pages = [
      list([object('shop', 'gone')], { continue: 'a' }),
      failure(410),
      list([object('shop', 'a')], { continue: 'b' }),
      list([object('shop', 'b')]),
    ]
    const page = await start(({ path }) => (path === ALL_PODS ? pages.shift() : undefined))
    const requests = await page.requestsAfter(2000, ALL_PODS)
    expect(requests.slice(0, 4).map(({ query }) => query?.continue)).toEqual([
      undefined,
      'a',
      undefined,
      'b',
    ])
    expect(page.podKeys()).toEqual(['shop/a', 'shop/b'])
  })

  it.each([
    ['resumes after a clean end', 200, undefined, ['watch 9']],
    ['resumes after a reset', 0, undefined, ['watch 9']],
    ['relists after too old a resourceVersion', 200, 410, ['list', 'watch 7']],
    ['relists after too large a resourceVersion', 200, 504, ['list', 'watch 7']],
  ])('%s', async (_, status, code, expected) => {
    const page = await start(() => undefined)
    await page.requestsAfter(MINUTE)
    const sink = page.server.watches.get(ALL_PODS)!
    sink.onEvent({ type: 'BOOKMARK', object: { metadata: { resourceVersion: '9' } } })
    if (code) sink.onEvent({ type: 'ERROR', object: { code } })
    sink.onClose({ status, body: undefined })
    const requests = await page.requestsAfter(0, ALL_PODS)
    const verbs = requests.map((one) =>
      isWatch(one) ? `watch ${one.query?.resourceVersion}` : 'list',
    )
    expect(verbs).toEqual(expected)
  })
})

describe('outages', () => {
  it.each([
    ['lost', failure(0)],
    ['lost', failure(503)],
    ['lost', new Promise<ApiResponse>(() => {})],
    ['intercepted', failure(0, { body: { reason: 'ForeignResponse' } })],
    ['unauthorized', failure(401)],
  ])('reports %s after %j, only probes meanwhile, and then relists', async (state, response) => {
    const serving =
      (items: readonly object[]): Script =>
      ({ path }) =>
        path === ALL_PODS ? list(items) : undefined
    const page = await start(serving([object('shop', 'old'), object('shop', 'web')]))
    page.server.script = () => response
    await page.requestsAfter(MINUTE)
    expect([page.health.get().state, page.podKeys()]).toEqual([state, ['shop/old', 'shop/web']])
    const paths = (await page.requestsAfter(MINUTE)).map(({ path }) => path)
    expect(new Set(paths)).toEqual(new Set(['/api/v1/namespaces/shop']))
    expect(paths.length).toBeLessThanOrEqual(12)
    // The new cluster has another object with the same name, UID and resourceVersion.
    page.server.script = serving([object('shop', 'web', { labels: { new: 'true' } })])
    await advance(MINUTE)
    expect(page.health.get().state).toBe('live')
    expect(page.cluster.pods.all().map(({ metadata }) => metadata.labels)).toEqual([
      { new: 'true' },
    ])
  })

  it("measures the offset of the API server's clock", async () => {
    const page = await start(({ path }) => {
      const headers = { date: new Date(Date.now() - 5 * MINUTE).toUTCString() }
      return path.endsWith('/shop') ? failure(403, { headers }) : undefined
    })
    expect(Math.abs(page.clockOffsetMs.get() + 5 * MINUTE)).toBeLessThanOrEqual(500)
  })
})
