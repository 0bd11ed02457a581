import type { ScriptReport, ScriptsInspection } from '../../lab/inspections/scripts'
import type { ProcessHandle } from '../../sim/process'

/** Each script takes up to 48 MiB of the host's memory. */
export const runningScriptsMax = 20
const endedScriptsMax = 10
const usagesMax = 1_000

/** What a pod's scripts have used. It outlasts a container, so that a crash loop can't reset it. */
export interface ScriptUsage {
  createdObjects: number
}

/** The user's controllers in one cluster. Unlike the rest of this folder, it is always loaded. */
export class ScriptRegistry {
  readonly #reporters = new Map<ProcessHandle, () => ScriptReport>()
  readonly #usages = new Map<string, ScriptUsage>()
  #ended: readonly ScriptReport[] = []

  /** Returns whether the script may run. */
  add(process: ProcessHandle, report: () => ScriptReport): boolean {
    // Keeping only the last report of an ended script frees its sandbox.
    this.#ended = this.inspect()
      .scripts.filter(({ state }) => state === 'ended')
      .slice(-endedScriptsMax)
    for (const other of this.#reporters.keys()) {
      if (other.status !== 'running') this.#reporters.delete(other)
    }
    return this.#reporters.set(process, report).size <= runningScriptsMax
  }

  usageOf(podUid: string): ScriptUsage {
    const usage = this.#usages.get(podUid) ?? { createdObjects: 0 }
    const [oldest = ''] = this.#usages.set(podUid, usage).keys()
    if (this.#usages.size > usagesMax) this.#usages.delete(oldest)
    return usage
  }

  inspect(): ScriptsInspection {
    const reports = Array.from(
      this.#reporters,
      ([{ status }, report]): ScriptReport =>
        status === 'running'
          ? report()
          : { ...report(), state: 'ended', queue: [], queueLength: 0 },
    )
    return { kind: 'scripts', scripts: [...this.#ended, ...reports] }
  }
}
