import { goJson } from '../../../api/machinery/go-text'
import type { KubeObject } from '../../../api/object'
import { sortKeys } from '../printers/json'

export const lastAppliedName = 'kubectl.kubernetes.io/last-applied-configuration'

/** The object with itself, as text, in the annotation that the next apply compares with. */
export function withLastApplied<T extends KubeObject>(object: T): T {
  const { [lastAppliedName]: _, ...annotations } = object.metadata.annotations ?? {}
  const bare = { ...object, metadata: { ...object.metadata, annotations } }
  const text = `${goJson(sortKeys(bare))}\n`
  return {
    ...bare,
    metadata: { ...bare.metadata, annotations: { ...annotations, [lastAppliedName]: text } },
  }
}
