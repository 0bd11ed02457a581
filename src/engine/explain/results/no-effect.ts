// Explains why a write started or stopped no pod, in the cases in which a newcomer would expect it to.

import type { DaemonSet, ReplicaSet } from '../../api/generated/apps-v1'
import type { CronJob } from '../../api/generated/batch-v1'
import type { ConfigMap, PersistentVolumeClaim, Pod, Service } from '../../api/generated/core-v1'
import type { NetworkPolicy } from '../../api/generated/networking-v1'
import type { RoleBinding } from '../../api/generated/rbac-v1'
import { findCondition } from '../../api/machinery/conditions'
import { selectorMatches } from '../../api/machinery/selectors'
import { keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { toleratedSeconds } from '../../api/workloads/toleration'
import { shortRepository } from '../../lab/calls/repository-patterns'
import type { LabCommand } from '../../lab/commands/commands'
import { dockerPlace } from '../../lab/commands/docker'
import { shortImage } from '../../lab/explanations/pod-names'
import { durationText, formatList } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import { namesOrCount } from '../captions/narrator'
import type { Facts } from '../diagnosis/facts'
import type { IndexedObjects } from '../diagnosis/object-store'
import { labelsOnlyIn } from '../effects/effect-reader'
import { typeOf } from '../references/object-type'
import { podSpecReferences } from '../references/pod-spec-references'
import { sharesText } from '../statements/request-kinds'
import { type MaybeStatement, type Statement, statementsOf } from '../statements/statement'
import type { ActionGroup } from './action-group'
import type { ActionChange } from './changes'
import { subjectOf, taintsOnlyIn } from './inputs'
import { externalAddressOf, sharesOf } from './routes'

/** Why no pod changed. `spared` completes "No pod was …": `restarted` if the change can matter to running pods. */
interface Reason {
  readonly spared?: 'affected' | 'restarted'
  readonly sentences: readonly string[]
}

/** Returns a falsy value if no explanation is needed. `it` names the object in a sentence: `It`, `The Service`. */
type Rule = (change: ActionChange, facts: Facts, it: string) => Reason | string | false | undefined

const noPod = (...sentences: string[]): Reason => ({ spared: 'affected', sentences })
const noRestart = (...sentences: string[]): Reason => ({ spared: 'restarted', sentences })
const forNewPods = (subject: string) => noPod(`${subject} counts only for new pods.`)
const activePods = (objects: IndexedObjects, namespace: string | undefined) =>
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
    return noPod('Running pods never move, but new ones can go there.')
  const isRelabelled = !jsonEqual(before?.metadata.labels, written.metadata.labels)
  return isRelabelled && noPod("The scheduler reads a node's labels only when it places a pod.")
}

/** Canal runs flannel beside Calico, which enforces policies. */
const runsOnlyFlannel = ({ spec }: DaemonSet) =>
  spec.template.spec?.containers.every(({ image = '' }) =>
    shortRepository(image).endsWith('flannel'),
  )

const networkPolicy: Rule = ({ object, isGone }, { objects, machinery }, it) => {
  const { spec, metadata } = object as NetworkPolicy
  const pods = activePods(objects, metadata.namespace).filter((pod) =>
    selectorMatches(spec.podSelector ?? {}, pod.metadata.labels),
  )
  if (pods.length === 0) return noPod('Its podSelector matches none.')
  if (isGone) return `${it} no longer applies to ${sharesText(sharesOf(pods))}.`
  const hasFlannel = objects.list<DaemonSet>('DaemonSet').some(runsOnlyFlannel)
  if (hasFlannel) return noPod("The network plugin, flannel, doesn't enforce policies.")
  const directions = formatList(spec.policyTypes ?? []).toLowerCase()
  const dns = activePods(objects, 'kube-system').find(
    (one) => one.metadata.labels?.['k8s-app'] === 'kube-dns',
  )
  const lacksDns =
    dns && machinery?.policyBlock(pods[0] as Pod, dns, 53, 'UDP')?.direction === 'egress'
  const limit = `${it} selects ${sharesText(sharesOf(pods))}, whose ${directions} is limited to what a policy allows.`
  return { sentences: lacksDns ? [limit, 'None allows DNS, so name lookups fail.'] : [limit] }
}

const service: Rule = ({ before, object, isGone }, _, it) => {
  if (isGone) return noPod("A Service only leads to its pods, and doesn't own them.")
  const [old, { spec }] = [(before as Service | undefined)?.spec, object as Service]
  const isNew = (field: keyof typeof spec, value: string) =>
    spec[field] === value && old?.[field] !== value
  if (externalAddressOf(before) && !externalAddressOf(object))
    return `${it} lost its external address.`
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
    return hasOwnFiles
      ? 'The kubelet updates its downwardAPI files, without a restart.'
      : noRestart()
  const pending = findCondition(now, 'PodResizePending')
  return pending
    ? `The new resources don't fit on its node (${pending.reason}).`
    : 'The kubelet resizes it in place.'
}

const template: Rule = ({ before, object }) =>
  before &&
  !jsonEqual((before as ReplicaSet).spec.template, (object as ReplicaSet).spec.template) &&
  forNewPods(`A ${object.kind}'s template`)

