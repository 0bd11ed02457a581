import { once } from 'node:events'
import fs from 'node:fs'
import { createServer, type RequestOptions, request, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { pageWithMeta } from './page-with-meta'

let directory: string
let server: Server
const inDist = (name: string) => path.join(directory, 'dist', name)

beforeEach(async () => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-files-'))
  fs.mkdirSync(inDist('assets'), { recursive: true })
  fs.writeFileSync(inDist('assets/a.js'), '0123456789')
  fs.writeFileSync(path.join(directory, 'private.txt'), 'private')
  server = createServer(pageWithMeta(inDist(''), { offer: 'on' }))
  await once(server.listen(0, '127.0.0.1'), 'listening')
})

afterEach(() => {
  vi.restoreAllMocks()
  server.close()
  server.closeAllConnections()
  fs.rmSync(directory, { recursive: true })
})

/** Sends a request that accepts gzip, and decompresses the response. */
async function send(target: string, options: RequestOptions = {}) {
  const { port } = server.address() as AddressInfo
  const headers = { 'accept-encoding': 'gzip, deflate', ...options.headers }
  const sent = request({ host: '127.0.0.1', port, path: target, ...options, headers }).end()
  const [response] = await once(sent, 'response')
  const bytes = await buffer(response)
  const isGzipped = response.headers['content-encoding'] === 'gzip' && bytes.length > 0
  const body = String(isGzipped ? gunzipSync(bytes) : bytes)
  return { status: response.statusCode, headers: response.headers, body }
}

async function get(target: string, options?: RequestOptions) {
  const { status, body } = await send(target, options)
  return { status, body }
}

it('serves the new files after the directory is rebuilt', async () => {
  expect(await get('/assets/a.js')).toEqual({ status: 200, body: '0123456789' })
  await fs.promises.rm(inDist(''), { recursive: true })
  expect(await get('/assets/a.js')).toEqual({ status: 404, body: 'not found' })
  fs.mkdirSync(inDist('assets'), { recursive: true })
  fs.writeFileSync(inDist('assets/b.js'), 'new')
  expect(await get('/assets/b.js')).toEqual({ status: 200, body: 'new' })
})

it('compresses a file once for thirty students, and again after it has changed', async () => {
  const readFile = vi.spyOn(fs.promises, 'readFile')
  const responses = await Promise.all(Array.from({ length: 30 }, () => send('/assets/a.js')))
  for (const response of responses)
    expect(response).toMatchObject({ body: '0123456789', headers: { 'content-encoding': 'gzip' } })
  const headers = { 'if-none-match': responses[0]!.headers.etag }
  expect(await get('/assets/a.js', { headers })).toEqual({ status: 304, body: '' })
  expect(readFile).toHaveBeenCalledTimes(1)
  fs.writeFileSync(inDist('assets/a.js'), 'changed')
  expect(await get('/assets/a.js', { headers })).toEqual({ status: 200, body: 'changed' })
})

it.each([
  ['/?embed', 'index.html', 'no-cache, private', '<meta name="offer" content="on"></head>'],
  ['/docs/', 'docs/index.html', 'public, max-age=0', '</head>'],
  ['/assets/b-0123abcd.js', 'assets/b-0123abcd.js', 'max-age=31536000, immutable', '</head>'],
])('sends %s with the same text and headers, gzipped or not', async (target, file, cache, body) => {
  fs.mkdirSync(inDist('docs'))
  fs.writeFileSync(inDist(file), '</head>')
  const plain = await send(target, { headers: { 'accept-encoding': 'gzip;q=0' } })
  const gzipped = await send(target)
  const type = plain.headers['content-type']
  const headers = { 'cache-control': cache, 'content-type': type, vary: 'accept-encoding' }
  for (const response of [plain, gzipped]) expect(response).toMatchObject({ body, headers })
  expect(plain.headers['content-encoding']).toBeUndefined()
  expect(gzipped.headers['content-encoding']).toBe('gzip')
  expect(gzipped.headers.etag).not.toBe(plain.headers.etag)
  const head = await send(target, { method: 'HEAD' })
  expect(head).toMatchObject({ body: '', headers: { ...gzipped.headers, date: head.headers.date } })
})

it.each(['a.png', 'a.woff2', 'a.zip'])("doesn't compress %s", async (name) => {
  fs.writeFileSync(inDist(name), 'packed')
  const { status, headers } = await send(`/${name}`)
  expect([status, headers['content-encoding']]).toEqual([200, undefined])
})

it('sends a range of the plain file', async () => {
  const headers = { range: 'bytes=2-4' }
  expect(await get('/assets/a.js', { headers })).toEqual({ status: 206, body: '234' })
})

it.each<[string, string, RequestOptions, number]>([
  ['a backward range', '/assets/a.js', { headers: { range: 'bytes=5-2' } }, 416],
  ['a range past the end', '/assets/a.js', { headers: { range: 'bytes=50-' } }, 416],
  ['a bad escape', '/%E0%A4%A', {}, 400],
  ['a null byte', '/a%00', {}, 400],
  ['a parent directory', '/../private.txt', {}, 403],
  ['an escaped parent directory', '/%2e%2e%2fprivate.txt', {}, 403],
  ['a file as a directory', '/assets/a.js/b', {}, 404],
  ['an upload', '/assets/a.js', { method: 'PUT' }, 405],
])('rejects %s', async (_, target, options, status) => {
  expect((await get(target, options)).status).toBe(status)
})
