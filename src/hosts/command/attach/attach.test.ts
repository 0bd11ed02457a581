// Tests `kubarium attach` from the page's side, against a fake API server that records what arrives.
import { once } from 'node:events'
import fs from 'node:fs'
import http, { type IncomingMessage, type ServerResponse } from 'node:http'
import https from 'node:https'
import net, { type AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { pipeline } from 'node:stream'
import { text } from 'node:stream/consumers'
import type { TLSSocket } from 'node:tls'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket } from 'ws'
import { type Certificate, issueCertificate } from '#engine/api/pki/certificate'
import { subjectFor } from '#engine/api/pki/name'
import { type PrivateKey, parsePrivateKey } from '#engine/api/pki/private-key'
import type { ApiRequest, ApiResponse, WatchEvent } from '#engine/client/request'
import { attachPath, attachSubprotocol, wrongTokenCloseCode } from '#engine/lab/host/attachment'
import { millis } from '#engine/sim/time'
import { EngineLink, transportOver } from '../../worker/link'
import { loadHostCertificates } from '../host-certificates'
import { type AttachServer, startAttachServer } from './attach'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-attach-'))
const { serving, admin } = await loadHostCertificates(directory)
const base64 = (value: string) => Buffer.from(value).toString('base64')
const bearer = 'the-bearer-token-of-the-user'
fs.writeFileSync(path.join(directory, 'index.html'), '<head></head>')
vi.stubEnv('KUBERC', 'off')

type Responder = (request: IncomingMessage, response: ServerResponse) => void
const sendJson = (response: ServerResponse, body: unknown, status = 200) =>
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
const versions = { kind: 'APIVersions', versions: ['v1'] }
let respond: Responder
let received: IncomingMessage[] = []
const receivedLines = () => received.map(({ method, url }) => `${method} ${url}`)
const tls = { ...serving, requestCert: true, rejectUnauthorized: false }
const apiServer = https.createServer(tls, async (request, response) => {
  received.push(Object.assign(request, { body: await text(request) }))
  respond(request, response)
})
await once(apiServer.listen(0, '127.0.0.1'), 'listening')
const apiUrl = `https://127.0.0.1:${(apiServer.address() as AddressInfo).port}`

beforeEach(() => {
  respond = (_request, response) => sendJson(response, versions)
})
afterAll(() => {
  apiServer.close().closeAllConnections()
  fs.rmSync(directory, { recursive: true })
})

function writeKubeconfig(user: object, settings: object = {}): void {
  const authority = { 'certificate-authority-data': base64(serving.cert) }
  const cluster = { server: apiUrl, ...authority, 'tls-server-name': 'localhost', ...settings }
  const config = {
    clusters: [{ name: 'c', cluster }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'prod', context: { cluster: 'c', user: 'u', namespace: 'web' } }],
    'current-context': 'prod',
  }
  fs.writeFileSync(path.join(directory, 'config'), JSON.stringify(config))
}

async function start(
  flags: readonly string[] = [],
  user: object = { token: bearer },
  cluster: object = {},
) {
  writeKubeconfig(user, cluster)
  const args = ['--kubeconfig', 'config', '--port', '0', ...flags]
  const attached = await startAttachServer(args, { dist: directory, cwd: directory, version: '1' })
  onTestFinished(() => void attached.server.close())
  received = []
  return attached
}

function setVariable(name: string, value: string): void {
  const before = process.env[name]
  vi.stubEnv(name, value)
  onTestFinished(() => void vi.stubEnv(name, before))
}

function writeFile(name: string, content: string): string {
  fs.writeFileSync(path.join(directory, name), content)
  return path.join(directory, name)
}

/** Listens on loopback until the test ends, and returns the port. */
async function listen(server: net.Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return (server.address() as AddressInfo).port
}

function tunnelToApiServer(client: net.Socket): void {
  pipeline(client, net.connect(Number(new URL(apiUrl).port), '127.0.0.1'), client, () => {})
}

function openSocket({ url }: AttachServer, protocols: string[], headers = {}, at = attachPath) {
  const socket = new WebSocket(url.replace('http', 'ws') + at, protocols, { headers })
  onTestFinished(() => socket.terminate())
  return socket
}

