import { serviceNameLabel } from '#engine/api/networking/endpoint-slice'
import type { ApiRequest } from '#engine/client/request'
import { defaultSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { createCluster } from '../fixtures/create-cluster'
import { type Measurement, sized } from './measurement'

const workers = sized(100, 3)
const endpointsPerService = 10
const fewServices = 10
const manyServices = sized(10_000, 20)
const rounds = 15
/** The number of initial rounds that only warm up the JIT compiler, and are not counted. */
const warmupRounds = 5
/** Enough virtual time for an endpoint change to reach every kube-proxy. */
const propagationTime = seconds(2)
const readinessGate = 'example.com/switch'
const pods = '/api/v1/namespaces/default/pods'

/**
 * Measures the CPU time to propagate a change in a pod's readiness to all nodes. Compares a cluster
 * with 10 Services against a cluster with 10,000, each with its own endpoints.
 */
export function endpointChange(): Measurement[] {
  const clusters = [fewServices, manyServices].map((services) => new CrowdedCluster(services))
  const costs = clusters.map(() => 0)
  // Alternate between the clusters, so that other load on the computer affects both equally.
  for (let round = 0; round < rounds; round++) {
    for (const [i, cluster] of clusters.entries()) {
      const cost = cluster.costOfChange(round % 2 === 1) / (rounds - warmupRounds)
      if (round >= warmupRounds) costs[i] = (costs[i] ?? 0) + cost
    }
  }
  const [baseline = 0, crowded = 0] = costs
  const roundToHundredths = (value: number) => Math.round(value * 100) / 100
  const measurement = (services: number, value: number): Measurement => ({
    name: `endpoint-change-${services}-services`,
    value: roundToHundredths(value),
    unit: 'ms',
  })
  return [
    measurement(fewServices, baseline),
    measurement(manyServices, crowded),
    { name: 'endpoint-change-ratio', value: roundToHundredths(crowded / baseline), unit: 'x' },
  ]
}

/**
 * A cluster with the given number of Services. Ten of them have a pod whose readiness gate the
 * benchmark toggles.
 */
class CrowdedCluster {
  readonly #cluster = createCluster({ ...defaultSpec, masters: 1, workers: 0 })

  constructor(services: number) {
    this.#waitUntilReady()
    this.#create('/api/v1/namespaces', { metadata: { name: 'crowd' } })
    // Create the Services before the workers exist, or each worker would get a watch event for
    // every Service.
    for (let n = fewServices; n < services; n++) {
      this.#create('/api/v1/namespaces/crowd/services', serviceOf(n))
      this.#create('/apis/discovery.k8s.io/v1/namespaces/crowd/endpointslices', sliceOf(n))
      if (n % 500 === 0) this.#advance(seconds(1))
    }
    this.#advance(seconds(5))
    this.#cluster.sim.inject('bench.workers', () => {
      for (let n = 0; n < workers; n++) this.#cluster.perform({ type: 'addWorker' })
    })
    this.#waitUntilReady()
    for (let n = 0; n < fewServices; n++) {
      const { metadata, spec } = serviceOf(n)
      const selector = { app: metadata.name }
      this.#create('/api/v1/namespaces/default/services', { metadata, spec: { ...spec, selector } })
      this.#create(pods, {
        metadata: { ...metadata, labels: selector },
        spec: {
          containers: [{ name: 'c', image: 'nginx:1.27' }],
          readinessGates: [{ conditionType: readinessGate }],
        },
      })
    }
    this.#advance(minutes(1))
  }

  /**
   * Sets the readiness of the pods, and returns the CPU milliseconds per pod above the cost of
   * idling for the same time.
   */
  costOfChange(isReady: boolean): number {
    const idle = this.#costOf(propagationTime)
    const condition = { type: readinessGate, status: isReady ? 'True' : 'False' }
    for (let n = 0; n < fewServices; n++) {
      this.#send({
        method: 'PATCH',
        path: `${pods}/${nameOf(n)}/status`,
        body: { status: { conditions: [condition] } },
        contentType: 'application/strategic-merge-patch+json',
      })
    }
    return (this.#costOf(propagationTime) - idle) / fewServices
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

  #waitUntilReady(): void {
    const deadline = this.#cluster.sim.now + minutes(10)
    while (!this.#cluster.ready()) {
      if (this.#cluster.sim.now > deadline)
        throw new Error('timed out waiting for the cluster to become ready')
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
