// Records which pods and claims were created and removed during an action, and reports losses and replacements.

import type { PersistentVolumeClaim, Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import type { Micros } from '../../sim/time'
import { groupBy } from '../../std/group-by'
import type { IndexedObjects } from '../diagnosis/object-store'
import { nameOf } from '../diagnosis/verdict'
import type { StatementSubject } from '../statements/kind'
import type { MaybeStatement } from '../statements/statement'
import type { Claims } from '../statements/workload-kinds'

/** The most pods and claims that one result keeps. */
const recordsMax = 2000
const namedPodsMax = 3

/** A pod as it was when it began or ended. */
export interface ChurnedPod {
  readonly pod: Pod
  readonly uid: string | undefined
  readonly effect: Effect
}

const claimKeysOf = ({ metadata, spec }: Pod): readonly string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim ? `${metadata.namespace}/${claim.claimName}` : [],
  )

/** Whether a pod without a controller has ended, other than by finishing or by the deletion of its namespace. */
export const isLoss = (pod: Pod, { type, reason }: Effect): boolean =>
  type === 'ended' && !controllerOf(pod) && !/^(succeeded|failed|namespaceGone)$/.test(reason)

export class PodChurn {
  readonly pods: ChurnedPod[] = []
  /** The keys of the claims that were created. */
  readonly newClaims = new Set<string>()
  /** The pods without a controller that have ended, whichever action ended them. */
  readonly lostPods: Pod[] = []
  readonly removedClaims: PersistentVolumeClaim[] = []
  /** When a pod or a claim was last added to `lostPods` or `removedClaims`. */
  lostAt: Micros = 0
  #stated: readonly KubeObject[] = []
  readonly #forgotten = new Set<KubeObject>()

  addPod(pod: Pod, effect: Effect): void {
    if (this.pods.length < recordsMax) this.pods.push({ pod, uid: pod.metadata.uid, effect })
  }

  addLoss(lost: Pod | PersistentVolumeClaim, time: Micros): void {
    this.lostAt = time
    const list = (lost.kind === 'Pod' ? this.lostPods : this.removedClaims) as (typeof lost)[]
    if (list.length < recordsMax) list.push(lost)
  }

  of(workload: StatementSubject): Record<'ended' | 'added', readonly ChurnedPod[]> {
    const own = this.pods.filter(
      ({ effect }) => objectId(effect.workloads[0]!) === objectId(workload),
    )
    const having = (type: Effect['type']) => own.filter(({ effect }) => effect.type === type)
    return { ended: having('ended'), added: having('added') }
  }

  /** The ids of the workloads that have got fewer new pods than the user has deleted. */
  get unreplacedIds(): readonly string[] {
    const deleted = this.pods.filter(
      ({ effect }) => effect.reason === 'deleted' && effect.controller,
    )
    return [...groupBy(deleted, ({ effect }) => objectId(effect.workloads[0]!))]
      .filter(([, all]) => this.of(all[0]!.effect.workloads[0]!).added.length < all.length)
      .map(([id]) => id)
  }

  /** Stops reporting the losses that were already shown, so that the result line has room for the next action. */
  forgetStatedLosses(): void {
    for (const lost of this.#stated) this.#forgotten.add(lost)
  }

  /** Reports the pods and claims that are gone for good. A deleted claim counts only once its volume is gone too. */
  losses(objects: IndexedObjects): readonly MaybeStatement[] {
    const isBack = (pod: Pod) => {
      const present = objects.get('Pod', keyOf(pod))
      return present && present.metadata.uid !== pod.metadata.uid
    }
    const hasNoVolume = ({ spec }: PersistentVolumeClaim) =>
      spec.volumeName && !objects.get('PersistentVolume', spec.volumeName)
    const lost = [
      this.lostPods.filter((pod) => !isBack(pod)),
      this.removedClaims.filter(hasNoVolume),
    ]
    this.#stated = lost.flat()
    const [pods = [], claims = []] = lost.map((all) =>
      all.filter((one) => !this.#forgotten.has(one)).map(nameOf),
    )
    return [claims[0] && { kind: 'claimsLost', claims }, pods[0] && { kind: 'podsLost', pods }]
  }

  /** Describes the replacement pods. `micros` is how long the recovery took, or undefined if the user sped it up. */
  replacements(
    healing: { readonly micros: Micros | undefined } | undefined,
    objects: IndexedObjects,
  ): readonly MaybeStatement[] {
    const all = this.#replaced(objects)
    const backgrounds = all
      .filter(({ workload }) => workload.kind !== 'StatefulSet')
      .map(({ added: _, ...one }) => ({ kind: 'replacement', ...one }) as const)
    const [first, second, third] = all
    if (!healing || !first) return backgrounds
    const lost = all.flatMap(({ workload, added }) =>
      this.of(workload)
        .ended.filter(({ effect }) => effect.reason === 'nodeLost')
        .slice(0, added.length),
    )
    if (lost[0])
      return [
        { kind: 'lostReplaced', pods: lost.map(({ pod }) => nameOf(pod)), micros: healing.micros },
      ]
    const [set, otherSet] = all.filter(({ workload }) => workload.kind === 'StatefulSet')
    if (!set || otherSet || third) return backgrounds
    const { workload, claims, added } = set
    const renamed = [first, second].find((one) => one !== set)?.workload
    if (renamed) return [{ kind: 'identitiesDiffer', renamed, workload, claims }]
    const pods = [...new Map(added.map((pod) => [keyOf(pod), nameOf(pod)])).values()]
    if (pods.length > namedPodsMax) return []
    return [
      { kind: 'podsBack', workload, pods, claims },
      { kind: 'identity', workload, claims },
    ]
  }

  /** Returns the workloads with replacement pods, if those all mount the old claims, all new ones, or all none. */
  #replaced(objects: IndexedObjects) {
    const isThere = (pod: Pod) => {
      const { uid, deletionTimestamp } = objects.get('Pod', keyOf(pod))?.metadata ?? {}
      return uid === pod.metadata.uid && !deletionTimestamp
    }
    const isReplacement = ({ effect }: ChurnedPod) =>
      effect.reason === 'replacement' &&
      /^(ReplicaSet|ReplicationController|StatefulSet)$/.test(effect.controller)
    const workloads = this.pods.filter(isReplacement).map(({ effect }) => effect.workloads[0]!)
    return [...new Map(workloads.map((one) => [objectId(one), one])).values()].flatMap(
      (workload) => {
        const turns = this.of(workload)
        const added = turns.added
          .filter(isReplacement)
          .map(({ pod }) => pod)
          .filter(isThere)
        const oldClaims = new Set(turns.ended.flatMap(({ pod }) => claimKeysOf(pod)))
        const ways = added.map((pod): Claims => {
          const keys = claimKeysOf(pod)
          const isSame = keys.every((key) => oldClaims.has(key) && !this.newClaims.has(key))
          return !keys[0] ? 'none' : isSame ? 'same' : 'new'
        })
        if (!turns.ended[0] || new Set(ways).size !== 1) return []
        const hasEmptyDir = added.every(({ spec }) =>
          spec.volumes?.some(({ emptyDir }) => emptyDir),
        )
        return { workload, added, claims: ways[0]!, hasEmptyDir }
      },
    )
  }
}
