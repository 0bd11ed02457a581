import { object } from '../builders'
import { type Entry, noted } from '../draft'
import { ingressController, peerItem, policiesOf } from '../policies'
import type { Survey } from '../survey'
import type { Workload } from '../workload'
import { editWorkload, labelPods, sharedLabels } from './edit-workload'

function refusalOf(survey: Survey, workload: Workload): string | false {
  const existing = policiesOf(survey, workload).find(({ spec }) => spec?.podSelector?.matchLabels)
  if (existing) return `It has the policy ${existing.metadata.name}`
  const open = survey
    .servicesOf(workload)
    .find(
      (one) =>
        /NodePort|LoadBalancer/.test(one.spec?.type ?? '') ||
        survey.referrers('HTTPRoute', one).length > 0,
    )
  return open
    ? `It would block the visitors of ${open.metadata.name}`
    : sharedLabels(survey, workload)
}

/** Admits those that call it today, or else its namespace. */
function rulesOf(survey: Survey, workload: Workload): readonly object[] {
  const hasIngress = survey
    .servicesOf(workload)
    .some((one) => survey.referrers('Ingress', one).length > 0)
  // The pods of a StatefulSet often call each other.
  const own = workload.kind === 'StatefulSet' ? [workload] : []
  const callers = [...survey.callersOf(workload), ...(hasIngress ? [ingressController] : [])]
  if (callers.length === 0)
    return [noted('Lets the pods of this namespace call', { from: [{ podSelector: {} }] })]
  return [...callers, ...own].map((peer) =>
    noted(`Lets ${peer.name} call these pods`, { from: [peerItem(peer, workload.namespace)] }),
  )
}

export const networkPolicy = (survey: Survey, workload: Workload): Entry => ({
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
