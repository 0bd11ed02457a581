// Says why a write has started and stopped no pod, where a newcomer expects that it does.

import type { ReplicaSet } from '../../api/generated/apps-v1'
import type { CronJob } from '../../api/generated/batch-v1'
import type { ConfigMap, PersistentVolumeClaim, Pod, Service } from '../../api/generated/core-v1'
import type { NetworkPolicy } from '../../api/generated/networking-v1'
import type { RoleBinding } from '../../api/generated/rbac-v1'
import { findCondition } from '../../api/machinery/conditions'
import { isPodActive } from '../../api/machinery/pod-phase'
import { selectorMatches } from '../../api/machinery/selectors'
import { toleratedSeconds } from '../../api/machinery/toleration'
import { keyOf } from '../../api/object'
import { durationText, formatList } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import { namesOrCount } from '../captions/narrator'
import type { Facts } from '../diagnosis/facts'
import type { ObjectStore } from '../diagnosis/object-store'
import { labelsOnlyIn } from '../effects/effect-reader'
import { typeOf } from '../references/object-type'
import { podSpecReferences } from '../references/pod-spec-references'
import type { ActionGroup } from './action-group'
import type { Change } from './changes'
import { taintsOnlyIn } from './inputs-text'
import { externalAddressOf, podsByWorkload } from './routes'

const noPod = 'No pod was affected.'
/** For a change that can matter to a running pod. */
const noRestart = 'No pod was restarted.'

/** Undefined if the kind's change needs no explanation. */
type Rule = (change: Change, facts: Facts) => string | false | undefined

const forNewPods = (subject: string) => `${noPod} ${subject} counts only for new pods.`
const activePods = (objects: ObjectStore, namespace: string | undefined) =>
  objects.listIn<Pod>('Pod', namespace).filter(isPodActive)

const node: Rule = ({ before, written }, { objects }) => {
  const taints = taintsOnlyIn(written, before)
  const evicting = taints.filter(({ effect }) => effect === 'NoExecute')
  if (evicting.length > 0) {
    const pods = objects
      .podsOn(written.metadata.name)
      .filter((pod) => isPodActive(pod) && !isSystemNamespace(pod.metadata.namespace))
    if (pods.length === 0) return 'None of your pods runs there.'
    const limit = Math.min(...pods.map(({ spec }) => toleratedSeconds(evicting, spec.tolerations)))
    return Number.isFinite(limit)
      ? `A pod there tolerates it for ${durationText(seconds(limit))}, and is evicted then.`
      : 'Your pods stay there, because they tolerate it.'
  }
  if (taints[0]) return forNewPods(`A ${taints[0].effect} taint`)
  if (taintsOnlyIn(before, written)[0])
    return `${noPod} Running pods never move, but new ones can go there.`
  const isRelabelled = !jsonEqual(before?.metadata.labels, written.metadata.labels)
  return isRelabelled && `${noPod} The scheduler reads a node's labels only when it places a pod.`
}

const networkPolicy: Rule = ({ object, isGone }, { objects, machinery }) => {
  const { spec, metadata } = object as NetworkPolicy
  const pods = activePods(objects, metadata.namespace).filter((pod) =>
    selectorMatches(spec.podSelector ?? {}, pod.metadata.labels),
  )
  if (pods.length === 0) return `${noPod} Its podSelector matches none.`
  if (isGone) return `It no longer applies to ${podsByWorkload(pods)}.`
  const hasFlannel = objects
    .list('DaemonSet')
    .some((one) => one.metadata.name === 'kube-flannel-ds')
  if (hasFlannel) return `${noPod} The network plugin, flannel, doesn't enforce policies.`
  const directions = formatList(spec.policyTypes ?? []).toLowerCase()
  const dns = activePods(objects, 'kube-system').find(
    (one) => one.metadata.labels?.['k8s-app'] === 'kube-dns',
  )
  const lacksDns =
    dns && machinery?.policyBlock(pods[0] as Pod, dns, 53, 'UDP')?.direction === 'egress'
  return `It selects ${podsByWorkload(pods)}, whose ${directions} is limited to what a policy allows.${lacksDns ? ' None allows DNS, so name lookups fail.' : ''}`
}

const service: Rule = ({ before, object, isGone }) => {
  if (isGone) return `${noPod} A Service only leads to its pods, and doesn't own them.`
  const [old, { spec }] = [(before as Service | undefined)?.spec, object as Service]
  const isNew = (field: keyof typeof spec, value: string) =>
    spec[field] === value && old?.[field] !== value
  if (externalAddressOf(before) && !externalAddressOf(object))
    return 'It lost its external address.'
  if (isNew('sessionAffinity', 'ClientIP'))
    return 'Each node now keeps sending a client to the same pod.'
  if (isNew('type', 'NodePort'))
    return `Every node now forwards its port ${spec.ports?.[0]?.nodePort} to the Service's pods.`
  if (isNew('type', 'ExternalName')) return `DNS now answers its name with ${spec.externalName}.`
  if (isNew('externalTrafficPolicy', 'Local'))
    return 'Each node now sends requests from outside only to its own pods.'
  return (
    isNew('internalTrafficPolicy', 'Local') &&
    'A pod now reaches only the endpoints on its own node.'
  )
}

