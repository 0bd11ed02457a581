import { TokenBucket } from '../../../client/rate-limit'
import type { ProviderState } from '../../../lab/state'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import type { CloudAccount, CloudBalancer } from './account'
import {
  type CloudOperation,
  type LoadBalancerSpec,
  type Operations,
  type ProviderError,
  type ProviderRequest,
  type ProviderResult,
  providerPort,
} from './api'
import { HealthChecker, type HealthCheckTarget } from './health-checks'
import { BalancerTraffic } from './traffic'

/** The rate limits of the provider's API, normally and while it is throttled. */
const normalRate = { qps: 100, burst: 1_000 }
const throttledRate = { qps: 0.1, burst: 1 }

const responseLatency: Micros = millis(20)
const balancerTime: Micros = seconds(8)
const balancerSpread: Micros = seconds(4)
const routeTime: Micros = seconds(1)

const failing: ProviderError = {
  code: 'InternalError',
  message: 'An internal error has occurred. Retry your request.',
}
const throttled: ProviderError = {
  code: 'RequestLimitExceeded',
  message: 'Request limit exceeded.',
}

/** A handler's return value: either an immediate result, or a task that produces the result. */
type Outcome<T> = ProviderResult<T> | Task<ProviderResult<T>>

type Handlers = {
  readonly [O in CloudOperation]: (
    params: Operations[O]['params'],
  ) => Outcome<Operations[O]['result']>
}

const done = { ok: true, value: null } as const
const missing = (what: string) =>
  ({ ok: false, error: { code: 'NotFound', message: `There is no ${what}.` } }) as const

/** Handles the requests of the provider's block storage API, in the provider's process. */
export type DiskHandler = (env: ProcessEnv, request: unknown) => Task<unknown>

/**
 * The process that serves the provider's API and runs its load balancers. `balancerService` is the
 * name under which the machine's datapath finds the handler for traffic to public addresses.
 * `disks` is undefined in a cluster without the CSI driver.
 */
export function providerServer(
  account: CloudAccount,
  balancerService: string,
  disks: DiskHandler | undefined,
): ProcessFactory {
  return (env) => new ProviderServer(env, account, { balancerService, disks })
}

