import { planOf } from '../add-ons/ingress/gateway/attach'
import { listenerRoutesOf } from '../add-ons/ingress/gateway/match'
import { GatewayProxy } from '../add-ons/ingress/gateway/proxy'
import { routeOf } from '../add-ons/ingress/gateway/snapshot'
import { buildNginxConfig } from '../add-ons/ingress/nginx/config'
import { Nginx } from '../add-ons/ingress/nginx/nginx'
import type { Service } from '../api/generated/core-v1'
import type { EndpointSlice } from '../api/generated/discovery-v1'
import type { Gateway, HTTPRoute } from '../api/generated/gateway-v1'
import type { Ingress } from '../api/generated/networking-v1'
import type { PodPort } from '../node/network/kernel'
import { podPort, type TestNetwork, type TestNode } from '../node/network/testing/test-network'
import type { ProcessEnv } from '../sim/process'
import { Future } from '../sim/task'
import type { Micros } from '../sim/time'
import type {
  HttpRequest,
  HttpResponse,
  Network,
  NetworkPayload,
  NetworkResult,
} from '../userland/net/network'

/** The Service and EndpointSlice that both proxies route to. */
interface Backing {
  readonly service: Service
  readonly slice: EndpointSlice
}

const gateKey = 'default/gate'
const backend = { name: 'web', port: 80 }

const ingress: Ingress = {
  metadata: { name: 'web', namespace: 'default' },
  spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
  status: {},
}

const gateway = {
  metadata: { name: 'gate', namespace: 'default' },
  spec: { gatewayClassName: 'c', listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }] },
} as unknown as Gateway

const route = {
  kind: 'HTTPRoute',
  metadata: { name: 'web', namespace: 'default' },
  spec: { parentRefs: [{ name: 'gate' }], rules: [{ backendRefs: [backend] }] },
} as unknown as HTTPRoute

/**
 * ingress-nginx and a Gateway proxy as pods on a test node, configured without an API server. Both
 * route every request to the Service `web`.
 */
export class ProxyPods {
  readonly #world: TestNetwork
  readonly #node: TestNode
  readonly #env: ProcessEnv
  readonly #nginx: Nginx
  readonly #gate: GatewayProxy

  constructor(world: TestNetwork, node: TestNode) {
    this.#world = world
    this.#node = node
    this.#env = world.run(node, 'proxies')
    const place = { env: this.#env, print: () => {} }
    const recorderOptions = {
      machine: node.name,
      pod: 'default/ingress',
      className: 'nginx',
      findIgnoredIngress: () => undefined,
    }
    this.#nginx = new Nginx(
      { ...place, recorderOptions, network: this.#network('ingress'), users: () => undefined },
      buildNginxConfig({ ...this.#backends(undefined), ingresses: [], options: {} }),
    )
    this.#gate = new GatewayProxy({
      ...place,
      pod: 'default/gateway',
      network: this.#network('gateway'),
    })
  }

  /** Adds both proxy pods to the node, and configures them to route to the Service. */
  serve(backing: Backing): void {
    const backends = this.#backends(backing)
    this.#nginx.config = buildNginxConfig({ ...backends, ingresses: [ingress], options: {} })
    const world = {
      ...backends,
      gateways: [gateway],
      routes: [routeOf(route)],
      grants: [],
      labelsOf: () => ({}),
    }
    const served = planOf(world).gateways.get(gateKey)
    this.#gate.snapshot = world
    this.#gate.listenerRoutes = new Map(served ? [[gateKey, listenerRoutesOf(served)]] : [])
    const { pods } = this.#node.kernel
    pods.set(
      this.address('ingress'),
      this.#pod('ingress', (request, from) =>
        this.#nginx.answer({ request, from, isSecure: false }),
      ),
    )
    pods.set(
      this.address('gateway'),
      this.#pod('gateway', (request, from) =>
        this.#gate.handle({ request, from, gateway: gateKey, port: 80 }),
      ),
    )
  }

  address(which: 'ingress' | 'gateway'): string {
    const at = this.#world.nodes.indexOf(this.#node) + 1
    return `10.244.${at}.${which === 'ingress' ? 251 : 252}`
  }

  #pod(
    name: string,
    answer: (request: HttpRequest, from: string) => Future<HttpResponse>,
  ): PodPort {
    return {
      namespace: 'proxies',
      name,
      labels: {},
      listens: (port, protocol) => port === podPort && protocol === 'tcp',
      handle: (_, { http }, from) => http && answer(http, from),
    }
  }

  #backends(backing: Backing | undefined) {
    return {
      service: (key: string) => (key === 'default/web' ? backing?.service : undefined),
      slices: () => (backing ? [backing.slice] : []),
      certificate: () => undefined,
    }
  }

  /** Implements the part of a pod's `Network` that a proxy uses. */
  #network(which: 'ingress' | 'gateway'): Network {
    const ask = (host: string, port: number, question: NetworkPayload, timeout: Micros) => {
      const outcome = new Future<NetworkResult<HttpResponse>>()
      const from = { ip: this.address(which) }
      const asked = this.#world.datapathOf(this.#node).send(from, { host, port }, question, timeout)
      asked.onDone((given) => {
        const isAnswered = given.error === undefined
        outcome.resolve(isAnswered ? { ok: true, value: given } : { ok: false, fault: 'refused' })
      })
      return outcome
    }
    return {
      http: (host: string, port: number, http: HttpRequest, timeout: Micros) =>
        ask(host, port, { http }, timeout),
      connect: (host: string, port: number, timeout: Micros) => ask(host, port, {}, timeout),
    } as unknown as Network
  }
}
