import { type IncomingMessage, type RequestOptions, request, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { finished } from 'node:stream/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '../worker/engine'
import { createHttpApi } from './http-api'
import { bodyBytesMax } from './http-request'
import { rejectionReason } from './loopback'

describe('the Host and Origin checks', () => {
  const here = '127.0.0.1:8001'
  it.each<[string, { readonly [header: string]: string }, boolean]>([
    ['curl', { host: here }, true],
    ['kubectl with localhost', { host: 'localhost:8001' }, true],
    ['an uppercase Host', { host: 'LOCALHOST:8001' }, true],
    ['IPv6', { host: '[::1]:8001' }, true],
    ['no port', { host: 'localhost' }, true],
    ['a same-origin page', { host: here, origin: `http://${here}` }, true],
    ['a same-origin script', { host: here, 'sec-fetch-site': 'same-origin' }, true],
    ['the address bar', { host: here, 'sec-fetch-site': 'none' }, true],
    [
      'a link on another site',
      { host: here, 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'navigate' },
      true,
    ],
    ['no Host', {}, false],
    ['DNS rebinding', { host: 'evil.example:8001' }, false],
    ['a Host with a loopback prefix', { host: '127.0.0.1.evil.example' }, false],
    ['a Host with a loopback suffix', { host: 'evil-localhost' }, false],
    ['user info', { host: 'localhost@evil.example' }, false],
    ['another machine', { host: '192.168.0.7:8001' }, false],
    ['another origin', { host: here, origin: 'https://evil.example' }, false],
    ['another port', { host: here, origin: 'http://127.0.0.1:3000' }, false],
    [
      "Go's WebSocket client",
      { host: here, origin: 'http://localhost', upgrade: 'websocket', 'user-agent': 'e2e.test/v1' },
      true,
    ],
    [
      "a page's WebSocket",
      { host: here, origin: 'http://localhost', upgrade: 'websocket', 'user-agent': 'Mozilla/5.0' },
      false,
    ],
    ['a sandboxed page', { host: here, origin: 'null' }, false],
    ['an extension', { host: here, origin: `chrome-extension://${here}` }, false],
    [
      'an image on another site',
      { host: here, 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'no-cors' },
      false,
    ],
    ['a script on another port', { host: here, 'sec-fetch-site': 'same-site' }, false],
  ])('%s', (_, headers, isAllowed) => {
    expect(rejectionReason({ headers, method: 'GET' }) === undefined).toBe(isAllowed)
  })
})

interface RawResponse {
  readonly status: number
  readonly text: string
  readonly headers: IncomingMessage['headers']
}

let session: Engine
let server: Server
let port: number

beforeAll(async () => {
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  session = new Engine({ spec, speed: 'max', onFailure })
  server = createHttpApi(session)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  port = (server.address() as AddressInfo).port
  expect(await session.booted).toBe(true)
  await session.command([{ type: 'speed', speed: 60 }])
})

afterAll(async () => {
  session.close()
  server.closeAllConnections()
  await new Promise((resolve) => server.close(resolve))
})

/**
 * Sends a request exactly as specified, with no client library to normalize the path or headers.
 */
function send(options: RequestOptions, body?: string): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    const sent = request({ host: '127.0.0.1', port, ...options }, (response) => {
      let text = ''
      response.setEncoding('utf8')
      response.on('data', (part: string) => {
        text += part
      })
      response.on('end', () =>
        resolve({ status: response.statusCode ?? 0, text, headers: response.headers }),
      )
    })
    sent.on('error', reject)
    sent.end(body)
  })
}

const configMap = (name: string) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { a: 'b' } })
const configMaps = '/api/v1/namespaces/default/configmaps'
const pods = '/api/v1/namespaces/default/pods'
const pod = (mebibytes: number) => {
  const args = ['x'.repeat(mebibytes * 1_048_576)]
  const spec = { containers: [{ name: 'c', image: 'busybox', args }] }
  return JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'large' }, spec })
}
const commands = '/lab/v1/commands'
const inspect = '/lab/v1/inspect'
const json = { 'content-type': 'application/json' }
const post = (path: string) => ({ method: 'POST', path, headers: json })
const huge = 'x'.repeat(4 * bodyBytesMax)

