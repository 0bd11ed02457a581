// The revision and replica-count annotations that a Deployment keeps on its ReplicaSets. Upstream's
// `SetNewReplicaSetAnnotations` and `SetReplicasAnnotations`.
import type { Deployment, ReplicaSet } from '../../../api/generated/apps-v1'

export const templateHashLabel = 'pod-template-hash'
export const revisionAnnotation = 'deployment.kubernetes.io/revision'
const historyAnnotation = 'deployment.kubernetes.io/revision-history'
const desiredAnnotation = 'deployment.kubernetes.io/desired-replicas'
const maxAnnotation = 'deployment.kubernetes.io/max-replicas'
const historyLengthMax = 2000

/** Annotations that are not copied from a Deployment to its ReplicaSets. */
const notCopied = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  revisionAnnotation,
  historyAnnotation,
  desiredAnnotation,
  maxAnnotation,
  'deprecated.deployment.rollback.to',
])

type Annotations = { readonly [key: string]: string }

const int64Max = 2n ** 63n - 1n

/**
 * Returns the ReplicaSet's revision annotation as a 64-bit integer, or 0 if it is missing or
 * invalid.
 */
export function revisionOf(rs: ReplicaSet): bigint {
  return parseRevision(rs.metadata.annotations?.[revisionAnnotation] ?? '') ?? 0n
}

export function highestRevision(sets: readonly ReplicaSet[]): bigint {
  let highest = 0n
  for (const set of sets) {
    const revision = revisionOf(set)
    if (revision > highest) highest = revision
  }
  return highest
}

function parseRevision(text: string): bigint | undefined {
  const revision = /^\d+$/.test(text) ? BigInt(text) : undefined
  return revision !== undefined && revision <= int64Max ? revision : undefined
}

/**
 * Returns the Deployment's `spec.replicas` at the time this ReplicaSet was last scaled. Undefined
 * if the annotation is missing or invalid.
 */
export function annotatedDesiredReplicas(rs: ReplicaSet): number | undefined {
  return parseInteger(rs.metadata.annotations?.[desiredAnnotation])
}

/**
 * Returns the Deployment's `replicas + maxSurge` at the time this ReplicaSet was last scaled.
 * Undefined if the annotation is missing or invalid.
 */
export function annotatedMaxReplicas(rs: ReplicaSet): number | undefined {
  return parseInteger(rs.metadata.annotations?.[maxAnnotation])
}

function parseInteger(text: string | undefined): number | undefined {
  return text !== undefined && /^-?\d+$/.test(text) ? Number(text) : undefined
}

/**
 * Sets the desired-replicas and max-replicas annotations. Returns the same object if they are
 * already correct.
 */
export function withReplicaAnnotations(
  annotations: Annotations | undefined,
  desired: number,
  max: number,
): Annotations {
  const counts = { [desiredAnnotation]: String(desired), [maxAnnotation]: String(max) }
  if (
    annotations?.[desiredAnnotation] === counts[desiredAnnotation] &&
    annotations?.[maxAnnotation] === counts[maxAnnotation]
  ) {
    return annotations
  }
  return { ...annotations, ...counts }
}

/**
 * Returns the annotations for a Deployment's new ReplicaSet: a copy of the Deployment's, plus the
 * latest revision. After a rollback, the ReplicaSet's previous revision moves to its revision
 * history. Returns the same object if nothing changes.
 */
export function newReplicaSetAnnotations(
  d: Deployment,
  annotations: Annotations | undefined,
  revision: bigint,
): Annotations | undefined {
  let next = annotations
  for (const [key, value] of Object.entries(d.metadata.annotations ?? {})) {
    if (!notCopied.has(key) && next?.[key] !== value) next = { ...next, [key]: value }
  }
  const old = annotations?.[revisionAnnotation]
  const oldRevision = old ? parseRevision(old) : 0n
  if (oldRevision === undefined || oldRevision >= revision) return next
  next = { ...next, [revisionAnnotation]: String(revision) }
  if (old === undefined) return next
  const history = appendToHistory(annotations?.[historyAnnotation] ?? '', old)
  return history === undefined ? next : { ...next, [historyAnnotation]: history }
}

/**
 * Appends a revision to the comma-separated history, dropping the oldest entries to stay within the
 * length limit. Undefined if it can't fit.
 */
function appendToHistory(history: string, revision: string): string | undefined {
  if (history === '') return revision
  const revisions = history.split(',')
  let length = history.length + revision.length + 1
  let start = 0
  while (length > historyLengthMax && start < revisions.length) {
    length -= (revisions[start] as string).length + 1
    start++
  }
  if (length > historyLengthMax) return undefined
  return [...revisions.slice(start), revision].join(',')
}
