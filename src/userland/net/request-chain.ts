/** How many servers may forward one request in a row. Real chains have a handful. */
const chainDepthMax = 20
/** How many requests one request may cause in all: retries and mirrors branch. */
const chainRequestsMax = 2_000

/**
 * Links the requests that servers send while they handle another one, as a trace context does. Real
 * servers that forward in a loop run out of connections or memory; here the chain ends.
 */
export class RequestChain {
  #depth = 0
  #total = { requests: 0 }

  /** The chain of a request that this one causes. Undefined at the limit. */
  extend(): RequestChain | undefined {
    if (this.#depth >= chainDepthMax || ++this.#total.requests > chainRequestsMax) return undefined
    const next = new RequestChain()
    next.#depth = this.#depth + 1
    next.#total = this.#total
    return next
  }
}
