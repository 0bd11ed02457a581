import type { Container, Pod } from '../../../api/generated/core-v1'
import type { Timer } from '../../../sim/process'
import type { Future, Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { jsonEqual } from '../../../std/json-equal'
import { machineFiles } from '../../../userland/files/machine-files'
import type { Cri } from '../../runtime/cri'
import { addJitter } from '../backoff'
import type { ConfigSummary } from '../config-watch'
import { periodOf } from '../configuration'
import { nodeAddresses } from '../options'
import type { PodContext } from '../pod-context'
import { recordPodAction } from '../pod-steps'
import { containerNamed } from '../pod-view'
import { configSources, downwardItems, startSources } from './config-volumes'
import { hasManagedVolumes, mountRetryMax, mountRetryMin, usedVolumesOf } from './managed-volumes'
import { removeEmptyDirs, removePodDirectory, setUpDirectoryVolumes } from './pod-directories'
import { PodTokens } from './pod-tokens'
import { withSubPathDirectory } from './sub-paths'
import { type ConfigVolumes, mountVolumes } from './volumes'

/**
 * The longest delay before mounted files are updated. The real kubelet updates them on a pod's
 * periodic sync, whose period has up to 50 % of jitter.
 */
const updateDelayMax = ({ options }: PodContext): Micros =>
  Math.round(1.5 * periodOf(options.configuration.syncFrequency))

/** After this many periods with jitter, the time of a pod's next sync is random. */
const drawnSyncsMax = 20

/** The pod worker that the volumes belong to. */
interface Owner {
  readonly pod: Pod
  wake(): void
}

/**
 * Sets up one pod's volumes before its containers start, and updates them when their sources
 * change. The per-pod part of the kubelet's volume manager. It also holds the pod's references to
 * the node's cache of ConfigMaps and Secrets.
 */
export class PodVolumes {
  /** The message of the latest FailedMount event. Undefined once `mount` has succeeded. */
  mountError: string | undefined
  readonly #context: PodContext
  readonly #owner: Owner
  readonly #tokens: PodTokens
  #configVolumes: ConfigVolumes | undefined
  #retryDelay: Micros = mountRetryMin
  #updateTimer: Timer | undefined
  #updateAt: Micros = 0
  /** Whether a source has changed since the files were last written. */
  #isStale = false
  /** The pod's last sync, or the next periodic one once a source has changed. */
  #syncAt: Micros = 0
  /** Undefined until the pod's first sync. */
  #unsubscribes: readonly (() => void)[] | undefined
  #isReleased = false

  constructor(context: PodContext, owner: Owner) {
    this.#context = context
    this.#owner = owner
    this.#tokens = new PodTokens(context.client, context.env.clock)
  }

  /** The files of the pod's config volumes. Undefined until they are set up. */
  get configVolumes(): ConfigVolumes | undefined {
    return this.#configVolumes
  }

  /**
   * When the files next follow their sources, on the monotonic clock: at the pod's next periodic
   * sync, or at the retry of a failed update. Undefined while they match the node's cache.
   */
  get refreshAt(): Micros | undefined {
    const isBehind = this.#isStale || this.#retryDelay !== mountRetryMin
    return isBehind && this.#updateTimer ? this.#updateAt : undefined
  }

  summary(): ConfigSummary {
    const { pod } = this.#owner
    const sources = [...configSources(pod), ...startSources(pod)]
    const copies = sources.flatMap((source) => this.#context.configs.copyOf(source) ?? [])
    return { refreshAt: this.refreshAt, copies }
  }

  /**
   * Has the volume manager mount the pod's claims and network volumes. Returns whether they are
   * mounted; if not, the pod worker is woken when they are.
   */
  mountManaged(): boolean {
    const owner = this.#owner
    if (!hasManagedVolumes(owner.pod)) return true
    return this.#context.volumeManager.get().mount(owner.pod, () => owner.wake())
  }

  /** Has the volume manager unmount the pod's volumes. Undefined if it manages none of them. */
  unmountManaged(): Future<void> | undefined {
    const { pod } = this.#owner
    if (!hasManagedVolumes(pod)) return undefined
    return this.#context.volumeManager.current?.unmount(pod.metadata.uid ?? '')
  }

  /**
   * Sets up the pod's config, emptyDir and hostPath volumes, or updates them if a source has changed.
   * Returns the delay before a retry if they aren't mounted. A failed update keeps the old files.
   */
  *mount(): Task<Micros | undefined> {
    if (!this.#configVolumes) return yield* this.#setUp()
    if (this.#isStale) yield* this.#update()
    return undefined
  }

  /**
   * Creates a starting container's missing subPaths in the config volumes, and returns these
   * volumes. The config part of the kubelet's `makeMounts`.
   */
  prepareSubPaths({ volumeMounts = [] }: Container): ConfigVolumes {
    const before = this.#configVolumes
    for (const { name, subPath } of volumeMounts) {
      if (!subPath) continue
      this.#configVolumes = this.#configVolumes?.map((volume) =>
        volume.name === name ? withSubPathDirectory(volume, subPath) : volume,
      )
    }
    this.updateContainers(before)
    return this.#configVolumes ?? []
  }

  /**
   * Gives the running containers each config volume that differs from `before`. A subPath mount keeps
   * the contents that it had when the container started.
   */
  updateContainers(before: ConfigVolumes | undefined): void {
    const { cri } = this.#context.runtime
    this.#context.watchlist.onContainerChange(this.#owner.pod.metadata.uid ?? '')
    if (!cri || !this.#configVolumes || this.#configVolumes === before) return
    const changed = this.#configVolumes.filter((volume) => !before?.includes(volume))
    const { pod } = this.#owner
    for (const { id, state, config } of cri.pod(pod.metadata.uid ?? '').containers) {
      if (state !== 'running') continue
      for (const mount of containerNamed(pod, config.name)?.volumeMounts ?? []) {
        const configVolume = changed.find(({ name }) => name === mount.name)
        if (mount.subPath || mount.subPathExpr || !configVolume) continue
        cri.updateVolume(id, mount.mountPath.replace(/\/+$/, ''), configVolume)
      }
    }
  }

  /** Writes the volumes. Returns the delay before a retry if one has failed. */
  *#setUp(): Task<Micros | undefined> {
    const { configs, options, allocatable } = this.#context
    const pod = this.#owner.pod
    const { nodeName } = options
    const downward = { hostIps: nodeAddresses(options), nodeName, allocatable: allocatable() }
    const sources = { configs, tokens: this.#tokens, downward, rootCertificate: options.rootCa }
    this.#isStale = false
    const before = this.#configVolumes
    const { volumes, errors } = yield* mountVolumes(sources, pod, before)
    if (this.#isReleased) return undefined
    if (!volumes) return this.#reportFailure(errors)
    const hasDirectories = pod.spec.volumes?.some(({ emptyDir, hostPath }) => emptyDir ?? hostPath)
    const error = !before && hasDirectories && setUpDirectoryVolumes(pod, this.#context)
    if (error) return this.#reportFailure([error])
    this.#configVolumes = volumes
    this.updateContainers(before)
    if (errors.length > 0) return this.#reportFailure(errors)
    this.mountError = undefined
    this.#retryDelay = mountRetryMin
    const { renewIn } = this.#tokens
    if (renewIn !== undefined)
      this.#scheduleUpdate(Math.max(renewIn, updateDelayMax(this.#context)))
    return undefined
  }

  /** Records the `FailedMount` events, and returns the delay before a retry. */
  #reportFailure(messages: readonly string[]): Micros {
    this.mountError = messages[0]
    const { recorder, env } = this.#context
    const { pod } = this.#owner
    for (const message of messages) recorder.event(pod, 'Warning', 'FailedMount', message)
    const delay = this.#retryDelay
    if (delay === mountRetryMin) {
      env.causes.current = recordPodAction(env, pod, {
        verb: 'startFailed',
        text: "couldn't mount a volume for {pod}",
        reason: 'FailedMount',
        error: messages[0],
      })
    }
    this.#retryDelay = Math.min(delay * 2, mountRetryMax)
    return delay
  }

  /** Replaces the pod's references to the node's cache. The kubelet's `RegisterPod`. */
  #register(): void {
    const { configs, watchlist, restartedAt } = this.#context
    const { pod } = this.#owner
    const earlier = this.#unsubscribes ?? []
    const watch = () => watchlist.onSourceChange(pod.metadata.uid ?? '')
    this.#unsubscribes = configSources(pod)
      .map((source) => configs.subscribe(source, () => this.#onSourceChange()))
      .concat(startSources(pod).map((source) => configs.subscribe(source, () => watch())))
    // A source may have changed while no kubelet ran.
    if (restartedAt !== undefined && this.#unsubscribes.length > 0) watch()
    for (const unsubscribe of earlier) unsubscribe()
  }

  /**
   * Schedules a volume update if labels or annotations have changed and a downwardAPI volume
   * exposes them.
   */
  onPodUpdate(before: Pod): void {
    const now = this.#owner.pod
    // An ephemeral container may be the first to use a volume, a ConfigMap or a Secret.
    if (now.spec.ephemeralContainers?.length !== before.spec.ephemeralContainers?.length) {
      if (usedVolumesOf(now).length > usedVolumesOf(before).length) this.#configVolumes = undefined
      if (this.#unsubscribes && !this.#isReleased) this.#register()
    }
    const isSame = (field: 'labels' | 'annotations') =>
      jsonEqual(now.metadata[field], before.metadata[field])
    if (isSame('labels') && isSame('annotations')) return
    const paths = downwardItems(now).map(({ fieldRef }) => fieldRef?.fieldPath ?? '')
    if (paths.some((path) => /^metadata\.(labels|annotations)/.test(path))) this.#onSourceChange()
  }

  /** Updates the files that expose requests and limits. A resize syncs the pod at once. */
  onResize(): void {
    const isExposed = downwardItems(this.#owner.pod).some((item) => item.resourceFieldRef)
    if (isExposed && this.#configVolumes) this.#scheduleUpdate(0)
  }

  /** Stops updating the volumes of a pod that has ended, and deletes its emptyDir volumes. */
  release(): void {
    this.#isReleased = true
    this.#cancelUpdate()
    this.#configVolumes = undefined
    for (const unsubscribe of this.#unsubscribes ?? []) unsubscribe()
    this.#unsubscribes = []
    const { metadata, spec } = this.#owner.pod
    if (!spec.volumes?.some(({ emptyDir }) => emptyDir)) return
    removeEmptyDirs(machineFiles(this.#context.env), metadata.uid ?? '')
  }

  /** Removes the pod's directory, when the pod leaves this node. */
  stop(): void {
    this.release()
    const { metadata, spec } = this.#owner.pod
    if (spec?.volumes?.some(({ emptyDir }) => emptyDir) || hasManagedVolumes(this.#owner.pod)) {
      removePodDirectory(machineFiles(this.#context.env), metadata.uid ?? '')
    }
  }

  /** Each sync of the pod updates its files, and starts a new period. */
  onSync(cri: Cri): void {
    const { env, restartedAt } = this.#context
    this.#syncAt = env.clock.monotonic()
    if (this.#isStale) this.#scheduleUpdate(0)
    if (this.#unsubscribes) return
    this.#register()
    if (restartedAt === undefined) return
    // A restarted kubelet takes over the volumes of the containers that are still running.
    const { containers } = cri.pod(this.#owner.pod.metadata.uid ?? '')
    if (containers.some(({ state }) => state === 'running')) this.#scheduleUpdate(0)
  }

  #onSourceChange(): void {
    if (!this.#configVolumes) return
    const { env, options, watchlist } = this.#context
    watchlist.onSourceChange(this.#owner.pod.metadata.uid ?? '')
    const now = env.clock.monotonic()
    const period = periodOf(options.configuration.syncFrequency)
    // Periodic syncs without an effect don't run, so their times are drawn only now.
    this.#syncAt = Math.max(this.#syncAt, now - drawnSyncsMax * period)
    while (this.#syncAt <= now) this.#syncAt += addJitter(period, env.random)
    this.#isStale = true
    this.#scheduleUpdate(this.#syncAt - now)
  }

  /** Schedules a volume update after `delay`, unless one is already scheduled sooner. */
  #scheduleUpdate(delay: Micros): void {
    const { env } = this.#context
    const at = env.clock.monotonic() + delay
    if (this.#updateTimer && this.#updateAt <= at) return
    this.#updateTimer?.cancel()
    this.#updateAt = at
    this.#updateTimer = env.clock.after(delay, () => env.spawn(this.#update()), 'kubelet.volumes')
  }

  #cancelUpdate(): void {
    this.#updateTimer?.cancel()
    this.#updateTimer = undefined
  }

  *#update(): Task<void> {
    this.#cancelUpdate()
    const retryDelay = yield* this.#setUp()
    if (retryDelay !== undefined) this.#scheduleUpdate(retryDelay)
  }
}
