import { type SchedulerPlugin, scoreMax } from '../framework'

const mebibyte = 1024 * 1024
/**
 * The summed image size is clamped to the range from `bytesMin`, which scores 0, to
 * `bytesMaxPerContainer` times the number of containers, which scores 100.
 */
const bytesMin = 23 * mebibyte
const bytesMaxPerContainer = 1000 * mebibyte

/** Appends `:latest` to an image name without a tag, to match the names in the node's status. */
function normalizeImageName(image: string): string {
  return image.lastIndexOf(':') <= image.lastIndexOf('/') ? `${image}:latest` : image
}

const zeroScoreStep = { score: () => 0 }

/**
 * kube-scheduler's ImageLocality plugin. Prefers nodes that already have the pod's images. Each
 * image's size is scaled by the fraction of nodes that have it.
 */
export const imageLocality: SchedulerPlugin = {
  name: 'ImageLocality',
  weight: 1,
  events: [],
  scoreStep({ pod }, cluster) {
    const containers = [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
    const images: { readonly name: string; readonly spread: number }[] = []
    for (const { image = '' } of containers) {
      const name = normalizeImageName(image)
      const nodes = cluster.nodesWithImage(name)
      if (nodes > 0) images.push({ name, spread: nodes / cluster.nodes.size })
    }
    if (images.length === 0) return zeroScoreStep
    const bytesMax = bytesMaxPerContainer * containers.length
    return {
      score(node) {
        let bytes = 0
        for (const { name, spread } of images) {
          bytes += Math.floor((node.images.get(name) ?? 0) * spread)
        }
        const clamped = Math.min(Math.max(bytes, bytesMin), bytesMax)
        return Math.floor((scoreMax * (clamped - bytesMin)) / (bytesMax - bytesMin))
      },
    }
  },
}
