import type { Namespace, Pod, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import type { Gateway, GatewayClass } from '../../../api/generated/gateway-v1'
import { type Cidr, parseCidr } from '../../../api/machinery/ipv4'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { formatTime } from '../../../api/machinery/time'
import { type KubeObject, keyOf, type ResourceRef, splitKey } from '../../../api/object'
import {
  ENDPOINTSLICES,
  GATEWAYCLASSES,
  GATEWAYS,
  GRPCROUTES,
  HTTPROUTES,
  NAMESPACES,
  PODS,
  REFERENCEGRANTS,
  SERVICES,
} from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { InformerSet } from '../../../client/informer'
import type { Result } from '../../../client/request'
import type { PodProgramContext } from '../../../node/runtime/pod-program'
import type { Process, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import { GoFlags } from '../../../userland/images/servers/go'
import { klogTime } from '../../../userland/images/servers/times'
import { inClusterClient } from '../in-cluster'
import { ReferencedObjects } from '../referenced-objects'
import { planOf, type ServedGateway } from './attach'
import {
  addressFor,
  addressStatusOf,
  gatewayEndpointSlice,
  gatewayLabel,
  gatewayService,
  gatewayServiceKey,
} from './frontend'
import { listenerRoutesOf } from './match'
import { GatewayProxy } from './proxy'
import { type GatewaySnapshot, routeOf } from './snapshot'
import { classWithStatus, controllerName, gatewayWithStatus, routeWithStatus } from './status'

export interface GatewayOptions {
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly server: string
  /**
   * Announces to the network outside the cluster which machine receives the traffic for an address.
   */
  announce(address: string, machine: string): void
  withdraw(address: string): void
}

const version = 'v1.0.0'
const syncDelay: Micros = millis(100)
const retryDelay: Micros = seconds(2)
const firstTargetPort = 10_000
const healthPort = 8_081
const ownPid = 1

/** The address and ports at which one Gateway is served. */
interface Frontend {
  readonly address: string | undefined
  /** Maps each listener port to the port on which this pod accepts its traffic. */
  readonly targets: Map<number, number>
}

/**
 * The Gateway API controller, which is also the data plane of all its Gateways. Each Gateway gets
 * its own Service, which points to ports of this one pod.
 */
export function gatewayController(
  options: GatewayOptions,
  context: PodProgramContext,
): ProcessFactory {
  return (env) => new GatewayController(env, context, options)
}

class GatewayController implements Process {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #options: GatewayOptions
  readonly #pool: Cidr | undefined
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #references: ReferencedObjects
  readonly #proxy: GatewayProxy
  readonly #frontends = new Map<string, Frontend>()
  #pod: Pod | undefined
  #lastTargetPort = firstTargetPort
  #isScheduled = false
  /** Whether a watched object has changed since the last sync started. */
  #isDirty = false

  constructor(env: ProcessEnv, context: PodProgramContext, options: GatewayOptions) {
    this.#env = env
    this.#context = context
    this.#options = options
    this.#pool = parseCidr(new GoFlags(context.args).text('address-pool'))
    const userAgent = `gateway-controller/${version} (linux/amd64)`
    this.#client = inClusterClient(env, context, { server: options.server, userAgent })
    this.#informers = new InformerSet(env, this.#client)
    this.#references = new ReferencedObjects(this.#informers, () => this.#enqueueSync())
    const enqueueSync = () => this.#enqueueSync()
    const handler = { onAdd: enqueueSync, onUpdate: enqueueSync, onDelete: enqueueSync }
    for (const ref of [GATEWAYCLASSES, GATEWAYS, HTTPROUTES, GRPCROUTES, REFERENCEGRANTS]) {
      this.#informers.for(ref as ResourceRef).store.addHandler(handler)
    }
    this.#informers.for<Namespace>(NAMESPACES).store.addHandler({
      onUpdate: (next, old) => {
        if (!semanticEqual(next.metadata.labels, old.metadata.labels)) enqueueSync()
      },
    })
    const print = (line: string) => context.print(line)
    const pod = `${context.pod.namespace}/${context.pod.name}`
    this.#proxy = new GatewayProxy({ env, network: context.network, pod, print })
  }

  start(): void {
    this.#log(`Starting gateway-controller ${version}`)
    this.#env.spawn(this.#run())
  }

  inspect(): unknown {
    const fronts = [...this.#frontends].map(([gateway, { address, targets }]) => {
      return { gateway, address, ports: [...targets.keys()] }
    })
    return { fronts }
  }

  *#run(): Task<void> {
    const { namespace, name } = this.#context.pod
    while (!this.#pod) {
      const found = yield* this.#client.get<Pod>(PODS, { namespace, name })
      if (found.ok) this.#pod = found.value
      else yield* wait(this.#env.clock.sleep(retryDelay, 'gateway.retry'))
    }
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    this.#context.network.listen(healthPort, ownPid, {
      name: 'gateway-controller',
      http: () => ({ status: 200, body: 'ok' }),
    })
    this.#log('Watching GatewayClasses, Gateways and their routes')
    this.#isDirty = true
    this.#isScheduled = true
    yield* this.#syncUntilClean()
  }

  #enqueueSync(): void {
    this.#isDirty = true
    if (this.#isScheduled || !this.#pod) return
    this.#isScheduled = true
    this.#env.clock.after(syncDelay, () => this.#env.spawn(this.#syncUntilClean()), 'gateway.sync')
  }

  /** Syncs repeatedly until no change is pending. A failed sync is retried after a delay. */
  *#syncUntilClean(): Task<void> {
    while (this.#isDirty) {
      this.#isDirty = false
      if (yield* this.#sync()) continue
      this.#isDirty = true
      yield* wait(this.#env.clock.sleep(retryDelay, 'gateway.retry'))
    }
    this.#isScheduled = false
  }

  #list<T extends KubeObject>(ref: ResourceRef<T>): readonly T[] {
    return [...this.#informers.for<T>(ref).store.values()]
  }

  #takeSnapshot(classes: readonly GatewayClass[]): GatewaySnapshot {
    const names = new Set(classes.map(({ metadata }) => metadata.name))
    const references = this.#references
    const namespaces = this.#informers.for<Namespace>(NAMESPACES).store
    return {
      gateways: this.#list(GATEWAYS).filter(
        ({ spec, metadata }) => names.has(spec.gatewayClassName) && !metadata.deletionTimestamp,
      ),
      routes: [...this.#list(HTTPROUTES), ...this.#list(GRPCROUTES)].map(routeOf),
      grants: this.#list(REFERENCEGRANTS),
      labelsOf: (name) => namespaces.get(name)?.metadata.labels,
      service: (key) => references.service(key),
      slices: (key) => references.slices(key),
      certificate: (key) => references.certificate(key),
    }
  }

  /** Reconciles all GatewayClasses, Gateways and routes. Returns false if an API write failed. */
  *#sync(): Task<boolean> {
    this.#references.resetTracking()
    const classes = this.#list(GATEWAYCLASSES).filter(
      ({ spec }) => spec.controllerName === controllerName,
    )
    const snapshot = this.#takeSnapshot(classes)
    const plan = planOf(snapshot)
    this.#proxy.snapshot = snapshot
    this.#proxy.listenerRoutes = new Map(
      [...plan.gateways].map(([key, gateway]) => [key, listenerRoutesOf(gateway)]),
    )
    for (const [key, { address, targets }] of this.#frontends) {
      if (plan.gateways.has(key)) continue
      for (const target of targets.values()) this.#context.network.close(target)
      if (address) this.#options.withdraw(address)
      this.#frontends.delete(key)
    }
    const statusContext = { now: formatTime(this.#env.clock.wall()) }
    const results: Result<unknown>[] = []
    for (const gatewayClass of classes) {
      const next = classWithStatus(gatewayClass, statusContext)
      if (next) results.push(yield* this.#client.updateStatus(GATEWAYCLASSES, next))
    }
    for (const served of plan.gateways.values()) {
      results.push(...(yield* this.#syncFrontend(served)))
      const addressStatus = addressStatusOf(served.gateway, this.#serviceOf(served.gateway))
      const next = gatewayWithStatus(served, addressStatus, statusContext)
      if (!next) continue
      results.push(yield* this.#client.updateStatus(GATEWAYS, next))
      const addressList =
        addressStatus.addresses.map(({ value }) => value).join(', ') || 'no address'
      this.#log(`Updated status of Gateway ${keyOf(next)}: ${addressList}`)
    }
    for (const route of snapshot.routes) {
      const next = routeWithStatus(route, plan.parents.get(route) ?? [], statusContext)
      const ref = (route.kind === 'HTTPRoute' ? HTTPROUTES : GRPCROUTES) as ResourceRef
      if (next) results.push(yield* this.#client.updateStatus(ref, next))
    }
    return results.every(({ ok }) => ok)
  }

  /**
   * Returns the Service created for a Gateway. Undefined if there is none, or if an unrelated
   * Service has its name.
   */
  #serviceOf(gateway: Gateway): Service | undefined {
    const found = this.#references.service(gatewayServiceKey(gateway))
    const isOwn = found?.metadata.labels?.[gatewayLabel] === gateway.metadata.name
    return isOwn ? found : undefined
  }

  /**
   * Assigns a Gateway's address, and creates or updates the Service and EndpointSlice that route
   * its traffic to this pod.
   */
  *#syncFrontend({ gateway }: ServedGateway): Task<readonly Result<unknown>[]> {
    const key = keyOf(gateway)
    const existing = this.#serviceOf(gateway)
    const taken = new Set<string>()
    for (const [other, { address }] of this.#frontends)
      if (other !== key && address) taken.add(address)
    for (const service of this.#list<Service>(SERVICES)) {
      if (service !== existing) for (const ip of service.spec?.externalIPs ?? []) taken.add(ip)
    }
    const address = this.#pool && addressFor(gateway, existing, this.#pool, taken)
    if (this.#pool && !address) return []
    const targets = this.#listen(key, gateway)
    const previous = this.#frontends.get(key)?.address
    if (previous && previous !== address) this.#options.withdraw(previous)
    if (address) this.#options.announce(address, this.#env.self.machine)
    this.#frontends.set(key, { address, targets })
    const service = gatewayService(gateway, address) as Service
    const slice = gatewayEndpointSlice(
      gateway,
      this.#pod as Pod,
      this.#context.network.address,
      targets,
    )
    const results = [
      yield* this.#ensure(SERVICES, existing, service, ({ spec }) => [
        spec?.externalIPs ?? [],
        (spec?.ports ?? []).map(({ port }) => port),
      ]),
      yield* this.#ensure<EndpointSlice>(
        ENDPOINTSLICES,
        this.#references.slices(gatewayServiceKey(gateway))[0],
        slice,
        ({ endpoints, ports }) => [
          endpoints?.[0]?.addresses,
          (ports ?? []).map(({ port }) => port),
        ],
      ),
    ]
    return results.flatMap((result) => result ?? [])
  }

  /**
   * Opens one port of this pod for each listener port of a Gateway, and closes the ports that are
   * no longer needed.
   */
  #listen(gateway: string, { spec }: Gateway): Map<number, number> {
    const targets = this.#frontends.get(gateway)?.targets ?? new Map<number, number>()
    const desired = new Set(spec.listeners.map(({ port }) => port))
    for (const [port, target] of targets) {
      if (desired.has(port)) continue
      this.#context.network.close(target)
      targets.delete(port)
    }
    for (const port of desired) {
      if (targets.has(port)) continue
      const target = ++this.#lastTargetPort
      this.#context.network.listen(target, ownPid, {
        name: 'gateway-controller',
        http: (request, from) => this.#proxy.handle({ gateway, port, request, from }),
      })
      targets.set(port, target)
    }
    return targets
  }

  /**
   * Creates an object, or patches it if the fields selected by `comparedFields` differ. Returns
   * undefined if no write was needed.
   */
  *#ensure<T extends KubeObject>(
    ref: ResourceRef<T>,
    existing: T | undefined,
    desired: T,
    comparedFields: (object: T) => unknown,
  ): Task<Result<unknown> | undefined> {
    if (!existing) return yield* this.#client.create(ref, desired)
    if (semanticEqual(comparedFields(existing), comparedFields(desired))) return undefined
    const { metadata: _, ...changes } = desired
    return yield* this.#client.patch(ref, splitKey(keyOf(existing)), 'merge', changes)
  }

  #log(text: string): void {
    this.#context.print(`I${klogTime(this.#env.clock.wall())}       1 controller.go:1] ${text}`)
  }
}
