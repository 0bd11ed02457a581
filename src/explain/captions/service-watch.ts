import type { Service } from '../../api/generated/core-v1'
import { serviceSelects } from '../../api/machinery/service-selector'
import { keyOf } from '../../api/object'
import { isSideTool } from '../../lab/entrances/side-tools'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { DownService } from '../../lab/state'
import { type Micros, seconds } from '../../sim/time'
import type { ClusterFacts, Visit } from './cluster-facts'
import type { Context } from './context'
import type { Change, Narrator } from './narrator'

const checkInterval = seconds(1)

/** Watches each of the app's Services from the time when it first works. It writes no captions. */
export class ServiceWatch implements Narrator {
  readonly #context: Context<ClusterFacts>
  /** The keys of the Services that haven't worked yet. Only these need a timer. */
  readonly #starting = new Set<string>()
  readonly #watched = new Set<string>()
  #hasTimer = false
  /** The Services that were down when a recent visit succeeded. */
  #lastSuccess: { readonly at: Micros; readonly down: readonly string[] } = { at: 0, down: [] }

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
  }

  /** Undefined if none is down. */
  get down(): readonly DownService[] | undefined {
    const keys = this.#findDown()
    if (keys.length === 0) return undefined
    return keys.map((key) => ({ key, visitsSucceed: this.#lastSuccess.down.includes(key) }))
  }

  onVisit({ isSuccess, endedAt }: Visit): void {
    if (!isSuccess || endedAt < this.#lastSuccess.at + checkInterval) return
    this.#lastSuccess = { at: endedAt, down: this.#findDown() }
  }

  onWrite({ kind, object, after, step }: Change): void {
    if (kind !== 'Service' || isSystemNamespace(object.metadata.namespace)) return
    const key = keyOf(object)
    const { selector, type } = (after as Service | undefined)?.spec ?? {}
    if (!selector || type === 'ExternalName') {
      this.#starting.delete(key)
      this.#watched.delete(key)
    } else if (!this.#watched.has(key)) this.#starting.add(key)
    if (!this.#hasTimer) this.#checkStarting(step.time)
  }

  #findDown(): readonly string[] {
    const { index, facts } = this.#context
    const isDown = (service?: Service) => service && !facts.isServiceUp(service)
    return [...this.#watched].filter((key) => isDown(index.get(`Service ${key}`))).sort()
  }

  #checkStarting(now: Micros): void {
    const { index, facts } = this.#context
    for (const key of this.#starting) {
      const service = index.get<Service>(`Service ${key}`)
      if (service && !facts.isServiceUp(service)) continue
      this.#starting.delete(key)
      if (service && !this.#isSideTool(service)) this.#watched.add(key)
    }
    this.#hasTimer = this.#starting.size > 0
    const next = now + checkInterval
    if (this.#hasTimer) facts.observeAt(next, () => this.#checkStarting(next))
  }

  #isSideTool(service: Service): boolean {
    const pods = [...this.#context.index.pods.values()]
    const pod = pods.find(({ metadata }) => serviceSelects(service, metadata))
    const { name } = service.metadata
    return isSideTool(name, pod?.spec.containers.map(({ image = '' }) => image) ?? [])
  }
}
