import { expect, it } from 'vitest'
import type { KubeObject } from '../../../api/object'
import type { ApiRequest, ApiResponse } from '../../../client/request'
import { readCluster } from './read-cluster'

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
  const unread = await readCluster(
    { send },
    { namespaces: ['a', 'b'], signal, onObjects: (list) => objects.push(...list), onProgress() {} },
  )
  return { unread, names: objects.map((o) => `${o.apiVersion} ${o.kind} ${o.metadata.name}`) }
}

it('reads all pages, and starts again if the continue token expires', async () => {
  const responses = [page(['old'], '1'), failure(410), page(['x'], '2'), page(['y'])]
  const tokens: unknown[] = []
  const result = await read(({ path, query }) => {
    if (path !== '/api/v1/pods') return undefined
    tokens.push(query?.continue)
    return responses.shift()
  })
  expect(result).toEqual({ unread: [], names: ['v1 Pod x', 'v1 Pod y'] })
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
