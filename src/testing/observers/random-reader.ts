import type { Status } from '#engine/api/generated/meta-v1'
import type { KubeObject } from '#engine/api/object'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { WatchHandle } from '#engine/client/transport'
import type { Cluster } from '#engine/cluster/cluster'
import type { Random } from '#engine/sim/random'
import { type RequestHints, randomReadOnlyRequest, randomWatch } from './read-only-requests'

const watchesMax = 12

interface PodList {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
  readonly items?: readonly KubeObject[]
}

/**
 * Sends every kind of read-only request to a cluster at random, and counts the responses and watch
 * events.
 */
export class RandomReader {
  readonly #cluster: Cluster
  readonly #random: Random
  readonly #watches: WatchHandle[] = []
  #hints: RequestHints = { pods: [], resourceVersion: '1', continue: undefined }
  readonly counts = {
    responses: 0,
    successes: 0,
    failures: 0,
    writes: 0,
    events: 0,
    text: 0,
    ends: 0,
  }

  constructor(cluster: Cluster, random: Random) {
    this.#cluster = cluster
    this.#random = random
  }

  sendBurst(): void {
    const random = this.#random
    for (let n = random.below(4); n > 0; n--) {
      const roll = random.below(8)
      if (roll < 2) this.#refreshHints()
      else if (roll < 4) this.#openWatch()
      else if (roll < 5) this.#closeWatch()
      else this.#send(randomReadOnlyRequest(random, this.#hints), () => {})
    }
  }

  #refreshHints(): void {
    const query = this.#random.chance(500) ? { limit: '3' } : undefined
    this.#send({ method: 'GET', path: '/api/v1/pods', query }, ({ status, body }) => {
      if (status !== 200) return
      const { metadata, items = [] } = body as unknown as PodList
      this.#hints = {
        pods: items.map((pod) => `${pod.metadata.namespace}/${pod.metadata.name}`),
        resourceVersion: metadata.resourceVersion,
        continue: metadata.continue,
      }
    })
  }

  #send(request: ApiRequest, onResponse: (response: ApiResponse) => void): void {
    const { counts } = this
    this.#cluster.sim.runReadOnly(() => {
      this.#cluster.outside.send(request).onDone((response) => {
        counts.responses++
        if (response.status >= 200 && response.status < 300) counts.successes++
        if (response.status === 0 || response.status >= 500) counts.failures++
        if ((response.body as Partial<Status>).message?.includes('a read-only request cannot'))
          counts.writes++
        onResponse(response)
      })
    })
  }

  #openWatch(): void {
    const { counts } = this
    if (this.#watches.length >= watchesMax) this.#closeWatch()
    const request = randomWatch(this.#random, this.#hints)
    this.#cluster.sim.runReadOnly(() => {
      const handle = this.#cluster.outside.watch(request, {
        onEvent: () => counts.events++,
        onText: (text) => {
          counts.text += text.length
        },
        onClose: () => counts.ends++,
      })
      this.#watches.push(handle)
    })
  }

  #closeWatch(): void {
    if (this.#watches.length === 0) return
    const [handle] = this.#watches.splice(this.#random.below(this.#watches.length), 1)
    if (handle) this.#cluster.sim.runReadOnly(() => handle.close())
  }
}
