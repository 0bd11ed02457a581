import type { Service } from '#engine/api/generated/core-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import type { AppIndex } from '../app-index'
import { object } from '../builders'
import { type AdditionEntry, noted } from '../draft'
import { ingressControllerOf } from '../ingress-controller'
import { evaluate, type PolicyPeer, peerItem, selectsByLabel } from '../policies'
import type { FileWorkload } from '../workload'
import { editWorkload, labelPods, sharedLabels } from './edit-workload'

/** Returns the controller of each Ingress that leads to a Service. An unknown one is undefined. */
const controllersOf = (appIndex: AppIndex, service: Service): readonly (PolicyPeer | undefined)[] =>
  appIndex.referrers('Ingress', service).map((one) => ingressControllerOf(appIndex, one as Ingress))

function refusalOf(appIndex: AppIndex, workload: FileWorkload): string | false {
  const anyCall = { from: undefined, to: workload, port: 0, protocol: 'TCP' }
  const existing = evaluate(appIndex, anyCall, 'ingress').policies.find(selectsByLabel)
  if (existing) return `It has the policy ${existing.metadata.name}`
  const open = appIndex
    .servicesOf(workload)
    .find(
      (one) =>
        /NodePort|LoadBalancer/.test(one.spec?.type ?? '') ||
        appIndex.referrers('HTTPRoute', one).length > 0 ||
        controllersOf(appIndex, one).includes(undefined),
    )
  return open
    ? `It would block the visitors of ${open.metadata.name}`
    : sharedLabels(appIndex, workload)
}

/** Returns ingress rules that admit the workload's current callers, or its whole namespace if it has no callers. */
function rulesOf(appIndex: AppIndex, workload: FileWorkload): readonly object[] {
  const controllers = appIndex
    .servicesOf(workload)
    .flatMap((service) => controllersOf(appIndex, service))
    .filter((peer) => peer !== undefined)
    .filter((peer, at, all) => all.findIndex((one) => one.namespace === peer.namespace) === at)
  // The pods of a StatefulSet often call each other.
  const own = workload.kind === 'StatefulSet' ? [workload] : []
  const callers = [...appIndex.callersOf(workload), ...controllers]
  if (callers.length === 0)
    return [noted('Lets the pods of this namespace call', { from: [{ podSelector: {} }] })]
  return [...callers, ...own].map((peer) =>
    noted(`Lets ${peer.name} call these pods`, { from: [peerItem(peer, workload.namespace)] }),
  )
}

export const networkPolicy = (appIndex: AppIndex, workload: FileWorkload): AdditionEntry => ({
  id: 'network-policy',
  label: 'Who may call it',
  term: 'NetworkPolicy',
  kinds: ['NetworkPolicy'],
  submenu: 'More',
  disabled: refusalOf(appIndex, workload),
  draft() {
    const { selector, edits } = labelPods(appIndex, workload)
    const metadata = appIndex.metadata(workload.name, ['NetworkPolicy'], workload.namespace)
    const podSelector = noted('The pods that it protects', { matchLabels: selector })
    const spec = { podSelector, ingress: rulesOf(appIndex, workload) }
    const added = object('networking.k8s.io/v1', 'NetworkPolicy', metadata, { spec })
    const following = [noted("Blocks unlisted callers, except the pod's own node", added)]
    return editWorkload(appIndex, workload, { noun: 'a NetworkPolicy', edits, following })
  },
})
