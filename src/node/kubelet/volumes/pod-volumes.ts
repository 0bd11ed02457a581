import type { Pod } from '../../../api/generated/core-v1'
import type { Timer } from '../../../sim/process'
import type { Future, Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { jsonEqual } from '../../../std/json-equal'
import { machineFiles } from '../../../userland/files/machine-files'
import { addJitter } from '../backoff'
import { periodOf } from '../configuration'
import { nodeAddresses } from '../options'
import type { PodContext } from '../pod-context'
import { recordPodAction } from '../pod-steps'
import { containerNamed } from '../pod-view'
import { configSources, downwardItems } from './config-volumes'
import { hasManagedVolumes, mountRetryMax, mountRetryMin, usedVolumesOf } from './managed-volumes'
import { removeEmptyDirs, removePodDirectory, setUpDirectoryVolumes } from './pod-directories'
import { PodTokens } from './pod-tokens'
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
 * change. The per-pod part of the kubelet's volume manager.
 */
export class PodVolumes {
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
  #unsubscribes: readonly (() => void)[] | undefined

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
   * Sets up the pod's config, emptyDir and hostPath volumes. Returns the delay before a retry on
   * failure, or undefined on success.
   */
  *mount(): Task<Micros | undefined> {
    const { recorder, configs, options, allocatable, env } = this.#context
    const pod = this.#owner.pod
    const { nodeName } = options
    const downward = { hostIps: nodeAddresses(options), nodeName, allocatable: allocatable() }
    const sources = { configs, tokens: this.#tokens, downward, rootCertificate: options.rootCa }
    this.#unsubscribes ??= configSources(pod).map((source) =>
      configs.subscribe(source, () => this.#onSourceChange()),
    )
    const mounted = yield* mountVolumes(sources, pod)
    const hasDirectories = pod.spec.volumes?.some(({ emptyDir, hostPath }) => emptyDir ?? hostPath)
    const setUpError = mounted.ok && hasDirectories && setUpDirectoryVolumes(pod, this.#context)
    if (!mounted.ok || setUpError) {
      const message = mounted.ok ? `${setUpError}` : mounted.message
      recorder.event(pod, 'Warning', 'FailedMount', message)
      if (this.#retryDelay === mountRetryMin) {
        env.causes.current = recordPodAction(env, pod, {
          verb: 'startFailed',
          text: "couldn't mount a volume for {pod}",
          reason: 'FailedMount',
          error: message,
        })
      }
      const delay = this.#retryDelay
      this.#retryDelay = Math.min(delay * 2, mountRetryMax)
      return delay
    }
    this.#configVolumes = mounted.volumes
    this.#retryDelay = mountRetryMin
    const { renewIn } = this.#tokens
    if (renewIn !== undefined)
      this.#scheduleUpdate(Math.max(renewIn, updateDelayMax(this.#context)))
    return undefined
  }

  /**
   * Schedules a volume update if labels or annotations have changed and a downwardAPI volume
   * exposes them.
   */
  onPodUpdate(before: Pod): void {
    const now = this.#owner.pod
    // An ephemeral container may be the first to use a volume.
    if (now.spec.ephemeralContainers && usedVolumesOf(now).length > usedVolumesOf(before).length)
      this.#configVolumes = undefined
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
    this.#updateTimer?.cancel()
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
  onSync(): void {
    this.#syncAt = this.#context.env.clock.monotonic()
    if (this.#isStale) this.#scheduleUpdate(0)
  }

  #onSourceChange(): void {
    if (!this.#configVolumes) return
    const { env, options } = this.#context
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
    this.#updateTimer = env.clock.after(
      delay,
      () => {
        this.#updateTimer = undefined
        env.spawn(this.#update())
      },
      'kubelet.volumes',
    )
  }

  /**
   * Updates the config volumes in running containers. A subPath mount keeps the contents that it
   * had when the container started.
   */
  *#update(): Task<void> {
    this.#isStale = false
    const retryDelay = yield* this.mount()
    const cri = this.#context.runtime.cri
    const pod = this.#owner.pod
    if (retryDelay !== undefined || !cri || !this.#configVolumes) return
    for (const { id, state, config } of cri.pod(pod.metadata.uid ?? '').containers) {
      const container = containerNamed(pod, config.name)
      if (state !== 'running' || !container) continue
      for (const mount of container.volumeMounts ?? []) {
        const configVolume = this.#configVolumes.find(({ name }) => name === mount.name)
        if ((mount.subPath ?? mount.subPathExpr) || !configVolume) continue
        cri.updateVolume(id, mount.mountPath.replace(/\/+$/, ''), configVolume)
      }
    }
  }
}