const binding: Rule = ({ object, isGone }, { objects }, it) => {
  const { subjects = [], roleRef, metadata } = object as RoleBinding
  const key = roleRef.kind === 'Role' ? `${metadata.namespace}/${roleRef.name}` : roleRef.name
  if (!objects.get(roleRef.kind, key))
    return (
      !isGone && `${it} gives no rights, because ${roleRef.kind} ${roleRef.name} doesn't exist.`
    )
  const names = namesOrCount(
    subjects.map(({ name }) => name),
    'subject',
  )
  return (
    names !== '' &&
    noRestart(
      `${it} ${isGone ? 'no longer gives' : 'gives'} ${names} the rights of ${roleRef.kind} ${roleRef.name}.`,
    )
  )
}

const configuration: Rule = (change, { objects }) => {
  const uses = usesOf(change, activePods(objects, change.object.metadata.namespace))
  if (!change.isGone || !uses[0]) return undefined
  const fate = uses.every(({ isOptional }) => isOptional) ? 'have to do' : "can't start"
  return `Running pods keep what they have read, but new ones ${fate} without it.`
}

const rules: ReadonlyMap<string, Rule> = new Map(
  Object.entries<Rule>({
    Node: node,
    NetworkPolicy: networkPolicy,
    Pod: pod,
    ReplicaSet: template,
    ReplicationController: template,
    RoleBinding: binding,
    ClusterRoleBinding: binding,
    Role: ({ before }) => before && noRestart(),
    ClusterRole: ({ before }) => before && noRestart(),
    ConfigMap: configuration,
    Secret: configuration,
    Service: service,
    ResourceQuota: ({ isGone }) =>
      !isGone && noPod('A quota only refuses changes that would exceed it, and removes nothing.'),
    LimitRange: () => forNewPods('A LimitRange'),
    PriorityClass: () => forNewPods('A PriorityClass'),
    PodDisruptionBudget: () => noPod('A budget only limits evictions, as in a drain.'),
    Namespace: ({ before, written }) =>
      labelsOnlyIn(written, before).some((label) => label.startsWith('pod-security.')) &&
      forNewPods('Pod Security'),
    CronJob: ({ object, isGone }) =>
      !isGone &&
      noPod(
        (object as CronJob).spec.suspend
          ? 'A suspended CronJob starts no Jobs.'
          : 'The change counts from the next Job on.',
      ),
    PersistentVolumeClaim: ({ object, isGone }, _, it) => {
      const { status } = object as PersistentVolumeClaim
      return (
        !isGone &&
        status?.phase === 'Bound' &&
        noRestart(`${it} is bound to a volume of ${status.capacity?.storage}.`)
      )
    },
  }),
)

/** Returns the pods' references to a changed object. */
const usesOf = ({ object }: ActionChange, pods: readonly Pod[]) =>
  pods
    .flatMap(({ spec }) => [...podSpecReferences(spec, [])])
    .filter(({ type, name }) => type === object.kind && name === object.metadata.name)

/** Reports that pods still use the old data of a changed ConfigMap or Secret. Undefined if none do. */
export function oldConfiguration(group: ActionGroup, objects: IndexedObjects): MaybeStatement {
  for (const change of group.changesBy('changed')) {
    const { metadata, data } = change.object as ConfigMap
    if (jsonEqual(data, (change.before as ConfigMap).data)) continue
    const uses = usesOf(
      change,
      activePods(objects, metadata.namespace).filter((one) => !group.pods.has(keyOf(one))),
    ).map(({ path }) => path[0])
    const [hasVariables, hasFiles] = [uses.includes('containers'), uses.includes('volumes')]
    if (hasVariables || hasFiles)
      return { kind: 'oldConfiguration', object: subjectOf(change), hasVariables, hasFiles }
  }
  return undefined
}

/** Returns the image that the command loaded or pushed, if a running pod already uses that name and tag. */
function resentImage(command: ActionGroup['command'], objects: IndexedObjects): string | undefined {
  const detail = command?.detail as LabCommand | undefined
  if (detail?.type !== 'setImageTag' || !detail.source) return undefined
  if (detail.places.includes(dockerPlace)) return undefined
  const tagged = (image: string) => shortImage(image).replace(/:latest$/, '')
  return objects
    .list<Pod>('Pod')
    .filter((one) => one.status.phase === 'Running')
    .flatMap(({ spec }) => spec.containers.flatMap(({ image }) => image ?? []))
    .find((image) => tagged(image) === tagged(detail.image))
}

/** Returns the statements for an action that had no effect on pods: that no pod changed, and why. */
export function noEffectOf(
  { changes, reversals, pods, command }: ActionGroup,
  facts: Facts,
): readonly Statement[] {
  const [reason] = [...changes].flatMap(([id, change]) => {
    if (reversals.has(id)) return []
    const it = changes.size > 1 ? `The ${change.object.kind}` : 'It'
    const found = rules.get(typeOf(change.object))?.(change, facts, it)
    const own: Reason | false | undefined =
      typeof found === 'string' ? { sentences: [found] } : found
    return own ? { ...own, object: subjectOf(change) } : []
  })
  const verb = reason ? reason.spared : command ? 'restarted' : 'affected'
  // Effects don't cover finished pods or system pods. If one of those changed, the sentence can't claim "No pod".
  const isOwnOnly = [...pods.values()].some(
    (one) => !isPodActive(one) || isSystemNamespace(one.metadata.namespace),
  )
  return statementsOf([
    reason?.sentences[0] && {
      kind: 'whyNoEffect',
      object: reason.object,
      sentences: reason.sentences,
    },
    verb && { kind: 'noPodChanged', verb, isOwnOnly, image: resentImage(command, facts.objects) },
  ])
}
