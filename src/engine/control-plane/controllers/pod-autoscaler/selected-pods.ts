import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import type { Pod } from '../../../api/generated/core-v1'
import {
  matchesLabels,
  parseLabelSelector,
  type Requirements,
} from '../../../api/machinery/selectors'
import { keyOf } from '../../../api/object'
import type { Reflector } from '../../../client/reflector'
import { type ScaleCondition, scalingActive } from './conditions'

export interface SelectorError {
  /** The reason and the message of the warning event. */
  readonly reason: string
  readonly error: string
  readonly condition: ScaleCondition
}

function selectorError(reason: string, error: string): SelectorError {
  return { reason, error, condition: scalingActive(false, reason, error) }
}

/**
 * Finds the pods of each autoscaler's target, and detects pods that several autoscalers control:
 * upstream's `validateAndParseSelector`.
 */
export class SelectedPods {
  readonly #pods: Reflector<Pod>
  /**
   * The selector of each autoscaler's latest sync, by namespace and then by the autoscaler's key.
   */
  readonly #selectors = new Map<string, Map<string, Requirements>>()

  constructor(pods: Reflector<Pod>) {
    this.#pods = pods
    pods.addIndex('namespace', ({ metadata }) => metadata.namespace ?? '')
  }

  /** `selector` is the `status.selector` of the target's scale subresource. */
  select(hpa: HorizontalPodAutoscaler, selector = ''): readonly Pod[] | SelectorError {
    if (selector === '') {
      const message = "the HPA target's scale is missing a selector"
      const condition = scalingActive(false, 'InvalidSelector', message)
      return { reason: 'SelectorRequired', error: 'selector is required', condition }
    }
    const parsed = parseLabelSelector(selector)
    if (!parsed.ok) {
      const failure = "couldn't convert selector into a corresponding internal selector object"
      return selectorError('InvalidSelector', `${failure}: ${parsed.error}`)
    }
    const { namespace = '' } = hpa.metadata
    const selectors = this.#selectors.get(namespace) ?? new Map<string, Requirements>()
    this.#selectors.set(namespace, selectors.set(keyOf(hpa), parsed.selector))
    const pods = this.#pods
      .byIndex('namespace', namespace)
      .filter(({ metadata }) => matchesLabels(parsed.selector, metadata.labels))
    const owners = [...selectors]
      .filter(([, other]) => pods.some(({ metadata }) => matchesLabels(other, metadata.labels)))
      .map(([key]) => key)
    if (owners.length <= 1) return pods
    const error = `pods by selector ${selector} are controlled by multiple HPAs: [${owners.join(' ')}]`
    return selectorError('AmbiguousSelector', error)
  }

  forget(hpa: HorizontalPodAutoscaler): void {
    const { namespace = '' } = hpa.metadata
    const selectors = this.#selectors.get(namespace)
    selectors?.delete(keyOf(hpa))
    if (selectors?.size === 0) this.#selectors.delete(namespace)
  }
}
