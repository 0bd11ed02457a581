import type { Pod } from '../api/generated/core-v1'
import { controllerOf } from '../api/object'

/**
 * Splits a pod's name into `web` and `-x2x9k`, dropping the ReplicaSet's hash. The tail
 * distinguishes replicas, so it must never be truncated. A DaemonSet's pod gets no tail, because
 * its node identifies it.
 */
export function shortName(pod: Pod): { readonly head: string; readonly tail: string } {
  const { name, labels } = pod.metadata
  const owner = controllerOf(pod)
  if (!owner || !name.startsWith(`${owner.name}-`)) return { head: name, tail: '' }
  if (owner.kind === 'DaemonSet') return { head: owner.name, tail: '' }
  const tail = name.slice(owner.name.length)
  const hash = labels?.['pod-template-hash']
  const suffix = hash ? `-${hash}` : ''
  const head = owner.name.endsWith(suffix)
    ? owner.name.slice(0, owner.name.length - suffix.length)
    : owner.name
  return { head, tail }
}

/**
 * Returns a pod's short display name, such as `web-x2x9k`. A DaemonSet's pod keeps its full name,
 * because the text may not mention its node.
 */
export function podName(pod: Pod): string {
  if (controllerOf(pod)?.kind === 'DaemonSet') return pod.metadata.name
  const { head, tail } = shortName(pod)
  return `${head}${tail}`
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
