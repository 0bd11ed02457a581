import type { FailedCall } from '../../../lab/calls/call'
import type { Micros } from '../../../sim/time'
import type { NetworkPayload, NetworkResult } from '../../../userland/net/network'
import { isDatabaseProtocol, type PortReply, refusalIn } from '../../../userland/net/refusals'

type Attempt = Pick<FailedCall, 'host' | 'port' | 'isForRequest'>

const entriesMax = 16

/**
 * The calls of a container that have failed or are under way, the latest for each address and each
 * HTTP path. A success removes its entry. Only the diagnosis reads them.
 */
export class CallLog {
  readonly #calls = new Map<string, FailedCall>()
  /** The name that each address was last resolved from, as most programs connect to an address. */
  readonly #names = new Map<string, string>()
  readonly #now: () => Micros

  constructor(now: () => Micros) {
    this.#now = now
  }

  get all(): readonly FailedCall[] {
    return [...this.#calls.values()]
  }

  add(call: Omit<FailedCall, 'at'> & { readonly at?: Micros }): void {
    const now = this.#now()
    setBounded(this.#calls, keyOf(call), { at: now, ...call, endedAt: now })
  }

  /** Returns the function that records the result of a program's own lookup. */
  beginLookup(host: string): (result: NetworkResult<readonly string[]>) => void {
    const call = { host, port: undefined, isForRequest: false, at: this.#now() }
    return (result) => {
      if (!result.ok) return this.add({ ...call, error: result.fault })
      this.#calls.delete(keyOf(call))
      for (const address of result.value) setBounded(this.#names, address, host)
    }
  }

  /** Returns the function that records a call's result. Until then, its previous failure stays. */
  begin(attempt: Attempt, payload: NetworkPayload): (result: NetworkResult<PortReply>) => void {
    const host = this.#names.get(attempt.host) ?? attempt.host
    const call = { ...attempt, host, isDatabase: isDatabaseProtocol(payload), at: this.#now() }
    const key = keyOf(call)
    if (!this.#calls.has(key)) setBounded(this.#calls, key, call)
    return (result) => {
      if (!result.ok) return this.add({ ...call, error: result.fault })
      const reply = result.value
      // A bare connection doesn't show that a login would succeed.
      if (reply !== undefined || !this.#calls.get(key)?.refusal) this.#calls.delete(key)
      const refusal = refusalIn(payload, reply)
      if (typeof reply !== 'object') return refusal && this.add({ ...call, refusal })
      // The statuses that a proxy gets depend on what its clients ask for.
      if (call.isForRequest) return
      const page = {
        ...call,
        path: payload.http?.path.split('?')[0],
        status: reply.status,
        refusal,
      }
      if (reply.status >= 400) this.add(page)
      else this.#calls.delete(keyOf(page))
    }
  }
}

const keyOf = ({ host, port, status, path, refusal }: Omit<FailedCall, 'at'>): string =>
  `${host} ${port} ${status === undefined ? '' : (path ?? refusal)}`

function setBounded<T>(map: Map<string, T>, key: string, value: T): void {
  map.set(key, value)
  if (map.size > entriesMax) map.delete(map.keys().next().value ?? '')
}
