import type { ApiService } from '../../api/api-service'
import type { Cel } from '../../api/cel/cel'
import { admissionChain, type PluginOverrides } from '../../api/kinds/admission/all-plugins'
import type { Certificate } from '../../api/pki/certificate'
import { apiServerPort, type WireRequest } from '../../client/wire'
import { recordComponentGap } from '../../sim/notices'
import type { MachineProcess, ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import type { Gap } from '../../std/gap'
import { type ClientTls, EtcdClient } from '../etcd/client'
import type { Aggregator } from './aggregation/aggregator'
import type { Auditor } from './audit/auditor'
import { Authenticator } from './authentication/authenticator'
import type { AuthenticationOptions } from './authentication/options'
import { type AuthorizationMode, Authorizer } from './authorization/authorizer'
import {
  createBootstrapObjects,
  reconcileBootstrapObjects,
  reconcileDefaultPolicy,
} from './bootstrap'
import type { CacheView } from './cache/cache-view'
import { waitAtMost } from './cache/deadline'
import { observeResource } from './cache/observe'
import { ReadOnlyCacheView } from './cache/read-only-view'
import { WatchCache } from './cache/watch-cache'
import type { Watcher } from './cache/watcher'
import { type CompactionState, runCompactor } from './compactor'
import type { CustomResources } from './custom-resources/custom-resources'
import { connectionErrorHandler } from './etcd-connection'
import type { Backend, FrontProxy } from './handlers/backend'
import { defaultPodsMax } from './handlers/pod-limit'
import { HealthHandler, type ServerPhase } from './health'
import { IdentityLease } from './identity-lease'
import { MasterEndpoints } from './master-endpoints'
import { RequestMetrics } from './metrics/request-metrics'
import { definitionsPrefix, ResourceRegistry } from './registry'
import type { RequestLog } from './request-log'
import { type RequestRefusal, RequestServer } from './request-server'
import type { ServerBackend } from './server-backend'
import { type PortRange, ServicePools } from './service/pools'
import { apiServicesPrefix } from './storage/keys'
import { LeasePool } from './storage/lease-pool'
import { ObjectStore } from './storage/object-store'
import type { EncryptionRule } from './storage/transformers'

const bookmarkInterval: Micros = minutes(1)
const defaultEventTtlSeconds = 3600
/** How long requests in flight may continue after SIGTERM. */
const shutdownGrace: Micros = seconds(2)
const shutdownPoll: Micros = millis(50)

export interface ApiServerOptions {
  /** The machine names or addresses of the etcd members, nearest first: `--etcd-servers`. */
  readonly etcdEndpoints: readonly string[]
  /** `--etcd-certfile` and `--etcd-cafile`. Undefined for plain HTTP. */
  readonly etcdTls?: ClientTls | undefined
  /** `--service-cluster-ip-range`: one CIDR, or a comma-separated CIDR for each IP family. */
  readonly serviceCidr: string
  readonly nodePortRange: PortRange
  /** `--advertise-address`: the IP address at which other machines reach this server. */
  readonly advertiseAddress: string
  readonly authentication: AuthenticationOptions
  /** `--kubelet-client-certificate`. Undefined if the server calls kubelets anonymously. */
  readonly kubeletCertificate?: Certificate | undefined
  /** Undefined if the server has no `--requestheader-client-ca-file`. */
  readonly frontProxy?: FrontProxy | undefined
  /** The rules of `--encryption-provider-config`. Undefined without the flag. */
  readonly encryption?: readonly EncryptionRule[] | undefined
  /** `--secure-port`. Defaults to 6443. */
  readonly port?: number
  /** Whether `--bind-address` is a loopback address, so that requests arrive only by `serve`. */
  readonly isLoopbackOnly?: boolean
  /**
   * The `gitVersion` that `/version` reports. Undefined means the initial release.
   */
  readonly gitVersion?: string
  /** `--authorization-mode`. Defaults to kubeadm's `Node,RBAC`. */
  readonly authorizationModes?: readonly AuthorizationMode[]
  /** `--event-ttl`, in seconds. Defaults to one hour. */
  readonly eventTtlSeconds?: number
  /**
   * `--enable-admission-plugins` and `--disable-admission-plugins`. Undefined means the default
   * plugins.
   */
  readonly plugins?: PluginOverrides
  /**
   * The most pods that the cluster may have; this limit is Kubarium's, not Kubernetes'. Undefined
   * means `defaultPodsMax`.
   */
  readonly podsMax?: number | undefined
  readonly creationGap?: Backend['creationGap']
  /** Undefined without an audit policy or a log path. */
  readonly audit?: Auditor | undefined
  /** Receives the user's requests, for the lab. */
  readonly requestLog?: RequestLog | undefined
  /** Returns the lazily loaded support for CRDs. Not called until a CRD is written. */
  readonly customResources: () => CustomResources
  /** Returns the lazily loaded aggregator. Not called until the user registers an APIService. */
  readonly loadAggregator: () => typeof Aggregator
  /** Returns the lazily loaded CEL code. Called only for requests that involve an expression. */
  readonly cel: () => Cel
}

/** The result of `inspect()` on a running API server. */
export interface ApiServerInspection {
  readonly inFlight: number
  /**
   * The number of requests whose handler threw an exception. Each is recorded in the trace as
   * `apiserver.panic`.
   */
  readonly panics: number
  /** The latest requests of the cluster's components that the authorizers refused. */
  readonly refusals: readonly RequestRefusal[]
  readonly watchers: number
  readonly cacheRevision: number
  readonly ready: boolean
}

/**
 * kube-apiserver. All state is in etcd, so any number of servers can share one etcd cluster. A call
 * takes a `WireRequest` and returns an `ApiResponse`; a watch is a stream of `WatchFrame`s.
 */
export function kubeApiserver(options: ApiServerOptions): (env: ProcessEnv) => ApiServer {
  return (env) => new ApiServer(env, options)
}

export class ApiServer implements MachineProcess {
  readonly audit: ApiServerOptions['audit']
  readonly #env: ProcessEnv
  readonly #options: ApiServerOptions
  readonly #cache: WatchCache
  readonly #backend: ServerBackend
  readonly #history: CompactionState = { compacted: 0 }
  readonly #phase: ServerPhase = { hooksDone: false, shuttingDown: false }
  readonly #aggregator: { current: Aggregator | undefined } = { current: undefined }
  readonly #requests: RequestServer
  /** Serves the user's read-only requests, without affecting the simulation run. */
  readonly #readOnlyRequests: RequestServer
  readonly #masterEndpoints: MasterEndpoints
  readonly #identityLease: IdentityLease

  constructor(env: ProcessEnv, options: ApiServerOptions) {
    this.#env = env
    this.audit = options.audit
    this.#options = options
    const etcd = new EtcdClient(env, options.etcdEndpoints, {
      tls: options.etcdTls,
      onConnectionError: connectionErrorHandler(env, () => this.#cache.ready),
    })
    const cache = new WatchCache(env, etcd)
    this.#cache = cache
    const shared = {
      ...options,
      history: this.#history,
      phase: this.#phase,
      aggregator: this.#aggregator,
      metrics: [new RequestMetrics()] as const,
    }
    this.#backend = createBackend(env, etcd, cache, shared)
    this.#requests = this.#createRequestServer(this.#backend)
    const { readOnly } = env
    const readOnlyEtcd = new EtcdClient(readOnly, options.etcdEndpoints, { tls: options.etcdTls })
    const readOnlyCache = new ReadOnlyCacheView(cache, {
      clock: readOnly.clock,
      etcd: readOnlyEtcd,
    })
    this.#readOnlyRequests = this.#createRequestServer(
      createBackend(readOnly, readOnlyEtcd, readOnlyCache, {
        ...shared,
        requestLog: undefined,
        metrics: [new RequestMetrics(), ...shared.metrics],
      }),
    )
    this.#identityLease = new IdentityLease(
      this.#backend,
      `${options.advertiseAddress}:${this.#port}`,
    )
    this.#masterEndpoints = new MasterEndpoints(this.#backend, {
      address: options.advertiseAddress,
      port: this.#port,
      clusterIP: this.#backend.pools.firstAddress,
    })
  }

  get authenticator(): Authenticator {
    return this.#backend.authenticator
  }

  get isServing(): boolean {
    return this.#cache.isWatching && !this.#phase.shuttingDown
  }

  /** Whether nothing suggests that a health check would fail. Sends no request to etcd. */
  get seemsHealthy(): boolean {
    return this.isServing && this.#requests.health.hasRecentlyPassed
  }

  /** Serves a request that has arrived as HTTP, from a program such as curl or from a probe. */
  serve(request: WireRequest, sourceIp: string, reply: (response: unknown) => void): void {
    this.#requests.onCall(request, reply, { ip: sourceIp })
  }

  get #port(): number {
    return this.#options.port ?? apiServerPort
  }

  recordGap(gap: Gap): string {
    return recordComponentGap(this.#env, gap)
  }

  start(): void {
    const { network, spawn, readOnly } = this.#env
    this.#cache.onInternalChange = (key) => this.#masterEndpoints.onKeyChanged(key)
    this.#cache.start()
    if (!this.#options.isLoopbackOnly) {
      network.listen(this.#port, this.#requests)
      readOnly.network.listen(this.#port, this.#readOnlyRequests)
    }
    spawn(this.#runPostStartHooks())
    spawn(runCompactor(this.#env, this.#backend.etcd, this.#history))
    this.#scheduleBookmarks(this.#env, () => this.#cache.allWatchers())
    this.#scheduleBookmarks(readOnly, () => this.#cache.allReadOnlyWatchers())
  }

  /**
   * Handles SIGTERM: fails `/readyz`, leaves the `kubernetes` endpoints, waits up to
   * `shutdownGrace` for requests in flight, and exits.
   */
  stop(): void {
    if (this.#phase.shuttingDown) return
    this.#phase.shuttingDown = true
    this.#env.spawn(this.#shutDown())
  }

  inspect(): ApiServerInspection {
    return {
      inFlight: this.#requests.inFlight,
      panics: this.#requests.panics + this.#readOnlyRequests.panics,
      refusals: this.#requests.refusals,
      watchers: this.#cache.watchers,
      cacheRevision: this.#cache.revision,
      ready: this.#cache.ready && this.#phase.hooksDone,
    }
  }

  *#shutDown(): Task<void> {
    const { clock, network, spawn, readOnly } = this.#env
    network.unlisten(this.#port)
    readOnly.network.unlisten(this.#port)
    const deadline = clock.monotonic() + shutdownGrace
    const cleanups = [this.#masterEndpoints.stop(), this.#identityLease.stop()].map(spawn)
    for (const cleanup of cleanups) {
      yield* waitAtMost(clock, cleanup, Math.max(deadline - clock.monotonic(), 0))
    }
    while (this.#requests.inFlight > 0 && clock.monotonic() < deadline) {
      yield* wait(clock.sleep(shutdownPoll, 'apiserver.shutdown'))
    }
    this.#cache.endWatches()
    this.#env.exit(0)
  }

  *#runPostStartHooks(): Task<void> {
    yield* wait(this.#cache.initialized)
    yield* createBootstrapObjects(this.#backend)
    yield* reconcileDefaultPolicy(this.#backend)
    yield* this.#masterEndpoints.start()
    this.#env.spawn(this.#identityLease.run())
    this.#env.spawn(reconcileBootstrapObjects(this.#backend))
    runDefinitionControllers(this.#backend)
    this.#runAggregator()
    this.#phase.hooksDone = true
    this.#env.note('apiserver.ready', '')
  }

  /** Starts the aggregator with the first APIService that is remote, or has no status yet. */
  #runAggregator(): void {
    const aggregator = this.#aggregator
    observeResource(this.#backend, apiServicesPrefix, (event) => {
      const { spec, status } = event.object as ApiService
      if (spec?.service || !status?.conditions) {
        aggregator.current ??= new (this.#options.loadAggregator())(this.#backend)
      }
      aggregator.current?.onEvent(event)
    })
  }

  #createRequestServer(backend: ServerBackend): RequestServer {
    const health = new HealthHandler(backend, this.#phase)
    const { advertiseAddress, gitVersion } = this.#options
    return new RequestServer(backend, health, {
      address: `${advertiseAddress}:${this.#port}`,
      gitVersion,
    })
  }

  #scheduleBookmarks(env: ProcessEnv, watchers: () => Iterable<Watcher>): void {
    env.clock.after(
      bookmarkInterval,
      () => {
        for (const watcher of watchers()) if (watcher.wantsBookmarks) watcher.bookmark()
        this.#scheduleBookmarks(env, watchers)
      },
      'apiserver.bookmark',
    )
  }
}

/** Starts the CRD controllers when the first CRD appears. */
function runDefinitionControllers(backend: ServerBackend): void {
  let controller: InstanceType<CustomResources['DefinitionController']> | undefined
  observeResource(backend, definitionsPrefix, (event) => {
    controller ??= new (backend.customResources().DefinitionController)(backend)
    controller.onEvent(event)
  })
}

function createBackend(
  env: ProcessEnv,
  etcd: EtcdClient,
  cache: CacheView,
  options: ApiServerOptions &
    Pick<ServerBackend, 'history' | 'aggregator' | 'metrics'> & { readonly phase: ServerPhase },
): ServerBackend {
  return {
    env,
    isReadOnlyEnv: cache instanceof ReadOnlyCacheView,
    etcd,
    cache,
    pools: new ServicePools(env, cache, options),
    store: new ObjectStore(etcd, cache, options.encryption),
    resources: new ResourceRegistry(cache, options.customResources),
    aggregator: options.aggregator,
    customResources: options.customResources,
    authorizer: new Authorizer({
      env,
      etcd,
      cache,
      modes: options.authorizationModes ?? ['Node', 'RBAC'],
      hasBootstrapped: () => options.phase.hooksDone,
    }),
    eventLeases: new LeasePool(env, etcd, options.eventTtlSeconds ?? defaultEventTtlSeconds),
    admission: admissionChain(options.plugins),
    podsMax: options.podsMax ?? defaultPodsMax,
    creationGap: options.creationGap,
    kubeletCertificate: options.kubeletCertificate,
    frontProxy: options.frontProxy,
    cel: options.cel,
    requestLog: options.requestLog,
    audit: options.audit,
    metrics: options.metrics,
    history: options.history,
    authenticator: new Authenticator(env.clock, cache, options.authentication),
  }
}
