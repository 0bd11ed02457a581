// The whole way from `kubarium serve`, over TLS and through `kubarium attach`, to the page's tables.
import { once } from 'node:events'
import fs from 'node:fs'
import type { AddressInfo, Socket } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { WebSocket } from 'ws'
import type { CertificateSigningRequest } from '#engine/api/generated/certificates-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { createCertificateRequest } from '#engine/api/pki/certificate-request'
import { subjectFor } from '#engine/api/pki/name'
import { type PrivateKey, parsePrivateKey } from '#engine/api/pki/private-key'
import { NODES, PODS } from '#engine/api/resources'
import type { ApiRequest } from '#engine/client/request'
import { attachPath } from '#engine/lab/host/attachment'
import { startAttachServer } from '#hosts/command/attach/attach'
import { serveHeadless } from '#hosts/command/headless'
import { connectAttached } from '#hosts/worker/attached-client'
import { accessTo } from '../objects/kind-access'
import { type ClusterConnection, openConnection } from './connection'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-attach-'))
const cleanUps: (() => unknown)[] = []
const eventually = <T>(check: () => T) => vi.waitFor(check, { timeout: 120_000, interval: 20 })
const keysOf = (table: { all(): readonly KubeObject[] }) => table.all().map(keyOf)

type Served = Awaited<ReturnType<typeof serve>>

async function serve(port: number) {
  const flags = ['--masters', '1', '--workers', '1', '--bare-metal', '--port', String(port)]
  const { server, engine } = await serveHeadless(flags)
  const sockets = new Set<Socket>()
  server.on('connection', (socket) => sockets.add(socket))
  const send = async <T>(method: ApiRequest['method'], path: string, body?: object) => {
    const response = await engine.transport.send<T>({ method, path, body })
    expect(response.status, JSON.stringify(response.body)).toBeLessThan(300)
    return response.body as T
  }
  const stop = async () => {
    if (!server.listening) return
    server.close()
    for (const socket of sockets) socket.destroy()
    engine.close()
    await once(server, 'close')
  }
  cleanUps.push(stop)
  return { port: (server.address() as AddressInfo).port, send, stop }
}

/** Creates the namespace `shop` with a pod and a Secret, and gives `dev` the role `edit` there. */
async function createShop({ send }: Served, podName: string): Promise<void> {
  const shop = '/api/v1/namespaces/shop'
  await send('POST', '/api/v1/namespaces', { metadata: { name: 'shop' } })
  await send('POST', '/apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings', {
    metadata: { name: 'dev' },
    roleRef: { kind: 'ClusterRole', name: 'edit' },
    subjects: [{ kind: 'User', name: 'dev' }],
  })
  await send('POST', `${shop}/secrets`, { metadata: { name: 'db' }, stringData: { key: podName } })
  await eventually(() => send('GET', `${shop}/serviceaccounts/default`))
  await createPod(send, podName)
}

function createPod(send: Served['send'], name: string): Promise<unknown> {
  const spec = { containers: [{ name: 'web', image: 'nginx' }] }
  return send('POST', '/api/v1/namespaces/shop/pods', { metadata: { name }, spec })
}

/** Writes a kubeconfig for `dev`. Unlike a token, a client certificate survives the restart. */
async function writeDevKubeconfig({ send }: Served, adminFile: string): Promise<string> {
  const config = JSON.parse(fs.readFileSync(adminFile, 'utf8'))
  const { user } = config.users[0]
  const key = parsePrivateKey(atob(user['client-key-data'])) as PrivateKey
  const request = btoa(createCertificateRequest({ subject: subjectFor('dev') }, key))
  const requests = '/apis/certificates.k8s.io/v1/certificatesigningrequests'
  const created = await send<CertificateSigningRequest>('POST', requests, {
    metadata: { name: 'dev' },
    spec: { request, signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] },
  })
  const status = { conditions: [{ type: 'Approved', status: 'True' }] }
  await send('PUT', `${requests}/dev/approval`, { ...created, status })
  user['client-certificate-data'] = await eventually(async () => {
    const signed = await send<CertificateSigningRequest>('GET', `${requests}/dev`)
    expect(signed.status?.certificate).toBeDefined()
    return signed.status?.certificate
  })
  config.contexts[0].context.namespace = 'shop'
  const file = path.join(directory, 'dev.conf')
  fs.writeFileSync(file, JSON.stringify(config))
  return file
}

