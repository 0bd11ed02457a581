import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { loadModule } from './load-module'
import { currentOutage } from './outage'
import { fetchSiteFile } from './site-files'

type Respond = (url: string, init: RequestInit) => Promise<Response>

const file: Respond = async () => new Response('code')
const offline: Respond = () => Promise.reject(new TypeError('Failed to fetch'))
const status = (code: number) => async () => new Response('', { status: code })
const page = (redirected: boolean) => async () =>
  Object.defineProperty(
    new Response('<html>', { headers: { 'content-type': 'text/html' } }),
    'redirected',
    { value: redirected },
  )
const silence: Respond = (_url, { signal }) =>
  new Promise((_resolve, reject) => signal?.addEventListener('abort', reject))
const brokenBody: Respond = async () =>
  new Response(new ReadableStream({ pull: (stream) => stream.error(new TypeError()) }))

let respond: Respond

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => respond(url, init))
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it.each([
  ['a network error', offline, 'network'],
  ['a connection that stays silent', silence, 'network'],
  ['a connection that breaks in the body', brokenBody, 'network'],
  ['a server error', status(503), 'network'],
  ["a network's login page", page(true), 'network'],
  ['a missing file', status(404), 'gone'],
  ['index.html in place of a missing file', page(false), 'gone'],
])('reports %s, and returns the file when it is back', async (_name, failure, outage) => {
  respond = failure
  const text = fetchSiteFile('a.js')
  await vi.advanceTimersByTimeAsync(10_000)
  expect(currentOutage()).toBe(outage)
  respond = file
  await vi.advanceTimersByTimeAsync(30_000)
  expect(await text).toBe('code')
  expect(currentOutage()).toBeUndefined()
})

it('imports a module only after all of its files have arrived', async () => {
  respond = (url, init) => (url.endsWith('shared.js') ? offline : file)(url, init)
  const importModule = vi.fn(async () => 'exports')
  const loaded = loadModule(['a.js', 'shared.js'], importModule, 'http://site/main.js')
  await vi.advanceTimersByTimeAsync(60_000)
  expect(importModule).not.toHaveBeenCalled()
  respond = file
  await vi.advanceTimersByTimeAsync(2000)
  expect(await loaded).toBe('exports')
})

it('asks for a reload while the browser refuses to import a downloaded module', async () => {
  respond = file
  const importModule = vi.fn<() => Promise<string>>()
  importModule.mockRejectedValue(new TypeError('Failed to fetch dynamically imported module'))
  const loaded = loadModule(['b.js'], importModule, 'http://site/main.js')
  await vi.advanceTimersByTimeAsync(5000)
  expect(currentOutage()).toBe('gone')
  importModule.mockResolvedValue('exports')
  await vi.advanceTimersByTimeAsync(2000)
  expect(await loaded).toBe('exports')
  expect(currentOutage()).toBeUndefined()
})

it("doesn't retry a module whose code throws", async () => {
  const importModule = () => Promise.reject(new TypeError('x is not a function'))
  await expect(loadModule([], importModule, 'http://site/main.js')).rejects.toThrow(
    'not a function',
  )
})
