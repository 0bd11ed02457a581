import http from 'node:http'
import { PassThrough } from 'node:stream'
import * as k8s from '@kubernetes/client-node'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { WebSocket } from 'ws'
import { type ServedTestCluster, serveCluster } from './served-cluster'

let cluster: ServedTestCluster
const config = new k8s.KubeConfig()

beforeAll(async () => {
  cluster = await serveCluster({ workers: 1 })
  const server = `http://127.0.0.1:${cluster.port}`
  config.loadFromClusterAndUser({ name: 'c', server, skipTLSVerify: true }, { name: 'u' })
  const api = config.makeApiClient(k8s.CoreV1Api)
  const spec = { containers: [{ name: 'web', image: 'nginx:1.27' }] }
  await api.createNamespacedPod({ namespace: 'default', body: { metadata: { name: 'web' }, spec } })
  const isRunning = async () => {
    const { status } = await api.readNamespacedPod({ namespace: 'default', name: 'web' })
    expect(status?.phase).toBe('Running')
  }
  await vi.waitFor(isRunning, { timeout: 20_000 })
})

afterAll(() => cluster.close())

function captureOutput() {
  const stream = new PassThrough()
  const captured = { stream, text: '' }
  stream.on('data', (bytes) => {
    captured.text += bytes
  })
  return captured
}

it.each([
  ['echo out', 'out\n', { status: 'Success' }],
  ['exit 3', '', { reason: 'NonZeroExitCode' }],
])('execs `%s` for @kubernetes/client-node', async (line, text, status) => {
  const output = captureOutput()
  const errors = captureOutput()
  const command = ['sh', '-c', line]
  const ended = new Promise<k8s.V1Status>((resolve) => {
    const exec = new k8s.Exec(config)
    exec.exec('default', 'web', 'web', command, output.stream, errors.stream, null, false, resolve)
  })
  expect(await ended).toMatchObject(status)
  expect(output.text).toBe(text)
})

it("rejects exec in a container that doesn't exist", async () => {
  const exec = new k8s.Exec(config)
  const { stream } = captureOutput()
  const attempt = exec.exec('default', 'web', 'none', 'ls', stream, stream, null, false)
  await expect(attempt).rejects.toMatchObject({ message: expect.stringContaining('400') })
})

it('forwards a port for @kubernetes/client-node', async () => {
  const output = captureOutput()
  const input = new PassThrough()
  const forward = new k8s.PortForward(config)
  await forward.portForward('default', 'web', [80], output.stream, null, input)
  input.write('GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n')
  await expect.poll(() => output.text).toMatch(/^HTTP\/1.1 200 OK\r\n/)
})

it('streams a log over a WebSocket, and rejects an invalid handshake', async () => {
  const path = `127.0.0.1:${cluster.port}/api/v1/namespaces/default/pods/web`
  const messages: string[] = []
  const socket = new WebSocket(`ws://${path}/log`, 'binary.k8s.io')
  socket.on('message', (data) => messages.push(String(data)))
  await new Promise((resolve) => socket.on('close', resolve))
  expect(messages.join('')).toContain('start worker process')
  const headers = { connection: 'upgrade', upgrade: 'websocket' }
  const status = await new Promise((resolve) => {
    http.get(`http://${path}/exec?stdout=1&command=ls`, { headers }, ({ statusCode }) =>
      resolve(statusCode),
    )
  })
  expect(status).toBe(400)
})
