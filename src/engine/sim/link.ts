import type { LinkFault } from './network'
import type { Micros } from './time'

/**
 * The one-way network link from one machine to another. A healthy link has the same fields as a
 * faulty one.
 */
export class Link {
  /**
   * The arrival time, in kernel time, of the last message sent on this link. No later message may
   * arrive before it.
   */
  lastArrival: Micros = 0
  cut = false
  lossPermille = 0
  extraLatencyMicros: Micros = 0
  #fault: LinkFault | undefined

  get fault(): LinkFault | undefined {
    return this.#fault
  }

  set fault(fault: LinkFault | undefined) {
    this.#fault = fault
    this.cut = fault?.cut ?? false
    this.lossPermille = fault?.lossPermille ?? 0
    this.extraLatencyMicros = fault?.extraLatencyMicros ?? 0
  }
}
