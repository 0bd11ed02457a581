import type { KubeObject } from '#engine/api/object'

/** The annotation in which `kubectl apply` stores the last applied configuration. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

export function lastApplied(object: KubeObject): unknown {
  const text = object.metadata.annotations?.[LAST_APPLIED]
  if (text === undefined) return undefined
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
