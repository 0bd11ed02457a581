// What the kubelet deletes under disk pressure before it evicts a pod: `DeleteAllUnusedContainers`
// and `DeleteUnusedImages`.
import type { Pod } from '../../../api/generated/core-v1'
import type { Cri } from '../../runtime/cri'
import { allContainersOf } from '../volumes/managed-volumes'

/** The runtime pins the sandbox image, so it is never deleted. */
const sandboxImagePrefix = 'registry.k8s.io/pause:'

/** Removes the containers of the pods that have finished, and the images that no pod needs. */
export function reclaimDisk(
  cri: Cri,
  pods: { readonly active: readonly Pod[]; readonly finished: readonly Pod[] },
): void {
  for (const { metadata } of pods.finished) {
    for (const { id } of cri.pod(metadata.uid ?? '').containers) cri.removeContainer(id)
  }
  const names = [
    ...cri.podUids().flatMap((uid) => cri.pod(uid).containers.map(({ config }) => config.image)),
    ...pods.active.flatMap((pod) => allContainersOf(pod).map(({ image }) => image)),
    ...pods.active.flatMap(({ spec }) => spec.volumes?.map(({ image }) => image?.reference) ?? []),
  ]
  const inUse = new Set(names.map((name) => name && cri.image(name)?.id))
  for (const { id, names } of cri.images()) {
    if (inUse.has(id)) continue
    for (const name of names) if (!name.startsWith(sandboxImagePrefix)) cri.removeImage(name)
  }
}
