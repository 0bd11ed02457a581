// Runs an object, and the pods and claims that its controller would create, through the API server's
// own decoding, defaults, validation, LimitRanger and Pod Security admission.
import type { DaemonSet, StatefulSet } from '#engine/api/generated/apps-v1'
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import type {
  LimitRange,
  Node,
  PersistentVolumeClaim,
  Pod,
  Service,
} from '#engine/api/generated/core-v1'
import {
  claimLimitViolations,
  podLimitViolations,
  withLimitDefaults,
} from '#engine/api/kinds/admission/plugins/limit-ranger'
import {
  formatLevel,
  formatViolations,
  securityPolicyOf,
  securityViolations,
} from '#engine/api/kinds/admission/plugins/pod-security/policy'
import { decodeAs, strategyOfResource } from '#engine/api/kinds/custom-kind'
import { podStrategy } from '#engine/api/kinds/pod/strategy'
import { syncClusterIPs } from '#engine/api/kinds/service/strategy'
import { fieldErrorText } from '#engine/api/machinery/field'
import type { KubeObject, ResourceRef } from '#engine/api/object'
import * as resources from '#engine/api/resources'
import { daemonSpec, placement } from '#engine/api/workloads/daemon-placement'
import { typeOf } from '#engine/explain/references/object-type'
import type { AppIndex } from '../additions/app-index'
import { withClaimTemplates, workloadOf } from '../additions/workload'

/** At most this many pods of one workload are counted against quotas. */
const REPLICAS_MAX = 500

/** The object itself, or `count` equal pods or claims of a workload, as the API server stores them. */
export interface Admitted {
  readonly ref: ResourceRef
  readonly object: KubeObject
  readonly count: number
  /** Why the API server would refuse it, apart from quotas. Empty if it passes. */
  readonly reasons: readonly string[]
}

const refsByKind = new Map(Object.values<ResourceRef>(resources).map((ref) => [ref.kind, ref]))

/** The first step of a Service's allocation, without which a headless Service is invalid. */
function withClusterIPs(object: KubeObject): KubeObject {
  if (typeOf(object) !== 'Service') return object
  return { ...object, spec: syncClusterIPs((object as Service).spec, undefined) } as Service
}

/** Decodes, defaults and validates an object. `count` is 0 if decoding fails. Undefined for a custom kind. */
function admitAlone(manifest: KubeObject): Admitted | undefined {
  const ref = refsByKind.get(typeOf(manifest))
  if (!ref) return undefined
  const decoded = decodeAs(ref, { body: manifest })
  if (!decoded.ok)
    return { ref, object: manifest, count: 0, reasons: [decoded.status.message ?? ''] }
  const strategy = strategyOfResource(ref)
  const object = strategy.defaults(decoded.object)
  const errors = strategy.validate(withClusterIPs(strategy.prepareForCreate(object)))
  return { ref, object, count: 1, reasons: errors.map(fieldErrorText) }
}

/** Returns a namespace's objects of one type with their defaults, apart from the invalid ones. */
export function validObjects<T extends KubeObject>(
  appIndex: AppIndex,
  type: string,
  namespace: string,
): readonly T[] {
  return appIndex
    .all(type, namespace)
    .map(admitAlone)
    .flatMap((one) => (one?.reasons.length === 0 ? [one.object as T] : []))
}

function replicasOf(appIndex: AppIndex, object: KubeObject): number {
  switch (object.kind) {
    case 'DaemonSet': {
      const spec = daemonSpec(object as DaemonSet)
      return appIndex.all<Node>('Node').filter((node) => placement(spec, node).shouldRun).length
    }
    case 'CronJob':
      return (object as CronJob).spec.jobTemplate?.spec?.parallelism ?? 1
    case 'Job':
      return (object as Job).spec.parallelism ?? 1
    default:
      return (object as StatefulSet).spec.replicas ?? 1
  }
}

export class NamespaceAdmission {
  readonly #appIndex: AppIndex
  readonly namespace: string
  readonly ranges: readonly LimitRange[]

  constructor(appIndex: AppIndex, namespace: string) {
    this.#appIndex = appIndex
    this.namespace = namespace
    this.ranges = validObjects(appIndex, 'LimitRange', namespace)
  }

  /** Returns the object, and then the claims and the pods that its controller would create. */
  admit(manifest: KubeObject): readonly Admitted[] {
    const own = admitAlone(manifest)
    if (!own || own.count === 0) return own ? [own] : []
    const { ref, object } = own
    if (ref === resources.PERSISTENTVOLUMECLAIMS) return [this.#admitClaim(own)]
    const workload = workloadOf(object)
    if (!workload) return [own]
    const { name, namespace, labels } = workload
    const count = Math.min(Math.max(0, replicasOf(this.#appIndex, object)), REPLICAS_MAX)
    const template = { metadata: { name, namespace, labels }, spec: withClaimTemplates(workload) }
    const pods = this.#admitPods(template as Pod, count)
    if (ref === resources.PODS) return [pods]
    const claims = ((object as StatefulSet).spec.volumeClaimTemplates ?? []).map((claim) =>
      this.#admitClaim({
        ref: resources.PERSISTENTVOLUMECLAIMS,
        object: claim as PersistentVolumeClaim,
        count,
        reasons: [],
      }),
    )
    return [own, ...claims, pods]
  }

  #admitClaim(claim: Admitted): Admitted {
    const violations = claimLimitViolations(claim.object as PersistentVolumeClaim, this.ranges)
    return violations ? { ...claim, reasons: [...claim.reasons, violations] } : claim
  }

  #admitPods(template: Pod, count: number): Admitted {
    const object = withLimitDefaults(podStrategy.defaults(template), this.ranges)
    const labels = this.#appIndex.find('Namespace', this.namespace)?.metadata.labels
    const { enforce } = securityPolicyOf(labels)
    const insecure = formatViolations(securityViolations(enforce, object))
    const reasons = [
      ...podStrategy.validate(object).map(fieldErrorText),
      podLimitViolations(object, this.ranges),
      insecure && `violates PodSecurity "${formatLevel(enforce)}": ${insecure}`,
    ]
    return { ref: resources.PODS, object, count, reasons: reasons.flatMap((one) => one || []) }
  }
}
