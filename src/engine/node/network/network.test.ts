import { describe, expect, it } from 'vitest'
import {
  type ApiFixture,
  apiFixture,
  createServiceAccount,
} from '../../../testing/fixtures/api-fixture'
import type { Node, Pod, Service } from '../../api/generated/core-v1'
import { ENDPOINTSLICES, NODES, PODS, SERVICES } from '../../api/resources'
import { ApiClient } from '../../client/api-client'
import { proxyBinding } from '../../cluster/control-plane/kubeadm-roles'
import { extras } from '../../cluster/extras'
import type { Machine } from '../../sim/machine'
import { seconds } from '../../sim/time'
import type { HttpOutcome } from '../../userland/net/pod-port'
import { kubelet } from '../kubelet/kubelet'
import { containerd } from '../runtime/containerd'
import { userland } from '../runtime/userland'
import { type Datapath, datapath, datapathServiceName } from './datapath'
import { kubeProxy } from './kube-proxy'
import { loadBalancer } from './load-balancer'
import { PodNetwork } from './pod-network'
import { RouteTable } from './route-table'

const server = '10.0.0.1:6443'

function addWorker(api: ApiFixture, routes: RouteTable, n: number): Machine {
  const nodeName = `worker-${n}`
  const ip = `10.0.2.${n}`
  const machine = api.sim.addMachine({
    id: nodeName,
    ip,
    bootMicros: seconds(1),
    boot: (host) => {
      host.start('network', datapath({ routes }))
      host.start(
        'containerd',
        containerd({ network: (env) => new PodNetwork(env), userland: () => userland }),
      )
      const capacity = { cpu: '4', memory: '8Gi' }
      const podCidr = `10.244.${n}.0/24`
      host.start(
        'kubelet',
        kubelet({
          server,
          nodeName,
          ip,
          capacity,
          maxPods: 110,
          podCidr,
          createVolumeManager: extras.createVolumeManager,
        }),
      )
      host.start('kube-proxy', kubeProxy({ server, nodeName }))
    },
  })
  machine.powerOn()
  return machine
}

function cluster() {
  const api = apiFixture()
  createServiceAccount(api)
  api.runTask(api.client.create(...proxyBinding))
  const routes = new RouteTable()
  const workers = [addWorker(api, routes, 1), addWorker(api, routes, 2)]
  const outside = api.sim.addMachine({
    id: 'outside',
    ip: '192.0.2.1',
    bootMicros: 1,
    boot: (host) => {
      host.start('network', datapath({ gateways: () => ['10.0.2.1', '10.0.2.2'] }))
    },
  })
  outside.powerOn()
  api.until(() => workers.every(({ id }) => isReady(get<Node>(api, NODES, id))))
  return { api, workers, outside }
}

function get<T>(api: ApiFixture, ref: unknown, name: string): T | undefined {
  const where = ref === NODES ? { name } : { namespace: 'default', name }
  const found = api.runTask(api.client.get(ref as typeof PODS, where))
  return found.ok ? (found.value as T) : undefined
}

function isReady(object: Node | Pod | undefined): boolean {
  const conditions = object?.status?.conditions as { type: string; status: string }[] | undefined
  return conditions?.some((c) => c.type === 'Ready' && c.status === 'True') ?? false
}

function create(api: ApiFixture, ref: unknown, object: object): void {
  const created = api.runTask(api.client.create(ref as typeof PODS, object))
  if (!created.ok) throw new Error(created.error.message)
}

function runWeb(api: ApiFixture, name: string, nodeName: string): Pod {
  create(api, PODS, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default' },
    spec: { nodeName, containers: [{ name: 'c', image: 'nginx:1.27' }] },
  })
  api.until(() => isReady(get<Pod>(api, PODS, name)))
  api.advance(seconds(1))
  return get<Pod>(api, PODS, name) as Pod
}

function expose(api: ApiFixture, pods: readonly Pod[], spec: object = {}): Service {
  create(api, SERVICES, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'default' },
    spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80 }], ...spec },
  })
  create(api, ENDPOINTSLICES, {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      name: 'web-1',
      namespace: 'default',
      labels: { 'kubernetes.io/service-name': 'web' },
    },
    addressType: 'IPv4',
    ports: [{ name: '', port: 80, protocol: 'TCP' }],
    endpoints: pods.map((pod) => ({
      addresses: [pod.status?.podIP],
      conditions: { ready: true },
      nodeName: pod.spec?.nodeName,
    })),
  })
  api.advance(seconds(3))
  return get<Service>(api, SERVICES, 'web') as Service
}

