import { goJson } from '../../../api/machinery/go-text'
import type { KubeObject } from '../../../api/object'
import { sortKeys } from '../printers/json'

export const lastAppliedAnnotationKey = 'kubectl.kubernetes.io/last-applied-configuration'

/**
 * Returns the object with its own JSON in the last-applied-configuration annotation, which the next
 * apply diffs against. kubectl's `CreateApplyAnnotation`.
 */
export function withLastApplied<T extends KubeObject>(object: T): T {
  const { [lastAppliedAnnotationKey]: _, ...annotations } = object.metadata.annotations ?? {}
  const stripped = { ...object, metadata: { ...object.metadata, annotations } }
  const text = `${goJson(sortKeys(stripped))}\n`
  return {
    ...stripped,
    metadata: {
      ...stripped.metadata,
      annotations: { ...annotations, [lastAppliedAnnotationKey]: text },
    },
  }
}
