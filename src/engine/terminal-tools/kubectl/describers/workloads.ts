// Describes Deployments, ReplicaSets and the other workload kinds, like kubectl's
// `describeDeployment` and its siblings.

import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../../api/generated/apps-v1'
import type {
  PersistentVolumeClaim,
  Pod,
  ReplicationController,
} from '../../../api/generated/core-v1'
import type { LabelSelector } from '../../../api/generated/meta-v1'
import { formatRequirements, selectorRequirements } from '../../../api/machinery/selectors'
import { controllerOf, type KubeObject } from '../../../api/object'
import { PODS, REPLICASETS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import type { Call } from '../call'
import { unlessForbidden } from '../failure'
import type { Description } from './description'
import { addPodTemplate } from './pod'
import { controllerName, formatRfc1123, pairsText, selectorText } from './values'

type Condition = { readonly type: string; readonly status: string; readonly reason?: string }

export function* addDeployment(to: Description, object: Deployment, call: Call): Task<void> {
  const { metadata, spec, status = {} } = object
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'CreationTimestamp:', formatRfc1123(metadata.creationTimestamp))
  to.labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Selector:', plainSelector(spec.selector))
  const counts = [
    `${spec.replicas ?? 1} desired`,
    `${status.updatedReplicas ?? 0} updated`,
    `${status.replicas ?? 0} total`,
    `${status.availableReplicas ?? 0} available`,
    `${status.unavailableReplicas ?? 0} unavailable`,
  ]
  to.line(0, 'Replicas:', counts.join(' | '))
  to.line(0, 'StrategyType:', spec.strategy?.type)
  to.line(0, 'MinReadySeconds:', spec.minReadySeconds ?? 0)
  const rolling = spec.strategy?.rollingUpdate
  if (rolling) {
    const { maxUnavailable, maxSurge } = rolling
    to.line(0, 'RollingUpdateStrategy:', `${maxUnavailable} max unavailable, ${maxSurge} max surge`)
  }
  addPodTemplate(to, spec.template)
  addConditions(to, status.conditions)
  const owned = yield* replicaSetsOf(object, call)
  if (owned.length === 0) return
  const revision = (set: ReplicaSet) =>
    Number(set.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0)
  const newest = owned.reduce((best, set) => (revision(set) > revision(best) ? set : best))
  const old = owned.filter((set) => set !== newest)
  to.line(0, 'OldReplicaSets:', old.map(replicaSetText).join(', ') || '<none>')
  to.line(0, 'NewReplicaSet:', replicaSetText(newest))
}

const replicaSetText = ({ metadata, spec, status }: ReplicaSet) =>
  `${metadata.name} (${status?.replicas ?? 0}/${spec?.replicas ?? 0} replicas created)`

function* replicaSetsOf({ metadata, spec }: Deployment, call: Call): Task<readonly ReplicaSet[]> {
  const labelSelector = plainSelector(spec.selector)
  const request = call.client.list(REPLICASETS, metadata.namespace, { labelSelector })
  const all = (yield* unlessForbidden(request)) ?? []
  return all.filter((set) => controllerOf(set)?.uid === metadata.uid)
}

export function* addReplicaSet(to: Description, object: ReplicaSet, call: Call): Task<void> {
  const { metadata, spec, status } = object
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'Selector:', selectorText(spec?.selector))
  to.labels(metadata.labels).annotations(metadata.annotations)
  const controller = controllerName(object)
  if (controller) to.line(0, 'Controlled By:', controller)
  to.line(0, 'Replicas:', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 1} desired`)
  to.line(0, 'Pods Status:', yield* podsText(call, object, plainSelector(spec?.selector)))
  addPodTemplate(to, spec?.template)
  addConditions(to, status?.conditions)
}

export function* addReplicationController(
  to: Description,
  object: ReplicationController,
  call: Call,
): Task<void> {
  const { metadata, spec, status } = object
  const selector = pairsText(spec?.selector)
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'Selector:', selector)
  to.labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Replicas:', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 1} desired`)
  to.line(0, 'Pods Status:', yield* podsText(call, object, selector))
  addPodTemplate(to, spec?.template)
  addConditions(to, status?.conditions)
}