/** Connects as the page does. `messages` collects everything that the page receives. */
async function openPage(attached: AttachServer) {
  const socket = openSocket(attached, [attachSubprotocol, attached.token], { origin: attached.url })
  const link = new EngineLink({ post: (m) => socket.send(JSON.stringify(m)), close: () => {} })
  const messages: string[] = []
  socket.on('message', (data) => {
    messages.push(String(data))
    link.receive(JSON.parse(String(data)))
  })
  await once(socket, 'message')
  const transport = transportOver(link)
  const send = (line: string, more: Partial<ApiRequest> = {}) => {
    const [method, target] = line.split(' ')
    return transport.send({ method, path: target, ...more } as ApiRequest)
  }
  const watch = (target: string, query: ApiRequest['query'] = { watch: 'true' }, method = 'GET') =>
    new Promise<{ events: (WatchEvent | string)[]; end: ApiResponse }>((resolve) => {
      const events: (WatchEvent | string)[] = []
      const push = (event: WatchEvent | string) => void events.push(event)
      const onClose = (end: ApiResponse) => resolve({ events, end })
      const sink = { onEvent: push, onText: push, onClose }
      transport.watch({ method, path: target, query } as ApiRequest, sink)
    })
  const connect = (request: ApiRequest) =>
    new Promise<ApiResponse>((resolve) =>
      transport.connect(request, (frame) => frame.type === 'done' && resolve(frame.response)),
    )
  return { socket, messages, send, watch, connect }
}

const pods = '/api/v1/namespaces/web/pods'
const secrets = '/api/v1/namespaces/web/secrets'
const deployment = '/apis/apps/v1/namespaces/web/deployments/a'
const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS', 'CONNECT', 'get']
const refusal = { status: 403, headers: { 'kubarium-refused': 'true' } }

describe('access to the process', () => {
  it.each([[[]], [[attachSubprotocol]], [[attachSubprotocol, 'wrong']]])(
    'closes a socket with the subprotocols %j before it sends or forwards anything',
    async (protocols: string[]) => {
      const socket = openSocket(await start(['--allow-writes']), protocols)
      const messages: unknown[] = []
      socket.on('message', (data) => messages.push(data))
      const request = { type: 'send', id: 1, request: { method: 'GET', path: pods } }
      socket.once('open', () => socket.send(JSON.stringify(request)))
      expect((await once(socket, 'close'))[0]).toBe(wrongTokenCloseCode)
      expect([messages, received]).toEqual([[], []])
    },
  )

  it.each([
    { origin: 'https://example.com' },
    { origin: 'http://127.0.0.1:1' },
    { origin: 'null' },
    { host: 'rebound.example.com' },
    { 'sec-fetch-site': 'cross-site' },
  ])('refuses the right token with %j', async (headers) => {
    const attached = await start()
    const socket = openSocket(attached, [attachSubprotocol, attached.token], headers)
    expect(String((await once(socket, 'error'))[0])).toContain('403')
  })

  it('has no HTTP API and no other socket, and serves a page without the token', async () => {
    const attached = await start(['--allow-writes'])
    for (const method of methods.slice(0, 7)) {
      for (const target of [pods, '/version', '/lab/v1/state', attachPath]) {
        const request = http.request(attached.url + target, { method, agent: false }).end()
        const [response] = await once(request, 'response')
        expect(response.resume().statusCode).toBeGreaterThanOrEqual(404)
      }
    }
    const exec = openSocket(attached, [attachSubprotocol, attached.token], {}, `${pods}/a/exec`)
    expect(String((await once(exec, 'error'))[0])).toContain('403')
    const page = await fetch(attached.url)
    expect(await page.text()).toBe('<head><meta name="kubarium-attach" content="true"></head>')
    expect(page.headers.get('content-security-policy')).toBe("frame-ancestors 'none'")
    expect(received).toEqual([])
  })

  it.each(['{', 'null', '{"type":"send","id":1}', '{"type":"watch","id":1}'])(
    'closes the socket after the message %s, and serves the next page',
    async (message) => {
      const attached = await start()
      const { socket } = await openPage(attached)
      socket.send(message)
      await once(socket, 'close')
      expect(await (await openPage(attached)).send(`GET ${pods}`)).toMatchObject({ status: 200 })
    },
  )
})

