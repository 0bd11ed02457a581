import type { Cel } from '../../api/cel/cel'
import { initialVersion } from '../../api/machinery/releases'
import { formatTime } from '../../api/machinery/time'
import type { KubeObject, ResourceRef } from '../../api/object'
import { ApiClient, type Credentials } from '../../client/api-client'
import { EventRecorder } from '../../client/event-recorder'
import { type Informer, InformerSet } from '../../client/informer'
import { componentElection, type LeaderElection } from '../../client/leader-election'
import type { ClientLimit } from '../../client/rate-limit'
import type { Identity } from '../../client/request'
import { systemAccount } from '../../client/service-account'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { controllers } from './catalogue'
import type { Controller, ControllerContext, Inspectors } from './context'
import { type ControllerSettings, defaultSettings } from './settings'

export interface ControllerManagerOptions {
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly server: string
  /**
   * The credentials for leader election and informers. Each controller uses its own service account.
   * Undefined means the manager's usual user, with credentials that never expire.
   */
  readonly credentials?: Credentials
  readonly settings?: Partial<ControllerSettings>
  /** Returns the lazily loaded CEL code. Called only if a ValidatingAdmissionPolicy exists. */
  readonly cel: () => Cel
}

const version = `kube-controller-manager/${initialVersion} (linux/amd64) kubernetes`
const managerIdentity: Identity = {
  user: 'system:kube-controller-manager',
  groups: ['system:authenticated'],
}

/**
 * The kube-controller-manager process (upstream's cmd/kube-controller-manager). It runs leader
 * election on the Lease kube-system/kube-controller-manager. The leader starts the shared informers
 * and the controllers, and exits with code 1 if it loses the Lease.
 */
export function kubeControllerManager(options: ControllerManagerOptions): ProcessFactory {
  return (env) => new ControllerManagerProcess(env, options)
}

/** The controllers whose Events have another source than their name in `--controllers`. */
const eventSources: ReadonlyMap<string, string> = new Map([
  ['node-lifecycle-controller', 'node-controller'],
  ['persistentvolume-binder-controller', 'persistentvolume-controller'],
  ['persistentvolume-attach-detach-controller', 'attachdetach-controller'],
  ['horizontal-pod-autoscaler-controller', 'horizontal-pod-autoscaler'],
])

/** Returns a controller's name in the cause record, which is the name that users see in Events. */
function actorOf({ name }: Controller): string {
  return eventSources.get(name) ?? name
}

export class ControllerManagerProcess implements MachineProcess {
  /** Empty unless this process is the leader. */
  readonly inspectors: Inspectors = {}
  readonly #env: ProcessEnv
  readonly #options: ControllerManagerOptions
  readonly #settings: ControllerSettings
  readonly #election: LeaderElection

  constructor(env: ProcessEnv, options: ControllerManagerOptions) {
    this.#env = env
    this.#options = options
    this.#settings = { ...defaultSettings, ...options.settings }
    const name = 'kube-controller-manager'
    const client = this.#client('leader-election')
    const recorder = new EventRecorder(env, client, name)
    this.#election = componentElection(env, client, {
      lostLine: 'E controllermanager.go:440] "leaderelection lost/stopped"',
      ...this.#settings.election,
      name,
      recorder,
      lead: () => this.#lead(),
    })
  }

  start(): void {
    this.#election.start()
  }

  inspect(): ReturnType<LeaderElection['inspect']> {
    return this.#election.inspect()
  }

  #client(
    name: string,
    limit: ClientLimit = this.#settings.clientLimit,
    { identity, actor = 'kube-controller-manager' }: { identity?: Identity; actor?: string } = {},
  ): ApiClient {
    return new ApiClient(this.#env, {
      server: this.#options.server,
      ...(identity ? { identity } : (this.#options.credentials ?? { identity: managerIdentity })),
      userAgent: `${version}/${name}`,
      actor,
      ...limit,
    })
  }

  #lead(): void {
    const informers = new Informers(
      new InformerSet(this.#env, this.#client('shared-informers')),
      new InformerSet(this.#env, this.#client('metadata-informers')),
    )
    const { isDisabled } = this.#settings
    for (const controller of controllers) {
      if (!isDisabled?.(controller.name)) this.#setup(controller, informers)
    }
    const disabled = controllers.filter(({ name }) => isDisabled?.(name)).map(actorOf)
    this.inspectors.manager = { machine: this.#env.self.machine, disabled }
    informers.shared.start()
  }

  #setup(controller: Controller, informers: Informers): void {
    const needed: Informer<KubeObject>[] = []
    const run = controller.setup(this.#context(informers, needed, actorOf(controller)))
    this.#env.spawn(runWhenSynced(needed, run))
  }

  #context(informers: Informers, needed: Informer<KubeObject>[], actor: string): ControllerContext {
    const env = this.#env
    return {
      env,
      settings: this.#settings,
      inspectors: this.inspectors,
      cel: this.#options.cel,
      informer<T extends KubeObject>(ref: ResourceRef<T>): Informer<T> {
        const informer = informers.typed(ref)
        needed.push(informer as unknown as Informer<KubeObject>)
        return informer
      },
      metadataInformer: (ref) => informers.any(ref),
      client: (account, limit) =>
        this.#client(`system:serviceaccount:kube-system:${account}`, limit, {
          identity: systemAccount(account),
          actor,
        }),
      managerClient: (name) => this.#client(name, undefined, { actor }),
      recorder: (client, component) => new EventRecorder(env, client, component),
      now: () => formatTime(env.clock.wall()),
      wall: () => env.clock.wall(),
    }
  }
}

/**
 * Two sets of informers: the shared set, for resources that controllers request at startup, and a
 * second set for all other resources.
 */
class Informers {
  readonly shared: InformerSet
  readonly #others: InformerSet
  readonly #sharedResources = new Set<string>()

  constructor(shared: InformerSet, others: InformerSet) {
    this.shared = shared
    this.#others = others
  }

  typed<T extends KubeObject>(ref: ResourceRef<T>): Informer<T> {
    this.#sharedResources.add(`${ref.group}/${ref.version}/${ref.resource}`)
    return this.shared.for(ref)
  }

  any<T extends KubeObject>(ref: ResourceRef<T>): Informer<T> {
    const isShared = this.#sharedResources.has(`${ref.group}/${ref.version}/${ref.resource}`)
    return isShared ? this.shared.for(ref) : this.#others.for(ref)
  }
}

function* runWhenSynced(needed: readonly Informer<KubeObject>[], run: () => void): Task<void> {
  for (const informer of needed) yield* wait(informer.hasSynced)
  run()
}
