import { once } from 'node:events'
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { WebSocket } from 'ws'
import { kubectlBridgeMetaName, kubectlBridgePath } from '#engine/lab/host/kubectl-bridge'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '../worker/engine'
import type { ClientRequest } from '../worker/protocol'
import { RequestHandler } from '../worker/request-handler'
import { createPlayground } from './playground'

/** The repository root stands in for the built page, because it also has an index.html. */
const root = path.resolve(import.meta.dirname, '../../..')

let server: Server
let url: string
let session: Engine
beforeAll(async () => {
  server = createPlayground(root, () => 'export KUBECONFIG=here')
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  session = new Engine({ spec, speed: 1, onFailure: () => {} })
  await session.booted
})
afterAll(() => {
  session.close()
  server.closeAllConnections()
  server.close()
})

/** Connects to the kubectl bridge as a browser tab does, and serves the test's cluster over it. */
function openTab(): Promise<{ socket: WebSocket; greeting: unknown }> {
  const socket = new WebSocket(url.replace('http', 'ws') + kubectlBridgePath)
  const host = { transport: session.transport, lab: session }
  const handler = new RequestHandler(host, (message) => socket.send(JSON.stringify(message)))
  return new Promise((resolve) => {
    socket.on('message', (data) => {
      const message = JSON.parse(data.toString())
      if (message.type === 'door') resolve({ socket, greeting: message })
      else void handler.handle(message as ClientRequest)
    })
  })
}

const get = async (route: string) => {
  const response = await fetch(url + route)
  return { status: response.status, body: await response.text() }
}

it("forwards kubectl's requests only while exactly one tab is open", async () => {
  expect(await get('/api/v1/nodes')).toMatchObject({
    status: 503,
    body: expect.stringMatching(/No tab is open/),
  })
  const { socket, greeting } = await openTab()
  expect(greeting).toEqual({ type: 'door', line: 'export KUBECONFIG=here' })
  expect(await get('/api/v1/nodes')).toMatchObject({
    status: 200,
    body: expect.stringMatching(/"master-1"/),
  })
  expect((await get('/lab/v1/state')).status).toBe(200)
  const other = await openTab()
  expect(await get('/api/v1/nodes')).toMatchObject({
    status: 503,
    body: expect.stringMatching(/2 tabs are open/),
  })
  other.socket.close()
  socket.close()
  await new Promise((resolve) => setTimeout(resolve, 100))
  expect((await get('/api/v1/nodes')).status).toBe(503)
})

it.each(['hello', '', 'null', '{"type":"events"}', '{"type":"changed"}'])(
  'closes the socket that sends %j, and keeps serving',
  async (message) => {
    const bad = await openTab()
    bad.socket.send(message)
    expect((await once(bad.socket, 'close'))[0]).toBe(1007)
    const { socket } = await openTab()
    expect((await get('/api/v1/nodes')).status).toBe(200)
    socket.close()
    await expect.poll(async () => (await get('/api/v1/nodes')).status).toBe(503)
  },
)

it('announces the kubectl bridge in the page, and sets no cookie that other ports would receive', async () => {
  const response = await fetch(`${url}/?embed`)
  expect(await response.text()).toContain(`<meta name="${kubectlBridgeMetaName}"`)
  expect(response.headers.get('set-cookie')).toBeNull()
})
