import { beforeAll, describe, expect, it } from 'vitest'
import { createCluster } from '../../../testing/fixtures/create-cluster'
import { scenario } from '../../../testing/scenario/scenario'
import type { Service } from '../../api/generated/core-v1'
import { PODS } from '../../api/resources'
import type { LabCommand, TrafficResponse } from '../../lab/commands/commands'
import { defaultSpec } from '../../lab/spec/spec'
import { hopText } from '../../lab/traffic/hop-text'
import { type Balancer, balancerServiceName } from '../../node/network/public-addresses'
import type { MachineProcess } from '../../sim/process'
import { minutes, seconds } from '../../sim/time'

const labels = { app: 'web' }
const publicIp = '203.0.113.7'

/**
 * A cluster with a web server on worker-1, and a Service that exposes it by cluster IP, node port
 * and external IP.
 */
class Lab {
  readonly cluster = createCluster({ ...defaultSpec, masters: 1, workers: 2 })

  constructor() {
    while (!this.cluster.ready()) this.advance(seconds(1))
    const containers = [{ name: 'c', image: 'nginx:1.27' }]
    this.create('pods', {
      metadata: { name: 'web', labels },
      spec: { nodeName: 'worker-1', containers },
    })
    const ports = [{ port: 80, nodePort: 30_080 }]
    const externalIPs = ['192.0.2.80']
    const spec = { type: 'NodePort', selector: labels, ports, externalIPs }
    this.create('services', { metadata: { name: 'web' }, spec })
    this.advance(minutes(1))
  }

  advance(time: number): void {
    this.cluster.sim.runUntil(this.cluster.sim.now + time)
  }

  create(resource: string, body: object): void {
    this.send('POST', `/api/v1/namespaces/default/${resource}`, body)
  }

  send(method: 'GET' | 'POST' | 'DELETE' | 'PATCH', path: string, body?: object): unknown {
    let response: unknown
    const type = method === 'PATCH' ? { contentType: 'application/merge-patch+json' } : {}
    this.cluster.sim.inject('test', () => {
      this.cluster.outside
        .send({ method, path, ...(body ? { body } : {}), ...type })
        .onDone((value) => {
          response = value.body
        })
    })
    while (!response) this.advance(seconds(1))
    return response
  }

  patch(path: string, body: object): void {
    this.send('PATCH', path, body)
  }

  request(from: string, url: string): TrafficResponse {
    let response: TrafficResponse | undefined
    this.cluster.sim.inject('test', () => {
      const sent = this.cluster.request(from, url)
      if (typeof sent === 'string') throw new Error(sent)
      sent.onDone((value) => {
        response = value
      })
    })
    while (!response) this.advance(seconds(1))
    return response
  }
}

describe('a request from the internet', () => {
  let lab: Lab
  beforeAll(() => {
    lab = new Lab()
  })

  it('reaches node ports and external IPs', () => {
    const node = lab.cluster.machine('worker-2')?.ip
    expect(lab.request('internet', `http://${node}:30080`).status).toBe(200)
    expect(lab.request('internet', 'http://192.0.2.80').pod).toBe('default/web')
    expect(lab.request('internet', `http://${node}:81`).error).toBe('Connection refused')
  })

  it("can't reach cluster IPs, pod IPs or cluster DNS names, unlike a request from `outside`", () => {
    const path = '/api/v1/namespaces/default'
    const service = lab.send('GET', `${path}/services/web`) as Service
    const pod = lab.send('GET', `${path}/pods/web`) as { status: { podIP: string } }
    for (const ip of [service.spec?.clusterIP, pod.status.podIP]) {
      expect(lab.request('internet', `http://${ip}`).error).toBe('Connection timed out')
      expect(lab.request('outside', `http://${ip}`).status).toBe(200)
    }
    expect(lab.request('internet', 'http://web.default').error).toMatch('Could not resolve host')
    expect(lab.request('outside', 'http://web.default').status).toBe(200)
  })

  it("reaches a load balancer's public address, by IP and by name", () => {
    const { publicAddresses } = lab.cluster
    const node = lab.cluster.machine('worker-2')?.ip as string
    const balancer: MachineProcess & Balancer = {
      start: () => {},
      choose: ({ address, port }) => {
        if (address !== publicIp) return undefined
        return port === 80 ? { ip: node, port: 30_080 } : 'refused'
      },
    }
    lab.cluster.sim.inject('test', () => {
      const machine = lab.cluster.machine('worker-1')
      machine?.host(machine.bootOwner).start('balancer', (env) => {
        env.host.provide(balancerServiceName, balancer)
        return balancer
      })
      publicAddresses.publish(publicIp, { machine: 'worker-1' })
      publicAddresses.setDnsRecord('shop.example.com', publicIp)
    })
    for (const host of [publicIp, 'shop.example.com', `shop.${publicIp}.nip.io`]) {
      expect(lab.request('internet', `http://${host}`).pod).toBe('default/web')
    }
    expect(lab.request('pod/default/web', `http://${publicIp}`).pod).toBe('default/web')
    expect(lab.request('internet', `http://${publicIp}:81`).error).toBe('Connection refused')
    lab.cluster.sim.inject('test', () => publicAddresses.withdraw(publicIp))
    expect(lab.request('internet', `http://${publicIp}`).error).toBe('Connection timed out')
  })
})

