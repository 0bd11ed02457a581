import { API_GROUPS } from '../../../api/machinery/discovery'
import type { KubeObject } from '../../../api/object'

export const clusterScopedKinds = new Set(
  API_GROUPS.flatMap(({ versions }) =>
    versions.flatMap(({ resources }) =>
      resources.filter(({ namespaced }) => !namespaced).map(({ kind }) => kind),
    ),
  ),
)

/**
 * An object being built, as it passes from a base through its overlays. kustomize's
 * `resource.Resource`.
 */
export interface KustomizeResource {
  readonly object: KubeObject
  /** The object's name in its source file, before any prefix or suffix. Patches can refer to it. */
  readonly originalName: string
  /** The names that it had before each prefix or suffix. */
  readonly formerNames?: readonly string[]
  /**
   * Whether kustomize appends a content hash to the object's name, as it does by default for
   * generated ConfigMaps and Secrets.
   */
  readonly needsHashSuffix?: boolean
}
