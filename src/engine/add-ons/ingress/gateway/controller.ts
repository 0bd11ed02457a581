import type { Namespace, Pod, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import type { BackendTLSPolicy, Gateway, GatewayClass } from '../../../api/generated/gateway-v1'
import { isReady } from '../../../api/machinery/conditions'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { formatTime } from '../../../api/machinery/time'
import { type KubeObject, keyOf, type ResourceRef, splitKey } from '../../../api/object'
import {
  BACKENDTLSPOLICIES,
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
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import type { Reflector } from '../../../client/reflector'
import type { Result } from '../../../client/request'
import { isRefused } from '../../../client/result'
import type { PodProgramContext } from '../../../node/runtime/pod-program'
import { recordComponentGap } from '../../../sim/notices'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import { compareText } from '../../../std/go-text'
import { type Cidr, parseCidr } from '../../../std/ipv4'
import { GoFlags } from '../../../userland/images/servers/go'
import { klogTime } from '../../../userland/images/servers/times'
import { inClusterClient } from '../../in-cluster/client'
import { ReferencedObjects } from '../referenced-objects'
import { extensionGap, planOf, type ServedGateway } from './attach'
import { ancestorsOf, resolvePolicies } from './backend-tls'
import {
  addressFor,
  addressStatusOf,
  assignedPorts,
  balancerIps,
  completePorts,
  gatewayEndpointSlice,
  gatewayLabel,
  gatewayService,
  gatewayServiceKey,
} from './frontend'
import { listenerRoutesOf } from './match'
import { GatewayProxy } from './proxy'
import { type GatewaySnapshot, routeOf } from './snapshot'
import {
  classWithStatus,
  controllerName,
  gatewayWithStatus,
  policyWithStatus,
  routeWithStatus,
} from './status'
import { fieldGap, flagGap } from './support'

const version = 'v1.0.0'
const syncDelay: Micros = millis(100)
const retryDelay: Micros = seconds(2)
const healthPort = 8_081
const ownPid = 1

/** The listener of a Gateway that a port of this pod serves. */
interface Listener {
  readonly gateway: string
  readonly port: number
}

/** The addresses and target ports that a Gateway can't be given. */
interface Taken {
  readonly addresses: Set<string>
  readonly ports: Set<number>
}

/**
 * The Gateway API controller, which is also the data plane of all its Gateways. Each Gateway gets
 * its own Service, which points to ports of the controller's pods. Every replica serves requests,
 * and only the oldest ready one writes to the API.
 */
export function gatewayController(server: string, context: PodProgramContext): ProcessFactory {
  return (env) => new GatewayController(env, context, server)
}

class GatewayController implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #pool: Cidr | undefined
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #references: ReferencedObjects
  readonly #proxy: GatewayProxy
  readonly #events: EventRecorder
  /** The listeners that this pod serves, by its own port. */
  #listeners = new Map<number, Listener>()
  #replicas: Reflector<Pod> | undefined
  #pod: Pod | undefined
  /** Whether a sync is due or running. The first one starts when the caches have synced. */
  #isScheduled = true
  /** Whether a watched object has changed since the last sync started. */
  #isDirty = false

  constructor(env: ProcessEnv, context: PodProgramContext, server: string) {
    this.#env = env
    this.#context = context
    this.#pool = parseCidr(new GoFlags(context.args).text('address-pool'))
    const userAgent = `gateway-controller/${version} (linux/amd64)`
    this.#client = inClusterClient(env, context, { server, userAgent })
    this.#informers = new InformerSet(env, this.#client, (source, text) =>
      this.#logError(source, text),
    )
    this.#references = new ReferencedObjects(this.#informers, () => this.#enqueueSync())
    const enqueueSync = () => this.#enqueueSync()
    const handler = { onAdd: enqueueSync, onUpdate: enqueueSync, onDelete: enqueueSync }
    for (const ref of [
      GATEWAYCLASSES,
      GATEWAYS,
      HTTPROUTES,
      GRPCROUTES,
      REFERENCEGRANTS,
      BACKENDTLSPOLICIES,
    ]) {
      this.#informers.for(ref as ResourceRef).store.addHandler(handler)
    }
    this.#informers.for<Namespace>(NAMESPACES).store.addHandler({
      onUpdate: (next, old) => {
        if (!semanticEqual(next.metadata.labels, old.metadata.labels)) enqueueSync()
      },
    })
    this.#events = new EventRecorder(env, this.#client, 'gateway-controller')
    const print = (line: string) => context.print(line)
    const pod = `${context.pod.namespace}/${context.pod.name}`
    this.#proxy = new GatewayProxy({ env, network: context.network, pod, print })
  }

  start(): void {
    this.#log(`Starting gateway-controller ${version}`)
    const gap = flagGap(this.#context.args)
    if (gap) this.#log(recordComponentGap(this.#env, gap), 'W')
    this.#env.spawn(this.#run())
  }

  inspect(): unknown {
    return { leading: this.#isLeader(), listeners: [...this.#listeners.values()] }
  }

  *#run(): Task<void> {
    const { namespace, name } = this.#context.pod
    while (!this.#pod) {
      const found = yield* this.#client.get<Pod>(PODS, { namespace, name })
      if (found.ok) this.#pod = found.value
      else {
        if (isRefused(found.error)) this.#logError('controller.go:1', found.error.message)
        yield* wait(this.#env.clock.sleep(retryDelay, 'gateway.retry'))
      }
    }
    this.#watchReplicas(this.#pod)
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    this.#context.network.listen(healthPort, ownPid, {
      name: 'gateway-controller',
      http: () => ({ status: 200, body: 'ok' }),
    })
    this.#log('Watching GatewayClasses, Gateways and their routes')
    this.#isDirty = true
    yield* this.#syncUntilClean()
  }

  /** Watches the pods that have this pod's labels, whatever their revision and zone. */
  #watchReplicas({ metadata: { namespace = '', name, labels = {} } }: Pod): void {
    const labelSelector = Object.entries(labels)
      .flatMap(([key, value]) =>
        /-hash$|^topology\.kubernetes\.io\//.test(key) ? [] : `${key}=${value}`,
      )
      .join()
    const selector = labelSelector ? { labelSelector } : { fieldSelector: `metadata.name=${name}` }
    const enqueueSync = () => this.#enqueueSync()
    this.#replicas = this.#informers.for<Pod>(PODS, { namespace, ...selector }).store
    this.#replicas.addHandler({ onAdd: enqueueSync, onUpdate: enqueueSync, onDelete: enqueueSync })
  }

  /** The replicas that can serve requests, oldest first. */
  #readyReplicas(): readonly Pod[] {
    const age = ({ metadata }: Pod) => `${metadata.creationTimestamp} ${metadata.name}`
    return [...(this.#replicas?.values() ?? [])]
      .filter((pod) => isReady(pod) && pod.status.podIP && !pod.metadata.deletionTimestamp)
      .sort((a, b) => compareText(age(a), age(b)))
  }

  #isLeader(): boolean {
    return this.#readyReplicas()[0]?.metadata.name === this.#context.pod.name
  }

  #enqueueSync(): void {
    this.#isDirty = true
    if (this.#isScheduled) return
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
      backendTls: resolvePolicies(
        this.#list(BACKENDTLSPOLICIES),
        (kind, key) =>
          (kind === 'Secret' ? references.secret(key) : references.configMap(key))?.['ca.crt'],
      ),
      labelsOf: (name) => namespaces.get(name)?.metadata.labels,
      service: (key) => references.service(key),
      slices: (key) => references.slices(key),
      certificate: (key) => references.certificate(key),
    }
  }

  /** Reconciles all GatewayClasses, Gateways and routes. Returns false if an API write failed. */
  *#sync(): Task<boolean> {
    if (this.#list(BACKENDTLSPOLICIES).length > 0) yield* this.#references.watchConfigMaps()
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
    this.#listen(plan.gateways)
    if (!this.#isLeader()) return true
    const taken = this.#takenBy(plan.gateways)
    const statusContext = { now: formatTime(this.#env.clock.wall()) }
    const results: Result<unknown>[] = []
    for (const gatewayClass of classes) {
      const next = classWithStatus(gatewayClass, statusContext)
      if (!next) continue
      this.#reportUnsimulated('GatewayClass', gatewayClass)
      results.push(yield* this.#client.updateStatus(GATEWAYCLASSES, next))
    }
    for (const served of plan.gateways.values()) {
      results.push(...(yield* this.#syncFrontend(served, taken)))
      const addressStatus = addressStatusOf(served.gateway, this.#serviceOf(served.gateway))
      const next = gatewayWithStatus(served, addressStatus, statusContext)
      if (!next) continue
      this.#reportUnsimulated('Gateway', served.gateway)
      results.push(yield* this.#client.updateStatus(GATEWAYS, next))
      const addressList =
        addressStatus.addresses.map(({ value }) => value).join(', ') || 'no address'
      this.#log(`Updated status of Gateway ${keyOf(next)}: ${addressList}`)
    }
    for (const route of snapshot.routes) {
      const next = routeWithStatus(route, plan.parents.get(route) ?? [], statusContext)
      const ref = (route.kind === 'HTTPRoute' ? HTTPROUTES : GRPCROUTES) as ResourceRef
      if (!next) continue
      const gap = extensionGap(route)
      if (gap) recordComponentGap(this.#env, gap)
      results.push(yield* this.#client.updateStatus(ref, next))
    }
    for (const tls of snapshot.backendTls) {
      const next = policyWithStatus(tls, ancestorsOf(tls, plan, snapshot), statusContext)
      if (!next) continue
      this.#reportUnsimulated('BackendTLSPolicy', tls.policy)
      results.push(yield* this.#client.updateStatus(BACKENDTLSPOLICIES, next))
    }
    return results.every(({ ok }) => ok)
  }

  /** Reports an object's unsimulated fields, unless its status shows that it was synced already. */
  #reportUnsimulated(kind: string, object: Gateway | GatewayClass | BackendTLSPolicy): void {
    const status =
      object.status && 'ancestors' in object.status ? object.status.ancestors[0] : object.status
    const observed = status?.conditions?.[0]?.observedGeneration
    const gap = observed === object.metadata.generation ? undefined : fieldGap(kind, object)
    if (!gap) return
    this.#log(`${kind} ${keyOf(object)}: ${gap.notice}`, 'W')
    this.#events.reportGap(object, gap)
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

  /** Collects the external addresses of all Services, and the target ports of the Gateways' Services. */
  #takenBy(gateways: ReadonlyMap<string, ServedGateway>): Taken {
    const ports = [...gateways.values()].flatMap(({ gateway }) => [
      ...assignedPorts(gateway, this.#serviceOf(gateway)).values(),
    ])
    const addresses = this.#list<Service>(SERVICES).flatMap((service) => [
      ...balancerIps(service),
      ...(service.spec?.externalIPs ?? []),
    ])
    return { addresses: new Set(addresses), ports: new Set(ports) }
  }

  /**
   * Assigns a Gateway's address and target ports, and creates or updates the Service and
   * EndpointSlice that route its traffic to the ready replicas.
   */
  *#syncFrontend({ gateway }: ServedGateway, taken: Taken): Task<readonly Result<unknown>[]> {
    const key = gatewayServiceKey(gateway)
    const existing = this.#serviceOf(gateway)
    const address = this.#pool && addressFor(gateway, existing, this.#pool, taken.addresses)
    if (this.#pool && !address) return []
    if (address) taken.addresses.add(address)
    const targets = completePorts(gateway, assignedPorts(gateway, existing), taken.ports)
    const service = gatewayService(gateway, this.#pool !== undefined, targets)
    const { labels = {}, annotations = {} } = service.metadata
    const written = yield* this.#ensure(SERVICES, existing, service, ({ metadata, spec }) => [
      Object.keys(labels).map((name) => metadata.labels?.[name]),
      Object.keys(annotations).map((name) => metadata.annotations?.[name]),
      (spec?.ports ?? []).map(({ port, targetPort }) => [port, targetPort]),
    ])
    if (written?.ok === false) return [written]
    const current = written?.value ?? existing
    if (address && current && balancerIps(current)[0] !== address) {
      const status = { loadBalancer: { ingress: [{ ip: address }] } }
      const assigned = yield* this.#client.updateStatus(SERVICES, { ...current, status })
      if (!assigned.ok) return [assigned]
    }
    const result = yield* this.#ensure<EndpointSlice>(
      ENDPOINTSLICES,
      this.#references.slices(key)[0],
      gatewayEndpointSlice(gateway, this.#readyReplicas(), targets),
      ({ endpoints, ports }) => [
        (endpoints ?? []).map(({ addresses }) => addresses),
        (ports ?? []).map(({ port }) => port),
      ],
    )
    return result ? [result] : []
  }

  /** Listens on the target ports of the Gateways' Services, and closes all others. */
  #listen(gateways: ReadonlyMap<string, ServedGateway>): void {
    const { network } = this.#context
    const before = this.#listeners
    this.#listeners = new Map()
    for (const [key, { gateway }] of gateways) {
      for (const [port, target] of assignedPorts(gateway, this.#serviceOf(gateway))) {
        this.#listeners.set(target, { gateway: key, port })
      }
    }
    for (const target of before.keys()) if (!this.#listeners.has(target)) network.close(target)
    for (const target of this.#listeners.keys()) {
      if (before.has(target)) continue
      network.listen(target, ownPid, {
        name: 'gateway-controller',
        http: (request, from) =>
          this.#proxy.handle({ ...(this.#listeners.get(target) as Listener), request, from }),
      })
    }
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
  ): Task<Result<T> | undefined> {
    if (!existing) return yield* this.#client.create(ref, desired)
    if (semanticEqual(comparedFields(existing), comparedFields(desired))) return undefined
    const { labels = {}, annotations = {} } = desired.metadata
    const changes = { ...desired, metadata: { labels, annotations } }
    return yield* this.#client.patch(ref, splitKey(keyOf(existing)), 'merge', changes)
  }

  #log(text: string, severity = 'I'): void {
    this.#context.print(
      `${severity}${klogTime(this.#env.clock.wall())}       1 controller.go:1] ${text}`,
    )
  }

  #logError(source: string, text: string): void {
    this.#context.print(`E${klogTime(this.#env.clock.wall())}       1 ${source}] ${text}`)
  }
}
