// A pod's response must not run in the playground's origin, and a client's input must not crash the
// server. Vitest fails the run on any uncaught exception or unhandled rejection.
import { once } from 'node:events'
import { type IncomingMessage, request, type Server } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { constants, deflateSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '../worker/engine'
import { createHttpApi } from './http-api'
import { dictionary } from './spdy/dictionary'

const nginxConfiguration = `server {
  listen 80;
  location = / { default_type text/html; return 200 '<script>alert(1)</script>'; }
  location /svg { default_type image/svg+xml; return 200 '<svg onload="alert(1)"/>'; }
  location /headers {
    add_header Content-Security-Policy "sandbox allow-scripts allow-same-origin";
    add_header X-Content-Type-Options off;
    add_header Clear-Site-Data '"storage"';
    add_header Set-Cookie "a=b; Path=/";
    add_header X-Lesson one;
    return 200 'ok';
  }
  location /trailer { add_header Trailer X; return 204; }
}`
const namespace = '/api/v1/namespaces/default'
const pod = `${namespace}/pods/web`
const metadata = { name: 'web', labels: { app: 'web' } }
const volumeMounts = [{ name: 'site', mountPath: '/etc/nginx/conf.d' }]
const objects = {
  configmaps: { metadata, data: { 'default.conf': nginxConfiguration } },
  services: { metadata, spec: { selector: metadata.labels, ports: [{ port: 80 }] } },
  pods: {
    metadata,
    spec: {
      containers: [{ name: 'web', image: 'nginx', volumeMounts }],
      volumes: [{ name: 'site', configMap: { name: 'web' } }],
    },
  },
}

let session: Engine
let server: Server
let port: number

beforeAll(async () => {
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  session = new Engine({ spec, speed: 'max', onFailure: (message) => expect.fail(message) })
  server = createHttpApi(session)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  port = (server.address() as AddressInfo).port
  await session.booted
  await session.command([{ type: 'speed', speed: 60 }])
  for (const [resource, body] of Object.entries(objects)) {
    await session.transport.send({ method: 'POST', path: `${namespace}/${resource}`, body })
  }
  await session.command([{ type: 'advance', by: '60s' }])
})

afterAll(() => {
  session.close()
  server.closeAllConnections()
  server.close()
})

async function get(path: string, userAgent = 'Mozilla/5.0'): Promise<IncomingMessage> {
  const sent = request({ host: '127.0.0.1', port, path, headers: { 'user-agent': userAgent } })
  const [response] = await once(sent.end(), 'response')
  return response.resume()
}

describe('the sandbox', () => {
  it.each([
    `${pod}/proxy/`,
    `${pod}/proxy/svg`,
    `${pod}/log`,
    `${namespace}/services/web:80/proxy/`,
    '/api/v1/nodes/worker-1/proxy/pods',
    '/lab/v1/run',
  ])('covers %s', async (path) => {
    expect(await get(path)).toMatchObject({
      statusCode: 200,
      headers: { 'content-security-policy': 'sandbox', 'x-content-type-options': 'nosniff' },
    })
  })

  it("isn't weakened by the pod's headers", async () => {
    const { headersDistinct: headers } = await get(`${pod}/proxy/headers`)
    expect(headers['content-security-policy']).toContain('sandbox')
    expect(headers).toMatchObject({ 'x-content-type-options': ['nosniff'], 'x-lesson': ['one'] })
    expect(headers).not.toHaveProperty('clear-site-data')
    expect(headers).not.toHaveProperty('set-cookie')
  })

  it("passes the pod's cookies on to curl", async () => {
    const { headers } = await get(`${pod}/proxy/headers`, 'curl/8')
    expect(headers['set-cookie']).toEqual(['a=b; Path=/'])
  })
})

const requestHead = (line: string, ...headers: readonly string[]) =>
  [`${line} HTTP/1.1`, 'Host: 127.0.0.1', ...headers, '', ''].join('\r\n')

const webSocket = (path: string) =>
  requestHead(
    `GET ${path}`,
    'Connection: Upgrade',
    'Upgrade: websocket',
    'Sec-WebSocket-Version: 13',
    `Sec-WebSocket-Key: ${Buffer.alloc(16).toString('base64')}`,
  )

const spdyPortForward = requestHead(
  `POST ${pod}/portforward`,
  'Connection: Upgrade',
  'Upgrade: SPDY/3.1',
  'X-Stream-Protocol-Version: portforward.k8s.io',
)

const uint32 = (value: number) => Buffer.from(value.toString(16).padStart(8, '0'), 'hex')

/** Builds a SPDY SYN_STREAM frame from an already compressed header block. */
const synStream = (block: Buffer) =>
  Buffer.concat([uint32(0x80_03_00_01), uint32(10 + block.length), Buffer.alloc(10, 1), block])

const compress = (bytes: Buffer) =>
  deflateSync(bytes, { dictionary, finishFlush: constants.Z_SYNC_FLUSH })

const portHeader = (value: string) =>
  Buffer.concat([
    uint32(1),
    uint32(4),
    Buffer.from('port'),
    uint32(value.length),
    Buffer.from(value),
  ])

/**
 * Writes raw bytes to a new connection. Resolves to the socket and the first chunk of the response.
 */
async function send(bytes: string): Promise<{ socket: Socket; response: string }> {
  const socket = connect(port, '127.0.0.1')
  socket.write(bytes)
  const [data] = await once(socket, 'data')
  return { socket: socket.resume(), response: String(data) }
}

describe('the server survives', () => {
  it("a pod's header that Node refuses to send", async () => {
    await get(`${pod}/proxy/trailer`).catch(() => {})
    expect((await get('/readyz')).statusCode).toBe(200)
  })

  it('a WebSocket to the kubectl bridge of a server that has no bridge', async () => {
    const { socket, response } = await send(webSocket('/door'))
    socket.resetAndDestroy()
    expect(response).toMatch(/^HTTP\/1.1 404/)
  })

  it('an upgrade that is pipelined behind a watch', async () => {
    const socket = connect(port, '127.0.0.1')
    socket.end(requestHead(`GET ${namespace}/pods?watch=1`) + webSocket('/%'))
    await once(socket.resume(), 'close')
    expect((await get('/readyz')).statusCode).toBe(200)
  })

  it.each(['x', '0', '70000', '80,'])('a port-forward to the ports %j', async (ports) => {
    const { socket, response } = await send(webSocket(`${pod}/portforward?ports=${ports}`))
    socket.destroy()
    expect(response).toMatch(/^HTTP\/1.1 400/)
  })

  it.each([
    ['not compressed', Buffer.from('hello')],
    ['truncated', compress(portHeader('80').subarray(0, 14))],
    ['enormous', compress(Buffer.alloc(8 * 1024 * 1024))],
    ['missing a valid port', compress(portHeader('http'))],
  ])('SPDY headers that are %s', async (_, block) => {
    const { socket, response } = await send(spdyPortForward)
    expect(response).toMatch(/^HTTP\/1.1 101/)
    socket.write(synStream(block))
    await once(socket, 'close')
    expect((await get('/readyz')).statusCode).toBe(200)
  })

  it('a terminal with a negative size, and can still save its run', async () => {
    const { socket } = await send(webSocket(`${pod}/exec?command=cat&stdin=1&stdout=1&tty=1`))
    const resize = Buffer.from('\x04{"Width":-1,"Height":1e30}')
    // Send a binary WebSocket frame and then a close frame, both with an all-zero mask.
    socket.write(Buffer.from([0x82, 0x80 + resize.length, 0, 0, 0, 0, ...resize]))
    socket.write(Buffer.from([0x88, 0x80, 0, 0, 0, 0]))
    await once(socket, 'close')
    const saved = serializeRun({ ...(await session.run()), engine: 'test' })
    expect(parseRun(saved)).toMatchObject({ ok: true })
  })
})
