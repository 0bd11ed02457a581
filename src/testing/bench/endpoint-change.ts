import { serviceNameLabel } from '../../api/machinery/endpoint-slice'
import type { ApiRequest } from '../../client/request'
import { createCluster } from '../../cluster/create-cluster'
import { defaultSpec } from '../../lab/spec'
import { minutes, seconds } from '../../sim/time'
import type { Measurement } from './measurement'

const workers = 100
const endpointsPerService = 10
const few = 10
const many = 10_000
const rounds = 15
/** The first ones only warm the code up. */
const warmRounds = 5
/** From a change until every kube-proxy has it. */
const changeTime = seconds(2)
const gate = 'example.com/switch'
const pods = '/api/v1/namespaces/default/pods'

/**
 * Processor time until all nodes know that a pod of a Service has become ready, or is no longer: where
 * there are few Services, and where there are very many with endpoints of their own.
 */
export function endpointChange(): Measurement[] {
  const clusters = [few, many].map((services) => new CrowdedCluster(services))
  const costs = clusters.map(() => 0)
  // By turns, so that the same neighbors on the computer meet both.
  for (let round = 0; round < rounds; round++) {
    for (const [i, cluster] of clusters.entries()) {
      const cost = cluster.costOfChange(round % 2 === 1) / (rounds - warmRounds)
      if (round >= warmRounds) costs[i] = (costs[i] ?? 0) + cost
    }
  }
  const [usual = 0, crowded = 0] = costs
  const rounded = (value: number) => Math.round(value * 100) / 100
  const figure = (services: number, value: number): Measurement => ({
    name: `endpoint-change-${services}-services`,
    value: rounded(value),
    unit: 'ms',
  })
  return [
    figure(few, usual),
    figure(many, crowded),
    { name: 'endpoint-change-ratio', value: rounded(crowded / usual), unit: 'x' },
  ]
}

/** Nodes that know so many Services, a few of which have a pod whose readiness can be switched. */
class CrowdedCluster {
  readonly #cluster = createCluster({ ...defaultSpec, masters: 1, workers: 0 })

  constructor(services: number) {
    this.#untilReady()
    this.#create('/api/v1/namespaces', { metadata: { name: 'crowd' } })
    // Before there are workers: each of them would be told of every single one.
    for (let n = few; n < services; n++) {
      this.#create('/api/v1/namespaces/crowd/services', serviceOf(n))
      this.#create('/apis/discovery.k8s.io/v1/namespaces/crowd/endpointslices', sliceOf(n))
      if (n % 500 === 0) this.#advance(seconds(1))
    }
    this.#advance(seconds(5))
    this.#cluster.sim.inject('bench.workers', () => {
      for (let n = 0; n < workers; n++) this.#cluster.perform({ type: 'addWorker' })
    })
    this.#untilReady()
    for (let n = 0; n < few; n++) {
      const { metadata, spec } = serviceOf(n)
      const selector = { app: metadata.name }
      this.#create('/api/v1/namespaces/default/services', { metadata, spec: { ...spec, selector } })
      this.#create(pods, {
        metadata: { ...metadata, labels: selector },
        spec: {
          containers: [{ name: 'c', image: 'nginx:1.27' }],
          readinessGates: [{ conditionType: gate }],
        },
      })
    }
    this.#advance(minutes(1))
  }

  /** Milliseconds for each, beyond what the same time costs when nothing changes. */
  costOfChange(isReady: boolean): number {
    const idle = this.#costOf(changeTime)
    const condition = { type: gate, status: isReady ? 'True' : 'False' }
    for (let n = 0; n < few; n++) {
      this.#send({
        method: 'PATCH',
        path: `${pods}/${nameOf(n)}/status`,
        body: { status: { conditions: [condition] } },
        contentType: 'application/strategic-merge-patch+json',
      })
    }
    return (this.#costOf(changeTime) - idle) / few
  }

  #costOf(time: number): number {
    const before = process.cpuUsage()
    this.#advance(time)
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1_000
  }

  #create(path: string, body: object): void {
    this.#send({ method: 'POST', path, body })
  }

  #send(request: ApiRequest): void {
    this.#cluster.sim.inject('bench.request', () => {
      this.#cluster.outside.send(request).onDone(({ status, body }) => {
        if (status >= 300) throw new Error(`${request.path}: ${JSON.stringify(body)}`)
      })
    })
  }

  #untilReady(): void {
    const deadline = this.#cluster.sim.now + minutes(10)
    while (!this.#cluster.ready()) {
      if (this.#cluster.sim.now > deadline) throw new Error('the cluster did not get there in time')
      this.#advance(seconds(1))
    }
  }

  #advance(time: number): void {
    this.#cluster.sim.runUntil(this.#cluster.sim.now + time)
  }
}

const nameOf = (n: number) => `service-${n}`

const serviceOf = (n: number) => ({
  metadata: { name: nameOf(n) },
  spec: { ports: [{ port: 80 }] },
})

const sliceOf = (n: number) => ({
  metadata: { name: nameOf(n), labels: { [serviceNameLabel]: nameOf(n) } },
  addressType: 'IPv4',
  ports: [{ name: '', port: 8080 }],
  endpoints: Array.from({ length: endpointsPerService }, (_, i) => ({
    addresses: [`10.${100 + Math.floor(n / 250)}.${n % 250}.${i + 1}`],
    conditions: { ready: true },
  })),
})
