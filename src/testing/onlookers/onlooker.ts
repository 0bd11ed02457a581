import type { Status } from '../../api/generated/meta-v1'
import type { KubeObject } from '../../api/object'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { WatchHandle } from '../../client/transport'
import type { Cluster } from '../../cluster/cluster'
import type { Random } from '../../sim/random'
import { type Known, randomLook, randomWatch } from './looks'

const watchesMax = 12

interface PodList {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
  readonly items?: readonly KubeObject[]
}

/**
 * Sends every kind of read-only request to a cluster at random, and counts the responses and watch
 * events.
 */
export class Onlooker {
  readonly #cluster: Cluster
  readonly #random: Random
  readonly #watches: WatchHandle[] = []
  #known: Known = { pods: [], resourceVersion: '1', continue: undefined }
  readonly seen = { answers: 0, successes: 0, failures: 0, writes: 0, events: 0, text: 0, ends: 0 }

  constructor(cluster: Cluster, random: Random) {
    this.#cluster = cluster
    this.#random = random
  }

  look(): void {
    const random = this.#random
    for (let n = random.below(4); n > 0; n--) {
      const what = random.below(8)
      if (what < 2) this.#learn()
      else if (what < 4) this.#watch()
      else if (what < 5) this.#leave()
      else this.#ask(randomLook(random, this.#known), () => {})
    }
  }

  #learn(): void {
    const query = this.#random.chance(500) ? { limit: '3' } : undefined
    this.#ask({ method: 'GET', path: '/api/v1/pods', query }, ({ status, body }) => {
      if (status !== 200) return
      const { metadata, items = [] } = body as unknown as PodList
      this.#known = {
        pods: items.map((pod) => `${pod.metadata.namespace}/${pod.metadata.name}`),
        resourceVersion: metadata.resourceVersion,
        continue: metadata.continue,
      }
    })
  }

  #ask(request: ApiRequest, take: (response: ApiResponse) => void): void {
    const { seen } = this
    this.#cluster.sim.runReadOnly(() => {
      this.#cluster.outside.send(request).onDone((response) => {
        seen.answers++
        if (response.status >= 200 && response.status < 300) seen.successes++
        if (response.status === 0 || response.status >= 500) seen.failures++
        if ((response.body as Partial<Status>).message?.includes('a look cannot')) seen.writes++
        take(response)
      })
    })
  }

  #watch(): void {
    const { seen } = this
    if (this.#watches.length >= watchesMax) this.#leave()
    const request = randomWatch(this.#random, this.#known)
    this.#cluster.sim.runReadOnly(() => {
      const handle = this.#cluster.outside.watch(request, {
        onEvent: () => seen.events++,
        onText: (text) => {
          seen.text += text.length
        },
        onClose: () => seen.ends++,
      })
      this.#watches.push(handle)
    })
  }

  #leave(): void {
    if (this.#watches.length === 0) return
    const [handle] = this.#watches.splice(this.#random.below(this.#watches.length), 1)
    if (handle) this.#cluster.sim.runReadOnly(() => handle.close())
  }
}
