import type { ServerCall } from '../../../lab/calls/call'

const callsMax = 16

/** The latest call to each address that a server made for a request. Only the diagnosis reads it. */
export class CallLog {
  readonly #calls = new Map<string, ServerCall>()

  get all(): readonly ServerCall[] {
    return [...this.#calls.values()]
  }

  /** Records a call that is under way. The previous outcome for its address stays until it ends. */
  begin(call: ServerCall): void {
    if (!this.#calls.has(addressOf(call))) this.end(call)
  }

  end(call: ServerCall): void {
    this.#calls.set(addressOf(call), call)
    if (this.#calls.size > callsMax) this.#calls.delete(this.#calls.keys().next().value ?? '')
  }
}

const addressOf = ({ host, port }: ServerCall) => `${host} ${port}`
