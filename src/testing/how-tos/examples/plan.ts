import type { ConfigMap, Namespace } from '#engine/api/generated/core-v1'

/** Returns the note to create. Undefined if the namespace has one, or needs none. */
export function missingNote({ metadata }: Namespace, current?: ConfigMap): ConfigMap | undefined {
  const team = metadata.labels?.team
  if (!team || current || metadata.deletionTimestamp) return undefined
  return { metadata: { name: 'team-note', namespace: metadata.name }, data: { team } }
}