/** Formats a response's trace, with one sentence for each hop. */
const hopTexts = ({ hops = [] }: TrafficResponse) => hops.map(hopText)

describe('the trace of a request', () => {
  let lab: Lab
  beforeAll(() => {
    lab = new Lab()
    const containers = [{ name: 'c', image: 'nginx:1.27' }]
    const spec = { containers, nodeName: 'worker-2' }
    lab.create('pods', { metadata: { name: 'client' }, spec })
    lab.advance(minutes(1))
  })
  const policies = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies'
  const client = 'pod/default/client'

  it('shows the DNS lookup, the chosen endpoint, the link and the responding pod', () => {
    const response = lab.request(client, 'http://web')
    expect(response.status).toBe(200)
    expect(hopTexts(response)).toEqual([
      expect.stringMatching(/^web resolved to 10\./),
      'Service web chose web, its only endpoint.',
      'The request went from worker-2 to worker-1.',
      'web answered on port 80.',
    ])
    expect(response.mend).toBeUndefined()
  })

  it('shows where the request failed, and suggests a fix', () => {
    lab.create('services', {
      metadata: { name: 'typo' },
      spec: { ports: [{ port: 80 }], selector: { a: 'b' } },
    })
    lab.advance(seconds(5))
    const refused = lab.request(client, 'http://typo')
    expect(refused.error).toBe('Connection refused')
    expect(hopTexts(refused).at(-1)).toBe('Service typo has no ready endpoints, so it refused.')
    expect(refused.mend).toMatch('Check service/typo spec.selector.')
    expect(hopTexts(lab.request(client, 'http://nobody'))).toEqual([
      "The name nobody doesn't exist.",
    ])
    const inside = lab.request('internet', 'http://10.96.0.1')
    expect(hopTexts(inside)).toEqual([
      '10.96.0.1 is the ClusterIP of Service kubernetes, which works only inside the cluster.',
    ])
  })

  it('names the NetworkPolicy that drops the request, which the client sees only as a timeout', () => {
    const closed = {
      metadata: { name: 'closed' },
      spec: { podSelector: { matchLabels: labels }, policyTypes: ['Ingress'] },
    }
    lab.send('POST', policies, closed)
    lab.advance(seconds(5))
    const dropped = lab.request(client, 'http://web')
    expect(dropped.error).toBe('Connection timed out')
    expect(hopTexts(dropped).at(-1)).toBe(
      'NetworkPolicy closed allows no ingress from client to web on port 80, so it was dropped.',
    )
    const open = {
      metadata: { name: 'open' },
      spec: {
        podSelector: {},
        ingress: [{ from: [{ podSelector: { matchLabels: { role: 'client' } } }] }],
      },
    }
    lab.send('POST', policies, open)
    lab.advance(seconds(5))
    expect(lab.request(client, 'http://web').status).toBe(0)
    lab.patch('/api/v1/namespaces/default/pods/client', {
      metadata: { labels: { role: 'client' } },
    })
    lab.advance(seconds(5))
    const passed = lab.request(client, 'http://web')
    expect(passed.status).toBe(200)
    expect(hopTexts(passed)).toContain('NetworkPolicy open allows ingress from client to web.')
  })

  it("shows a failed DNS lookup when an egress policy doesn't allow CoreDNS", () => {
    const egress = [{ to: [{ podSelector: { matchLabels: labels } }] }]
    const spec = {
      podSelector: { matchLabels: { role: 'client' } },
      policyTypes: ['Egress'],
      egress,
    }
    lab.send('POST', policies, { metadata: { name: 'out' }, spec })
    lab.advance(seconds(5))
    const lost = lab.request(client, 'http://web')
    expect(lost.error).toBe('Could not resolve host: web')
    expect(hopTexts(lost)).toEqual([
      expect.stringMatching(
        /^NetworkPolicy out allows no egress from client to .*coredns.* port 53/,
      ),
      'No name server answered, so web has no address.',
    ])
    expect(lost.mend).toMatch(/allows egress to kube-system\/coredns/)
    lab.send('DELETE', `${policies}/out`)
  })

  it('shows no NetworkPolicy after the last one is deleted', () => {
    for (const name of ['closed', 'open']) lab.send('DELETE', `${policies}/${name}`)
    lab.advance(seconds(5))
    const response = lab.request('worker-2', 'http://web.default')
    expect(response.status).toBe(200)
    expect(hopTexts(response).join()).not.toMatch('NetworkPolicy')
  })
})

