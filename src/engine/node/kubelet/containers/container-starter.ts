import type {
  ConfigMap,
  Container,
  EphemeralContainer,
  FileKeySelector,
  Pod,
  Secret,
} from '../../../api/generated/core-v1'
import { fieldGap, unsimulatedPodFields } from '../../../api/kinds/pod/unsimulated-fields'
import type { ResourceRef } from '../../../api/object'
import { CONFIGMAPS, SECRETS } from '../../../api/resources'
import { recordComponentGap } from '../../../sim/notices'
import type { Future, Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { machineFiles, readInstalledFile } from '../../../userland/files/machine-files'
import type { ContainerStatus, Cri, CriResult, SandboxStatus } from '../../runtime/cri'
import { containerStartKey } from '../../runtime/cri'
import { crashBackoffKey, formatGoSeconds } from '../backoff'
import { nextAttempt, reportedContainer } from '../lost-container'
import { nodeAddresses } from '../options'
import type { ContainerKill } from '../pod-actions'
import type { PodContext } from '../pod-context'
import { killContainers } from '../pod-killer'
import { recordPodAction } from '../pod-steps'
import {
  addressesOf,
  fieldPathOf,
  latestContainer,
  previousContainer,
  type WaitingReason,
} from '../pod-view'
import type { ContainerTarget } from '../probes/http-get'
import { isStatic } from '../static-pods/static-pods'
import { withVolumeGroups } from '../volumes/managed-volumes'
import { mountsOf } from '../volumes/pod-directories'
import type { PodVolumes } from '../volumes/pod-volumes'
import { expandSubPaths } from '../volumes/sub-paths'
import { behaviorWarnings, callScopeOf, type FetchedConfigs } from './call-scope'
import { configRefs, containerConfig, containerEnv, type EnvResult } from './container-config'
import { readEnvFile } from './env-file'
import { runHook } from './hooks'
import { hostsFile } from './hosts-file'
import { guessUid, verifyRunAsNonRoot, withUid } from './non-root'
import { oomScoreAdj } from './oom-score'
import { loginFor } from './pull-secrets'
import { domainOf } from './sandbox-config'
import { withDefaultSeccomp } from './security-context'
import { undeclaredServicePorts } from './service-ports'

export type StartOutcome =
  | { readonly ok: true }
  | {
      readonly ok: false
      readonly waiting: WaitingReason | undefined
      /** The remaining crash back-off, if that is why the container was not started. */
      readonly backOff?: Micros
    }

/** The recorder drops an object's events after 25, which would hide the real ones. */
const behaviorWarningsMax = 5

/**
 * Waits for an image pull, and returns undefined if the pod worker is interrupted first. Short CRI
 * calls are not interruptible.
 */
export type Interruptible = <T>(future: Future<T>) => Task<T | undefined>

const servicesNotSyncedMessage =
  'services have not yet been read at least once, cannot construct envvars'
const interrupted: StartOutcome = { ok: false, waiting: undefined }

/**
 * Returns the message of the `Simulated` event, which real Kubernetes doesn't have. The event marks
 * a container whose image Kubarium doesn't implement completely.
 */
function simulatedMessage({ config: { image, isTask }, guessed }: ContainerStatus): string {
  if (guessed === 'details')
    return `Image "${image}" is only partly simulated: its other programs, files and ports are a guess`
  const substitute = isTask ? 'work of a few seconds' : 'a generic server'
  return `No program of image "${image}" is known here: ${substitute} runs in its place, as a guess`
}

/**
 * Returns the image volumes that a container mounts, each in the shape of a `Container`, as the
 * image puller expects.
 */
function volumeImages({ spec }: Pod, { volumeMounts }: Container): readonly Container[] {
  const images: Container[] = []
  for (const { name, image } of spec.volumes ?? []) {
    if (!image || !volumeMounts?.some((mount) => mount.name === name)) continue
    images.push({ name, image: image.reference, imagePullPolicy: image.pullPolicy })
  }
  return images
}

/**
 * Starts one container: checks the crash back-off, pulls the image, builds the config, creates and
 * starts the container, and runs its postStart hook. The kubelet's `doBackOff` and
 * `startContainer`.
 */
export class ContainerStarter {
  readonly #context: PodContext
  /** The containers that the current sync has killed. */
  readonly #killed: readonly ContainerKill[]

  constructor(context: PodContext, killed: readonly ContainerKill[]) {
    this.#context = context
    this.#killed = killed
  }

  *start(
    cri: Cri,
    pod: Pod,
    container: Container,
    sandbox: SandboxStatus,
    volumes: PodVolumes,
    interruptible: Interruptible,
  ): Task<StartOutcome> {
    const { recorder, puller, runtime, statusManager } = this.#context
    const path = fieldPathOf(pod, container)
    const last = latestContainer(cri.pod(pod.metadata.uid ?? ''), container.name)
    if (last?.state === 'running') return interrupted
    const backedOff = last && this.#checkBackOff(cri, pod, container, last)
    if (backedOff) return backedOff
    const login = yield* loginFor(this.#context, pod, container)
    const pulled = yield* puller.ensure(cri, pod, container, path, interruptible, login)
    if (!pulled.ok) return pulled
    for (const image of volumeImages(pod, container)) {
      const mountable = yield* puller.ensure(cri, pod, image, '', interruptible)
      if (!mountable.ok) return mountable
    }
    const fail = (reason: string, message: string): StartOutcome => {
      recorder.event(pod, 'Warning', 'Failed', `Error: ${message}`, path)
      return { ok: false, waiting: { reason, message } }
    }
    const fetched: FetchedConfigs = { configMaps: new Map(), secrets: new Map() }
    const env = yield* this.#environment(pod, container, { sandbox, fetched })
    if (!env.ok) return fail('CreateContainerConfigError', env.error)
    const { user: knownUser, isUserUnknown } = cri.image(container.image ?? '') ?? {}
    const guessedUid = isUserUnknown ? guessUid(pod, container) : undefined
    const user = guessedUid?.toString() ?? knownUser
    const nonRootError = verifyRunAsNonRoot(pod, container, user)
    if (nonRootError !== undefined) return fail('CreateContainerConfigError', nonRootError)
    const reported = reportedContainer(statusManager.status(pod.metadata.uid ?? ''), container.name)
    const attempt = nextAttempt(last, reported)
    const withSubPath = expandSubPaths(container, env.env)
    if (typeof withSubPath === 'string') return fail('CreateContainerConfigError', withSubPath)
    const managed = this.#context.volumeManager.current?.mountedVolumes(pod.metadata.uid ?? '')
    const configVolumes = volumes.prepareSubPaths(withSubPath)
    const mounts = mountsOf(pod, withSubPath, {
      configVolumes,
      managed,
      machine: () => machineFiles(this.#context.env),
    })
    if (typeof mounts === 'string') return fail('CreateContainerConfigError', mounts)
    const { hostname } = sandbox.config
    const machineHosts = () => readInstalledFile(this.#context.env, '/etc/hosts')
    const { clusterDomain, seccompDefault } = this.#context.options.configuration
    const domain = domainOf(pod, clusterDomain)
    const hosts = hostsFile(pod, { ips: addressesOf(sandbox), hostname, domain }, machineHosts)
    const { targetContainerName } = container as EphemeralContainer
    const running = cri.pod(pod.metadata.uid ?? '')
    const target = targetContainerName && latestContainer(running, targetContainerName)?.id
    const score = oomScoreAdj(pod, container, this.#context.options.capacity.memory)
    const mounted = {
      hosts,
      mounts,
      oomScoreAdj: score,
      servicePorts: undeclaredServicePorts(this.#context, pod, container),
      callScope: callScopeOf(this.#context, { pod, container, fetched }),
      ...(target ? { target } : {}),
    }
    const confined = seccompDefault ? withDefaultSeccomp(pod) : pod
    const config = withVolumeGroups(
      withUid(containerConfig(confined, container, attempt, env.env, mounted), guessedUid),
      managed,
    )
    const created = yield* runtime.guard(cri.createContainer(sandbox.id, config))
    if (!created) return interrupted
    if (!created.ok) return fail('CreateContainerError', created.error)
    this.#prune(cri, pod, container)
    recorder.event(pod, 'Normal', 'Created', 'Container created', path)
    if (attempt === 0) this.#reportSimulated(pod, container, created.value)
    const started: CriResult<undefined> | undefined = yield* runtime.guard(
      cri.startContainer(created.value.id),
    )
    if (!started) return interrupted
    if (!started.ok) return fail('RunContainerError', started.error)
    volumes.updateContainers(configVolumes)
    recorder.event(pod, 'Normal', 'Started', 'Container started', path)
    this.#context.env.causes.current = recordPodAction(this.#context.env, pod, {
      verb: 'start',
      text: `${attempt === 0 ? 'started' : 'restarted'} {container}`,
      isRestart: attempt > 0,
      container,
      keys: [containerStartKey(created.value.id)],
    })
    return yield* this.#postStart(pod, { cri, container, status: created.value, podIp: sandbox.ip })
  }

  #reportSimulated(pod: Pod, container: Container, status: ContainerStatus): void {
    const report = (message: string) =>
      this.#context.recorder.event(pod, 'Normal', 'Simulated', message, fieldPathOf(pod, container))
    if (status.guessed) report(simulatedMessage(status))
    if (container.name !== pod.spec.containers[0]?.name) return
    for (const field of unsimulatedPodFields('Pod', pod)) {
      const notice = recordComponentGap(this.#context.env, fieldGap(field))
      this.#context.recorder.event(pod, 'Normal', 'Simulated', notice)
    }
    for (const warning of behaviorWarnings(this.#context, pod).slice(0, behaviorWarningsMax)) {
      this.#context.recorder.event(pod, 'Warning', 'InvalidBehavior', warning)
    }
  }

  #checkBackOff(
    cri: Cri,
    pod: Pod,
    container: Container,
    latest: ContainerStatus,
  ): StartOutcome | undefined {
    // `doBackOff` reads the status from before the sync's kills. So a container that fails its
    // probe restarts at once, for as long as it runs longer than the back-off lasts.
    const wasKilled = this.#killed.some(({ status }) => status.id === latest.id)
    const last = wasKilled ? previousContainer(cri.pod(latest.podUid), latest) : latest
    if (last?.state !== 'exited') return undefined
    const { crashBackoff, env, recorder } = this.#context
    const { uid, name, namespace } = pod.metadata
    const key = crashBackoffKey(latest.podUid, container)
    const now = env.clock.wall()
    const remaining = crashBackoff.remaining(key, last.finishedAt, now)
    if (remaining <= 0) {
      crashBackoff.next(key, last.finishedAt, now)
      return undefined
    }
    const where = `container=${container.name} pod=${name}_${namespace}(${uid})`
    const text = `Back-off restarting failed container ${container.name} in pod ${name}_${namespace}(${uid})`
    recorder.event(pod, 'Warning', 'BackOff', text, fieldPathOf(pod, container))
    const message = `back-off ${formatGoSeconds(crashBackoff.delay(key))} restarting failed ${where}`
    return { ok: false, waiting: { reason: 'CrashLoopBackOff', message }, backOff: remaining }
  }

  /** Resolves a container's variables, and leaves the objects that they come from in `fetched`. */
  *#environment(
    pod: Pod,
    container: Container,
    { sandbox, fetched }: { sandbox: SandboxStatus; fetched: FetchedConfigs },
  ): Task<EnvResult> {
    const { options, serviceEnvironments, allocatable } = this.#context
    if (!serviceEnvironments.hasSynced && !isStatic(pod))
      return { ok: false, error: servicesNotSyncedMessage }
    const links = pod.spec?.enableServiceLinks ?? true
    const services = serviceEnvironments.forNamespace(pod.metadata.namespace ?? '', links)
    if (!container.env && !container.envFrom) return { ok: true, env: services }
    const refs = configRefs(container)
    const context = {
      podIps: addressesOf(sandbox),
      hostIps: nodeAddresses(options),
      nodeName: options.nodeName,
      services,
      allocatable: allocatable(),
      readEnvFile: (ref: FileKeySelector) => readEnvFile(machineFiles(this.#context.env), pod, ref),
    }
    const configMaps = yield* this.#read<ConfigMap>(CONFIGMAPS, pod, refs.configMaps)
    if (typeof configMaps === 'string') return { ok: false, error: configMaps }
    const secrets = yield* this.#read<Secret>(SECRETS, pod, refs.secrets)
    if (typeof secrets === 'string') return { ok: false, error: secrets }
    fetched.configMaps = configMaps
    fetched.secrets = secrets
    return containerEnv(pod, container, fetched, context)
  }

  /** Returns the node's cached copies of the objects that exist, or the cache's error message. */
  *#read<T extends ConfigMap | Secret>(
    ref: ResourceRef<T>,
    { metadata: { namespace = 'default' } }: Pod,
    names: readonly string[],
  ): Task<Map<string, T> | string> {
    const found = new Map<string, T>()
    for (const name of names) {
      const object = yield* this.#context.configs.read<T>({ ref, namespace, name })
      if (typeof object === 'string') return object
      if (object) found.set(name, object)
    }
    return found
  }

  /**
   * Removes old instances of a container, except the newest exited one, which provides `lastState`.
   */
  #prune(cri: Cri, pod: Pod, container: Container): void {
    const { containers } = cri.pod(pod.metadata.uid ?? '')
    if (containers.length <= 2) return
    const instances = containers.filter((status) => status.config.name === container.name)
    for (const old of instances.slice(0, -2)) cri.removeContainer(old.id)
  }

  *#postStart(pod: Pod, target: ContainerTarget): Task<StartOutcome> {
    const { cri, container, status } = target
    const hook = container.lifecycle?.postStart
    if (!hook) return { ok: true }
    const message = yield* runHook(this.#context.env, pod, target, hook)
    if (message === undefined) return { ok: true }
    const path = fieldPathOf(pod, container)
    const text = 'PostStartHook failed'
    this.#context.recorder.event(pod, 'Warning', 'FailedPostStartHook', text, path)
    const grace = pod.spec?.terminationGracePeriodSeconds ?? 30
    yield* killContainers(this.#context, cri, pod, [status], () => grace, 'FailedPostStartHook')
    return { ok: false, waiting: { reason: 'PostStartHookError', message } }
  }
}
