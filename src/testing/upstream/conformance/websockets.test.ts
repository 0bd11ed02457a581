import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { WebSocket } from 'ws'
import { type ServedTestCluster, serveCluster } from '../../clients/served-cluster'
import { busybox } from './suite'

let cluster: ServedTestCluster
let pods: string

beforeAll(async () => {
  cluster = await serveCluster({ workers: 1 })
  pods = `127.0.0.1:${cluster.port}/api/v1/namespaces/default/pods`
  const command = ['/bin/sh', '-c', 'echo container is alive; sleep 600']
  const spec = { containers: [{ name: 'main', image: busybox, command }] }
  const headers = { 'content-type': 'application/json' }
  const body = JSON.stringify({ metadata: { name: 'it' }, spec })
  await fetch(`http://${pods}`, { method: 'POST', headers, body })
  const isRunning = async () => {
    const pod = await (await fetch(`http://${pods}/it`)).json()
    expect(pod).toMatchObject({ status: { phase: 'Running' } })
  }
  await vi.waitFor(isRunning, { timeout: 30_000 })
})

afterAll(() => cluster.close())

/**
 * Opens a WebSocket like the upstream suite's Go client, which always sends the same Origin.
 * Resolves to all the messages received.
 */
function messages(path: string, protocol: string): Promise<readonly string[]> {
  const headers = { 'user-agent': 'e2e.test/v1.36.0 (linux/amd64)' }
  const options = { origin: 'http://localhost', headers }
  const socket = new WebSocket(`ws://${pods}/it/${path}`, protocol, options)
  const received: string[] = []
  return new Promise((resolve, reject) => {
    socket.on('message', (data) => received.push(data.toString()))
    socket.on('error', reject)
    socket.on('close', () => resolve(received))
  })
}

it('[sig-node] Pods should support remote command execution over websockets [NodeConformance] [Conformance]', async () => {
  const query = 'stderr=1&stdout=1&container=main&command=echo&command=remote+execution+test'
  const received = await messages(`exec?${query}`, 'channel.k8s.io')
  // The only message with a payload is the output, prefixed with the stdout channel number.
  expect(received.filter((text) => text.length > 1).join('')).toBe('\u0001remote execution test\n')
})

it('[sig-node] Pods should support retrieving logs from the container over websockets [NodeConformance] [Conformance]', async () => {
  const received = await messages('log?container=main', 'binary.k8s.io')
  expect(received.join('')).toBe('container is alive\n')
})
