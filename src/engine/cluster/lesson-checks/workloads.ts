// Answers a check's `workloads` and `serves`. A workload is a top-level controller, or a bare pod.
import { fail } from '../../api/cel/values'
import type { DaemonSet, Deployment } from '../../api/generated/apps-v1'
import type { Pod, Service } from '../../api/generated/core-v1'
import { extractPod } from '../../api/kinds/admission/plugins/pod-security/pod-security'
import { securityViolations } from '../../api/kinds/admission/plugins/pod-security/policy'
import type { PodParts } from '../../api/kinds/admission/plugins/pod-security/violations'
import { isReady } from '../../api/machinery/conditions'
import { serviceSelects } from '../../api/networking/service-selector'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import type { GetArguments } from '../../lab/lesson-checks/get-arguments'
import { recentSeconds, type TrafficState } from '../../lab/state'
import { groupBy } from '../../std/group-by'
import { listObjects, nameOf, type ObjectName, objectsOf } from './get-objects'
import type { ListKeys } from './stored-resources'

export interface CheckedWorkload extends ObjectName {
  /** The pod template, or the bare pod itself. */
  readonly template: PodParts
  /** The selected pods that have neither ended nor been deleted. */
  readonly pods: readonly Pod[]
  readonly ready: number
  readonly isRolledOut: boolean
  /** Whether a controller replaces the pods, and the selected Services will follow. */
  readonly isDurable: boolean
  /** The strictest Pod Security level that the template and the pods meet. */
  readonly securityLevel: string
}

/** Returns each top-level workload in a namespace, or in all, with itself and what it controls. */
export function groupByOwner(
  list: ListKeys,
  namespace?: string,
): ReadonlyMap<KubeObject, readonly KubeObject[]> {
  const scope = namespace === undefined ? '-A' : `-n ${namespace}`
  const objects = objectsOf(`deploy,sts,ds,cronjob,job,rs,rc,pod ${scope}`, list).filter(extractPod)
  const byUid = new Map(objects.map((object) => [object.metadata.uid, object]))
  const ownerOf = (object: KubeObject) => byUid.get(controllerOf(object)?.uid) ?? object
  // Built-in controllers nest at most twice, as in Deployment, ReplicaSet and pod.
  return groupBy(objects, (object) => ownerOf(ownerOf(object)))
}

export const isActivePod = (object: KubeObject): object is Pod =>
  object.kind === 'Pod' && isPodActive(object as Pod)

/** Finds the workloads of pods, controllers and Services. Throws if none, so `all()` can't hold. */
export function findWorkloads(args: GetArguments, list: ListKeys): readonly CheckedWorkload[] {
  const selected = listObjects(args, list)
  const uids = new Set(selected.map(({ metadata }) => metadata.uid))
  const services = selected.filter(({ kind }) => kind === 'Service') as Service[]
  const isSelected = (object: KubeObject) =>
    uids.has(object.metadata.uid) || services.some((service) => selects(service, object))
  const workloads = [...groupByOwner(list, args.namespace)].flatMap(([owner, members]) => {
    const pods = members
      .filter(isActivePod)
      .filter(
        (pod) =>
          isSelected(pod) || uids.has(owner.metadata.uid) || uids.has(controllerOf(pod)?.uid),
      )
    if (pods.length === 0 && (owner.kind === 'Pod' || !isSelected(owner))) return []
    const template = extractPod(owner)!
    const isFollowed = services
      .filter((service) => pods.some((pod) => selects(service, pod)))
      .every((service) => selects(service, owner) && !hasManualEndpoints(service, list))
    const level = (['restricted', 'baseline'] as const).find((level) =>
      [template, ...pods].every(
        (pod) => securityViolations({ level, version: 'latest' }, pod).length === 0,
      ),
    )
    return {
      ...nameOf(owner),
      template,
      pods,
      ready: pods.filter(isReady).length,
      isRolledOut: isRolledOut(owner),
      isDurable: owner.kind !== 'Pod' && isFollowed,
      securityLevel: level ?? 'privileged',
    }
  })
  return workloads.length > 0 || args.ignoresNotFound ? workloads : fail('no workload matches')
}

/** Whether a Service selects a pod, or the pods that a controller will create. */
const selects = (service: Service, object: KubeObject): boolean =>
  serviceSelects(service, { ...object.metadata, labels: extractPod(object)?.metadata?.labels })

function hasManualEndpoints({ metadata: { name, namespace } }: Service, list: ListKeys): boolean {
  const manual = 'endpointslice.kubernetes.io/managed-by!=endpointslice-controller.k8s.io'
  const labels = `kubernetes.io/service-name=${name},${manual}`
  return objectsOf(`endpointslices -n ${namespace} -l ${labels}`, list).length > 0
}

/** Whether a controller reports that all its pods are of its current template. */
function isRolledOut(owner: KubeObject): boolean {
  const {
    kind = '',
    metadata,
    status,
  } = owner as KubeObject & Pick<Deployment, 'status'> & Pick<DaemonSet, 'status'>
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)) return true
  const updated = status?.updatedReplicas ?? status?.updatedNumberScheduled ?? 0
  const all = status?.replicas ?? status?.desiredNumberScheduled ?? 0
  return status?.observedGeneration === metadata.generation && updated === all
}

/** Whether traffic to a URL runs, and the workloads' pods answered each recent request with 2xx. */
export function servesTraffic(
  workloads: readonly CheckedWorkload[],
  url: string,
  traffic: readonly TrafficState[] = [],
): boolean {
  const pods = new Set(workloads.flatMap(({ pods }) => pods.map(keyOf)))
  const streams = traffic.filter((stream) => stream.url === url)
  if (streams.length === 0) fail(`no traffic is sent to ${url}`)
  return streams.every(
    ({ recent, perSecond }) =>
      recent.answered >= Math.floor(perSecond * (recentSeconds - 1)) &&
      Object.keys(recent.statuses).every((status) => status.startsWith('2')) &&
      Object.keys(recent.pods).length > 0 &&
      Object.keys(recent.pods).every((pod) => pods.has(pod)),
  )
}
