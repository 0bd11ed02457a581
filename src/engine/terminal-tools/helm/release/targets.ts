// Reads and deletes the objects of a manifest, like `Build`, `Get` and `Delete` of Helm's `kube.Client`.

import { type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { bodyOf } from '../../kubectl/failure'
import { objectsInManifest } from '../../kubectl/manifest'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { forEachJoined } from '../errors'

/** An object of a manifest, with its place in the API: cli-runtime's `resource.Info`. */
export interface ReleaseObject {
  readonly resource: ResourceRef
  readonly kind: string
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
  readonly object: KubeObject
}

/** Parses a manifest. Throws if the API server doesn't serve one of its kinds. */
export function* buildTargets(call: HelmCall, manifest = ''): Task<ReleaseObject[]> {
  const targets: ReleaseObject[] = []
  const errors: string[] = []
  for (const { object } of objectsInManifest(manifest, '')) {
    const { apiVersion = '', kind = '' } = object
    const { namespace: written, ...metadata } = object.metadata ?? {}
    const name = metadata.name ?? ''
    const resource = yield* call.client.kind(apiVersion, kind)
    if (!resource) {
      errors.push(
        `resource mapping not found for name: "${name}" namespace: "${written ?? ''}" from "": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
      )
      continue
    }
    const namespace = resource.namespaced ? written || call.namespace : ''
    const placed = { ...object, metadata: namespace ? { ...metadata, namespace } : metadata }
    targets.push({ resource, kind, namespace, name, object: placed })
  }
  if (errors[0]) throw new HelmError(errors.length > 1 ? `[${errors.join(', ')}]` : errors[0])
  return targets
}

export function pathOf(target: ReleaseObject): string {
  // Without a name, the path would be that of the whole collection.
  if (!target.name) throw new HelmError('resource name may not be empty')
  if (/[/%]/.test(target.name))
    throw new HelmError(`invalid resource name "${target.name}": [may not contain '/' or '%']`)
  return resourcePath(target.resource, target)
}

const identityOf = ({ resource, namespace, name }: ReleaseObject) =>
  `${resource.group}/${resource.kind}/${namespace}/${name}`

/** Returns the entry of `targets` for the same object as `target`, in any API version. */
export const findTarget = (
  targets: readonly ReleaseObject[],
  target: ReleaseObject,
): ReleaseObject | undefined =>
  targets.find((other) => other.name === target.name && identityOf(other) === identityOf(target))

/** Returns the object in the cluster. Undefined if it doesn't exist. */
export function* readLive(call: HelmCall, target: ReleaseObject): Task<KubeObject | undefined> {
  const response = yield* call.client.send<KubeObject>({ method: 'GET', path: pathOf(target) })
  return response.status === 404 ? undefined : bodyOf(response)
}

export function deleteTargets(
  call: HelmCall,
  targets: readonly ReleaseObject[],
  propagationPolicy = 'Background',
): Task<void> {
  return forEachJoined(targets, '; ', function* (target) {
    const response = yield* call.client.send({
      method: 'DELETE',
      path: pathOf(target),
      body: { propagationPolicy },
    })
    if (response.status !== 404) bodyOf(response)
  })
}

/** Whether the object's resource policy forbids Helm to delete it. */
export const isKept = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['helm.sh/resource-policy']?.trim().toLowerCase() === 'keep'