async function attach(...flags: readonly string[]): Promise<ClusterConnection> {
  const options = { dist: directory, cwd: directory, version: '0' }
  const { server, url, token } = await startAttachServer([...flags, '--port', '0'], options)
  const client = await connectAttached(url.replace('http', 'ws') + attachPath, token, WebSocket)
  const connection = openConnection(client)
  cleanUps.push(connection.close, () => server.close())
  await eventually(() => expect(connection.cluster.isListed()).toBe(true))
  return connection
}

let served: Served
let admin: ClusterConnection
let dev: ClusterConnection

beforeAll(async () => {
  vi.stubEnv('XDG_CACHE_HOME', directory)
  vi.spyOn(console, 'log').mockImplementation(() => {})
  served = await serve(0)
  await createShop(served, 'old')
  const adminFile = path.join(directory, 'kubarium', `kubeconfig-${served.port}`)
  admin = await attach('--kubeconfig', adminFile)
  dev = await attach('--kubeconfig', await writeDevKubeconfig(served, adminFile))
})

afterAll(async () => {
  for (const cleanUp of cleanUps.reverse()) await cleanUp()
  vi.unstubAllEnvs()
  fs.rmSync(directory, { recursive: true })
})

it('shows the admin the whole cluster, without the values of Secrets', () => {
  const { nodes, pods, secrets, access } = admin.cluster
  expect(keysOf(nodes)).toEqual(['master-1', 'worker-1'])
  expect(keysOf(pods)).toEqual(expect.arrayContaining(['kube-system/etcd-master-1', 'shop/old']))
  expect(accessTo(access.get(), PODS).state).toBe('listed')
  expect(secrets.get('shop/db')).toMatchObject({ type: 'Opaque', keyCount: 1 })
  expect(secrets.get('shop/db')).not.toHaveProperty('data')
})

it('shows a limited user one namespace, and the Nodes as forbidden', () => {
  const { nodes, pods, namespaces, access } = dev.cluster
  expect([nodes, pods, namespaces].map(keysOf)).toEqual([[], ['shop/old'], ['shop']])
  expect(accessTo(access.get(), PODS)).toMatchObject({ state: 'partial', namespaces: ['shop'] })
  expect(accessTo(access.get(), NODES)).toMatchObject({
    state: 'forbidden',
    message: expect.stringContaining('User "dev" cannot list resource "nodes"'),
  })
  expect(dev.health.get().state).toBe('live')
})

it('follows changes for both users', async () => {
  await createPod(served.send, 'second')
  for (const { cluster } of [admin, dev]) {
    await eventually(() => expect(cluster.pods.get('shop/second')?.spec?.nodeName).toBe('worker-1'))
  }
})

it('reports the lost connection, and shows the new cluster after a restart', async () => {
  await served.stop()
  for (const { health, cluster } of [admin, dev]) {
    const lost = { state: 'lost', message: expect.stringContaining('ECONNREFUSED') }
    await eventually(() => expect(health.get()).toMatchObject(lost))
    expect(keysOf(cluster.pods)).toContain('shop/old')
  }
  served = await serve(served.port)
  await createShop(served, 'new')
  for (const connection of [admin, dev]) connection.retry()
  const { nodes, pods, configMaps, leases } = admin.cluster
  const tables = [
    [nodes, '/api/v1/nodes'],
    [pods, '/api/v1/pods'],
    [configMaps, '/api/v1/configmaps'],
    [leases, '/apis/coordination.k8s.io/v1/leases'],
    [dev.cluster.pods, '/api/v1/namespaces/shop/pods'],
  ] as const
  for (const [table, path] of tables) {
    await eventually(async () => {
      const { items } = await served.send<{ items: KubeObject[] }>('GET', path)
      const metadataOf = (objects: readonly KubeObject[]) =>
        new Map(objects.map((object) => [keyOf(object), object.metadata]))
      expect(metadataOf(table.all())).toEqual(metadataOf(items))
    })
  }
  expect(keysOf(dev.cluster.pods)).toEqual(['shop/new'])
  expect([admin, dev].map(({ health }) => health.get().state)).toEqual(['live', 'live'])
})
