import type { Reconcile, ScriptCall, ScriptReport } from '../../lab/inspections/scripts'
import type { Micros } from '../../sim/time'

/** More than the pods of a default cluster, each of which a scheduler reconciles at its start. */
const reconcilesMax = 80
const callsMax = 40

type Entry = { -readonly [field in keyof Reconcile]: Reconcile[field] }

/** The latest reconciles of a script, with what each read and wrote. */
export class ReconcileHistory {
  /** Newest first. */
  readonly #entries: Entry[] = []
  #count = 0

  begin(key: string, startedAt: Micros): void {
    this.#count++
    this.#entries.unshift({ key, startedAt, calls: [], callCount: 0, outcome: 'running' })
    this.#entries.splice(reconcilesMax)
  }

  end(outcome: Reconcile['outcome'], detail?: string): void {
    Object.assign(this.#entries[0]!, { outcome, detail })
  }

  /** Adds a call to the running reconcile, and returns a function that updates it. */
  addCall(method: string): (details: Partial<ScriptCall>) => void {
    const [entry] = this.#entries
    if (entry?.outcome !== 'running' || entry.callCount++ >= callsMax) return () => {}
    const index = entry.calls.length
    entry.calls = entry.calls.concat({ method, kind: '', name: '', status: 'pending' })
    return (details) => {
      entry.calls = entry.calls.with(index, { ...entry.calls[index]!, ...details })
    }
  }

  /** What the running reconcile waits for. */
  get awaited(): string {
    const { calls, callCount } = this.#entries[0]!
    const call = calls.find(({ status }) => status === 'pending')
    if (call) return `k8s.${call.method} of ${call.kind || 'a resource'}`
    if (callCount > callsMax) return `more after ${callCount} calls of k8s`
    return 'a timer, or a promise that never settles'
  }

  report(): Pick<ScriptReport, 'reconciles' | 'reconcileCount'> {
    return { reconciles: this.#entries.map((entry) => ({ ...entry })), reconcileCount: this.#count }
  }
}
