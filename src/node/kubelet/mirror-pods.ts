import type { Node, Pod } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import { PODS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { isMirror, mirrorAnnotation } from './static-pods'

const retryDelay: Micros = seconds(3)

/** The kubelet state that mirror pod reconciliation reads. */
interface MirrorPlace {
  /** Returns the static pods that should be running. */
  readonly pods: () => readonly Pod[]
  /** The informer cache of the API server's pods on this node. */
  readonly known: { get(key: string): Pod | undefined; values(): Iterable<Pod> }
  readonly node: () => Node
}

/**
 * Keeps one mirror pod in the API server for each static pod, and deletes mirror pods whose static
 * pod no longer exists. The kubelet's mirror client (`pkg/kubelet/pod`).
 */
export class MirrorPods {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #place: MirrorPlace
  readonly #busy = new Set<string>()

  constructor(env: ProcessEnv, client: ApiClient, place: MirrorPlace) {
    this.#env = env
    this.#client = client
    this.#place = place
  }

  /** Creates missing mirror pods, and replaces those that are outdated or being deleted. */
  check(): void {
    for (const pod of this.#place.pods()) {
      if (!this.#isRight(pod)) this.#work(keyOf(pod))
    }
  }

  /** Deletes the mirror pods whose manifests were removed. */
  sweep(): void {
    for (const pod of this.#place.known.values()) {
      if (isMirror(pod) && !this.#wanted(keyOf(pod))) this.#work(keyOf(pod))
    }
  }

  #wanted(key: string): Pod | undefined {
    return this.#place.pods().find((pod) => keyOf(pod) === key)
  }

  #isRight(pod: Pod): boolean {
    const mirror = this.#place.known.get(keyOf(pod))
    return (
      mirror !== undefined &&
      mirror.metadata.deletionTimestamp === undefined &&
      mirror.metadata.annotations?.[mirrorAnnotation] === pod.metadata.uid
    )
  }

  #work(key: string): void {
    if (this.#busy.has(key)) return
    this.#busy.add(key)
    this.#env.spawn(this.#reconcile(key))
  }

  *#reconcile(key: string): Task<void> {
    for (;;) {
      const wanted = this.#wanted(key)
      const mirror = this.#place.known.get(key)
      if (wanted ? this.#isRight(wanted) : !mirror) break
      if (mirror) yield* this.#delete(mirror)
      else if (wanted) yield* this.#create(wanted)
      // Wait before checking again: the informer cache shows the write only after its watch event
      // arrives.
      yield* wait(this.#env.clock.sleep(retryDelay, 'kubelet.mirror'))
    }
    this.#busy.delete(key)
  }

  *#delete(mirror: Pod): Task<void> {
    const { namespace, name, uid } = mirror.metadata
    const options = { gracePeriodSeconds: 0, preconditions: { uid } }
    yield* this.#client.delete(PODS, { namespace, name }, options)
  }

  *#create(pod: Pod): Task<void> {
    const node = this.#place.node()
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
