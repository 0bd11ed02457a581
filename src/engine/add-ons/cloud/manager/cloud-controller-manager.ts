import type { Node, Service } from '../../../api/generated/core-v1'
import { initialVersion } from '../../../api/machinery/releases'
import { NODES, SERVICES } from '../../../api/resources'
import { ApiClient, type Credentials } from '../../../client/api-client'
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import { componentElection, type LeaderElection } from '../../../client/leader-election'
import { systemAccount } from '../../../client/service-account'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { ProviderClient } from '../provider/client'
import type { CloudContext, CloudController } from './context'
import { nodeController } from './node-controller'
import { nodeLifecycleController } from './node-lifecycle'
import { routeController } from './route-controller'
import { serviceController } from './service-controller'

export interface CloudManagerOptions {
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly server: string
  /** The credentials for leader election and informers. */
  readonly credentials: Credentials
  /** Whether --controllers disables a controller. If undefined, all controllers run. */
  readonly isDisabled?: (controller: string) => boolean
}

/** The cloud controllers, by the names that --controllers accepts. */
const controllers: { readonly [name: string]: CloudController } = {
  'cloud-node-controller': nodeController,
  'cloud-node-lifecycle-controller': nodeLifecycleController,
  'service-lb-controller': serviceController,
  'node-route-controller': routeController,
}

const name = 'cloud-controller-manager'
const version = `${name}/${initialVersion} (linux/amd64) kubernetes`
const limit = { qps: 20, burst: 30 }

/**
 * The cloud-controller-manager (k8s.io/cloud-provider). Its replicas compete for a Lease in
 * kube-system. The leader runs the cloud controllers, and exits with code 1 if it loses the Lease.
 */
export function cloudControllerManager(options: CloudManagerOptions): ProcessFactory {
  return (env) => new CloudControllerManager(env, options)
}

class CloudControllerManager implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #options: CloudManagerOptions
  readonly #election: LeaderElection

  constructor(env: ProcessEnv, options: CloudManagerOptions) {
    this.#env = env
    this.#options = options
    const client = this.#client('leader-election', options.credentials)
    const recorder = new EventRecorder(env, client, name)
    const lead = () => void env.spawn(this.#lead())
    const lostLine = 'E controllermanager.go:274] "leaderelection lost"'
    this.#election = componentElection(env, client, { name, recorder, lead, lostLine })
  }

  start(): void {
    this.#election.start()
  }

  inspect(): ReturnType<LeaderElection['inspect']> & { readonly disabled: readonly string[] } {
    const disabled = Object.keys(controllers).filter((each) => this.#options.isDisabled?.(each))
    return { ...this.#election.inspect(), disabled }
  }

  #client(user: string, credentials: Credentials): ApiClient {
    const { server } = this.#options
    const userAgent = `${version}/${user}`
    return new ApiClient(this.#env, { server, ...credentials, userAgent, ...limit })
  }

  *#lead(): Task<void> {
    const env = this.#env
    const informers = new InformerSet(
      env,
      this.#client('shared-informers', this.#options.credentials),
    )
    const { isDisabled } = this.#options
    const context: CloudContext = {
      env,
      provider: new ProviderClient(env, name),
      nodes: informers.for<Node>(NODES).store,
      services: informers.for<Service>(SERVICES).store,
      configuresRoutes: !isDisabled?.('node-route-controller'),
      client: (account) => this.#client(account, { identity: systemAccount(account) }),
      recorder: (client, component) => new EventRecorder(env, client, component),
    }
    const starters = Object.entries(controllers)
      .filter(([controller]) => !isDisabled?.(controller))
      .map(([, register]) => register(context))
    informers.start()
    yield* informers.waitForCacheSync()
    for (const run of starters) run()
  }
}