it('a traffic stream keeps sending requests, and counts the responses of each pod', () => {
  const lab = new Lab()
  const perform = (command: LabCommand) => {
    let error: string | undefined
    lab.cluster.sim.inject('test', () => {
      error = lab.cluster.perform(command)
    })
    return error
  }
  const start = { type: 'startTraffic', from: 'worker-1', perSecond: 100 } as const
  expect(perform({ ...start, name: 'web', url: 'http://web.default' })).toBeUndefined()
  expect(perform({ ...start, name: 'none', url: 'http://none.default' })).toBeUndefined()
  lab.advance(seconds(70))
  const { traffic = [] } = lab.cluster.physicalState()
  const [web, none] = traffic
  expect(web).toMatchObject({ name: 'web', failed: 0, pods: { 'default/web': web?.answered } })
  expect(web?.answered).toBeGreaterThan(6_900)
  expect(web?.seconds).toHaveLength(60)
  expect(none).toMatchObject({ answered: 0 })
  expect(none?.lastFailure?.response.mend).toBeTypeOf('string')
  expect(lab.cluster.physicalState().traffic?.[0]).toBe(web)
  perform({ type: 'stopTraffic' })
  expect(lab.cluster.physicalState().traffic).toBeUndefined()
  const fromMissingPod = {
    type: 'startTraffic',
    from: 'pod/default/none',
    url: 'http://calm',
  } as const
  expect(perform(fromMissingPod)).toBe('pod "default/none" runs on no machine')
  expect(perform({ ...fromMissingPod, url: 'ftp://x' })).toMatch('is no URL')
})

it('a stream fails while its machine reboots, and then recovers', () => {
  const c = scenario({ masters: 1, workers: 1 })
  c.boot()
  c.perform({ type: 'startTraffic', from: 'worker-1', url: 'https://lb-1:6443/version' })
  c.perform({ type: 'restart', machine: 'worker-1' })
  c.advance(seconds(90))
  const [stream] = c.cluster.physicalState().traffic ?? []
  expect(stream?.failed).toBeGreaterThan(0)
  expect(stream?.recent.failed).toBe(0)
})

it('a request reaches a Service in a cluster without workers', () => {
  const c = scenario({ masters: 1, workers: 0 })
  c.boot()
  c.until('CoreDNS is ready', () =>
    c.view(PODS).all.some(({ metadata, status }) => {
      return metadata.name.startsWith('coredns') && status.phase === 'Running'
    }),
  )
  c.advance(seconds(5))
  expect(c.request('outside', 'http://10.96.0.10:9153/metrics').status).toBe(200)
})

it("a trace names the machine that doesn't respond", () => {
  const lab = new Lab()
  lab.cluster.sim.inject('test', () => {
    lab.cluster.perform({ type: 'powerOff', machine: 'worker-1', how: 'abrupt' })
  })
  const response = lab.request('worker-2', 'http://web.default')
  expect(hopTexts(response).at(-1)).toBe("worker-1 didn't answer.")
  expect(response.mend).toBe('Check whether worker-1 is on, and its connections.')
})
