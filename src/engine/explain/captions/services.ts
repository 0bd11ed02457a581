import type { Pod, Service } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { selectorTerms, serviceSelects, usesSelector } from '../../api/networking/service-selector'
import { keyOf } from '../../api/object'
import type { RequestsDetail } from '../../client/causes'
import { requestsFailReason } from '../../lab/explanations/caption'
import { formatCount } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import type { Context } from './context'
import { type Narrator, type ObjectChange, subjectOf } from './narrator'

/** How long a Service may select no pods without a caption. A manifest often creates the Service before the pods. */
const emptyGracePeriod = seconds(3)
/** The time for a change of the endpoints to reach kube-proxy's rules. */
const propagationDelay = seconds(1)

interface Selection {
  readonly service: Service
  /** The numbers of matching pods that aren't being deleted: all of them, and the ready ones. */
  pods: number
  ready: number
  /** The selector that the Service's latest caption reported as matching no pods. Undefined if there is none. */
  reported: Service['spec']['selector']
  /** Whether the present selector has ever matched a pod, and so is no typo. */
  hasMatched: boolean
}

/** Narrates Services whose selector matches no pod, and traffic streams whose requests fail. */
export class ServiceNarrator implements Narrator {
  readonly #context: Context
  readonly #selections = new Map<string, Selection>()

  constructor(context: Context) {
    this.#context = context
  }

  onWrite(change: ObjectChange): void {
    if (change.kind === 'Service') this.#trackService(change as ObjectChange<Service>)
    if (change.kind === 'EndpointSlice') {
      const { namespace, labels } = change.object.metadata
      const selection = this.#selections.get(
        `${namespace}/${labels?.['kubernetes.io/service-name']}`,
      )
      // Checking again attaches the caption to this write, so that Explain's causes lead through the EndpointSlice.
      if (selection) this.#check(selection)
    }
    if (change.kind !== 'Pod') return
    const { before, after } = change as ObjectChange<Pod>
    for (const selection of this.#selections.values()) {
      const isAffected = [count(selection, before, -1), count(selection, after, 1)].includes(true)
      if (isAffected) this.#check(selection)
    }
  }

  onAction({ verb, detail }: CauseStep): void {
    if (verb !== 'requestsFail' && verb !== 'requestsRecover') return
    const { url, error, failedCount, machineOff, isCall } = detail as RequestsDetail
    if (verb === 'requestsFail') {
      const text = machineOff
        ? `Requests to ${url} fail because that is the address of ${machineOff}, which is off. The other workers have the same node port.`
        : `Requests ${isCall ? '' : `to ${url} `}started to fail: ${error}.`
      this.#context.add({ tone: 'bad', reason: requestsFailReason, mark: 'failure', text })
    } else {
      const text = `Requests to ${url} succeed again. ${formatCount(failedCount, 'request')} failed.`
      this.#context.add({ tone: 'good', reason: 'Requests work', mark: 'recovery', text })
    }
  }

  #trackService({ object, after: service }: ObjectChange<Service>): void {
    const key = keyOf(object)
    if (!service || !usesSelector(service)) {
      this.#selections.delete(key)
      this.#context.clearTimer(`service ${key}`)
      return
    }
    const reported = this.#selections.get(key)?.reported
    const selection = { service, pods: 0, ready: 0, reported, hasMatched: false }
    for (const pod of this.#context.index.pods.values()) count(selection, pod, 1)
    this.#selections.set(key, selection)
    this.#check(selection)
  }

  #check(selection: Selection): void {
    const context = this.#context
    const { service, pods, ready, reported } = selection
    const timer = `service ${keyOf(service)}`
    const hasNews =
      pods === 0 ? !jsonEqual(reported, service.spec.selector) : reported && ready === pods
    const delay = reported ? propagationDelay : emptyGracePeriod
    if (hasNews) context.setTimer(timer, delay, () => this.#report(selection))
    else context.clearTimer(timer)
  }

  #report(selection: Selection): void {
    const { service, ready } = selection
    const [name, { namespace }] = [this.#context.index.nameOf(service), service.metadata]
    const base = { namespace, subjects: [subjectOf(service)] }
    selection.reported = selection.pods === 0 ? service.spec.selector : undefined
    if (selection.reported) {
      const labels = selectorTerms(service)
      const text = selection.hasMatched
        ? `Service ${name} has no pods left, so requests to it fail.`
        : `No pod has the labels that Service ${name} selects (${labels}), so requests to it fail.`
      this.#context.add({ ...base, tone: 'bad', reason: 'No pods', mark: 'failure', text })
    } else {
      const text = `Service ${name} now finds ${formatCount(ready, 'ready pod')} to send requests to.`
      this.#context.add({ ...base, tone: 'good', reason: 'Pods found', text })
    }
  }
}

/** Adds a pod to a selection's counts, or subtracts it. Returns false if the pod isn't selected. */
function count(selection: Selection, pod: Pod | undefined, sign: 1 | -1): boolean {
  if (!pod || pod.metadata.deletionTimestamp) return false
  if (!serviceSelects(selection.service, pod.metadata)) return false
  selection.pods += sign
  selection.hasMatched = true
  if (isReady(pod)) selection.ready += sign
  return true
}