describe('HTTP API', () => {
  it("dates a response by the cluster's clock, which also dates its objects", async () => {
    const startSeconds = Math.floor(session.clockMs / 1000)
    const { headers, text } = await send(post(configMaps), configMap('dated'))
    const dateMs = Date.parse(String(headers.date))
    expect(dateMs).toBeGreaterThanOrEqual(startSeconds * 1000)
    expect(dateMs).toBeLessThanOrEqual(Date.parse(JSON.parse(text).metadata.creationTimestamp))
  })

  it('sends warnings that contain non-ASCII characters', async () => {
    const body = JSON.stringify({ metadata: { name: 'odd' }, größe日本: 1 })
    const { status, headers } = await send(post(configMaps), body)
    expect(status).toBe(201)
    const warning = Buffer.from(String(headers.warning), 'latin1').toString()
    expect(warning).toBe('299 - "unknown field \\"größe日本\\""')
  })

  it.each<[string, RequestOptions, string | undefined, number, RegExp]>([
    ['serves the API', { path: '/api/v1/nodes' }, undefined, 200, /"kind":"NodeList"/],
    ['serves /readyz', { path: '/readyz' }, undefined, 200, /^ok$/],
    ['creates an object', post(configMaps), configMap('made'), 201, /"name":"made"/],
    [
      'rejects a duplicate object',
      post(configMaps),
      configMap('made'),
      409,
      /"reason":"AlreadyExists"/,
    ],
    [
      'rejects an object too large for etcd',
      post(pods),
      pod(1.6),
      500,
      /"etcdserver: request is too large"/,
    ],
    [
      'rejects an object too large for the etcd client',
      post(pods),
      pod(2.1),
      500,
      /code = ResourceExhausted/,
    ],
    ['sends no body for HEAD', { method: 'HEAD', path: '/api/v1/nodes' }, undefined, 200, /^$/],
    [
      'decodes a percent-encoded path',
      { path: `${configMaps}/m%61de` },
      undefined,
      200,
      /"name":"made"/,
    ],
    [
      'decodes a percent-encoded colon',
      { path: `${configMaps}/a%3Ab` },
      undefined,
      404,
      /\\"a:b\\" not found/,
    ],
    [
      'decodes the path only once',
      { path: `${configMaps}/m%2561de` },
      undefined,
      404,
      /\\"m%61de\\" not found/,
    ],
    [
      'rejects a malformed path',
      { path: `${configMaps}/%zz` },
      undefined,
      400,
      /path is malformed/,
    ],
    ['does not parse //name as a host', { path: '//evil/version' }, undefined, 404, /"NotFound"/],
    ['rejects another Host', { headers: { host: 'evil.example' } }, undefined, 403, /"Forbidden"/],
    [
      'rejects another Origin',
      { ...post(commands), headers: { origin: 'http://evil.example' } },
      '{"type":"step"}',
      403,
      /"Forbidden"/,
    ],
    [
      'rejects an unsupported method',
      { method: 'OPTIONS', path: configMaps },
      undefined,
      405,
      /OPTIONS is not/,
    ],
    ['rejects a body over 3 MiB', post(configMaps), huge, 413, /RequestEntityTooLarge/],
    ['rejects lab commands over 3 MiB', post(commands), huge, 413, /RequestEntityTooLarge/],
    ['rejects invalid JSON', post(configMaps), '{"kind":', 400, /"BadRequest"/],
    [
      'rejects invalid protobuf',
      { ...post(configMaps), headers: { 'content-type': 'application/vnd.kubernetes.protobuf' } },
      'x',
      400,
      /must be of type ConfigMap\): provided data does not appear to be a protobuf message.* \(78\)/,
    ],
    [
      'rejects an unknown Content-Type',
      { ...post(configMaps), headers: { 'content-type': 'text/plain' } },
      configMap('unknown'),
      415,
      /unknown format - accepted media types include: application\/json, application\/yaml, /,
    ],
    [
      'parses a YAML 1.1 body',
      { ...post(configMaps), headers: { 'content-type': 'application/yaml;charset=utf-8' } },
      'kind: ConfigMap\nmetadata: {name: of-yaml}\ndata:\n  a: 2001-01-01\n  b: "no"\n',
      201,
      /"data":\{"a":"2001-01-01","b":"no"\}/,
    ],
    [
      'responds in YAML',
      { path: `${configMaps}/of-yaml`, headers: { accept: 'application/yaml' } },
      undefined,
      200,
      /^apiVersion: v1\ndata:\n {2}a: "?2001-01-01"?\n {2}b: "no"\nkind: ConfigMap\n/,
    ],
    [
      'pretty-prints JSON for curl',
      { path: `${configMaps}/of-yaml`, headers: { 'user-agent': 'curl/8' } },
      undefined,
      200,
      /^\{\n {2}"kind": "ConfigMap",\n/,
    ],
    [
      'serves OpenAPI v2 in protobuf',
      {
        path: '/openapi/v2',
        headers: { accept: 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf' },
      },
      undefined,
      200,
      /^\n.2\.0/,
    ],
    [
      'serves OpenAPI v3 only in JSON',
      { path: '/openapi/v3/api/v1', headers: { accept: 'application/protobuf' } },
      undefined,
      406,
      /^$/,
    ],
    [
      'rejects an unsupported Accept type',
      { path: configMaps, headers: { accept: 'text/html' } },
      undefined,
      406,
      /406: Not Acceptable\\n\\nAvailable representations: application\/json, .*;stream=watch"/,
    ],
    [
      'does not serve tables in protobuf',
      {
        path: configMaps,
        headers: {
          accept: 'application/vnd.kubernetes.protobuf;as=Table;g=meta.k8s.io;v=v1',
        },
      },
      undefined,
      406,
      /"only the following media types are accepted: application\/json, application\/yaml, /,
    ],
    ['returns the lab state', { path: '/lab/v1/state' }, undefined, 200, /"machines":\[\{"id":/],
    [
      'returns the run file',
      { path: '/lab/v1/run' },
      undefined,
      200,
      /^\{\n {2}"kubarium": "run",/,
    ],
    [
      'returns the trace',
      { path: '/lab/v1/trace?from=0&limit=2' },
      undefined,
      200,
      /^\[\{.*\}\]\n$/,
    ],
    [
      'rejects a negative trace limit',
      { path: '/lab/v1/trace?limit=-1' },
      undefined,
      400,
      /whole numbers/,
    ],
    ['lists the lab routes in a 404', { path: '/lab/v1/nothing' }, undefined, 404, /it has GET/],
    ['runs one command', post(commands), '{"type":"step"}', 200, /^\{"ok":true,"time":\d+\}\n$/],
    [
      'runs several commands',
      post(commands),
      '[{"type":"step"},{"type":"step"}]',
      200,
      /^\[\{.*\}\]\n$/,
    ],
    ['accepts an empty list of commands', post(commands), '[]', 200, /^\[\]\n$/],
    ['rejects commands that are not JSON', post(commands), 'step', 400, /the body is not JSON/],
    [
      'rejects an unknown command',
      post(commands),
      '{"type":"explode"}',
      400,
      /unknown command type/,
    ],
    [
      'reports a failed command',
      post(commands),
      '{"type":"powerOn","machine":"worker-9"}',
      422,
      /there is no machine .*worker-9/,
    ],
    [
      'inspects a machine',
      { path: `${inspect}?kind=machine&machine=master-1` },
      undefined,
      200,
      /"votedFor":"master-1"/,
    ],
    [
      'returns 404 when inspecting an unknown machine',
      { path: `${inspect}?kind=machine&machine=x` },
      undefined,
      404,
      /there is no machine .*x/,
    ],
    [
      'returns 404 when inspecting an unknown pod',
      { path: `${inspect}?kind=pod&name=x` },
      undefined,
      404,
      /no pod .*default\/x/,
    ],
    [
      'rejects an unknown kind of inspection',
      { path: `${inspect}?kind=moon` },
      undefined,
      400,
      /say what to inspect/,
    ],
    [
      'accepts a cancel when no command is running',
      post('/lab/v1/cancel'),
      undefined,
      200,
      /^\{\}\n$/,
    ],
    [
      'steps to the next API write',
      post(commands),
      '{"type":"step","to":"apiWrite"}',
      200,
      /^\{"ok":true/,
    ],
  ])('%s', async (_, options, body, status, text) => {
    const response = await send(options, body)
    expect(response.text).toMatch(text)
    expect(response.status).toBe(status)
  })

  const deeplyNested = (open: string, close = '') =>
    `${open.repeat(100_000)}${close.repeat(100_000)}`
  it.each<[string, string, string]>([
    ['POST', 'application/json', deeplyNested('[', ']')],
    [
      'POST',
      'application/json',
      `{"kind":"ConfigMap","apiVersion":"v1","data":${deeplyNested('{"a":')}`,
    ],
    ['POST', 'application/yaml', deeplyNested('{a: ')],
    ['POST', 'application/yaml', deeplyNested('- ')],
    ['PATCH', 'application/merge-patch+json', `{"data":${deeplyNested('[', ']')}}`],
    ['PATCH', 'application/json-patch+json', deeplyNested('[', ']')],
    ['DELETE', 'application/json', deeplyNested('[', ']')],
  ])('rejects a body that is nested too deeply: %s of %s', async (method, type, body) => {
    const path = method === 'POST' ? configMaps : `${configMaps}/made`
    const headers = { 'content-type': type, 'content-length': body.length }
    const response = await send({ method, path, headers }, body)
    expect(response.text).toMatch(/exceeded max depth|"reason":"BadRequest"/)
    expect(response.status).toBe(400)
  })

  it('streams a watch as one event per line, and stops when the client disconnects', async () => {
    const lines: string[] = []
    for (const path of [`${configMaps}?watch=1`, '/api/v1/watch/namespaces/default/configmaps']) {
      const line = await new Promise<string>((resolve, reject) => {
        const sent = request({ host: '127.0.0.1', port, path }, (response) => {
          expect(response.headers['content-type']).toBe('application/json')
          response.setEncoding('utf8')
          let text = ''
          response.on('data', (part: string) => {
            text += part
            const found = text.split('\n').find((candidate) => candidate.includes('"name":"made"'))
            if (!found) return
            sent.destroy()
            resolve(found)
          })
        })
        sent.on('error', reject)
        sent.end()
      })
      lines.push(line)
    }
    for (const line of lines) {
      expect(JSON.parse(line)).toMatchObject({ type: 'ADDED', object: { data: { a: 'b' } } })
    }
  })

  it('streams a followed log as plain text', async () => {
    const container = {
      name: 'c',
      image: 'busybox',
      command: ['sh', '-c', 'echo said; sleep 9999'],
    }
    const pod = { kind: 'Pod', metadata: { name: 'talker' }, spec: { containers: [container] } }
    const path = '/api/v1/namespaces/default/pods'
    expect((await send(post(path), JSON.stringify(pod))).status).toBe(201)
    const log = `${path}/talker/log`
    await expect
      .poll(async () => (await send({ path: log })).text, { timeout: 5000 })
      .toBe('said\n')
    const followed = await new Promise<string>((resolve, reject) => {
      const sent = request({ host: '127.0.0.1', port, path: `${log}?follow=true` }, (response) => {
        response.setEncoding('utf8')
        response.on('data', (part: string) => {
          sent.destroy()
          resolve(`${response.statusCode} ${response.headers['content-type']} ${part}`)
        })
      })
      sent.on('error', reject)
      sent.end()
    })
    expect(followed).toBe('200 text/plain said\n')
    const rejected = await send({ path: `${log}?follow=true&container=x` })
    expect(rejected).toMatchObject({ status: 400, text: expect.stringMatching(/x is not valid/) })
  })

  it.each([
    ['an unknown resource', '/api/v1/namespaces/default/nothing?watch=1', 404],
    ['an invalid resourceVersion', `${configMaps}?watch=1&resourceVersion=x`, 400],
    ['the path /healthz', '/healthz?watch=1', 200],
    ['watch=False', `${configMaps}?watch=False`, 200],
  ])('responds immediately to a watch request with %s', async (_, path, status) => {
    expect((await send({ path })).status).toBe(status)
  })

  it('advances by exactly the requested duration, from any virtual time', async () => {
    const paused = '[{"type":"speed","speed":0},{"type":"advance","by":"30s"}]'
    const [before, after] = JSON.parse((await send(post(commands), paused)).text)
    expect(after.time - before.time).toBe(30_000_000)
    const state = JSON.parse((await send({ path: '/lab/v1/state' })).text)
    expect(state).toMatchObject({ time: after.time, speed: 0, activity: 'paused' })
    await send(post(commands), '{"type":"speed","speed":60}')
  })

  it('breaks a followed log when its API server dies', async () => {
    const path = '/api/v1/namespaces/default/pods/talker/log?follow=true'
    const response = await new Promise<IncomingMessage>((resolve) => {
      request({ host: '127.0.0.1', port, path }, resolve).end()
    })
    const ended = finished(response.resume())
    const crash = '{"type":"crashProcess","machine":"master-1","process":"kube-apiserver"}'
    await Promise.all([expect(ended).rejects.toThrow('aborted'), send(post(commands), crash)])
  })
})
