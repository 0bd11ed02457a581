import type { Pod } from '#engine/api/generated/core-v1'
import {
  imagesOf,
  shortenPodNames,
  shortImage,
  workloadNameOf,
} from '#engine/lab/explanations/pod-names'

export { imagesOf, workloadNameOf }

/** The length of the random suffix that the API server appends to `generateName`. */
const SUFFIX_LENGTH = 5

export const shortPodName = (pod: Pod): string => shortenPodNames(pod.metadata.name)

/** Shortens the pods' names in a sentence. Commands and quoted messages keep the whole name. */
export const withShortPodNames = (text: string): string =>
  text.replace(
    /(“.*?”|".*?"|\bkubectl .*|\bpods?\/\S+)|[\w-]+/g,
    (part, verbatim) => verbatim ?? shortenPodNames(part),
  )

/** Splits a pod's short name into `web` and `…x2x9k`, or `db` and `-0`. The tail distinguishes replicas. */
export function nameParts(pod: Pod): { readonly head: string; readonly tail: string } {
  const name = shortPodName(pod)
  const tail = /[-…]\w{1,5}$/.exec(name)?.[0] ?? randomSuffix(pod) ?? ''
  return { head: name.slice(0, name.length - tail.length), tail }
}

/** What a cell shows apart from the workload's name. Undefined for a chosen name, or an ordinal. */
export function randomSuffix({ metadata: { name, generateName } }: Pod): string | undefined {
  const suffix = name.slice(-SUFFIX_LENGTH)
  return generateName && !suffix.includes('-') ? suffix : undefined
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
