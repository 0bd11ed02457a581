import type { Service } from '#engine/api/generated/core-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { object } from '../builders'
import { type AdditionEntry, noted } from '../draft'
import { ingressControllerOf } from '../ingress-controller'
import { evaluate, type PolicyPeer, peerItem, selectsByLabel } from '../policies'
import type { AppIndex } from '../survey'
import type { FileWorkload } from '../workload'
import { editWorkload, labelPods, sharedLabels } from './edit-workload'

/** Returns the controller of each Ingress that leads to a Service. An unknown one is undefined. */
const controllersOf = (survey: AppIndex, service: Service): readonly (PolicyPeer | undefined)[] =>
  survey.referrers('Ingress', service).map((one) => ingressControllerOf(survey, one as Ingress))

function refusalOf(survey: AppIndex, workload: FileWorkload): string | false {
  const anyCall = { from: undefined, to: workload, port: 0, protocol: 'TCP' }
  const existing = evaluate(survey, anyCall, 'ingress').policies.find(selectsByLabel)
  if (existing) return `It has the policy ${existing.metadata.name}`
  const open = survey
    .servicesOf(workload)
    .find(
      (one) =>
        /NodePort|LoadBalancer/.test(one.spec?.type ?? '') ||
        survey.referrers('HTTPRoute', one).length > 0 ||
        controllersOf(survey, one).includes(undefined),
    )
  return open
    ? `It would block the visitors of ${open.metadata.name}`
    : sharedLabels(survey, workload)
}

/** Admits those that call it today, or else its namespace. */
function rulesOf(survey: AppIndex, workload: FileWorkload): readonly object[] {
  const controllers = survey
    .servicesOf(workload)
    .flatMap((service) => controllersOf(survey, service))
    .filter((peer) => peer !== undefined)
    .filter((peer, at, all) => all.findIndex((one) => one.namespace === peer.namespace) === at)
  // The pods of a StatefulSet often call each other.
  const own = workload.kind === 'StatefulSet' ? [workload] : []
  const callers = [...survey.callersOf(workload), ...controllers]
  if (callers.length === 0)
    return [noted('Lets the pods of this namespace call', { from: [{ podSelector: {} }] })]
  return [...callers, ...own].map((peer) =>
    noted(`Lets ${peer.name} call these pods`, { from: [peerItem(peer, workload.namespace)] }),
  )
}

export const networkPolicy = (survey: AppIndex, workload: FileWorkload): AdditionEntry => ({
  id: 'network-policy',
  label: 'Who may call it',
  term: 'NetworkPolicy',
  kinds: ['NetworkPolicy'],
  submenu: 'More',
  disabled: refusalOf(survey, workload),
  draft() {
    const { selector, edits } = labelPods(survey, workload)
    const metadata = survey.metadata(workload.name, ['NetworkPolicy'], workload.namespace)
    const podSelector = noted('The pods that it protects', { matchLabels: selector })
    const spec = { podSelector, ingress: rulesOf(survey, workload) }
    const added = object('networking.k8s.io/v1', 'NetworkPolicy', metadata, { spec })
    const following = [noted("Blocks unlisted callers, except the pod's own node", added)]
    return editWorkload(survey, workload, { noun: 'a NetworkPolicy', edits, following })
  },
})
