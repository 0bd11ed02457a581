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
import type { PodPlace } from '../../../node/runtime/pod-program'
import type { Process, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import { GoFlags } from '../../../userland/images/servers/go'
import { klogTime } from '../../../userland/images/servers/times'
import { inClusterClient } from '../in-cluster'
import { Surroundings } from '../surroundings'
import { planOf, type ServedGateway } from './attach'
import { addressFor, frontKey, frontService, frontSlice, gatewayLabel, reachedAt } from './front'
import { Gate } from './gate'
import { doorsOf } from './match'
import { classWithStatus, controllerName, gatewayWithStatus, routeWithStatus } from './status'
import { routeOf, type World } from './world'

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
const firstTarget = 10_000
const healthPort = 8_081
const ownPid = 1

/** The address and ports at which one Gateway is served. */
interface Front {
  readonly address: string | undefined
  /** Maps each listener port to the port on which this pod accepts its traffic. */
  readonly targets: Map<number, number>
}

/**
 * The Gateway API controller, which is also the data plane of all its Gateways. Each Gateway gets
 * its own Service, which points to ports of this one pod.
 */
export function gatewayController(options: GatewayOptions, place: PodPlace): ProcessFactory {
  return (env) => new GatewayController(env, place, options)
}

class GatewayController implements Process {
  readonly #env: ProcessEnv
  readonly #place: PodPlace
  readonly #options: GatewayOptions
  readonly #pool: Cidr | undefined
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #surroundings: Surroundings
  readonly #gate: Gate
  readonly #fronts = new Map<string, Front>()
  #pod: Pod | undefined
  #lastTarget = firstTarget
  #isScheduled = false
  /** Whether a watched object has changed since the last sync started. */
  #isDirty = false

  constructor(env: ProcessEnv, place: PodPlace, options: GatewayOptions) {
    this.#env = env
    this.#place = place
    this.#options = options
    this.#pool = parseCidr(new GoFlags(place.args).text('address-pool'))
    const userAgent = `gateway-controller/${version} (linux/amd64)`
    this.#client = inClusterClient(env, place, { server: options.server, userAgent })
    this.#informers = new InformerSet(env, this.#client)
    this.#surroundings = new Surroundings(this.#informers, () => this.#touch())
    const touch = () => this.#touch()
    const handler = { onAdd: touch, onUpdate: touch, onDelete: touch }
    for (const ref of [GATEWAYCLASSES, GATEWAYS, HTTPROUTES, GRPCROUTES, REFERENCEGRANTS]) {
      this.#informers.for(ref as ResourceRef).store.addHandler(handler)
    }
    this.#informers.for<Namespace>(NAMESPACES).store.addHandler({
      onUpdate: (next, old) => {
        if (!semanticEqual(next.metadata.labels, old.metadata.labels)) touch()
      },
    })
    const print = (line: string) => place.print(line)
    const pod = `${place.pod.namespace}/${place.pod.name}`
    this.#gate = new Gate({ env, network: place.network, pod, print })
  }

  start(): void {
    this.#say(`Starting gateway-controller ${version}`)
    this.#env.spawn(this.#run())
  }

  inspect(): unknown {
    const fronts = [...this.#fronts].map(([gateway, { address, targets }]) => {
      return { gateway, address, ports: [...targets.keys()] }
    })
    return { fronts }
  }

  *#run(): Task<void> {
    const { namespace, name } = this.#place.pod
    while (!this.#pod) {
      const found = yield* this.#client.get<Pod>(PODS, { namespace, name })
      if (found.ok) this.#pod = found.value
      else yield* wait(this.#env.clock.sleep(retryDelay, 'gateway.retry'))
    }
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    this.#place.network.listen(healthPort, ownPid, {
      name: 'gateway-controller',
      http: () => ({ status: 200, body: 'ok' }),
    })
    this.#say('Watching GatewayClasses, Gateways and their routes')
    this.#isDirty = true
    this.#isScheduled = true
    yield* this.#work()
  }

  #touch(): void {
    this.#isDirty = true
    if (this.#isScheduled || !this.#pod) return
    this.#isScheduled = true
    this.#env.clock.after(syncDelay, () => this.#env.spawn(this.#work()), 'gateway.sync')
  }

  /** Syncs repeatedly until no change is pending. A failed sync is retried after a delay. */
  *#work(): Task<void> {
    while (this.#isDirty) {
      this.#isDirty = false
      if (yield* this.#sync()) continue
      this.#isDirty = true
      yield* wait(this.#env.clock.sleep(retryDelay, 'gateway.retry'))
    }
    this.#isScheduled = false
  }

  #all<T extends KubeObject>(ref: ResourceRef<T>): readonly T[] {
    return [...this.#informers.for<T>(ref).store.values()]
  }

  #world(classes: readonly GatewayClass[]): World {
    const names = new Set(classes.map(({ metadata }) => metadata.name))
    const around = this.#surroundings
    const namespaces = this.#informers.for<Namespace>(NAMESPACES).store
    return {
      gateways: this.#all(GATEWAYS).filter(
        ({ spec, metadata }) => names.has(spec.gatewayClassName) && !metadata.deletionTimestamp,
      ),
      routes: [...this.#all(HTTPROUTES), ...this.#all(GRPCROUTES)].map(routeOf),
      grants: this.#all(REFERENCEGRANTS),
      labelsOf: (name) => namespaces.get(name)?.metadata.labels,
      service: (key) => around.service(key),
      slices: (key) => around.slices(key),
      certificate: (key) => around.certificate(key),
    }
  }

  /** Reconciles all GatewayClasses, Gateways and routes. Returns false if an API write failed. */
  *#sync(): Task<boolean> {
    this.#surroundings.begin()
    const classes = this.#all(GATEWAYCLASSES).filter(
      ({ spec }) => spec.controllerName === controllerName,
    )
    const world = this.#world(classes)
    const plan = planOf(world)
    this.#gate.world = world
    this.#gate.doors = new Map([...plan.gateways].map(([key, one]) => [key, doorsOf(one)]))
    for (const [key, { address, targets }] of this.#fronts) {
      if (plan.gateways.has(key)) continue
      for (const target of targets.values()) this.#place.network.close(target)
      if (address) this.#options.withdraw(address)
      this.#fronts.delete(key)
    }
    const moment = { now: formatTime(this.#env.clock.wall()) }
    const results: Result<unknown>[] = []
    for (const one of classes) {
      const next = classWithStatus(one, moment)
      if (next) results.push(yield* this.#client.updateStatus(GATEWAYCLASSES, next))
    }
    for (const served of plan.gateways.values()) {
      results.push(...(yield* this.#front(served)))
      const reached = reachedAt(served.gateway, this.#frontOf(served.gateway))
      const next = gatewayWithStatus(served, reached, moment)
      if (!next) continue
      results.push(yield* this.#client.updateStatus(GATEWAYS, next))
      const place = reached.addresses.map(({ value }) => value).join(', ') || 'no address'
      this.#say(`Updated status of Gateway ${keyOf(next)}: ${place}`)
    }
    for (const route of world.routes) {
      const next = routeWithStatus(route, plan.parents.get(route) ?? [], moment)
      const ref = (route.kind === 'HTTPRoute' ? HTTPROUTES : GRPCROUTES) as ResourceRef
      if (next) results.push(yield* this.#client.updateStatus(ref, next))
    }
    return results.every(({ ok }) => ok)
  }

  /**
   * Returns the Service created for a Gateway. Undefined if there is none, or if an unrelated
   * Service has its name.
   */
  #frontOf(gateway: Gateway): Service | undefined {
    const found = this.#surroundings.service(frontKey(gateway))
    const isOwn = found?.metadata.labels?.[gatewayLabel] === gateway.metadata.name
    return isOwn ? found : undefined
  }

  /**
   * Assigns a Gateway's address, and creates or updates the Service and EndpointSlice that route
   * its traffic to this pod.
   */
  *#front({ gateway }: ServedGateway): Task<readonly Result<unknown>[]> {
    const key = keyOf(gateway)
    const present = this.#frontOf(gateway)
    const taken = new Set<string>()
    for (const [other, { address }] of this.#fronts)
      if (other !== key && address) taken.add(address)
    for (const one of this.#all<Service>(SERVICES)) {
      if (one !== present) for (const ip of one.spec?.externalIPs ?? []) taken.add(ip)
    }
    const address = this.#pool && addressFor(gateway, present, this.#pool, taken)
    if (this.#pool && !address) return []
    const targets = this.#listen(key, gateway)
    const before = this.#fronts.get(key)?.address
    if (before && before !== address) this.#options.withdraw(before)
    if (address) this.#options.announce(address, this.#env.self.machine)
    this.#fronts.set(key, { address, targets })
    const service = frontService(gateway, address) as Service
    const slice = frontSlice(gateway, this.#pod as Pod, this.#place.network.address, targets)
    const results = [
      yield* this.#ensure(SERVICES, present, service, ({ spec }) => [
        spec?.externalIPs ?? [],
        (spec?.ports ?? []).map(({ port }) => port),
      ]),
      yield* this.#ensure<EndpointSlice>(
        ENDPOINTSLICES,
        this.#surroundings.slices(frontKey(gateway))[0],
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
    const targets = this.#fronts.get(gateway)?.targets ?? new Map<number, number>()
    const wanted = new Set(spec.listeners.map(({ port }) => port))
    for (const [port, target] of targets) {
      if (wanted.has(port)) continue
      this.#place.network.close(target)
      targets.delete(port)
    }
    for (const port of wanted) {
      if (targets.has(port)) continue
      const target = ++this.#lastTarget
      this.#place.network.listen(target, ownPid, {
        name: 'gateway-controller',
        http: (request, from) => this.#gate.answer({ gateway, port, request, from }),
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
    present: T | undefined,
    wanted: T,
    parts: (object: T) => unknown,
  ): Task<Result<unknown> | undefined> {
    if (!present) return yield* this.#client.create(ref, wanted)
    if (semanticEqual(parts(present), parts(wanted))) return undefined
    const { metadata: _, ...changes } = wanted
    return yield* this.#client.patch(ref, splitKey(keyOf(present)), 'merge', changes)
  }

  #say(text: string): void {
    this.#place.print(`I${klogTime(this.#env.clock.wall())}       1 controller.go:1] ${text}`)
  }
}
