// Reads `metadata.managedFields`, the only trace that a write's client leaves on an object.
import type { ManagedFieldsEntry } from '../../api/generated/meta-v1'
import type { KubeObject } from '../../api/object'

/** Returns the entries of the clients that wrote anything but the object's status. */
export function specEntries({ metadata }: KubeObject): readonly ManagedFieldsEntry[] {
  return (metadata.managedFields ?? []).filter(({ subresource }) => subresource !== 'status')
}

/** Whether an entry owns the field at `path`, or a field below it. */
export function ownsField({ fieldsV1 }: ManagedFieldsEntry, ...path: readonly string[]): boolean {
  const descend = (fields: unknown, name: string) =>
    (fields as { readonly [key: string]: unknown } | undefined)?.[`f:${name}`]
  return path.reduce(descend, fieldsV1) !== undefined
}

export function replicasOf(object: KubeObject | undefined): number | undefined {
  return (object as { readonly spec?: { readonly replicas?: number } } | undefined)?.spec?.replicas
}

/**
 * Returns the entry of the write that turned `before` into `after`. Undefined if no single entry
 * shows it, as when a client writes twice within a second.
 */
export function writingEntry(
  before: KubeObject | undefined,
  after: KubeObject,
): ManagedFieldsEntry | undefined {
  const known = new Set(before ? specEntries(before).map(identityOf) : [])
  const entries = specEntries(after)
  const renewed = entries.filter((entry) => !known.has(identityOf(entry)))
  // A write to the `scale` subresource leaves no time, so a second one changes no entry.
  const isRescale = renewed.length === 0 && replicasOf(before) !== replicasOf(after)
  const found = isRescale ? entries.filter((one) => ownsField(one, 'spec', 'replicas')) : renewed
  return found.length === 1 ? found[0] : undefined
}

function identityOf({ manager, operation, subresource, time }: ManagedFieldsEntry): string {
  return `${manager} ${operation} ${subresource} ${time}`
}
