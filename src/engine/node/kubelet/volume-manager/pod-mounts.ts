// The volumes of one pod, from the first attempt to mount them until they are unmounted. The
// per-pod work of the kubelet's `desiredStateOfWorldPopulator` and `reconciler`.

import type { Node, Pod, Volume } from '../../../api/generated/core-v1'
import { nodeMatchesTerm } from '../../../api/workloads/node-selector'
import { recordComponentGap } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import { Future, type Task, wait } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { syncRetryDelay } from '../backoff'
import { recordPodAction } from '../pod-steps'
import { type MountedVolume, managedVolumesOf } from '../volumes/managed-volumes'
import { retryDelay, retryUntilSuccess } from './backoff'
import { Cancellation } from './cancellation'
import { childPaths, pluginDirectory } from './volume-files'
import { type SetUpResult, stepFailure, type VolumeHost, type VolumePlugin } from './volume-plugin'
import { resolveVolume, type VolumeSpec } from './volume-spec'

/** The fields of a PersistentVolume's spec, or of a pod's volume, that are not a volume source. */
const nonSourceFields =
  /^(name|accessModes|capacity|claimRef|mountOptions|nodeAffinity|persistentVolume|storageClass|volume)/

export class PodMounts {
  /** The mounted volumes, by their name in the pod. */
  readonly mounted = new Map<string, MountedVolume>()
  readonly #host: VolumeHost
  readonly #plugins: readonly VolumePlugin[]
  readonly #uid: string
  /** The task that mounts and maintains each volume, by its name in the pod. */
  readonly #tasks = new Map<string, Future<void>>()
  /** Why volumes have no source yet, by their name in the pod. */
  readonly #resolveErrors = new Map<string, string>()
  readonly #released: Cancellation
  #unmounted: Future<void> | undefined
  #hasFailed = false

  constructor(host: VolumeHost, plugins: readonly VolumePlugin[], uid: string) {
    this.#host = host
    this.#plugins = plugins
    this.#uid = uid
    this.#released = new Cancellation(host.env.clock)
  }

  get isMounted(): boolean {
    return this.mounted.size === this.#tasks.size
  }