describe('the allowlist', () => {
  const targets = [
    pods,
    `${pods}/a`,
    `${pods}/a/log`,
    `${pods}/a/eviction`,
    `${pods}/a/binding`,
    deployment,
    `${deployment}/scale`,
    `${deployment}/status`,
    '/api/v1/nodes/a',
    '/version',
    '/apis/apps/v1',
    '/openapi/v3',
    '/metrics',
    '/logs/a',
    '/debug/pprof',
    '/api/v1/namespaces/web/serviceaccounts/a/token',
    '/api/v1/namespaces/web/finalize',
    '/apis/certificates.k8s.io/v1/certificatesigningrequests/a/approval',
    '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
  ]
  const reads = [
    pods,
    `${pods}/a`,
    `${pods}/a/log`,
    deployment,
    `${deployment}/scale`,
    `${deployment}/status`,
    '/api/v1/nodes/a',
    '/version',
    '/apis/apps/v1',
    '/openapi/v3',
    targets.at(-1),
  ].map((target) => `GET ${target}`)
  const selfReview = `POST ${targets.at(-1)}`

  async function sendEveryMethod(flags: readonly string[]): Promise<Set<string>> {
    const { send } = await openPage(await start(flags))
    await Promise.all(methods.flatMap((method) => targets.map((to) => send(`${method} ${to}`))))
    return new Set(receivedLines())
  }

  it('forwards only reads without --allow-writes', async () => {
    expect(await sendEveryMethod([])).toEqual(new Set([...reads, selfReview]))
  })

  it("adds only the writes of the page's actions with --allow-writes", async () => {
    const changes = [`${pods}/a`, deployment, '/api/v1/nodes/a'].flatMap((target) =>
      ['PUT', 'PATCH', 'DELETE'].map((method) => `${method} ${target}`),
    )
    const scales = [`PUT ${deployment}/scale`, `PATCH ${deployment}/scale`]
    const creations = [`POST ${pods}`, `POST ${pods}/a/eviction`, selfReview]
    expect(await sendEveryMethod(['--allow-writes'])).toEqual(
      new Set([...reads, ...changes, ...scales, ...creations]),
    )
  })

  it('refuses a dry run, and a write that is sent as a watch, without --allow-writes', async () => {
    const { send, watch } = await openPage(await start())
    const response = await send(`DELETE ${pods}/a`, { query: { dryRun: 'All' } })
    const message = "kubarium attach doesn't allow delete on pods without --allow-writes"
    expect(response).toMatchObject({ ...refusal, body: { message } })
    expect((await watch(`${pods}/a`, { watch: 'true' }, 'DELETE')).end).toMatchObject(refusal)
    expect(await send('POST /api/v1/watch/namespaces/web/pods')).toMatchObject(refusal)
    expect(received).toEqual([])
  })

  it.each([[[]], [['--allow-writes']]])(
    'refuses exec, attach, portforward and proxy in every spelling, with the flags %j',
    async (flags: string[]) => {
      const { send, watch, connect } = await openPage(await start(flags))
      const spellings = ['exec', 'attach', 'portforward', 'proxy'].flatMap((name) => [
        `${pods}/a/${name}`,
        `${pods}/a/${name}/`,
        `${pods}/a/${name}/log`,
        `${pods}/a//${name}`,
        `${pods}/a%2F${name}`,
        `${pods}/a%252F${name}`,
        `${pods}/a\\${name}`,
        `${pods}/a/log/../${name}`,
        `${pods}/a/%2e%2e/a/${name}`,
        `${pods}/a/${name}?/log`,
        `${pods}/a/%${name.charCodeAt(0).toString(16)}${name.slice(1)}`,
        `/openapi/v3/../..${pods}/a/${name}`,
        `/api/v1/nodes/a/${name}`,
        `/api/v1/namespaces/web/services/a:80/${name}/x`,
        `/api/v1/proxy/nodes/${name}`,
        `/apis/subresources.example.com/v1/namespaces/web/machines/a/${name}`,
      ])
      for (const target of spellings) {
        const responses = await Promise.all([
          ...methods.map((method) => send(`${method} ${target}`)),
          watch(target, { watch: 'true', follow: 'true' }).then(({ end }) => end),
          connect({ method: 'POST', path: target, command: ['sh'] }),
        ])
        expect(new Set(responses.map(({ status }) => status)), target).toEqual(new Set([403]))
      }
      expect(received).toEqual([])
    },
  )

  it("sends the context's identity, whatever the page asks for", async () => {
    const { send } = await openPage(await start())
    const impersonate = { user: 'root', groups: ['system:masters'] }
    expect(await send(`GET ${pods}`, { impersonate })).toMatchObject(refusal)
    const accept = 'application/vnd.kubernetes.protobuf, application/yaml'
    await send(`GET ${pods}`, { token: 'other', accept, userAgent: 'kubelet' })
    expect(received.map(({ headers }) => headers)).toMatchObject([
      { authorization: `Bearer ${bearer}`, accept: 'application/json', 'user-agent': 'kubarium/1' },
    ])
  })

  it('stays inside --namespace, except to read built-in cluster-scoped kinds', async () => {
    const attached = await start(['--allow-writes', '--namespace', 'shop,web'])
    expect(attached.attachment).toMatchObject({ context: 'prod', defaultNamespace: 'web' })
    const { send } = await openPage(attached)
    const allowed = [
      `GET ${pods}`,
      `POST ${pods}`,
      'GET /api/v1/nodes',
      'GET /api/v1/namespaces/web',
    ]
    const refused = [
      'GET /api/v1/pods',
      'GET /api/v1/namespaces',
      'GET /apis/example.com/v1/widgets',
      'GET /api/v1/namespaces/bank/pods',
      'DELETE /api/v1/namespaces/bank',
      'PATCH /api/v1/nodes/a',
      'POST /apis/rbac.authorization.k8s.io/v1/clusterroles',
    ]
    for (const line of [...allowed, ...refused]) await send(line)
    expect(receivedLines()).toEqual(allowed)
  })
})

