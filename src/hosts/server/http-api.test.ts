import { type IncomingMessage, type RequestOptions, request, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { defaultSpec } from '../../lab/spec'
import { Session } from '../engine/session'
import { createHttpApi } from './http-api'
import { bodyBytesMax } from './http-request'
import { rejectionReason } from './loopback'

describe('strangers', () => {
  const here = '127.0.0.1:8001'
  it.each<[string, { readonly [header: string]: string }, boolean]>([
    ['curl', { host: here }, true],
    ['kubectl by name', { host: 'localhost:8001' }, true],
    ['in capitals', { host: 'LOCALHOST:8001' }, true],
    ['IPv6', { host: '[::1]:8001' }, true],
    ['no port', { host: 'localhost' }, true],
    ['its own page', { host: here, origin: `http://${here}` }, true],
    ['its own script', { host: here, 'sec-fetch-site': 'same-origin' }, true],
    ['the address bar', { host: here, 'sec-fetch-site': 'none' }, true],
    [
      'a link elsewhere',
      { host: here, 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'navigate' },
      true,
    ],
    ['no Host', {}, false],
    ['a rebound name', { host: 'evil.example:8001' }, false],
    ['a name that begins alike', { host: '127.0.0.1.evil.example' }, false],
    ['a name that ends alike', { host: 'evil-localhost' }, false],
    ['user info', { host: 'localhost@evil.example' }, false],
    ['another machine', { host: '192.168.0.7:8001' }, false],
    ['another page', { host: here, origin: 'https://evil.example' }, false],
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
      'an image of another page',
      { host: here, 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'no-cors' },
      false,
    ],
    ['a script of another port', { host: here, 'sec-fetch-site': 'same-site' }, false],
  ])('%s', (_, headers, isWelcome) => {
    expect(rejectionReason({ headers, method: 'GET' }) === undefined).toBe(isWelcome)
  })
})

interface Answer {
  readonly status: number
  readonly text: string
  readonly headers: IncomingMessage['headers']
}

let session: Session
let server: Server
let port: number

