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