describe('Secrets', () => {
  const value = 'hunter2-hunter2'
  const data = { password: base64(value) }
  const annotations = {
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({
      stringData: { a: value },
    }),
    'example.com/original': JSON.stringify({ data }),
    'meta.helm.sh/release-name': 'shop',
  }
  const metadata = { name: 'db', uid: '1', annotations }
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata, type: 'Opaque', data }
  const partial = { kind: 'PartialObjectMetadata', metadata }
  const invalid = `Invalid value: ${JSON.stringify(JSON.stringify(secret))}: cannot unmarshal`
  const bodies = [
    secret,
    { ...secret, stringData: { password: value } },
    partial,
    { kind: 'SecretList', metadata: {}, items: [{ metadata, data }] },
    { kind: 'Table', rows: [secret, partial].map((object) => ({ cells: ['db'], object })) },
    { kind: 'Status', code: 500, message: invalid },
    {
      kind: 'Status',
      code: 422,
      message: invalid,
      details: { causes: [{ reason: 'FieldValueInvalid', field: 'patch', message: invalid }] },
    },
    value,
  ]

  it('lists and watches only Tables with metadata, whatever the page asks for', async () => {
    const { send, watch } = await openPage(await start())
    const rows = [{ cells: ['db', 'Opaque', 2, '1d'], object: partial }]
    const table = { kind: 'Table', metadata: { resourceVersion: '9', continue: 'a' }, rows }
    const listed = { kind: 'Secret', metadata: { name: 'db' }, type: 'Opaque', keyCount: 2 }
    respond = (_request, response) => sendJson(response, table)
    const query = { includeObject: 'Object', fieldSelector: 'metadata.name!=a' }
    const { body } = await send(`GET ${secrets}`, { query, accept: 'application/json' })
    expect(body).toMatchObject({ metadata: table.metadata, items: [listed] })
    const events = [
      { type: 'ADDED', object: table },
      { type: 'BOOKMARK', object: { ...table, rows: null } },
    ]
    respond = (_request, response) => response.end(events.map((e) => JSON.stringify(e)).join('\n'))
    expect((await watch('/api/v1/watch/secrets', {})).events).toMatchObject([
      { object: listed },
      { object: { metadata: { resourceVersion: '9' } } },
    ])
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' }
    const request = { headers, url: expect.stringContaining('includeObject=Metadata') }
    expect(received).toMatchObject([request, request])
  })

  it('keeps the keys of a Secret, and removes the values', async () => {
    const { send } = await openPage(await start())
    respond = (_request, response) => sendJson(response, secret)
    expect((await send(`GET ${secrets}/db`)).body).toEqual({
      ...secret,
      data: { password: '<redacted>' },
      metadata: {
        ...metadata,
        annotations: { 'example.com/original': '<redacted>', 'meta.helm.sh/release-name': 'shop' },
      },
    })
  })

  it('removes the values from every kind of response and watch event', async () => {
    const { send, watch, messages } = await openPage(await start(['--allow-writes']))
    const lines = ['GET', 'PUT', 'PATCH', 'DELETE'].map((method) => `${method} ${secrets}/db`)
    lines.push(`POST ${secrets}`, 'GET /api/v1/secrets', 'GET /api/v1/%73ecrets')
    for (const body of bodies) {
      respond = (_request, response) => sendJson(response, body, Object(body).code)
      for (const line of lines) await send(line)
      respond = (_request, response) => sendJson(response, { type: 'ADDED', object: body })
      await watch(secrets)
      await watch('/api/v1/watch/secrets', {})
    }
    respond = (_request, response) => {
      response.writeHead(200, { 'content-type': 'application/json' }).end(`{"a":${value}`)
    }
    expect(await send(`GET ${secrets}`)).toMatchObject({ status: 0 })
    expect((await watch(secrets)).end).toMatchObject({ status: 0 })
    expect(received).toHaveLength(bodies.length * (lines.length + 2) + 2)
    expect(messages.join()).not.toMatch(new RegExp(`hunter2|${data.password}`))
  })

  it('refuses a write that would store the placeholder, or could copy a value', async () => {
    const { send } = await openPage(await start(['--allow-writes']))
    const body = { data: { password: '<redacted>' } }
    expect(await send(`PUT ${secrets}/db`, { body })).toMatchObject(refusal)
    const copy = [{ op: 'copy', from: '/data/password', path: '/metadata/labels/a' }]
    for (const contentType of ['application/json-patch+json', 'application/json-patch+json; a=b']) {
      expect(await send(`PATCH ${secrets}/db`, { body: copy, contentType })).toMatchObject(refusal)
    }
    expect(received).toEqual([])
  })
})

