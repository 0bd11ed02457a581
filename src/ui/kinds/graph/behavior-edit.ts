// Reads and changes the behavior that a workload's pod template states.
import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import { behaviorAnnotation, splitBehavior } from '#engine/lab/calls/behavior'
import type { BehaviorEdit } from '../../session/owners/features'

/** Undefined if the workload has no such annotation. */
export function behaviorOf(workload: KubeObject): string | undefined {
  return templateOf(workload)?.metadata?.annotations?.[behaviorAnnotation]
}

/** Returns the annotation after an edit. Every other entry stays as written, even a bad one. */
export function behaviorAfter(workload: KubeObject, { values }: BehaviorEdit): string {
  const parts = splitBehavior(behaviorOf(workload) ?? '')
  const entries = new Map(parts.map((part) => [part.split('=')[0]!.trim().toLowerCase(), part]))
  for (const [key, value] of Object.entries(values)) entries.set(key, value && `${key}=${value}`)
  return [...entries.values()].filter(Boolean).join(', ')
}
