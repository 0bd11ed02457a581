import type { SwitchedPlugins } from '../../api/kinds/pipeline'
import { apiServerPort } from '../../client/wire'
import type { Process, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { EtcdClient } from '../etcd/client'
import { createBootstrapObjects, keepBootstrapObjects } from './bootstrap'
import type { CacheView } from './cache/cache-view'
import { waitAtMost } from './cache/deadline'
import { LookCache } from './cache/look-cache'
import { WatchCache } from './cache/watch-cache'
import type { Watcher } from './cache/watcher'
import { compactRegularly, type History } from './compactor'
import { lookupsOf } from './handlers/admit'
import type { Backend } from './handlers/backend'
import { defaultPodsMax } from './handlers/pod-limit'
import { Health, type ServerPhase } from './health'
import { IdentityLease } from './identity-lease'
import { MasterEndpoints } from './master-endpoints'
import { RequestServer } from './request-server'
import { corePlurals } from './resources'
import { type PortRange, ServicePools } from './service/pools'
import { LeasePool } from './storage/lease-pool'
import { ObjectStore } from './storage/object-store'

const bookmarkInterval: Micros = minutes(1)
const usualEventTtlSeconds = 3600
/** What is in flight when the server is told to end may take this long. */
const shutdownGrace: Micros = seconds(2)
const shutdownPoll: Micros = millis(50)

export interface ApiServerOptions {
  /** Machine names or addresses of the etcd members; the nearest first. */
  readonly etcdEndpoints: readonly string[]
  /** `--service-cluster-ip-range`: a network, or one of each family with a comma between them. */
  readonly serviceCidr: string
  readonly nodePortRange: PortRange
  /** `--advertise-address`: where the other machines reach this server. */
  readonly advertiseAddress: string
  /** `--service-account-signing-key-file`: all servers have the same. */
  readonly accountSecret: string
  /** `--secure-port`; 6443 unless given. */
  readonly port?: number
  /** What it says that it is, where somebody else has released it. */
  readonly gitVersion?: string
  /** `--event-ttl`; an hour unless given. */
  readonly eventTtlSeconds?: number
  /** `--enable-admission-plugins` and `--disable-admission-plugins`; missing: the usual ones. */
  readonly plugins?: SwitchedPlugins
  /** Kubarium's own limit on the pods of a cluster. Undefined means `defaultPodsMax`. */
  readonly podsMax?: number | undefined
}

/** What `inspect()` of a running server tells. */
export interface ApiServerInspection {
  readonly requestsServed: number
  readonly inFlight: number
  /** Requests that ended in a defect of the server: see the trace's `apiserver.panic`. */
  readonly panics: number
  readonly watchers: number
  readonly cacheRevision: number
  readonly ready: boolean
}

/**
 * kube-apiserver. It keeps nothing that etcd does not have: any number of them can run
 * beside each other on one etcd cluster. `onCall` takes a `WireRequest` and answers an `ApiResponse`;
 * a watch comes as a stream and gets `WatchFrame`s.
 */
export function kubeApiserver(options: ApiServerOptions): ProcessFactory {
  return (env) => new ApiServer(env, options)
}

class ApiServer implements Process {
  readonly #env: ProcessEnv
  readonly #options: ApiServerOptions
  readonly #cache: WatchCache
  readonly #backend: Backend
  readonly #history: History = { compacted: 0 }
  readonly #phase: ServerPhase = { hooksDone: false, shuttingDown: false }
  readonly #requests: RequestServer
  /** Answers those who only look, beside the run. */
  readonly #looks: RequestServer
  readonly #masters: MasterEndpoints
  readonly #identity: IdentityLease

  constructor(env: ProcessEnv, options: ApiServerOptions) {
    this.#env = env
    this.#options = options
    const etcd = new EtcdClient(env, options.etcdEndpoints)
    const cache = new WatchCache(env, etcd, corePlurals)
    this.#cache = cache
    this.#backend = backendOf(env, etcd, cache, { ...options, history: this.#history })
    this.#requests = this.#serverOf(this.#backend)
    const { aside } = env
    const lookingEtcd = new EtcdClient(aside, options.etcdEndpoints)
    const seen = new LookCache(cache, { clock: aside.clock, etcd: lookingEtcd })
    const looking = { ...options, history: this.#history }
    this.#looks = this.#serverOf(backendOf(aside, lookingEtcd, seen, looking))
    this.#identity = new IdentityLease(this.#backend, `${options.advertiseAddress}:${this.#port}`)
    this.#masters = new MasterEndpoints(this.#backend, {
      address: options.advertiseAddress,
      port: this.#port,
      clusterIP: this.#backend.pools.firstAddress,
    })
  }

  get #port(): number {
    return this.#options.port ?? apiServerPort
  }

  start(): void {
    const { network, spawn, aside } = this.#env
    this.#cache.onInternalChange = (key) => this.#masters.keyChanged(key)
    this.#cache.start()
    network.listen(this.#port, this.#requests)
    aside.network.listen(this.#port, this.#looks)
    spawn(this.#runHooks())
    spawn(compactRegularly(this.#env, this.#backend.etcd, this.#history))
    this.#scheduleBookmarks(this.#env, () => this.#cache.allWatchers())
    this.#scheduleBookmarks(aside, () => this.#cache.allOnlookers())
  }

  /** SIGTERM: no longer ready, out of the endpoints, then gone; what is in flight gets a moment. */
  stop(): void {
    if (this.#phase.shuttingDown) return
    this.#phase.shuttingDown = true
    this.#env.spawn(this.#shutDown())
  }

  inspect(): ApiServerInspection {
    return {
      requestsServed: this.#requests.served,
      inFlight: this.#requests.inFlight,
      panics: this.#requests.panics + this.#looks.panics,
      watchers: this.#cache.watchers,
      cacheRevision: this.#cache.revision,
      ready: this.#cache.ready && this.#phase.hooksDone,
    }
  }

  *#shutDown(): Task<void> {
    const { clock, network, spawn, aside } = this.#env
    network.unlisten(this.#port)
    aside.network.unlisten(this.#port)
    const deadline = clock.monotonic() + shutdownGrace
    const farewells = [this.#masters.leave(), this.#identity.leave()].map(spawn)
    for (const farewell of farewells) {
      yield* waitAtMost(clock, farewell, Math.max(deadline - clock.monotonic(), 0))
    }
    while (this.#requests.inFlight > 0 && clock.monotonic() < deadline) {
      yield* wait(clock.sleep(shutdownPoll, 'apiserver.shutdown'))
    }
    this.#cache.endWatches()
    this.#env.exit(0)
  }

  *#runHooks(): Task<void> {
    while (!(yield* this.#cache.untilReady(seconds(30))))
      this.#env.note('apiserver.waiting', 'etcd')
    yield* createBootstrapObjects(this.#backend)
    yield* this.#masters.begin()
    this.#env.spawn(this.#identity.keep())
    this.#env.spawn(keepBootstrapObjects(this.#backend))
    this.#phase.hooksDone = true
    this.#env.note('apiserver.ready', '')
  }

  #serverOf(backend: Backend): RequestServer {
    const health = new Health(backend, this.#phase)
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

function backendOf(
  env: ProcessEnv,
  etcd: EtcdClient,
  cache: CacheView,
  options: ApiServerOptions & { readonly history: History },
): Backend {
  return {
    env,
    etcd,
    cache,
    pools: new ServicePools(env, cache, options),
    store: new ObjectStore(etcd, cache),
    eventLeases: new LeasePool(env, etcd, options.eventTtlSeconds ?? usualEventTtlSeconds),
    lookups: lookupsOf(cache),
    plugins: options.plugins,
    podsMax: options.podsMax ?? defaultPodsMax,
    history: options.history,
    accountSecret: options.accountSecret,
  }
}