describe('credentials', () => {
  const runs = path.join(directory, 'runs')
  const exec = { apiVersion: 'client.authentication.k8s.io/v1', command: process.execPath }
  /** A plugin that logs its `KUBERNETES_EXEC_INFO`, and issues a new token on each run. */
  const issuer = `const fs = require('fs'), file = process.env.RUNS
    fs.appendFileSync(file, process.env.KUBERNETES_EXEC_INFO + '\\n')
    const token = 'plugin-token-number-' + fs.readFileSync(file, 'utf8').trim().split('\\n').length
    console.log(JSON.stringify({ status: { token } }))`
  const acceptOnly =
    (token: string): Responder =>
    ({ headers }, response) =>
      sendJson(response, versions, headers.authorization === `Bearer ${token}` ? 200 : 401)

  const printing = (output: string) => ({ ...exec, args: ['-p', JSON.stringify(output)] })

  it.each([
    ['a token', { token: bearer }],
    [
      'a certificate',
      { 'client-certificate-data': base64(admin.cert), 'client-key-data': base64(admin.key) },
    ],
  ])("doesn't run the plugin of a user with %s", async (_, user) => {
    await expect(
      start([], { ...user, exec: { ...exec, command: './missing' } }),
    ).resolves.toBeDefined()
  })

  it("reads a plugin's YAML, unless kuberc forbids plugins", async () => {
    respond = acceptOnly(bearer)
    const user = { exec: printing(`status:\n  token: ${bearer}`) }
    await expect(start([], user)).resolves.toBeDefined()
    const type = { apiVersion: 'kubectl.config.k8s.io/v1beta1', kind: 'Preference' }
    const kuberc = JSON.stringify({ ...type, credentialPluginPolicy: 'DenyAll' })
    setVariable('KUBERC', writeFile('kuberc', kuberc))
    await expect(start([], user)).rejects.toThrow('DenyAll')
  })

  it.each([
    ['files', { 'client-certificate': 'user.crt', 'client-key': 'user.key' }],
    [
      'a plugin',
      {
        exec: {
          ...exec,
          args: ['-p', 'fs.readFileSync(process.argv[1], "utf8")', path.join(directory, 'issued')],
        },
      },
    ],
  ])(
    'switches to a renewed certificate from %s, and closes the old connections',
    async (_, user) => {
      const issue = ({ cert, key }: typeof admin) => {
        writeFile('user.crt', cert)
        writeFile('user.key', key)
        const status = {
          clientCertificateData: cert,
          clientKeyData: key,
          expirationTimestamp: new Date(0),
        }
        writeFile('issued', JSON.stringify({ status }))
      }
      issue(serving)
      const { send, watch } = await openPage(await start([], user))
      const opened = new Promise((resolve) => {
        respond = (_request, response) => response.write('\n', resolve)
      })
      const watching = watch(pods)
      await opened
      respond = (_request, response) => sendJson(response, versions)
      issue(admin)
      await send(`GET ${pods}`)
      expect((received[1]!.socket as TLSSocket).getPeerCertificate().subject.CN).toBe(
        'kubernetes-admin',
      )
      expect((await watching).end.status).toBe(0)
    },
  )

  it('never spends an oidc refresh token, and picks up the id-token that kubectl stores', async () => {
    const config = { 'idp-issuer-url': apiUrl, 'client-id': 'a', 'refresh-token': 'single-use' }
    const userWith = (token: string) => ({
      'auth-provider': { name: 'oidc', config: { ...config, 'id-token': token } },
    })
    const expired = `e30.${Buffer.from('{"exp":1}').toString('base64url')}.a`
    const { send } = await openPage(await start([], userWith(expired)))
    respond = acceptOnly('refreshed')
    await expect(start([], userWith(expired))).rejects.toThrow('run any kubectl command')
    writeKubeconfig(userWith('refreshed'))
    expect(await send(`GET ${pods}`)).toMatchObject({ status: 200 })
    expect(new Set(receivedLines())).toEqual(new Set(['GET /api', `GET ${pods}`]))
  })

  it('runs a plugin once at the start, and once more for all the requests that get a 401', async () => {
    const env = [{ name: 'RUNS', value: runs }]
    const plugin = { ...exec, args: ['-e', issuer], env, provideClusterInfo: true }
    const { send } = await openPage(await start([], { exec: plugin }))
    respond = acceptOnly('plugin-token-number-2')
    const responses = await Promise.all(Array.from({ length: 20 }, () => send(`GET ${pods}`)))
    expect(new Set(responses.map(({ status }) => status))).toEqual(new Set([200]))
    const infos = fs.readFileSync(runs, 'utf8').trim().split('\n')
    const spec = { interactive: false, cluster: { server: apiUrl } }
    const info = { kind: 'ExecCredential', apiVersion: exec.apiVersion, spec }
    expect(infos.map((line) => JSON.parse(line))).toMatchObject([info, info])
  })

  it('reports a 401 that a renewal does not fix, and later picks up a new token', async () => {
    const { send } = await openPage(await start())
    respond = acceptOnly('after-login')
    expect(await send(`GET ${pods}`)).toMatchObject({ status: 401 })
    fs.writeFileSync(path.join(directory, 'token'), 'after-login\n')
    writeKubeconfig({ tokenFile: 'token' })
    const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000)
    onTestFinished(() => clock.mockRestore())
    expect(await send(`GET ${pods}`)).toMatchObject({ status: 200 })
  })

  it("sends no request to another server, and no plugin's output to the page", async () => {
    const printed = vi.spyOn(console, 'error').mockImplementation(() => {})
    onTestFinished(() => printed.mockRestore())
    const changes = [
      () => writeKubeconfig({ token: 'for-another-server' }, { server: `${apiUrl}/other` }),
      () => writeKubeconfig({ exec: { ...exec, args: ['-p', '"leaked"'] } }),
    ]
    for (const change of changes) {
      respond = acceptOnly(bearer)
      const { send, messages } = await openPage(await start())
      respond = acceptOnly('none')
      change()
      expect(await send(`GET ${pods}`)).toMatchObject({ status: 401 })
      expect(received).toHaveLength(1)
      expect(messages.join()).not.toContain('leaked')
    }
    expect(printed.mock.calls.flat()).toEqual([
      `context "prod" now has the server ${apiUrl}/other: attach again`,
      `the credential plugin ${process.execPath} didn't print an ExecCredential with a status`,
    ])
  })

  it('presents a client certificate and the impersonation of the kubeconfig', async () => {
    const certificate = { 'client-certificate-data': base64(admin.cert) }
    const user = { ...certificate, 'client-key-data': base64(admin.key) }
    const page = await openPage(await start([], { ...user, as: 'dev', 'as-groups': ['a', 'b'] }))
    await page.send(`GET ${pods}`)
    const [{ socket, headersDistinct }] = received as [IncomingMessage]
    expect((socket as TLSSocket).getPeerCertificate().subject.CN).toBe('kubernetes-admin')
    expect(headersDistinct['impersonate-user']).toEqual(['dev'])
    expect(headersDistinct['impersonate-group']).toEqual(['a', 'b'])
    expect(JSON.parse(page.messages[0]!).attachment).toEqual({
      context: 'prod',
      kubeconfig: path.join(directory, 'config'),
      server: new URL(apiUrl).host,
      namespaces: [],
      defaultNamespace: 'web',
      allowsWrites: false,
    })
  })

  it('removes the token and the cookies from a server that echoes them', async () => {
    const { send, watch, messages } = await openPage(await start())
    for (const status of [200, 502]) {
      respond = ({ headers: { authorization } }, response) => {
        response.setHeader('content-type', 'application/json')
        response.writeHead(status, { 'set-cookie': 'a=b', warning: authorization })
        response.end(
          JSON.stringify({ kind: 'A', type: 'ADDED', object: { metadata: { authorization } } }),
        )
      }
      await Promise.all([send(`GET ${pods}`), watch(pods), watch(`${pods}/a/log`, { follow: '1' })])
    }
    expect(messages.filter((message) => message.includes('Bearer <redacted>'))).toHaveLength(6)
    expect(messages.join()).not.toMatch(new RegExp(`${bearer}|cookie`))
  })

  it.each([
    [{ exec: { ...exec, command: './missing', installHint: 'Ask IT.' } }, /installed\n\nAsk IT\.$/],
    [{ exec: { ...exec, interactiveMode: 'Always' } }, /needs a terminal$/],
    [{ exec: printing('status: {}') }, /didn't return a token or cert\/key pair$/],
    [{ exec: printing('status: { clientKeyData: a }') }, /only certificate or key, not both$/],
    [{ exec: printing('{ apiVersion: v2, status: {} }') }, /didn't return the version/],
    [{ 'client-certificate': 'missing.crt' }, /no such file.*missing\.crt/],
    [
      { token: 'expired' },
      /^cannot attach to "prod": .* refused the credentials .*: log in again$/,
    ],
  ])("doesn't start with the user %j", async (user, message) => {
    respond = acceptOnly(bearer)
    await expect(start([], user)).rejects.toThrow(message)
  })
})

describe('TLS and proxy-url', () => {
  const noAuthority = { 'certificate-authority-data': undefined }

  it("trusts an intermediate CA, or the server's own CA-signed certificate", async () => {
    const key = parsePrivateKey(serving.key) as PrivateKey
    const validity = { notBefore: 0, notAfter: millis(Date.now() + 86_400_000) }
    const issue = (name: string, certificate?: Certificate) => {
      const isCa = name !== 'localhost'
      const usages = [isCa ? 'cert sign' : 'digital signature'] as const
      const template = { ...validity, subject: subjectFor(name), dnsNames: [name], isCa, usages }
      return issueCertificate(template, key, { key, certificate })
    }
    const intermediate = issue('intermediate', issue('root'))
    const leaf = issue('localhost', intermediate)
    const port = await listen(https.createServer({ cert: leaf.pem, key: serving.key }, respond))
    const trusting = (pem: string) =>
      start([], undefined, {
        server: `https://127.0.0.1:${port}`,
        'certificate-authority-data': base64(pem),
      })
    for (const { pem } of [intermediate, leaf]) await expect(trusting(pem)).resolves.toBeDefined()
    await expect(trusting(admin.cert)).rejects.toThrow('cannot verify the certificate of')
  })

  it("trusts the system's CAs only if the kubeconfig names none", async () => {
    setVariable('SSL_CERT_FILE', writeFile('system.pem', serving.cert))
    await expect(start([], undefined, noAuthority)).resolves.toBeDefined()
    for (const cluster of [
      { 'certificate-authority-data': base64(admin.cert) },
      { 'tls-server-name': 'other' },
    ]) {
      await expect(start([], undefined, cluster)).rejects.toThrow(
        'cannot verify the certificate of',
      )
    }
  })

  it("verifies an HTTPS proxy with the cluster's settings", async () => {
    let tunnels = 0
    const proxy = https.createServer(serving).on('connect', (_request, client: net.Socket) => {
      tunnels += 1
      client.write('HTTP/1.1 200 OK\r\n\r\n')
      tunnelToApiServer(client)
    })
    const cluster = { 'proxy-url': `https://localhost:${await listen(proxy)}` }
    await start([], undefined, cluster)
    await start([], undefined, { ...cluster, ...noAuthority, 'insecure-skip-tls-verify': true })
    const untrusted = { ...cluster, 'certificate-authority-data': base64(admin.cert) }
    await expect(start([], undefined, untrusted)).rejects.toThrow('cannot verify the certificate')
    expect(tunnels).toBe(2)
  })

  it("lets a SOCKS proxy resolve the server's name", async () => {
    let destination = ''
    const proxy = net.createServer(async (client) => {
      await once(client, 'data')
      client.write(Buffer.from([5, 0]))
      destination = String(await once(client, 'data'))
      client.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]))
      tunnelToApiServer(client)
    })
    const server = apiUrl.replace('127.0.0.1', 'localhost')
    await start([], undefined, { server, 'proxy-url': `socks5://127.0.0.1:${await listen(proxy)}` })
    expect(destination).toContain('localhost')
  })
})