function request(api: ApiFixture, machine: Machine, from: 'node' | { ip: string }, url: string) {
  let result: HttpOutcome | undefined
  api.sim.inject('test.http', () => {
    const path = machine.host(machine.bootOwner).find<Datapath>(datapathServiceName)
    path?.request(from, url).onDone((outcome) => {
      result = outcome
    })
  })
  api.until(() => result !== undefined)
  return result as unknown as HttpOutcome
}

describe('traffic between pods', () => {
  it('NW1 reaches ready endpoints by name, cluster IP and node port', () => {
    const { api, workers, outside } = cluster()
    const [machine, two] = workers as [Machine, Machine]
    const pods = [runWeb(api, 'a', 'worker-1'), runWeb(api, 'b', 'worker-2')]
    const service = expose(api, pods)
    const ip = pods[0]?.status?.podIP as string
    const port = service.spec?.ports?.[0]?.nodePort
    const seen = new Set<string | undefined>()
    for (let i = 0; i < 20; i++) seen.add(request(api, machine, { ip }, 'http://web').pod)
    expect(seen).toEqual(new Set(['default/a', 'default/b']))
    for (const url of ['http://web.default', 'http://web.default.svc.cluster.local/x']) {
      expect(request(api, two, { ip: pods[1]?.status?.podIP as string }, url).pod).toMatch(
        /^default/,
      )
    }
    expect(request(api, two, 'node', `http://${service.spec?.clusterIP}`).status).toBe(200)
    expect(request(api, outside, 'node', `http://10.0.2.1:${port}`).status).toBe(200)
    expect(request(api, outside, 'node', `http://worker-2:${port}`).status).toBe(200)
    expect(request(api, outside, 'node', 'http://web.default').body).toContain('Welcome to nginx!')
    expect(request(api, machine, { ip }, `http://${pods[1]?.status?.podIP}/`)).toMatchObject({
      pod: 'default/b',
      node: 'worker-2',
      status: 200,
    })
  })

  it('fails with the same errors as a real network', () => {
    const { api, workers } = cluster()
    const [machine, two] = workers as [Machine, Machine]
    const pods = [runWeb(api, 'b', 'worker-2')]
    const address = `http://${pods[0]?.status?.podIP}`
    expect(request(api, machine, 'node', 'http://nothing').error).toBe(
      'Could not resolve host: nothing',
    )
    expect(request(api, machine, 'node', `${address}:81`).error).toBe('Connection refused')
    expect(request(api, machine, 'node', 'http://203.0.113.9').error).toBe('No route to host')
    expose(api, [])
    expect(request(api, machine, 'node', 'http://web').error).toBe('Connection refused')
    api.sim.inject('test', () => two.powerOff('abrupt'))
    expect(request(api, machine, 'node', address).error).toBe('Connection timed out')
  })

  it('maintains session affinity and Service rules after kube-proxy is killed', () => {
    const { api, workers } = cluster()
    const [machine] = workers as [Machine, Machine]
    const pods = [runWeb(api, 'a', 'worker-1'), runWeb(api, 'b', 'worker-2')]
    expose(api, pods, { sessionAffinity: 'ClientIP' })
    api.sim.inject('test', () => machine.process('kube-proxy')?.kill())
    const seen = new Set<string | undefined>()
    for (let i = 0; i < 10; i++) seen.add(request(api, machine, 'node', 'http://web').pod)
    expect(seen.size).toBe(1)
  })
})

describe('the load balancer', () => {
  it('routes around a failed master, and marks it healthy again after it restarts', () => {
    const api = apiFixture({ masters: 3 })
    const balancer = api.sim.addMachine({
      id: 'lb-1',
      ip: '10.0.9.9',
      bootMicros: 1,
      boot: (host) => {
        const backends = api.masters.map(({ id }) => `${id}:6443`)
        host.start('load-balancer', loadBalancer({ backends }))
      },
    })
    balancer.powerOn()
    const healthy = () => {
      const state = balancer.process('load-balancer')?.program.inspect?.()
      const { backends } = (state ?? { backends: [] }) as {
        backends: { healthy: boolean; clients: number }[]
      }
      return backends.filter((backend) => backend.healthy).length
    }
    api.until(() => healthy() === 3)
    const identity = { user: 'kubernetes-admin', groups: ['system:masters'] }
    const client = new ApiClient(api.env, { server: 'lb-1:6443', identity, userAgent: 'test' })
    const list = () => api.runTask(client.list(PODS, { namespace: 'default' }), seconds(40)).ok
    for (let i = 0; i < 5; i++) expect(list()).toBe(true)
    api.sim.inject('test', () => api.masters[0]?.powerOff('abrupt'))
    api.until(() => healthy() === 2, seconds(20))
    api.advance(seconds(5))
    expect(list()).toBe(true)
    api.sim.inject('test', () => api.masters[0]?.powerOn())
    api.until(() => healthy() === 3, seconds(60))
  })
})
