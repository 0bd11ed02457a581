import {
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  STORAGECLASSES,
  VOLUMEATTACHMENTS,
} from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { InformerSet } from '../../../client/informer'
import { candidateIdentity, LeaderElection } from '../../../client/leader-election'
import { driverWorkloads, storageDriverOf } from '../../../lab/spec/storage-driver'
import type { PodProgramContext } from '../../../node/runtime/pod-program'
import type { MachineProcess, ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { inClusterClient } from '../../in-cluster/client'
import { Logger } from '../../in-cluster/logger'
import type { DriverOptions } from '../options'
import { Attacher } from './attacher'
import { type SidecarContext, volumeIndex } from './context'
import { ControllerService } from './controller-service'
import { DiskDeleter } from './deleter'
import { DiskProvisioner } from './provisioner'
import { Resizer } from './resizer'

const leaseName = driverWorkloads.controller
/** Twice the sidecars' defaults, which halves the requests of an idle cluster. */
const electionTimes = {
  leaseDuration: seconds(30),
  renewDeadline: seconds(20),
  retryPeriod: seconds(10),
}

/**
 * A replica of the driver's controller. Most real drivers run external-provisioner,
 * external-attacher and external-resizer as sidecar containers with a Lease each. Here the three
 * share one process, one Lease and one set of informers.
 */
export class DriverController implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #options: DriverOptions
  readonly #log: Logger
  readonly #identity: string
  readonly #election: LeaderElection

  constructor(env: ProcessEnv, context: PodProgramContext, options: DriverOptions) {
    this.#env = env
    this.#context = context
    this.#options = options
    this.#log = new Logger(env, context, 'main.go')
    this.#identity = candidateIdentity(env)
    this.#election = new LeaderElection(env, this.#client(leaseName), {
      namespace: context.pod.namespace,
      name: leaseName,
      identity: this.#identity,
      ...electionTimes,
      onStartedLeading: () => void env.spawn(this.#lead()),
      onStoppedLeading: () => {
        this.#log.error('Stopped leading')
        env.exit(1)
      },
    })
  }

  start(): void {
    this.#log.info('Detected CSI driver', { driver: storageDriverOf(this.#options.spec).name })
    this.#log.info('Attempting to acquire leader lease...', { lock: this.#lock })
    this.#election.start()
  }

  /** Releases the Lease, so that draining the leader's node holds up no volume for long. */
  stop(): void {
    this.#election.release()
    this.#env.exit(0)
  }

  inspect(): ReturnType<LeaderElection['inspect']> {
    return this.#election.inspect()
  }

  get #lock(): string {
    return `${this.#context.pod.namespace}/${leaseName}`
  }

  #client(userAgent: string): ApiClient {
    return inClusterClient(this.#env, this.#context, { server: this.#options.apiServer, userAgent })
  }

  *#lead(): Task<void> {
    const env = this.#env
    this.#log.info('Successfully acquired lease', { lock: this.#lock })
    const logError = (_: string, text: string) => this.#log.errorLine(text)
    const informers = new InformerSet(env, this.#client(leaseName), logError)
    const shared = {
      env,
      driver: storageDriverOf(this.#options.spec),
      identity: this.#identity.replace(env.self.machine, this.#context.pod.name),
      claims: informers.for(PERSISTENTVOLUMECLAIMS).store,
      volumes: informers.for(PERSISTENTVOLUMES).store,
      classes: informers.for(STORAGECLASSES).store,
      attachments: informers.for(VOLUMEATTACHMENTS).store,
    }
    shared.attachments.addIndex(volumeIndex, ({ spec }) => spec.source.persistentVolumeName ?? '')
    const sidecar = (role: string): SidecarContext => ({
      ...shared,
      client: this.#client(`external-${role}`),
      service: new ControllerService(env, this.#options, `external-${role}`),
      log: new Logger(env, this.#context, `${role}.go`),
    })
    const provisioning = sidecar('provisioner')
    const provisioner = new DiskProvisioner(provisioning)
    const controllers = [
      provisioner,
      new DiskDeleter(provisioning, provisioner.recorder),
      new Attacher(sidecar('attacher')),
      new Resizer(sidecar('resizer')),
    ]
    informers.start()
    yield* informers.waitForCacheSync()
    for (const controller of controllers) controller.start()
  }
}