describe('another server in place of the API server', () => {
  const html = { 'content-type': 'text/html' }
  const others = [
    [200, html, '200 OK (text/html)'],
    [200, { 'content-type': 'application/json' }, '200 OK (application/json)'],
    [302, { location: '/login?state=a' }, '302 Found (redirect to /login)'],
    [403, html, '403 Forbidden (text/html)'],
    [404, html, '404 Not Found (text/html)'],
  ] as const

  it.each([...others, [502, html, '502 Bad Gateway (text/html)'] as const])(
    'stops the start with %d and %j',
    async (status, headers, message) => {
      respond = (_request, response) => response.writeHead(status, headers).end('{}')
      await expect(start()).rejects.toThrow(`GET /api returned: ${message}: "{}"`)
    },
  )

  it.each(others)('is reported to the page with %d and %j', async (status, headers, message) => {
    const { send, watch } = await openPage(await start())
    respond = (_request, response) => response.writeHead(status, headers).end('{}')
    for (const target of ['/api/v1/namespaces/web', secrets]) {
      expect(await send(`GET ${target}`)).toMatchObject({
        status: 0,
        body: { reason: 'ForeignResponse', message },
      })
    }
    expect(await watch(pods)).toMatchObject({ events: [], end: { status: 0 } })
  })

  it("isn't assumed for a Status, a log, or the plain 404 of an unknown group", async () => {
    respond = (_request, response) => sendJson(response, { kind: 'Status', code: 403 }, 403)
    const { send } = await openPage(await start())
    for (const [target, status] of [
      [`${pods}/a/log`, 200],
      ['/apis/a/v1/b', 404],
    ] as const) {
      respond = (_request, response) => response.writeHead(status).end('text')
      expect(await send(`GET ${target}`)).toMatchObject({ status })
    }
  })

  it('can redirect a read only to the same server and API path, at most ten times', async () => {
    const { send } = await openPage(await start())
    const otherOrigin = apiUrl.replace('127.0.0.1', 'localhost')
    for (const [location, status, requests] of [
      [`/moved${pods}`, 200, 2],
      [secrets, 0, 1],
      [otherOrigin + pods, 0, 1],
      [pods, 0, 11],
    ] as const) {
      respond = ({ url }, response) =>
        url === pods ? response.writeHead(307, { location }).end() : sendJson(response, versions)
      expect(await send(`GET ${pods}`)).toMatchObject({ status })
      expect(received.splice(0)).toHaveLength(requests)
    }
  })
})

