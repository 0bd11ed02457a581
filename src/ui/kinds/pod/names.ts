import type { Pod } from '../../../api/generated/core-v1'
import { imagesOf, shortImage, workloadNameOf } from '../../../lab/explanations/pod-names'

export { imagesOf, workloadNameOf }

/** The length of the random suffix that the API server appends to `generateName`. */
const SUFFIX_LENGTH = 5

/**
 * Splits a pod's name into `web`, `-5d8f7c9b6` and `-x2x9k`. The tail distinguishes replicas. The
 * middle is empty unless the name has a ReplicaSet's hash.
 */
export function nameParts(pod: Pod) {
  const { name, generateName } = pod.metadata
  const tail = /-[^-]{1,5}$/.exec(name)?.[0] ?? (generateName ? name.slice(-SUFFIX_LENGTH) : '')
  const rest = name.slice(0, name.length - tail.length)
  const workload = workloadNameOf(pod)
  const head = rest.startsWith(`${workload}-`) ? workload : rest
  return { head, middle: rest.slice(head.length), tail }
}

/** Returns a pod's name without its hash, such as `web…x2x9k`. */
export function shortPodName(pod: Pod): string {
  const { head, middle, tail } = nameParts(pod)
  return middle ? `${head}…${tail.slice(1)}` : head + tail
}

/**
 * Summarizes a pod's images as `nginx:1.27`, or as `nginx:1.27 +1` if it has a second container.
 */
export function shortImages(pod: Pod): string {
  const [first = '', ...others] = imagesOf(pod)
  const name = shortImage(first)
  return others.length > 0 ? `${name} +${others.length}` : name
}

/** Returns a pod's IP addresses, one for each IP family. */
export function podAddresses({ status }: Pod): readonly string[] {
  return status?.podIPs?.map(({ ip }) => ip) ?? (status?.podIP ? [status.podIP] : [])
}