const pod: Rule = ({ before, object, isGone }) => {
  const [old, now] = [before, object] as [Pod | undefined, Pod]
  if (!old || isGone) return undefined
  if (!jsonEqual(old.spec.ephemeralContainers, now.spec.ephemeralContainers))
    return 'An ephemeral container joins the running pod, without a restart.'
  const [was, is] = [old, now].map(({ spec }) => spec.containers.map(({ resources }) => resources))
  const hasOwnFiles = now.spec.volumes?.some(({ downwardAPI }) => downwardAPI)
  if (jsonEqual(was, is))
    return hasOwnFiles ? 'The kubelet updates its downwardAPI files, without a restart.' : noRestart
  const pending = findCondition(now, 'PodResizePending')
  return pending
    ? `The new resources don't fit on its node (${pending.reason}).`
    : 'The kubelet resizes it in place.'
}

const template: Rule = ({ before, object }) =>
  before &&
  !jsonEqual((before as ReplicaSet).spec.template, (object as ReplicaSet).spec.template) &&
  forNewPods(`A ${object.kind}'s template`)

const binding: Rule = ({ object, isGone }, { objects }) => {
  const { subjects = [], roleRef, metadata } = object as RoleBinding
  if (roleRef.kind === 'Role' && !objects.get('Role', `${metadata.namespace}/${roleRef.name}`))
    return !isGone && `It gives no rights, because Role ${roleRef.name} doesn't exist.`
  const names = namesOrCount(
    subjects.map(({ name }) => name),
    'subject',
  )
  return (
    names &&
    `It ${isGone ? 'no longer gives' : 'gives'} ${names} the rights of ${roleRef.kind} ${roleRef.name}. ${noRestart}`
  )
}

const configuration: Rule = (change, { objects }) =>
  change.isGone &&
  usesOf(change, activePods(objects, change.object.metadata.namespace)).length > 0 &&
  'Running pods keep what they have read, but new ones lack it.'

const rules: ReadonlyMap<string, Rule> = new Map(
  Object.entries<Rule>({
    Node: node,
    NetworkPolicy: networkPolicy,
    Pod: pod,
    ReplicaSet: template,
    ReplicationController: template,
    RoleBinding: binding,
    ClusterRoleBinding: binding,
    Role: ({ before }) => before && noRestart,
    ClusterRole: ({ before }) => before && noRestart,
    ConfigMap: configuration,
    Secret: configuration,
    Service: service,
    ResourceQuota: ({ isGone }) =>
      !isGone && `${noPod} A quota only refuses new objects, and removes none.`,
    LimitRange: () => forNewPods('A LimitRange'),
    PriorityClass: () => forNewPods('A PriorityClass'),
    PodDisruptionBudget: () => `${noPod} A budget only limits evictions, as in a drain.`,
    Namespace: ({ before, written }) =>
      labelsOnlyIn(written, before).some((label) => label.startsWith('pod-security.')) &&
      forNewPods('Pod Security'),
    CronJob: ({ object, isGone }) =>
      !isGone &&
      `${noPod} ${(object as CronJob).spec.suspend ? 'A suspended CronJob starts no Jobs' : 'The change counts from the next Job on'}.`,
    PersistentVolumeClaim: ({ object, isGone }) => {
      const { status } = object as PersistentVolumeClaim
      return (
        !isGone &&
        status?.phase === 'Bound' &&
        `It is bound to a volume of ${status.capacity?.storage}. ${noRestart}`
      )
    },
  }),
)

/** Returns the parts of the pods' specs that refer to a changed object, such as `volumes`. */
const usesOf = ({ object }: Change, pods: readonly Pod[]) =>
  pods
    .flatMap(({ spec }) => [...podSpecReferences(spec, [])])
    .filter(({ type, name }) => type === object.kind && name === object.metadata.name)
    .map(({ path }) => path[0])

/** Undefined unless pods still have the old data of a changed ConfigMap or Secret. */
export function oldConfiguration(group: ActionGroup, objects: ObjectStore): string | undefined {
  for (const change of group.changesBy('changed')) {
    const { kind, metadata, data } = change.object as ConfigMap
    if (jsonEqual(data, (change.before as ConfigMap).data)) continue
    const uses = usesOf(
      change,
      activePods(objects, metadata.namespace).filter((one) => !group.pods.has(keyOf(one))),
    )
    const lead = `A changed ${kind} restarts no pod.`
    if (uses.includes('containers') && uses.includes('volumes'))
      return `${lead} Mounted files without a subPath follow after a while, but variables keep their old values.`
    if (uses.includes('containers'))
      return `${lead} Variables keep their old values until the containers start again.`
    if (uses.includes('volumes'))
      return `${lead} Mounted files follow after a while, unless they have a subPath.`
  }
  return undefined
}

/** For a group without effects. */
export function noEffectText({ changes, pods, command }: ActionGroup, facts: Facts): string {
  const all = [...changes.values()]
  const [reason] = all.flatMap((change) => {
    const text = rules.get(typeOf(change.object))?.(change, facts)
    return text
      ? text.replace(/\bIt\b/, (it) => (all.length > 1 ? `The ${change.object.kind}` : it))
      : []
  })
  const text = reason ?? (command ? noRestart : noPod)
  // Effects leave out finished pods, and those of the system.
  const others = [...pods.values()].filter(
    (one) => !isPodActive(one) || isSystemNamespace(one.metadata.namespace),
  )
  return others[0] ? text.replace('No pod was', 'None of your running pods was') : text
}
