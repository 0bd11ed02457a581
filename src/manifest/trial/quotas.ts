// Charges an app's objects to their namespace's ResourceQuotas, with the API server's own code. The
// quotas' status can't be used, because the open files may not be applied yet.
import type { Deployment, StatefulSet } from '#engine/api/generated/apps-v1'
import type { Job } from '#engine/api/generated/batch-v1'
import type { ResourceQuota } from '#engine/api/generated/core-v1'
import { chargeQuotas } from '#engine/api/kinds/admission/plugins/resource-quota'
import { isInScope, totalUsage, usageOf } from '#engine/api/kinds/policy/quota-usage'
import { semanticEqual } from '#engine/api/machinery/semantic-equal'
import type { KubeObject } from '#engine/api/object'
import { DEPLOYMENTS } from '#engine/api/resources'
import { fenceposts } from '#engine/api/workloads/fenceposts'
import { amountsOf } from '#engine/api/workloads/pod-resources'
import { typeOf } from '#engine/explain/references/object-type'
import type { AppIndex } from '../additions/app-index'
import { type Admitted, type NamespaceAdmission, validObjects } from './admission'

/** Quota usage depends on the time only for pods that are being deleted, and there are none here. */
const now = 0

/** Returns the quotas with the usage of these objects added, whether or not that exceeds them. */
function withUsage(quotas: readonly ResourceQuota[], admitted: readonly Admitted[]) {
  return quotas.map((quota): ResourceQuota => {
    const hard = quota.spec?.hard ?? {}
    const usages = admitted
      .filter(({ ref, object }) => isInScope(quota, ref, object))
      .flatMap(({ ref, object, count }) => Array(count).fill(usageOf(ref, object, now)))
    const used = totalUsage(Object.keys(hard), [amountsOf(quota.status?.used), ...usages])
    return { ...quota, status: { hard, used } }
  })
}

/** The quotas of one namespace, charged with all its objects but those that a plan writes. */
export class Quotas {
  readonly #appIndex: AppIndex
  readonly #admission: NamespaceAdmission
  readonly #quotas: readonly ResourceQuota[]

  constructor(appIndex: AppIndex, admission: NamespaceAdmission, written: readonly KubeObject[]) {
    this.#appIndex = appIndex
    this.#admission = admission
    const { namespace } = admission
    const quotas = validObjects<ResourceQuota>(appIndex, 'ResourceQuota', namespace)
    const others = quotas.length === 0 ? [] : appIndex.inNamespace(namespace)
    const admitted = others
      .filter((object) => !written.includes(object) && !this.#isCountedElsewhere(object))
      .flatMap((object) => this.#withOldPods(admission.admit(object)).at(-1) ?? [])
    this.#quotas = withUsage(
      quotas.map((quota) => ({ ...quota, status: {} })),
      admitted,
    )
  }

  /** Returns the reasons for which the quotas would refuse one of these objects, or their pods. */
  refusalsOf(objects: readonly (readonly Admitted[])[]): readonly string[] {
    if (this.#quotas.length === 0) return []
    const moments = objects.map((admitted) => this.#withOldPods(admitted))
    return [0, -1].flatMap((at) => this.#charge(moments.flatMap((one) => one.at(at) ?? [])))
  }

  #charge(admitted: readonly Admitted[]): readonly string[] {
    let quotas = this.#quotas
    return admitted.flatMap((one) => {
      if (one.count === 0) return []
      // The last of several equal pods is the one that may not fit.
      const beforeLast = withUsage(quotas, [{ ...one, count: one.count - 1 }])
      const charge = chargeQuotas(beforeLast, { ...one, old: undefined, now })
      quotas = withUsage(quotas, [one])
      return charge.ok ? [] : charge.reason
    })
  }

  /** Whether to skip an object in the usage: a finished Job, or an object that is counted with its workload. */
  #isCountedElsewhere(object: KubeObject): boolean {
    const { name, namespace = '', ownerReferences = [] } = object.metadata
    const hasOwner = ownerReferences.some(({ kind, name }) =>
      this.#appIndex.find(kind, name, namespace),
    )
    const isOfSet = (set: StatefulSet) =>
      set.spec?.volumeClaimTemplates?.some(({ metadata }) =>
        name.startsWith(`${metadata?.name}-${set.metadata.name}-`),
      )
    switch (typeOf(object)) {
      case 'PersistentVolumeClaim':
        return this.#appIndex.all<StatefulSet>('StatefulSet', namespace).some(isOfSet)
      case 'Job':
        return hasOwner || !!this.#appIndex.live(object as Job)?.status?.completionTime
      default:
        return hasOwner
    }
  }

  /**
   * Returns the objects that exist at the start and at the end of a rollout. A Deployment whose `maxUnavailable` is 0
   * has one more pod than `replicas`, from when its first new pod starts until its last old pod stops.
   */
  #withOldPods(admitted: readonly Admitted[]): readonly (readonly Admitted[])[] {
    const [own, pods] = admitted
    const deployment = own?.object as Deployment
    const live = own?.ref === DEPLOYMENTS && pods?.count && this.#appIndex.live(deployment)
    if (!live || fenceposts(deployment).unavailable > 0) return [admitted]
    const [, oldPods] = this.#admission.admit(live)
    if (!oldPods?.count || semanticEqual(oldPods.object, pods.object)) return [admitted]
    return [
      [own, { ...oldPods, count: pods.count }, { ...pods, count: 1 }],
      [own, { ...oldPods, count: 1 }, pods],
    ]
  }
}