beforeAll(async () => {
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  session = new Session({ spec, speed: 'max', onFailure })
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

/** As sent, byte by byte: no client library puts the path or the headers right. */
function ask(options: RequestOptions, body?: string): Promise<Answer> {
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

const map = (name: string) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { a: 'b' } })
const maps = '/api/v1/namespaces/default/configmaps'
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
  it('warns in any script', async () => {
    const body = JSON.stringify({ metadata: { name: 'odd' }, größe日本: 1 })
    const { status, headers } = await ask(post(maps), body)
    expect(status).toBe(201)
    const warning = Buffer.from(String(headers.warning), 'latin1').toString()
    expect(warning).toBe('299 - "unknown field \\"größe日本\\""')
  })

  it.each<[string, RequestOptions, string | undefined, number, RegExp]>([
    ['serves the API', { path: '/api/v1/nodes' }, undefined, 200, /"kind":"NodeList"/],
    ['says how it is', { path: '/readyz' }, undefined, 200, /^ok$/],
    ['creates', post(maps), map('made'), 201, /"name":"made"/],
    ['refuses what is there', post(maps), map('made'), 409, /"reason":"AlreadyExists"/],
    [
      'refuses what etcd does not take',
      post(pods),
      pod(1.6),
      500,
      /"etcdserver: request is too large"/,
    ],
    [
      'refuses what its client does not send',
      post(pods),
      pod(2.1),
      500,
      /code = ResourceExhausted/,
    ],
    ['gives the head alone', { method: 'HEAD', path: '/api/v1/nodes' }, undefined, 200, /^$/],
    ['reads an encoded path', { path: `${maps}/m%61de` }, undefined, 200, /"name":"made"/],
    ['reads an encoded colon', { path: `${maps}/a%3Ab` }, undefined, 404, /\\"a:b\\" not found/],
    ['decodes once', { path: `${maps}/m%2561de` }, undefined, 404, /\\"m%61de\\" not found/],
    ['refuses a malformed path', { path: `${maps}/%zz` }, undefined, 400, /path is malformed/],
    ['does not take a path for a host', { path: '//evil/version' }, undefined, 404, /"NotFound"/],
    ['refuses another Host', { headers: { host: 'evil.example' } }, undefined, 403, /"Forbidden"/],
    [
      'refuses another Origin',
      { ...post(commands), headers: { origin: 'http://evil.example' } },
      '{"type":"step"}',
      403,
      /"Forbidden"/,
    ],
    ['refuses a method', { method: 'OPTIONS', path: maps }, undefined, 405, /OPTIONS is not/],
    ['refuses 3 MiB and more', post(maps), huge, 413, /RequestEntityTooLarge/],
    ['refuses 3 MiB of commands', post(commands), huge, 413, /RequestEntityTooLarge/],
    ['refuses what is no JSON', post(maps), '{"kind":', 400, /"BadRequest"/],
    [
      'refuses what is no protobuf',
      { ...post(maps), headers: { 'content-type': 'application/vnd.kubernetes.protobuf' } },
      'x',
      400,
      /must be of type ConfigMap\): provided data does not appear to be a protobuf message.* \(78\)/,
    ],
    [
      'wants to know the encoding',
      { ...post(maps), headers: { 'content-type': 'text/plain' } },
      map('unknown'),
      415,
      /unknown format - accepted media types include: application\/json, application\/yaml, /,
    ],
    [
      'reads YAML, and 1.1 of it',
      { ...post(maps), headers: { 'content-type': 'application/yaml;charset=utf-8' } },
      'kind: ConfigMap\nmetadata: {name: of-yaml}\ndata:\n  a: 2001-01-01\n  b: "no"\n',
      201,
      /"data":\{"a":"2001-01-01","b":"no"\}/,
    ],
    [
      'answers YAML',
      { path: `${maps}/of-yaml`, headers: { accept: 'application/yaml' } },
      undefined,
      200,
      /^apiVersion: v1\ndata:\n {2}a: "?2001-01-01"?\n {2}b: "no"\nkind: ConfigMap\n/,
    ],
    [
      'indents for people',
      { path: `${maps}/of-yaml`, headers: { 'user-agent': 'curl/8' } },
      undefined,
      200,
      /^\{\n {2}"kind": "ConfigMap",\n/,
    ],
    [
      'has the schema in protobuf',
      {
        path: '/openapi/v2',
        headers: { accept: 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf' },
      },
      undefined,
      200,
      /^\n.2\.0/,
    ],
    [
      'has the schema of version 3 in JSON only',
      { path: '/openapi/v3/api/v1', headers: { accept: 'application/protobuf' } },
      undefined,
      406,
      /^$/,
    ],
    [
      'has no other types',
      { path: maps, headers: { accept: 'text/html' } },
      undefined,
      406,
      /406: Not Acceptable\\n\\nAvailable representations: application\/json, .*;stream=watch"/,
    ],
    [
      'has no tables in protobuf',
      {
        path: maps,
        headers: {
          accept: 'application/vnd.kubernetes.protobuf;as=Table;g=meta.k8s.io;v=v1',
        },
      },
      undefined,
      406,
      /"only the following media types are accepted: application\/json, application\/yaml, /,
    ],
    ['tells the state', { path: '/lab/v1/state' }, undefined, 200, /"machines":\[\{"id":/],
    ['saves the run', { path: '/lab/v1/run' }, undefined, 200, /^\{\n {2}"kubarium": "run",/],
    ['tells the trace', { path: '/lab/v1/trace?from=0&limit=2' }, undefined, 200, /^\[\{.*\}\]\n$/],
    ['wants whole numbers', { path: '/lab/v1/trace?limit=-1' }, undefined, 400, /whole numbers/],
    ['knows the lab’s paths', { path: '/lab/v1/nothing' }, undefined, 404, /it has GET/],
    ['does one command', post(commands), '{"type":"step"}', 200, /^\{"ok":true,"time":\d+\}\n$/],
    ['does several', post(commands), '[{"type":"step"},{"type":"step"}]', 200, /^\[\{.*\}\]\n$/],
    ['does none', post(commands), '[]', 200, /^\[\]\n$/],
    ['wants JSON', post(commands), 'step', 400, /the body is not JSON/],
    ['wants a command', post(commands), '{"type":"explode"}', 400, /unknown command type/],
    [
      'tells what could not be done',
      post(commands),
      '{"type":"powerOn","machine":"worker-9"}',
      422,
      /there is no machine .*worker-9/,
    ],
    [
      'looks into a machine',
      { path: `${inspect}?kind=machine&machine=master-1` },
      undefined,
      200,
      /"votedFor":"master-1"/,
    ],
    [
      'looks into no machine',
      { path: `${inspect}?kind=machine&machine=x` },
      undefined,
      404,
      /there is no machine .*x/,
    ],
    [
      'looks into no pod',
      { path: `${inspect}?kind=pod&name=x` },
      undefined,
      404,
      /no pod .*default\/x/,
    ],
    [
      'wants to know what to inspect',
      { path: `${inspect}?kind=moon` },
      undefined,
      400,
      /say what to inspect/,
    ],
    ['cancels what does not run', post('/lab/v1/cancel'), undefined, 200, /^\{\}\n$/],
    ['waits for a write', post(commands), '{"type":"step","to":"apiWrite"}', 200, /^\{"ok":true/],
  ])('%s', async (_, options, body, status, text) => {
    const answer = await ask(options, body)
    expect(answer.text).toMatch(text)
    expect(answer.status).toBe(status)
  })

  const deep = (open: string, close = '') => `${open.repeat(100_000)}${close.repeat(100_000)}`
  it.each<[string, string, string]>([
    ['POST', 'application/json', deep('[', ']')],
    ['POST', 'application/json', `{"kind":"ConfigMap","apiVersion":"v1","data":${deep('{"a":')}`],
    ['POST', 'application/yaml', deep('{a: ')],
    ['POST', 'application/yaml', deep('- ')],
    ['PATCH', 'application/merge-patch+json', `{"data":${deep('[', ']')}}`],
    ['PATCH', 'application/json-patch+json', deep('[', ']')],
    ['DELETE', 'application/json', deep('[', ']')],
  ])('refuses what is nested without end: %s of %s', async (method, type, body) => {
    const path = method === 'POST' ? maps : `${maps}/made`
    const headers = { 'content-type': type, 'content-length': body.length }
    const answer = await ask({ method, path, headers }, body)
    expect(answer.text).toMatch(/exceeded max depth|"reason":"BadRequest"/)
    expect(answer.status).toBe(400)
  })

  it('streams a watch, one line an event, and stops when the client leaves', async () => {
    const lines: string[] = []
    for (const path of [`${maps}?watch=1`, '/api/v1/watch/namespaces/default/configmaps']) {
      const line = await new Promise<string>((resolve, reject) => {
        const sent = request({ host: '127.0.0.1', port, path }, (response) => {
          expect(response.headers['content-type']).toBe('application/json')
          response.setEncoding('utf8')
          let text = ''
          response.on('data', (part: string) => {
            text += part
            const found = text.split('\n').find((each) => each.includes('"name":"made"'))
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

  it('streams a log that is followed, as text', async () => {
    const container = {
      name: 'c',
      image: 'busybox',
      command: ['sh', '-c', 'echo said; sleep 9999'],
    }
    const pod = { kind: 'Pod', metadata: { name: 'talker' }, spec: { containers: [container] } }
    const path = '/api/v1/namespaces/default/pods'
    expect((await ask(post(path), JSON.stringify(pod))).status).toBe(201)
    const log = `${path}/talker/log`
    await expect.poll(async () => (await ask({ path: log })).text, { timeout: 5000 }).toBe('said\n')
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
    const refused = await ask({ path: `${log}?follow=true&container=x` })
    expect(refused).toMatchObject({ status: 400, text: expect.stringMatching(/x is not valid/) })
  })

  it.each([
    ['a kind that is none', '/api/v1/namespaces/default/nothing?watch=1', 404],
    ['a version that is none', `${maps}?watch=1&resourceVersion=x`, 400],
    ['a health check', '/healthz?watch=1', 200],
    ['watch=False', `${maps}?watch=False`, 200],
  ])('answers a watch of %s at once', async (_, path, status) => {
    expect((await ask({ path })).status).toBe(status)
  })

  it('advances by what it is asked, wherever the clock stands', async () => {
    const paused = '[{"type":"speed","speed":0},{"type":"advance","by":"30s"}]'
    const [before, after] = JSON.parse((await ask(post(commands), paused)).text)
    expect(after.time - before.time).toBe(30_000_000)
    const state = JSON.parse((await ask({ path: '/lab/v1/state' })).text)
    expect(state).toMatchObject({ time: after.time, speed: 0, activity: 'paused' })
    await ask(post(commands), '{"type":"speed","speed":60}')
  })
})
