import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { ClusterReader } from './read-cluster'

const page = (names: readonly string[], token?: string): ApiResponse => ({
  status: 200,
  body: { metadata: { continue: token }, items: names.map((name) => ({ metadata: { name } })) },
})
const failure = (status: number): ApiResponse => ({ status, body: { message: `error ${status}` } })

/** Reads a cluster that responds with 404 unless `respond` returns another response. */
async function read(
  respond: (request: ApiRequest) => ApiResponse | undefined,
  signal = new AbortController().signal,
) {
  const objects: KubeObject[] = []
  const send = async (request: ApiRequest) => (respond(request) ?? failure(404)) as never
  const countdown = new Set<number | undefined>()
  const reader = new ClusterReader(
    { send },
    {
      namespaces: ['a', 'b'],
      signal,
      onObjects: (list) => objects.push(...list),
      onProgress: ({ retrySeconds }) => countdown.add(retrySeconds),
    },
  )
  await reader.list()
  const unread = await reader.readSecrets(['a'])
  return {
    reader,
    countdown,
    unread,
    names: objects.map((o) => `${o.apiVersion} ${o.kind} ${o.metadata.name}`),
  }
}

it('reads all pages, and starts again if the continue token expires', async () => {
  const responses = [page(['old'], '1'), failure(410), page(['x'], '2'), page(['y'])]
  const tokens: unknown[] = []
  const result = await read(({ path, query }) => {
    if (path !== '/api/v1/pods') return undefined
    tokens.push(query?.continue)
    return responses.shift()
  })
  expect(result).toMatchObject({ unread: [], names: ['v1 Pod x', 'v1 Pod y'] })
  expect(tokens).toEqual([undefined, '1', undefined, '2'])
})

it('falls back to single namespaces, and reports what stays unreadable', async () => {
  const responses: { [path: string]: ApiResponse } = {
    '/api/v1/nodes': failure(403),
    '/api/v1/namespaces': failure(403),
    '/api/v1/namespaces/a': { status: 200, body: { metadata: { name: 'a' } } },
    '/api/v1/pods': failure(403),
    '/api/v1/namespaces/a/pods': page(['x']),
    '/api/v1/namespaces/b/pods': failure(403),
    '/api/v1/secrets': failure(500),
  }
  const { names, unread } = await read(({ path }) => responses[path])
  expect(names.sort()).toEqual(['v1 Namespace a', 'v1 Pod x'])
  expect(unread.toSorted((a, b) => (a.resource < b.resource ? -1 : 1))).toEqual([
    { resource: 'nodes', reason: 'forbidden' },
    { resource: 'pods', namespace: 'b', reason: 'forbidden' },
    { resource: 'secrets', reason: 'error 500' },
  ])
})

it('reads the resources of CRDs', async () => {
  const names = { plural: 'caches', kind: 'Cache' }
  const spec = { group: 'example.com', names, versions: [{ name: 'v1', served: true }] }
  const definitions = { status: 200, body: { items: [{ metadata: { name: 'caches' }, spec }] } }
  const result = await read(({ path }) => {
    if (path.endsWith('/customresourcedefinitions')) return definitions
    return path === '/apis/example.com/v1/caches' ? page(['x']) : undefined
  })
  expect(result.names.at(-1)).toBe('example.com/v1 Cache x')
})

it('fails when the connection is lost, and sends nothing once it is cancelled', async () => {
  await expect(read(() => failure(0))).rejects.toThrow('error 0')
  const cancel = new AbortController()
  let requests = 0
  const reading = read(() => {
    requests += 1
    cancel.abort()
    return page(['x'], 'more')
  }, cancel.signal)
  await expect(reading).rejects.toThrow()
  expect(requests).toBe(1)
})

it("downloads only the Secrets that the chosen namespaces' workloads use, each once", async () => {
  const secrets = ['a/used', 'a/forbidden', 'a/unused', 'b/used'].map((key) => {
    const [namespace, name] = key.split('/')
    return { apiVersion: 'v1', kind: 'Secret', metadata: { namespace, name } }
  })
  const envFrom = ['used', 'forbidden', 'absent'].map((name) => ({ secretRef: { name } }))
  const spec = { template: { spec: { containers: [{ envFrom }] } } }
  const jobs = ['a', 'b'].map((namespace) => ({ metadata: { namespace, name: 'x' }, spec }))
  const downloads: string[] = []
  const { reader, names, unread } = await read(({ path }) => {
    if (path === '/api/v1/secrets') return { status: 200, body: { items: secrets } }
    if (path.endsWith('/jobs')) return { status: 200, body: { items: jobs } }
    if (!path.includes('/secrets/')) return undefined
    downloads.push(path.replace('/api/v1/namespaces/', ''))
    return path.endsWith('/used') ? { status: 200, body: secrets[0] } : failure(403)
  })
  expect(downloads.splice(0)).toEqual(['a/secrets/used', 'a/secrets/forbidden'])
  expect(names.slice(jobs.length).sort()).toEqual(['v1 Secret unused', 'v1 Secret used'])
  expect(unread).toEqual([{ resource: 'secrets/forbidden', namespace: 'a', reason: 'forbidden' }])
  await reader.readSecrets(['a', 'b'])
  expect(downloads).toEqual(['b/secrets/used'])
})

it('fails if a sign-in proxy responds', async () => {
  const body = { reason: 'ForeignResponse', message: '200 OK (text/html)' }
  await expect(read(() => ({ status: 0, body }))).rejects.toThrow('other than the API server')
})

describe('a busy API server', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())
  const busy = (status: number) => ({ ...failure(status), headers: { 'retry-after': '8' } })
  const readPods = (responses: ApiResponse[], signal?: AbortSignal) =>
    read(({ path }) => (path === '/api/v1/pods' ? responses.shift() : undefined), signal)

  it.each([429, 503])('gets the same request again after the Retry-After of a %d', async (code) => {
    const responses = [page(['x'], 'more'), busy(code), page(['y'])]
    const reading = readPods(responses)
    await vi.advanceTimersByTimeAsync(7999)
    expect(responses).toHaveLength(1)
    await vi.advanceTimersByTimeAsync(1)
    const { names, countdown } = await reading
    expect(names).toEqual(['v1 Pod x', 'v1 Pod y'])
    expect([...countdown].filter(Boolean)).toEqual([8, 7, 6, 5, 4, 3, 2, 1])
  })

  it('fails the copy after ten retries', async () => {
    const responses = Array(12).fill(busy(429))
    const error = readPods(responses).catch(String)
    await vi.runAllTimersAsync()
    expect(await error).toContain('too busy to send the pods (429)')
    expect(responses).toHaveLength(1)
  })

  it('gets no retry once the copy is cancelled', async () => {
    const cancel = new AbortController()
    const responses = [busy(429), page(['x'])]
    const error = readPods(responses, cancel.signal).catch(String)
    await vi.advanceTimersByTimeAsync(2000)
    cancel.abort()
    await vi.runAllTimersAsync()
    expect(await error).toContain('AbortError')
    expect(responses).toHaveLength(1)
  })
})
