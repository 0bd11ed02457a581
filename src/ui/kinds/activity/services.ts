import type { Pod, Service } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { keyOf } from '../../../api/object'
import { formatCount } from '../../base/words'
import { subjectOf } from '../../session/object-path'
import { selectorText } from '../relations'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import type { Narrator } from './narrator'

/** How long a Service may select no pods before it gets a caption, in microseconds. */
const EMPTY_GRACE_PERIOD = 3_000_000

interface Selection {
  readonly service: Service
  /** The number of pods that match the Service's selector and aren't being deleted. */
  pods: number
  /**
   * The virtual time since which the Service has selected no pods. Undefined while it selects some.
   */
  emptySince?: number
  isReported?: boolean
}

/**
 * Narrates Services whose selector matches no pod. Requests to such a Service fail, and no Event
 * reports it.
 */
export class ServiceNarrator implements Narrator {
  readonly #selections = new Map<string, Selection>()

  narrate({ services, pods }: TableChanges, context: ActivityContext): readonly Caption[] {
    for (const selection of this.#selections.values()) {
      for (const { before, now } of pods) {
        selection.pods += Number(isSelected(selection, now)) - Number(isSelected(selection, before))
      }
    }
    for (const { key, now } of services) {
      const existing = this.#selections.get(key)
      if (!now || !selectorText(now.spec?.selector)) this.#selections.delete(key)
      else {
        const selection = { ...existing, service: now, pods: 0 }
        const all = context.tables.pods.all()
        selection.pods = all.filter((pod) => isSelected(selection, pod)).length
        this.#selections.set(key, selection)
      }
    }
    return [...this.#selections.values()].flatMap((selection) =>
      serviceCaptions(selection, context),
    )
  }
}

function isSelected({ service }: Selection, pod: Pod | undefined): boolean {
  if (!pod || pod.metadata.deletionTimestamp) return false
  if (pod.metadata.namespace !== service.metadata.namespace) return false
  const labels = pod.metadata.labels ?? {}
  return Object.entries(service.spec?.selector ?? {}).every(
    ([name, value]) => labels[name] === value,
  )
}

function serviceCaptions(selection: Selection, context: ActivityContext): readonly Caption[] {
  const { service, pods, emptySince, isReported } = selection
  const { name, namespace } = service.metadata
  const base = { namespace, subjects: [subjectOf(service)] }
  if (pods === 0) {
    const since = emptySince ?? context.now
    selection.emptySince = since
    if (isReported || context.now - since < EMPTY_GRACE_PERIOD) return []
    selection.isReported = true
    const labels = selectorText(service.spec?.selector)
    const text = `No pod has the labels that Service ${name} selects (${labels}), so requests to it fail.`
    const topic = `Service ${keyOf(service)} ${since}`
    return [{ ...base, topic, time: since, tone: 'bad', reason: 'No pods', text, mark: 'failure' }]
  }
  selection.emptySince = undefined
  if (!isReported) return []
  const found = context.tables.pods.all().filter((pod) => isSelected(selection, pod))
  // Wait until the pods' workload has settled, so that its caption comes before the Service's.
  const isDone = found.every(
    (pod) => isReady(pod) && !context.isBusy(context.workloadOf(pod) ?? ''),
  )
  if (!isDone) return []
  selection.isReported = false
  const text = `Service ${name} now finds ${formatCount(pods, 'ready pod')}, so requests to it work.`
  const topic = `Service ${keyOf(service)} ${context.now}`
  return [{ ...base, topic, time: context.now, tone: 'good', reason: 'Pods found', text }]
}