describe('HTTPS_PROXY', () => {
  const server = 'https://cluster.test:6443'

  async function startProxy(onConnect: (request: IncomingMessage, client: net.Socket) => void) {
    const proxy = http.createServer().on('connect', onConnect)
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    const host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`
    const variables = { HTTPS_PROXY: `http://user:password@${host}`, NO_PROXY: 'other.test' }
    for (const [name, value] of Object.entries(variables)) setVariable(name, value)
    onTestFinished(() => void proxy.close())
    return host
  }

  it('carries the requests in one tunnel', async () => {
    const tunnels: string[] = []
    await startProxy(({ url, headers }, client) => {
      tunnels.push(`${url} ${headers['proxy-authorization']}`)
      client.write('HTTP/1.1 200 OK\r\n\r\n')
      tunnelToApiServer(client)
    })
    const { send } = await openPage(await start([], undefined, { server }))
    expect(await send(`GET ${pods}`)).toMatchObject({ status: 200 })
    expect(receivedLines()).toEqual([`GET ${pods}`])
    expect(tunnels).toEqual([`cluster.test:6443 Basic ${base64('user:password')}`])
  })

  it('is named, without its password, if it refuses the tunnel', async () => {
    const host = await startProxy((_request, client) => client.end('HTTP/1.1 407 No\r\n\r\n'))
    await expect(start([], undefined, { server })).rejects.toThrow(
      `no response from cluster.test:6443 through the proxy ${host} (Bad response: 407)`,
    )
  })
})

