// Reads what Helm puts in labels and annotations, which needs neither Helm nor a Secret's data.
import type { KubeObject } from '../../api/object'

export interface HelmRelease {
  readonly namespace: string
  readonly name: string
}

export interface HelmRevision extends HelmRelease {
  readonly revision: number
  /** Such as `deployed`, `pending-upgrade` or `failed`. */
  readonly status: string
}

/** Returns the revision that a Secret or ConfigMap of Helm stores. Undefined for other objects. */
export function storedRevision({ metadata }: KubeObject): HelmRevision | undefined {
  const { owner, name = '', version, status = 'unknown' } = metadata.labels ?? {}
  if (owner !== 'helm' || metadata.name !== `sh.helm.release.v1.${name}.v${version}`)
    return undefined
  return { namespace: metadata.namespace ?? '', name, revision: Number(version), status }
}

/** Returns the release that manages an object. Undefined if there is none, as for a hook. */
export function managingRelease({ metadata }: KubeObject): HelmRelease | undefined {
  const name = metadata.annotations?.['meta.helm.sh/release-name']
  const namespace = metadata.annotations?.['meta.helm.sh/release-namespace']
  return name && namespace ? { namespace, name } : undefined
}
