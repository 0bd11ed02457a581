import type { Pod } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import { claimKeysOf } from '../../api/storage/claims'
import type { Reflector } from '../../client/reflector'

/** Indexes pods by the claims that they refer to: upstream's `PodPVCIndex`. */
export class PodsByClaim {
  readonly #pods: Reflector<Pod>
  readonly #podKeys = new Map<string, Set<string>>()

  /** Create the index before adding handlers that read it. A pod's volumes never change. */
  constructor(pods: Reflector<Pod>) {
    this.#pods = pods
    pods.addHandler({ onAdd: (pod) => this.#add(pod), onDelete: (pod) => this.#remove(pod) })
  }

  /** Returns the pods that refer to the claim with this `namespace/name`. */
  get(claimKey: string): Pod[] {
    return [...(this.#podKeys.get(claimKey) ?? [])].flatMap((key) => this.#pods.get(key) ?? [])
  }

  #add(pod: Pod): void {
    for (const claim of claimKeysOf(pod)) {
      this.#podKeys.set(claim, (this.#podKeys.get(claim) ?? new Set<string>()).add(keyOf(pod)))
    }
  }

  #remove(pod: Pod): void {
    for (const claim of claimKeysOf(pod)) {
      const keys = this.#podKeys.get(claim)
      keys?.delete(keyOf(pod))
      if (keys?.size === 0) this.#podKeys.delete(claim)
    }
  }
}