describe('responses', () => {
  it('retries a 429 after its Retry-After twice, and then passes it on', async () => {
    const { send } = await openPage(await start())
    respond = (_request, response) => response.writeHead(429, { 'retry-after': '0' }).end('Slow.')
    expect(await send(`GET ${pods}`)).toMatchObject({
      status: 429,
      body: { kind: 'Status', reason: 'TooManyRequests', message: 'Slow.' },
      headers: { 'retry-after': '0' },
    })
    expect(received).toHaveLength(3)
  })

  it('sends a write once if its connection breaks', async () => {
    const { send } = await openPage(await start(['--allow-writes']))
    respond = ({ socket }) => socket.destroy()
    expect(await send(`POST ${pods}`, { body: { a: 'é' } })).toMatchObject({ status: 0 })
    expect(received).toMatchObject([{ body: '{"a":"é"}' }])
  })

  it('decompresses a list', async () => {
    const { send } = await openPage(await start())
    const headers = { 'content-type': 'application/json', 'content-encoding': 'gzip' }
    respond = (_request, response) =>
      response.writeHead(200, headers).end(gzipSync('{"kind":"PodList"}'))
    expect((await send(`GET ${pods}`)).body).toEqual({ kind: 'PodList' })
  })

  it('ends a broken watch with status 0, after its events', async () => {
    const { watch } = await openPage(await start())
    const event = { type: 'ADDED', object: { metadata: { name: 'a' } } }
    respond = (_request, response) => {
      response.write(`${JSON.stringify(event)}\n`, () => response.socket?.end())
    }
    expect(await watch(pods)).toMatchObject({ events: [event], end: { status: 0 } })
  })

  it("closes a page's watches when the page goes", async () => {
    const { watch, socket } = await openPage(await start())
    const opened = new Promise<ServerResponse>((resolve) => {
      respond = (_request, response) => resolve(response)
    })
    void watch(pods)
    const response = await opened
    socket.close()
    await once(response, 'close')
    expect(response.writableEnded).toBe(false)
  })
})

it('forwards every version of a watched object, because captions depend on their order', async () => {
  const { watch } = await openPage(await start())
  const sent = ['1', '2', '3'].map((resourceVersion) => ({
    type: 'MODIFIED',
    object: { kind: 'Pod', metadata: { name: 'a', uid: 'a', resourceVersion } },
  }))
  respond = (_request, response) =>
    response
      .writeHead(200, { 'content-type': 'application/json' })
      .end(sent.map((event) => `${JSON.stringify(event)}\n`).join(''))
  expect((await watch(pods)).events).toEqual(sent)
})
