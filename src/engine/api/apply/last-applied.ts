// The annotation of client-side apply, which kubectl writes and server-side apply also maintains.
import { goJson, sortKeys } from '../../std/go-text'
import { parseJson } from '../../std/json'
import type { KubeObject } from '../object'

export const lastAppliedAnnotationKey = 'kubectl.kubernetes.io/last-applied-configuration'

/**
 * Returns the object with its own JSON in the last-applied-configuration annotation, which the next
 * apply diffs against. kubectl's `CreateApplyAnnotation`.
 */
export function withLastApplied<T extends KubeObject>(object: T): T {
  const stripped = withLastAppliedText(object, undefined)
  return withLastAppliedText(stripped, `${goJson(sortKeys(stripped))}\n`)
}

/** Sets the annotation, or removes it if `text` is undefined. */
export function withLastAppliedText<T extends KubeObject>(object: T, text: string | undefined): T {
  const { [lastAppliedAnnotationKey]: _, ...others } = object.metadata.annotations ?? {}
  const annotations = text === undefined ? others : { ...others, [lastAppliedAnnotationKey]: text }
  return { ...object, metadata: { ...object.metadata, annotations } }
}

/** Parses the annotation. Undefined if it is missing or isn't JSON. */
export function lastApplied(object: KubeObject): unknown {
  const parsed = parseJson(object.metadata.annotations?.[lastAppliedAnnotationKey] ?? '')
  return parsed.ok ? parsed.value : undefined
}
