import type { Stop } from './visit'

/**
 * The maximum number of servers that may forward one request in sequence. Real proxy chains have
 * only a few hops.
 */
const chainDepthMax = 20
/**
 * The maximum total number of requests that one client request may cause. Retries and request
 * mirroring multiply requests, so a depth limit is not enough.
 */
const chainRequestsMax = 2_000
/** The hops that a stand-in leaves for the proxies behind its calls. */
const depthReserve = 3

/**
 * Counts the requests that servers send on behalf of one client request, to stop forwarding loops.
 * It is passed from hop to hop like a trace context. Real servers in such a loop run out of
 * connections or memory instead.
 */
export class RequestChain {
  #depth = 0
  #total = { requests: 0 }
  #stop: Stop | undefined

  /** The stand-in that last sent a call in this chain. Undefined if none did. */
  get stop(): Stop | undefined {
    return this.#stop
  }

  /** Whether a program sent the request by itself, and not for another request. */
  get isFirst(): boolean {
    return this.#depth === 0
  }

  get isNearLimit(): boolean {
    return this.#depth >= chainDepthMax - depthReserve
  }

  /** Returns the chain that a stand-in's calls extend. */
  from(stop: Stop): RequestChain {
    const next = this.#copy(this.#depth)
    next.#stop = stop
    return next
  }

  /**
   * Returns the chain for a follow-up request, one hop deeper. Undefined if the depth limit or the
   * request limit has been reached.
   */
  extend(): RequestChain | undefined {
    if (this.#depth >= chainDepthMax || ++this.#total.requests > chainRequestsMax) return undefined
    return this.#copy(this.#depth + 1)
  }

  #copy(depth: number): RequestChain {
    const next = new RequestChain()
    next.#depth = depth
    next.#total = this.#total
    next.#stop = this.#stop
    return next
  }
}
