// Computes the deletion conditions of a terminating namespace. Upstream's
// `namespaceConditionUpdater`.
import type { Namespace, NamespaceCondition, Pod } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import { type Micros, seconds } from '../../../sim/time'

/**
 * The result of one deletion pass over a namespace. `remaining` counts the remaining objects by
 * resource, and `finalizers` counts them by finalizer.
 */
export interface ContentReport {
  readonly errors: readonly string[]
  readonly remaining: ReadonlyMap<string, number>
  readonly finalizers: ReadonlyMap<string, number>
  readonly discoveryError?: string
}

interface ConditionRule {
  readonly type: string
  readonly success: readonly [reason: string, message: string]
  readonly failed: (report: ContentReport) => readonly [reason: string, message: string] | undefined
}

const rules: readonly ConditionRule[] = [
  {
    type: 'NamespaceDeletionDiscoveryFailure',
    success: ['ResourcesDiscovered', 'All resources successfully discovered'],
    failed: ({ discoveryError }) =>
      discoveryError === undefined ? undefined : ['DiscoveryFailed', discoveryError],
  },
  {
    type: 'NamespaceDeletionGroupVersionParsingFailure',
    success: ['ParsedGroupVersions', 'All legacy kube types successfully parsed'],
    failed: () => undefined,
  },
  {
    type: 'NamespaceDeletionContentFailure',
    success: ['ContentDeleted', 'All content successfully deleted, may be waiting on finalization'],
    failed: ({ errors }) =>
      errors.length === 0
        ? undefined
        : [
            'ContentDeletionFailed',
            `Failed to delete all resource types, ${errors.length} remaining: ${errors.join(', ')}`,
          ],
  },
  {
    type: 'NamespaceContentRemaining',
    success: ['ContentRemoved', 'All content successfully removed'],
    failed: ({ remaining }) =>
      remaining.size === 0
        ? undefined
        : [
            'SomeResourcesRemain',
            `Some resources are remaining: ${formatCounts(remaining, 'has', 'resource instances')}`,
          ],
  },
  {
    type: 'NamespaceFinalizersRemaining',
    success: ['ContentHasNoFinalizers', 'All content-preserving finalizers finished'],
    failed: ({ finalizers }) =>
      finalizers.size === 0
        ? undefined
        : [
            'SomeFinalizersRemain',
            'Some content in the namespace has finalizers remaining: ' +
              formatCounts(finalizers, 'in', 'resource instances'),
          ],
  },
]

function formatCounts(
  counts: ReadonlyMap<string, number>,
  separator: string,
  unit: string,
): string {
  return [...counts]
    .map(([name, count]) => `${name} ${separator} ${count} ${unit}`)
    .sort()
    .join(', ')
}

/**
 * Returns the namespace with its deletion conditions updated, or the same object if they are
 * unchanged.
 */
export function withDeletionConditions(
  namespace: Namespace,
  report: ContentReport,
  now: string,
): Namespace {
  const old = namespace.status?.conditions ?? []
  const next: NamespaceCondition[] = [...old]
  let changed = false
  for (const { type, success, failed } of rules) {
    const failure = failed(report)
    const status = failure ? 'True' : 'False'
    const [reason, message] = failure ?? success
    const index = next.findIndex((condition) => condition.type === type)
    const before = next[index]
    if (before?.status === status && before.reason === reason && before.message === message) {
      continue
    }
    changed = true
    const since = before?.status === status ? before.lastTransitionTime : now
    const condition = { type, status, lastTransitionTime: since, reason, message }
    if (index < 0) next.push(condition)
    else next[index] = condition
  }
  if (!changed) return namespace
  return { ...namespace, status: { ...namespace.status, conditions: next } }
}

/**
 * Estimates how many seconds a namespace's pods need to terminate gracefully: their longest grace
 * period, or 0 if that has passed.
 */
export function podsGraceSeconds(
  pods: readonly Pod[],
  namespaceDeletedAt: Micros,
  wall: Micros,
): number {
  let longest = 0
  for (const pod of pods) {
    if (isPodTerminal(pod)) continue
    longest = Math.max(longest, pod.spec.terminationGracePeriodSeconds ?? 0)
  }
  return wall - namespaceDeletedAt >= seconds(longest) ? 0 : longest
}

/** Adds the objects' finalizers to the counts in `into`, and returns whether there were any. */
export function countFinalizers(
  objects: readonly KubeObject[],
  into: Map<string, number>,
): boolean {
  let found = false
  for (const { metadata } of objects) {
    for (const finalizer of metadata.finalizers ?? []) {
      found = true
      into.set(finalizer, (into.get(finalizer) ?? 0) + 1)
    }
  }
  return found
}
