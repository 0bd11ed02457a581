import type { Pod } from '../../../api/generated/core-v1'
import { imagesOf, shortImage } from '../../../lab/pod-names'

export { imagesOf, podName, shortName } from '../../../lab/pod-names'

/**
 * Summarizes a pod's images as `nginx:1.27`, or as `nginx:1.27 +1` if it has a second container.
 */
export function shortImages(pod: Pod): string {
  const [first = '', ...others] = imagesOf(pod)
  const name = shortImage(first)
  return others.length > 0 ? `${name} +${others.length}` : name
}
