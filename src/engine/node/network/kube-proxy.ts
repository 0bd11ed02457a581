import type { Node, Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { ignoredOptions } from '../../api/machinery/not-simulated'
import { initialVersion } from '../../api/machinery/releases'
import { owningServiceKey } from '../../api/networking/endpoint-slice'
import { keyOf, splitKey } from '../../api/object'
import { ENDPOINTSLICES, NODES, SERVICES } from '../../api/resources'
import { ApiClient } from '../../client/api-client'
import { EventRecorder } from '../../client/event-recorder'
import { InformerSet } from '../../client/informer'
import type { Reflector } from '../../client/reflector'
import { systemAccount } from '../../client/service-account'
import { type EventCause, mergeCauses, unknownCause } from '../../sim/causes'
import { reportNotice } from '../../sim/notices'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import type { Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { linuxKernel } from '../../userland/linux/kernel'
import { forwardingSysctls } from '../../userland/linux/sysctls'
import type { PortEndpoints } from './endpoints'
import { type KernelNetwork, kernelNetwork, newProxyStats } from './kernel'
import { PolicyAgent } from './policy-agent'
import { defaultProxySettings, type ProxySettings } from './proxy-settings'
import { type ServiceRules, serviceRules } from './rules'
import { serverAddress, VirtualServers } from './virtual-servers'

export interface KubeProxyOptions {
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly server: string
  readonly nodeName: string
  /** The proxy mode and its options. Undefined means `defaultProxySettings`. */
  readonly settings?: ProxySettings
  /** The `--v` level. Undefined means 0. */
  readonly verbosity?: number
}

const serviceIndex = 'service'
/** kube-proxy ignores Services with this label, which assigns them to another service proxy. */
export const otherProxyLabel = 'service.kubernetes.io/service-proxy-name'
/** The `--v` level from which kube-proxy logs each Service's endpoints. */
const endpointsVerbosity = 3
const zoneLabel = 'topology.kubernetes.io/zone'
const deprecation =
  "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead."
/**
 * How often kube-proxy checks whether its rules were flushed: the default `syncPeriod` in kubeadm's
 * configuration.
 */
const monitorPeriod: Micros = seconds(30)
/** The taint that the cluster autoscaler puts on a node that it is about to delete. */
const toBeDeletedTaint = 'ToBeDeletedByClusterAutoscaler'

/**
 * kube-proxy: watches Services, EndpointSlices and its own Node, and syncs the Service rules in the
 * Linux kernel. The last rules stay in effect if the process dies. It also hosts the NetworkPolicy
 * agent, because there is no separate network plugin daemon.
 */
export function kubeProxy(options: KubeProxyOptions): ProcessFactory {
  return (env) => new KubeProxy(env, options)
}

export class KubeProxy implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #options: KubeProxyOptions
  readonly #settings: ProxySettings
  readonly #kernel: KernelNetwork
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #services: Reflector<Service>
  readonly #slices: Reflector<EndpointSlice>
  readonly #policies: PolicyAgent
  /** The Services that changed since the last sync, each with its causes, latest first. */
  readonly #dirty = new Map<string, EventCause>()
  #synced = false
  #scheduled = false
  #startedAt: Micros = 0
  #lastSync: Micros = -1

  constructor(env: ProcessEnv, options: KubeProxyOptions) {
    this.#env = env
    this.#options = options
    this.#settings = options.settings ?? defaultProxySettings
    this.#kernel = kernelNetwork(env.host)
    this.#client = new ApiClient(env, {
      server: options.server,
      identity: systemAccount('kube-proxy'),
      userAgent: `kube-proxy/${initialVersion} (linux/amd64)`,
    })
    this.#informers = new InformerSet(env, this.#client)
    this.#services = this.#informers.for<Service>(SERVICES).store
    this.#slices = this.#informers.for<EndpointSlice>(ENDPOINTSLICES).store
    const agent = this.#client.as(systemAccount('network-policy-agent'), 'network-policy-agent')
    this.#policies = new PolicyAgent(env, agent, options.nodeName, this.#kernel.policies)
  }

  start(): void {
    this.#startedAt = this.#env.clock.monotonic()
    const { mode, unsimulated = [] } = this.#settings
    const log = (text: string) => this.#env.note('program.output', text)
    const gap = ignoredOptions(unsimulated, 'configuration field', 'field')
    reportNotice(this.#env, gap, (notice) => `W options.go:480] ${notice}`)
    log(`I server_linux.go:194] "Using ${mode} Proxier"`)
    const linux = linuxKernel(this.#env)
    for (const name of ['nf_tables', 'nf_nat']) linux.loadModule(name)
    const { nodeName: name } = this.#options
    const recorder = new EventRecorder(this.#env, this.#client, 'kube-proxy', name)
    const node = { apiVersion: 'v1', kind: 'Node', metadata: { name, uid: name } }
    if (mode === 'ipvs') {
      for (const name of ['ip_vs', `ip_vs_${this.#settings.scheduler}`]) linux.loadModule(name)
      linux.setSysctl(forwardingSysctls.ipv4, '1')
      log(`E server_linux.go:196] "${deprecation}"`)
      recorder.event(node, 'Warning', 'IPVSDeprecation', deprecation)
    }
    recorder.event(node, 'Normal', 'Starting', '')
    this.#cleanUp()
    this.#slices.addIndex(serviceIndex, (slice) => owningServiceKey(slice))
    const stats = newProxyStats()
    this.#kernel.proxyStats = stats
    const service = (object: Service) => {
      stats.serviceChanges++
      this.#enqueue(keyOf(object))
    }
    this.#services.addHandler({ onAdd: service, onUpdate: service, onDelete: service })
    const slice = (object: EndpointSlice) => {
      stats.endpointChanges++
      this.#enqueue(owningServiceKey(object))
    }
    this.#slices.addHandler({ onAdd: slice, onUpdate: slice, onDelete: slice })
    const onNode = (object: Node) => this.#onNode(object)
    const fieldSelector = `metadata.name=${this.#options.nodeName}`
    const nodes = this.#informers.for<Node>(NODES, { fieldSelector }).store
    const onDelete = () => {
      this.#kernel.isNodeDeleted = true
    }
    nodes.addHandler({ onAdd: onNode, onUpdate: onNode, onDelete })
    this.#informers.start()
    this.#policies.start()
    this.#env.spawn(this.#firstSync())
  }

  /** Whether it has received a change of a Service, and has yet to write it to the rules. */
  isSyncDue(service: string): boolean {
    return this.#scheduled && this.#dirty.has(service)
  }

  inspect(): unknown {
    const { rules, proxy } = this.#kernel
    return { node: this.#options.nodeName, mode: proxy.mode, rules: rules.list() }
  }

  /**
   * Removes the previous mode's rules when switching to or from nftables, like kube-proxy's
   * `platformCleanup`. The iptables and IPVS modes leave each other's rules in place until
   * `kube-proxy --cleanup` runs.
   */
  #cleanUp(): void {
    const { proxy, rules } = this.#kernel
    const { mode } = this.#settings
    if (proxy.mode !== mode && (proxy.mode === 'nftables' || mode === 'nftables')) {
      rules.clear()
      this.#kernel.leftover = undefined
      this.#kernel.servers = new VirtualServers()
    }
    if (rules.isEmpty || proxy.mode === mode) this.#kernel.proxy = this.#settings
  }

  /**
   * Makes this process's mode the active one, and retains the previous mode's rules as leftovers.
   */
  #activateMode(): void {
    const { proxy, rules } = this.#kernel
    if (proxy === this.#settings) return
    this.#kernel.leftover = { mode: proxy.mode, rules: rules.copy() }
    this.#kernel.proxy = this.#settings
  }

  /**
   * Schedules a full resync after the rules were flushed. Real kube-proxy notices a flush when it
   * next polls for its canary chain.
   */
  #scheduleResync(): void {
    const { clock } = this.#env
    const resync = () => {
      for (const service of this.#services.values()) this.#markDirty(keyOf(service))
      this.#kernel.proxy = this.#settings
      this.#syncProxyRules()
    }
    const next = monitorPeriod - ((clock.monotonic() - this.#startedAt) % monitorPeriod)
    clock.after(next, resync, 'proxy.sync')
  }

  *#firstSync(): Task<void> {
    yield* this.#informers.waitForCacheSync()
    for (const controller of ['service config', 'endpoint slice config']) {
      const line = `I shared_informer.go:356] "Caches are synced" controller="${controller}"`
      this.#env.note('program.output', line)
    }
    this.#kernel.onFlushed = () => this.#scheduleResync()
    for (const key of this.#kernel.rules.services()) this.#markDirty(key)
    this.#synced = true
    // Whatever the lists contain, the first sync writes it because this process started.
    for (const key of this.#dirty.keys()) this.#dirty.set(key, this.#env.causes.current)
    this.#activateMode()
    this.#syncProxyRules()
  }

  #markDirty(key: string): void {
    const earlier = this.#dirty.get(key) ?? unknownCause
    this.#dirty.set(key, mergeCauses(this.#env.causes.current, earlier))
  }

  /** Marks a Service as changed and schedules a sync, at most once per `minSyncPeriod`. */
  #enqueue(key: string): void {
    this.#markDirty(key)
    if (!this.#synced || this.#scheduled) return
    this.#scheduled = true
    const { clock } = this.#env
    const { syncPeriodMin } = this.#settings
    const next = this.#lastSync < 0 ? 0 : this.#lastSync + syncPeriodMin - clock.monotonic()
    clock.after(Math.max(0, next), () => this.#syncProxyRules(), 'proxy.sync')
  }

  /**
   * kube-proxy's `syncProxyRules`: rewrites the rules of the Services that have changed since the
   * last sync.
   */
  #syncProxyRules(): void {
    this.#scheduled = false
    this.#lastSync = this.#env.clock.monotonic()
    this.#kernel.proxyStats.lastSyncAt = this.#env.clock.wall()
    for (const [key, cause] of this.#dirty) {
      const before = this.#kernel.rules.endpoints(key)
      const service = this.#services.get(key)
      if (!service || service.metadata.labels?.[otherProxyLabel] !== undefined) {
        this.#kernel.rules.delete(key)
      } else {
        const slices = this.#slices.byIndex(serviceIndex, key)
        const rules = serviceRules(service, slices)
        this.#kernel.rules.set(key, rules)
        if ((this.#options.verbosity ?? 0) >= endpointsVerbosity) this.#logEndpoints(rules)
      }
      const after = this.#kernel.rules.endpoints(key)
      if (before?.readyAddresses !== after?.readyAddresses) this.#recordSync(key, after, cause)
    }
    this.#dirty.clear()
  }

  #logEndpoints({ destinations }: ServiceRules): void {
    for (const [, { reach, service, port, endpoints }] of destinations) {
      if (reach !== 'clusterIP' || endpoints.ready.length === 0) continue
      const portName = port.name ? `${service}:${port.name}` : service
      const fields = `portName="${portName}" endpoints=${JSON.stringify(endpoints.ready.map(serverAddress))}`
      const message = '"Setting endpoints for service port name"'
      this.#env.note('program.output', `I endpointslicecache.go:296] ${message} ${fields}`)
    }
  }

  /** Records that a Service's rules now lead to `endpoints`, or were removed if that is undefined. */
  #recordSync(key: string, endpoints: PortEndpoints | undefined, cause: EventCause): void {
    const { causes, self } = this.#env
    const { namespace = '', name } = splitKey(key)
    const readyCount = endpoints?.ready.length
    const targets = readyCount === 1 ? '1 ready endpoint' : `${readyCount || 'no'} ready endpoints`
    const text = endpoints
      ? `wrote the rules of Service ${name}, with ${targets}`
      : `removed the rules of Service ${name}`
    const object = { kind: 'Service', namespace, name }
    const action = {
      actor: 'kube-proxy',
      machine: self.machine,
      verb: 'syncRules',
      object,
      text,
      detail: { readyCount },
    }
    causes.within(cause, () => causes.add(action))
  }

  /**
   * Copies the Node's zone and deletion state to the Linux kernel state, for endpoint selection and
   * health checks.
   */
  #onNode({ metadata: { name, labels, deletionTimestamp }, spec }: Node): void {
    const isTainted = spec?.taints?.some(({ key }) => key === toBeDeletedTaint) === true
    this.#kernel.isNodeDeleting = isTainted || deletionTimestamp !== undefined
    this.#kernel.isNodeDeleted = false
    const zone = labels?.[zoneLabel]
    this.#kernel.topology = { node: name, ...(zone ? { zone } : {}) }
  }
}
