// Tracks which mutating webhooks and policies run a second time: upstream's `ReinvocationContext`
// and `webhookReinvokeContext`.
import { semanticEqual } from '../../machinery/semantic-equal'
import type { KubeObject } from '../../object'

/** The state of one request's mutating phase, which has one or two passes. */
export class Reinvocation {
  isSecondPass = false
  /** Whether a webhook or policy has changed the object, so that all plugins run again. */
  needsSecondPass = false
  #trackers: Map<string, HookTracker> | undefined

  /** Returns the state of a plugin's hooks, which lasts for both passes. */
  trackerOf(plugin: string): HookTracker {
    this.#trackers ??= new Map()
    const tracker = this.#trackers.get(plugin) ?? new HookTracker(this)
    this.#trackers.set(plugin, tracker)
    return tracker
  }
}

/** Decides which of one plugin's hooks (webhooks or policy bindings) run in the second pass. */
class HookTracker {
  readonly #reinvocation: Reinvocation
  /** The hooks with `reinvocationPolicy: IfNeeded` that have run since the last change. */
  readonly #upToDate = new Set<string>()
  readonly #outdated = new Set<string>()
  #lastOutput: KubeObject | undefined

  constructor(reinvocation: Reinvocation) {
    this.#reinvocation = reinvocation
  }

  /** Starts a pass with the object as the earlier plugins left it. */
  beginPass(object: KubeObject | undefined): void {
    if (this.#reinvocation.isSecondPass && !semanticEqual(object, this.#lastOutput)) this.#outdate()
  }

  endPass(object: KubeObject | undefined): void {
    this.#lastOutput = object
  }

  shouldRun(hook: string): boolean {
    return !this.#reinvocation.isSecondPass || this.#outdated.has(hook)
  }

  recordRun(hook: string, run: { readonly changed: boolean; readonly policy?: string }): void {
    if (run.changed) {
      this.#outdate()
      this.#reinvocation.needsSecondPass = true
    }
    if (run.policy === 'IfNeeded') this.#upToDate.add(hook)
  }

  #outdate(): void {
    for (const hook of this.#upToDate) this.#outdated.add(hook)
    this.#upToDate.clear()
  }
}