  /** Starts mounting the pod's volumes, and calls `onMounted` when the last one is mounted. */
  mount(pod: Pod, onMounted: () => void): void {
    const added = managedVolumesOf(pod).filter(({ name }) => !this.#tasks.has(name))
    for (const { name } of added) this.#tasks.set(name, new Future())
    for (const volume of added) {
      const finished = this.#tasks.get(volume.name)
      this.#host.env.spawn(this.#run(pod, volume, onMounted)).onDone(() => finished?.resolve())
    }
  }

  /** Resolves when no volume of the pod is mounted. The pod's containers must have stopped. */
  unmount(): Future<void> {
    this.#unmounted ??= this.#host.env.spawn(this.#tearDown())
    return this.#unmounted
  }

  *#run(pod: Pod, volume: Volume, onMounted: () => void): Task<void> {
    const { env } = this.#host
    const released = this.#released
    const spec = yield* this.#resolve(pod, volume)
    if (!spec) return
    const plugin = this.#plugins.find((candidate) => candidate.canSupport(spec))
    const directory = `${pluginDirectory(this.#uid, plugin?.name ?? '')}/${spec.name}`
    const toMount = { pod, spec, directory, released }
    for (let failures = 1; !released.isCancelled; failures++) {
      const refusal = checkMountable(env, spec, this.#host.node())
      const result = refusal ?? (plugin ? yield* plugin.setUp(toMount) : refuseType(env, spec))
      if (released.isCancelled) return
      if (result.ok) {
        this.mounted.set(volume.name, {
          path: result.path,
          readOnly: spec.readOnly,
          group: groupOf(spec),
        })
        env.causes.current = recordPodAction(env, pod, {
          verb: 'mount',
          text: `mounted volume ${spec.name}`,
        })
        if (this.isMounted) onMounted()
        if (plugin?.maintain) yield* plugin.maintain(toMount)
        return
      }
      this.#reportFailure(pod, result.message)
      yield* wait(released.sleep(retryDelay(failures)))
    }
  }

  /** Waits until a volume has a source. Undefined if the pod has released its volumes first. */
  *#resolve(pod: Pod, volume: Volume): Task<VolumeSpec | undefined> {
    const { env, client } = this.#host
    while (!this.#released.isCancelled) {
      const spec = yield* resolveVolume(client, pod, volume)
      if (this.#released.isCancelled) break
      if (typeof spec !== 'string') {
        this.#resolveErrors.delete(volume.name)
        return spec
      }
      this.#resolveErrors.set(volume.name, spec)
      this.#reportFailure(pod, this.#resolveFailureMessage())
      yield* wait(this.#released.sleep(syncRetryDelay([], env.random)))
    }
    return undefined
  }

  /** Formats the error of the kubelet's `WaitForAttachAndMount`. */
  #resolveFailureMessage(): string {
    const unmounted = [...this.#tasks.keys()].filter((name) => !this.mounted.has(name)).sort()
    const failed = [...this.#resolveErrors.keys()].sort()
    const errors = failed.map((name) => this.#resolveErrors.get(name)).join('; ')
    const lists = `unmounted volumes=[${unmounted.join(' ')}], unattached volumes=[], failed to process volumes=[${failed.join(' ')}]`
    return `Unable to attach or mount volumes: ${lists}: ${errors}`
  }

  #reportFailure(pod: Pod, message: string): void {
    const { env, recorder } = this.#host
    recorder.event(pod, 'Warning', 'FailedMount', message)
    if (this.#hasFailed) return
    this.#hasFailed = true
    env.causes.current = recordPodAction(env, pod, {
      verb: 'startFailed',
      text: "couldn't mount a volume for {pod}",
      reason: 'FailedMount',
      error: message,
    })
  }

  *#tearDown(): Task<void> {
    const { env } = this.#host
    this.#released.cancel()
    for (const task of this.#tasks.values()) yield* wait(task)
    for (const plugin of this.#plugins) {
      for (const directory of childPaths(env, pluginDirectory(this.#uid, plugin.name))) {
        const name = directory.slice(directory.lastIndexOf('/') + 1)
        yield* retryUntilSuccess(env, function* () {
          const error = yield* plugin.tearDown(directory)
          return error && `UnmountVolume.TearDown failed for volume "${name}" : ${error}`
        })
      }
    }
  }
}

/** Returns the failure for a volume that this node can't mount. Undefined if it can. */
function checkMountable(env: ProcessEnv, spec: VolumeSpec, node: Node): SetUpResult | undefined {
  const { nodeAffinity, volumeMode, csi } = spec.persistentVolume?.spec ?? {}
  const terms = nodeAffinity?.required?.nodeSelectorTerms
  if (terms && !terms.some((term) => nodeMatchesTerm(node, term))) {
    return stepFailure('NodeAffinity check', spec, 'no matching NodeSelectorTerms')
  }
  if (volumeMode !== 'Block' || csi) return undefined
  const reason = recordComponentGap(
    env,
    refusedGap('field', 'volumeMode: Block', 'Kubarium simulates raw block volumes only with CSI'),
  )
  return {
    ok: false,
    message: `MapVolume.SetUpDevice failed for volume "${spec.name}" : ${reason}`,
  }
}

function groupOf({ persistentVolume }: VolumeSpec): number | undefined {
  const gid = persistentVolume?.metadata.annotations?.['pv.beta.kubernetes.io/gid'] ?? ''
  return /^\d{1,9}$/.test(gid) ? Number(gid) : undefined
}

function refuseType(env: ProcessEnv, spec: VolumeSpec): SetUpResult {
  const fields = Object.keys(spec.persistentVolume?.spec ?? spec.volume)
  const type = fields.find((field) => !nonSourceFields.test(field))
  const gap = refusedGap('field', `${type}`, `${type} volumes aren't simulated in Kubarium`)
  return stepFailure('SetUp', spec, recordComponentGap(env, gap))
}
