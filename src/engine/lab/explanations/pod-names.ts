import type { Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'

/**
 * Returns the name of a pod's workload: that of its controller, without a ReplicaSet's
 * `pod-template-hash`. A bare pod is its own workload.
 */
export function workloadNameOf(pod: Pod): string {
  const { name } = controllerOf(pod) ?? pod.metadata
  const hash = pod.metadata.labels?.['pod-template-hash']
  return hash && name.endsWith(`-${hash}`) ? name.slice(0, -hash.length - 1) : name
}

/** A ReplicaSet's pod-template-hash in the name of one of its pods, before the pod's suffix. */
const templateHash = /-[4-9bcdf]{6,10}-(?=[a-z0-9]{5}\b)/g

/** Gives each pod in a text its one short name, which omits a ReplicaSet's hash: `web…x2x9k`. */
export const shortenPodNames = (text: string): string => text.replace(templateHash, '…')

interface Template {
  readonly spec?: { readonly containers?: readonly { readonly image?: string }[] }
}

/** Returns the container images of a pod or a pod template. */
export function imagesOf(template: Template | undefined): readonly string[] {
  return (template?.spec?.containers ?? []).map(({ image = '' }) => image)
}

/**
 * Strips the registry, repository path and digest from an image reference, leaving for example
 * `nginx:1.27`.
 */
export function shortImage(image: string): string {
  return image.replace(/@.*$/, '').split('/').at(-1)!
}
