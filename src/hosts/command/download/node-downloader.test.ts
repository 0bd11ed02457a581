import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { downloadBytesMax, downloadTimeoutMs, timedOut, tooLarge } from '#engine/lab/host/download'
import { parseDownloadPolicy } from './flags'
import type { GetResult } from './http-get'
import { type HostNetwork, nodeDownloader } from './node-downloader'
import { isPublicAddress } from './public-address'

const { signal } = new AbortController()
const file = { status: 200, contentType: 'text/plain', body: 'tea' }
afterEach(() => vi.useRealTimers())

describe('a mirror', () => {
  const routes: { readonly [path: string]: RequestListener } = {
    '/files/bytes': (_, response) => response.end(Buffer.from([0, 0x80, 0xff])),
    '/files/headers': ({ headers }, response) => response.end(Object.keys(headers).sort().join()),
    '/files/moved': (_, response) => response.writeHead(301, { location: 'bytes' }).end(),
    '/files/leaves': (_, response) => response.writeHead(301, { location: '/other' }).end(),
    '/files/loop': (_, response) => response.writeHead(302, { location: 'loop' }).end(),
    '/files/cut': (_, response) => response.write('a', () => response.destroy()),
    '/files/large': (_, response) => response.write(Buffer.alloc(downloadBytesMax + 1)),
  }
  const server = createServer((request, response) => {
    const route = routes[request.url ?? '']
    if (route) route(request, response)
    else response.writeHead(404).end()
  })
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
  afterAll(() => server.close().closeAllConnections())

  it.each([
    ['bytes', { status: 200, body: '\x00\x80\xff' }],
    ['headers', { body: 'accept,connection,host,user-agent' }],
    ['moved', { status: 200, body: '\x00\x80\xff' }],
    ['missing', { status: 404 }],
    ['leaves', { reason: 'denied' }],
    ['loop', { message: 'The URL redirects more than 5 times.' }],
    ['cut', { reason: 'network' }],
    ['large', tooLarge(downloadBytesMax)],
  ])('serves %s without --allow-downloads', async (name, expected) => {
    const { port } = server.address() as AddressInfo
    const policy = parseDownloadPolicy({ mirror: [`a.test=http://127.0.0.1:${port}/files/`] })
    expect(await nodeDownloader(policy)(`https://a.test/${name}`, signal)).toMatchObject(expected)
  })

  it.each(['a.test', 'a.test=', '=http://b.test', 'a.test=file:///a', 'a.test=http://u:p@b.test'])(
    'is rejected if its flag is %s',
    (mirror) => expect(() => parseDownloadPolicy({ mirror: [mirror] })).toThrow(/^--mirror /),
  )
})

describe('a public site', () => {
  /** A network without sockets, in which only example.org has a private address. */
  function download(url: string, responses: readonly GetResult[], allowsInternet = true) {
    const requested: string[] = []
    const network: HostNetwork = {
      resolve: async (host) => [
        { address: '11.0.0.1', family: 4 },
        ...(host === 'example.org' ? [{ address: '10.0.0.1', family: 4 }] : []),
      ],
      get: (url, { addresses }) => {
        const response = responses[requested.push(`${url} at ${addresses?.[0]?.address}`) - 1]
        return response ? Promise.resolve(response) : new Promise(() => {})
      },
    }
    const result = nodeDownloader({ allowsInternet, mirrors: [] }, network)(url, signal)
    return result.then((result) => ({ result, requested }))
  }

  it('is not contacted without --allow-downloads', async () => {
    expect(await download('https://example.com/', [file], false)).toEqual({
      result: { reason: 'denied', message: expect.stringContaining('--allow-downloads') },
      requested: [],
    })
  })

  it('is contacted over HTTPS at the checked address, also after a redirect', async () => {
    const redirect = { location: 'https://example.net/b' }
    expect(await download('http://example.com/a', [redirect, file])).toEqual({
      result: file,
      requested: ['https://example.com/a at 11.0.0.1', 'https://example.net/b at 11.0.0.1'],
    })
  })

  it.each([
    'https://example.org/',
    'http://example.net/',
    'https://192.0.2.1/',
    'https://user:secret@example.net/',
    'https://',
  ])('may not redirect to %s', async (location) => {
    expect(await download('https://example.com/', [{ location }, file])).toMatchObject({
      result: { reason: 'denied' },
      requested: { length: 1 },
    })
  })

  it('times out', async () => {
    vi.useFakeTimers()
    const pending = download('https://example.com/', [])
    await vi.advanceTimersByTimeAsync(downloadTimeoutMs)
    expect((await pending).result).toBe(timedOut)
  })
})

it('counts only globally reachable addresses as public', () => {
  const others =
    '0.0.0.0 127.0.0.2 10.1.2.3 172.31.0.1 192.168.0.1 169.254.0.1 100.64.0.1 224.0.0.1'
  const others6 = ':: ::1 fe80::1 fd00::1 ::ffff:10.0.0.1 64:ff9b::a00:1 2002:a00:1::1 ff02::1'
  const addresses = `${others} ${others6} 172.32.0.1 2a00::1`.split(' ')
  expect(addresses.filter(isPublicAddress)).toEqual(['172.32.0.1', '2a00::1'])
})