export function* addDaemonSet(to: Description, object: DaemonSet, call: Call): Task<void> {
  const { metadata, spec, status } = object
  const selector = plainSelector(spec?.selector)
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'Selector:', selector)
  to.line(0, 'Node-Selector:', pairsText(spec?.template.spec?.nodeSelector))
  to.labels(metadata.labels).annotations(metadata.annotations)
  const scheduled = 'Number of Nodes Scheduled'
  to.line(0, `Desired ${scheduled}: ${status?.desiredNumberScheduled ?? 0}`)
  to.line(0, `Current ${scheduled}: ${status?.currentNumberScheduled ?? 0}`)
  to.line(0, `${scheduled} with Up-to-date Pods: ${status?.updatedNumberScheduled ?? 0}`)
  to.line(0, `${scheduled} with Available Pods: ${status?.numberAvailable ?? 0}`)
  to.line(0, `Number of Nodes Misscheduled: ${status?.numberMisscheduled ?? 0}`)
  to.line(0, 'Pods Status:', yield* podsText(call, object, selector))
  addPodTemplate(to, spec?.template)
}

export function* addStatefulSet(to: Description, object: StatefulSet, call: Call): Task<void> {
  const { metadata, spec, status } = object
  const selector = plainSelector(spec?.selector)
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'CreationTimestamp:', formatRfc1123(metadata.creationTimestamp))
  to.line(0, 'Selector:', selector)
  to.labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Replicas:', `${spec?.replicas ?? 1} desired | ${status?.replicas ?? 0} total`)
  to.line(0, 'Update Strategy:', spec?.updateStrategy?.type)
  const { partition, maxUnavailable } = spec?.updateStrategy?.rollingUpdate ?? {}
  if (partition !== undefined) {
    to.line(1, 'Partition:', partition)
    if (maxUnavailable !== undefined) to.line(1, 'MaxUnavailable:', maxUnavailable)
  }
  to.line(0, 'Pods Status:', yield* podsText(call, object, selector))
  addPodTemplate(to, spec?.template)
  addClaimTemplates(to, spec?.volumeClaimTemplates)
}

function addClaimTemplates(
  to: Description,
  templates: readonly PersistentVolumeClaim[] = [],
): void {
  if (templates.length === 0) {
    to.line(0, 'Volume Claims:', '<none>')
    return
  }
  to.line(0, 'Volume Claims:')
  for (const { metadata, spec } of templates) {
    to.line(1, 'Name:', metadata.name)
    to.line(1, 'StorageClass:', spec?.storageClassName ?? '')
    to.labels(metadata.labels, 'Labels', 1)
    to.labels(metadata.annotations, 'Annotations', 1)
    to.line(1, 'Capacity:', spec?.resources?.requests?.storage ?? '<default>')
    to.line(1, 'Access Modes:', `[${(spec?.accessModes ?? []).join(' ')}]`)
  }
}

function addConditions(to: Description, conditions: readonly Condition[] = []): void {
  if (conditions.length === 0) return
  to.line(0, 'Conditions:').line(1, 'Type', 'Status', 'Reason').line(1, '----', '------', '------')
  for (const { type, status, reason = '' } of conditions) to.line(1, `${type} `, status, reason)
}

const plainSelector = (selector: LabelSelector | undefined) =>
  formatRequirements(selectorRequirements(selector) ?? [])

/** Counts the pods that a controller owns by phase, for the `Pods Status` line. */
function* podsText(call: Call, owner: KubeObject, labelSelector: string): Task<string> {
  const { namespace, uid } = owner.metadata
  const pods: readonly Pod[] = yield* call.client.list(PODS, namespace, { labelSelector })
  const owned = pods.filter((pod) => controllerOf(pod)?.uid === uid)
  const count = (phase: string) => owned.filter(({ status }) => status.phase === phase).length
  return [
    `${count('Running')} Running`,
    `${count('Pending')} Waiting`,
    `${count('Succeeded')} Succeeded`,
    `${count('Failed')} Failed`,
  ].join(' / ')
}
