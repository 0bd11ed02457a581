import type { Node, Pod } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { isMirror, mirrorAnnotation } from './static-pods'

/** A master's first attempt can reach its API server before that has created `kube-system`. */
const firstRetryDelay: Micros = seconds(1)
const retryDelay: Micros = seconds(3)

/** The kubelet state that mirror pod reconciliation reads. */
interface MirrorPodsDeps {
  /** Returns the static pods that should be running. */
  readonly staticPods: () => readonly Pod[]
  /** The informer cache of the API server's pods on this node. */
  readonly apiPods: { get(key: string): Pod | undefined; values(): Iterable<Pod> }
  readonly node: () => Node
}

/**
 * Keeps one mirror pod in the API server for each static pod, and deletes mirror pods whose static
 * pod no longer exists. The kubelet's mirror client (`pkg/kubelet/pod`).
 */
export class MirrorPods {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #deps: MirrorPodsDeps
  readonly #busy = new Set<string>()

  constructor(env: ProcessEnv, client: ApiClient, deps: MirrorPodsDeps) {
    this.#env = env
    this.#client = client
    this.#deps = deps
  }

  /** Creates missing mirror pods, and replaces those that are outdated or being deleted. */
  ensure(): void {
    for (const pod of this.#deps.staticPods()) {
      if (!this.#hasCurrentMirror(pod)) this.#enqueue(keyOf(pod))
    }
  }

  /** Deletes the mirror pods whose manifests were removed. */
  deleteOrphans(): void {
    for (const pod of this.#deps.apiPods.values()) {
      if (isMirror(pod) && !this.#staticPod(keyOf(pod))) this.#enqueue(keyOf(pod))
    }
  }

  #staticPod(key: string): Pod | undefined {
    return this.#deps.staticPods().find((pod) => keyOf(pod) === key)
  }

  #hasCurrentMirror(pod: Pod): boolean {
    const mirror = this.#deps.apiPods.get(keyOf(pod))
    return (
      mirror !== undefined &&
      mirror.metadata.deletionTimestamp === undefined &&
      mirror.metadata.annotations?.[mirrorAnnotation] === pod.metadata.uid
    )
  }

  #enqueue(key: string): void {
    if (this.#busy.has(key)) return
    this.#busy.add(key)
    this.#env.spawn(this.#reconcile(key))
  }

  *#reconcile(key: string): Task<void> {
    for (let delay = firstRetryDelay; ; delay = retryDelay) {
      const desired = this.#staticPod(key)
      const mirror = this.#deps.apiPods.get(key)
      if (desired ? this.#hasCurrentMirror(desired) : !mirror) break
      if (mirror) yield* this.#delete(mirror)
      else if (desired) yield* this.#create(desired)
      // Wait before checking again: the informer cache shows the write only after its watch event
      // arrives.
      yield* wait(this.#env.clock.sleep(delay, 'kubelet.mirror'))
    }
    this.#busy.delete(key)
  }

  *#delete(mirror: Pod): Task<void> {
    const { namespace, name, uid } = mirror.metadata
    const options = { gracePeriodSeconds: 0, preconditions: { uid } }
    yield* this.#client.delete(PODS, { namespace, name }, options)
  }

  *#create(pod: Pod): Task<void> {
    const node = this.#deps.node()
    const { uid = '', ...metadata } = pod.metadata
    if (node.metadata.uid === undefined) return
    const owner = {
      apiVersion: 'v1',
      kind: 'Node',
      name: node.metadata.name,
      uid: node.metadata.uid,
      controller: true,
    }
    yield* this.#client.create<Pod>(PODS, {
      ...pod,
      metadata: {
        ...metadata,
        annotations: { ...metadata.annotations, [mirrorAnnotation]: uid },
        ownerReferences: [owner],
      },
    })
  }
}