export class ProviderServer implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #account: CloudAccount
  readonly #balancerService: string
  readonly #disks: DiskHandler | undefined
  readonly #checks: HealthChecker
  readonly #handlers: Handlers
  readonly #normalBucket: TokenBucket
  readonly #throttledBucket: TokenBucket
  readonly #throttledRouteBucket: TokenBucket

  constructor(
    env: ProcessEnv,
    account: CloudAccount,
    { balancerService, disks }: { balancerService: string; disks: DiskHandler | undefined },
  ) {
    this.#env = env
    this.#disks = disks
    this.#balancerService = balancerService
    this.#account = account
    this.#normalBucket = new TokenBucket(env.clock, normalRate.qps, normalRate.burst)
    this.#throttledBucket = new TokenBucket(env.clock, throttledRate.qps, throttledRate.burst)
    this.#throttledRouteBucket = new TokenBucket(env.clock, throttledRate.qps, throttledRate.burst)
    this.#checks = new HealthChecker(env, (host, isHealthy) => {
      account.version++
      env.note(isHealthy ? 'cloud.target.up' : 'cloud.target.down', host)
    })
    this.#handlers = this.#makeHandlers()
  }

  start(): void {
    const isHealthy = (balancer: CloudBalancer, target: string) => this.#isHealthy(balancer, target)
    const traffic = new BalancerTraffic(this.#env, this.#account, isHealthy)
    this.#env.host.provide(this.#balancerService, traffic)
    this.#env.network.listen(providerPort, {
      onCall: (request, reply) => {
        this.#env.spawn(this.#handle(request as ProviderRequest)).onDone(reply)
      },
    })
    this.#watchTargets()
  }

  /** False while the API fails. */
  get isServing(): boolean {
    return this.#account.api !== 'failing'
  }

  inspect(): ProviderState {
    return this.#account.snapshot((balancer, target) => this.#isHealthy(balancer, target))
  }

  *#handle(request: ProviderRequest): Task<unknown> {
    const { operation, params } = request
    yield* this.#pause(responseLatency)
    const { api } = this.#account
    if (api === 'failing') return { ok: false, error: failing }
    const bucket = api === 'throttled' ? this.#throttledBucketOf(operation) : this.#normalBucket
    if (!bucket.tryTake()) return { ok: false, error: throttled }
    if (this.#disks && !(operation in this.#handlers)) return yield* this.#disks(this.#env, request)
    const outcome = (this.#handlers[operation] as (params: unknown) => Outcome<unknown>)(params)
    return 'ok' in outcome ? outcome : yield* outcome
  }

  /**
   * Real providers limit each kind of call by itself. The route controller and the autoscaler both
   * poll every ten seconds, so with a shared bucket one of them would never get through.
   */
  #throttledBucketOf(operation: CloudOperation): TokenBucket {
    if (operation === 'listRoutes') return this.#normalBucket
    return operation === 'putRoute' ? this.#throttledRouteBucket : this.#throttledBucket
  }

  #makeHandlers(): Handlers {
    const account = this.#account
    const server = this
    return {
      getInstance({ name }) {
        const value = account.instance(name)
        return value ? { ok: true, value } : missing(`instance "${name}"`)
      },
      listInstances() {
        return { ok: true, value: account.instances() }
      },
      deleteInstance({ name }) {
        const machine = account.machine(name)
        if (machine) account.delete(machine)
        return machine ? done : missing(`instance "${name}"`)
      },
      listGroups() {
        return { ok: true, value: account.groups() }
      },
      resizeGroup({ name, size, zones }) {
        return account.resize(name, size, zones)
      },
      getBalancer({ name }) {
        const value = account.balancers.get(name)
        return value ? { ok: true, value } : missing(`load balancer "${name}"`)
      },
      putBalancer: (spec) => server.#putBalancer(spec),
      setTargets({ name, targets }) {
        const existing = account.balancers.get(name)
        if (!existing) return missing(`load balancer "${name}"`)
        const put = account.putBalancer({ ...existing.spec, targets }, existing.readyAt)
        server.#watchTargets()
        return put
      },
      *deleteBalancer({ name }) {
        yield* server.#pause(routeTime)
        if (!account.deleteBalancer(name)) return missing(`load balancer "${name}"`)
        server.#watchTargets()
        return done
      },
      listRoutes() {
        return { ok: true, value: [...account.routes.values()] }
      },
      *putRoute(route) {
        yield* server.#pause(routeTime)
        account.routes.set(route.cidr, route)
        account.version++
        return done
      },
      deleteRoute({ cidr }) {
        account.version++
        return account.routes.delete(cidr) ? done : missing(`route to ${cidr}`)
      },
    }
  }

  *#putBalancer(spec: LoadBalancerSpec): Task<ProviderResult<CloudBalancer>> {
    const { clock, random } = this.#env
    const { balancers } = this.#account
    const provisioningTime = balancers.has(spec.name)
      ? 0
      : balancerTime + random.below(balancerSpread)
    const put = this.#account.putBalancer(spec, clock.monotonic() + provisioningTime)
    if (!put.ok) return put
    this.#watchTargets()
    yield* this.#pause(Math.max(0, put.value.readyAt - clock.monotonic()))
    // The load balancer may have been deleted while it was being provisioned.
    return balancers.has(spec.name) ? put : missing(`load balancer "${spec.name}"`)
  }

  *#pause(time: Micros): Task<void> {
    yield* wait(this.#env.clock.sleep(time, 'cloud.work'))
  }

  #watchTargets(): void {
    const all: HealthCheckTarget[] = []
    for (const balancer of this.#account.balancers.values()) {
      for (const target of balancer.spec.targets) {
        const endpoint = this.#checkOf(balancer, target)
        if (endpoint) all.push(endpoint)
      }
    }
    this.#checks.watch(all)
  }

  #checkOf({ spec }: CloudBalancer, target: string): HealthCheckTarget | undefined {
    const host = this.#account.machine(target)?.ip
    return host === undefined ? undefined : { host, ...spec.health }
  }

  #isHealthy(balancer: CloudBalancer, target: string): boolean {
    const endpoint = this.#checkOf(balancer, target)
    return endpoint !== undefined && this.#checks.isHealthy(endpoint)
  }
}
