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

/**
 * Counts the requests that servers send on behalf of one client request, to stop forwarding loops.
 * It is passed from hop to hop like a trace context. Real servers in such a loop run out of
 * connections or memory instead.
 */
export class RequestChain {
  #depth = 0
  #total = { requests: 0 }

  /**
   * Returns the chain for a follow-up request, one hop deeper. Undefined if the depth limit or the
   * request limit has been reached.
   */
  extend(): RequestChain | undefined {
    if (this.#depth >= chainDepthMax || ++this.#total.requests > chainRequestsMax) return undefined
    const next = new RequestChain()
    next.#depth = this.#depth + 1
    next.#total = this.#total
    return next
  }
}
