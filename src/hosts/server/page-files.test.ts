import { once } from 'node:events'
import fs from 'node:fs'
import { createServer, type RequestOptions, request, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { pageFiles } from './page-files'

let directory: string
let server: Server
const inDist = (name: string) => path.join(directory, 'dist', name)

beforeEach(async () => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-files-'))
  fs.mkdirSync(inDist('assets'), { recursive: true })
  fs.writeFileSync(inDist('assets/a.js'), '0123456789')
  fs.writeFileSync(path.join(directory, 'private.txt'), 'private')
  server = createServer(pageFiles(inDist('')))
  await once(server.listen(0, '127.0.0.1'), 'listening')
})

afterEach(() => {
  server.close()
  server.closeAllConnections()
  fs.rmSync(directory, { recursive: true })
})

async function get(target: string, options: RequestOptions = {}) {
  const { port } = server.address() as AddressInfo
  const sent = request({ host: '127.0.0.1', port, path: target, ...options }).end()
  const [response] = await once(sent, 'response')
  return { status: response.statusCode, body: await text(response) }
}

it('serves the new files after the directory is rebuilt', async () => {
  expect(await get('/assets/a.js')).toEqual({ status: 200, body: '0123456789' })
  await fs.promises.rm(inDist(''), { recursive: true })
  expect(await get('/assets/a.js')).toEqual({ status: 404, body: 'not found' })
  fs.mkdirSync(inDist('assets'), { recursive: true })
  fs.writeFileSync(inDist('assets/b.js'), 'new')
  expect(await get('/assets/b.js')).toEqual({ status: 200, body: 'new' })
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
