import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import { fieldOf, isPlainObject } from '#engine/std/plain-object'
import { lastApplied } from '../objects/last-applied'
import { idOf } from './node-id'
import { GraphIndex } from './object-index'

/** Indexes the objects as they would be after applying `manifests`. */
export function plannedIndex(
  objects: readonly KubeObject[],
  manifests: readonly KubeObject[],
): GraphIndex {
  const byId = new Map(objects.map((object) => [idOf(object), object]))
  const replaced = new Set<string>()
  for (const manifest of manifests) {
    const id = idOf(manifest)
    const live = byId.get(id)
    const planned = live ? plannedObject(live, manifest) : manifest
    if (live && selectableFields(live) !== selectableFields(planned)) replaced.add(id)
    byId.set(id, planned)
  }
  return new GraphIndex([...byId.values()], replaced)
}

/** The latest merge of each manifest, so that an object that isn't edited keeps its identity. */
const mergeCache = new WeakMap<KubeObject, { live: KubeObject; planned: KubeObject }>()

function plannedObject(live: KubeObject, manifest: KubeObject): KubeObject {
  const cached = mergeCache.get(manifest)
  if (cached?.live === live) return cached.planned
  const planned = merge(live, lastApplied(live), manifest) as KubeObject
  mergeCache.set(manifest, { live, planned })
  return planned
}

/** Serializes what a Service reads from a workload's pods: labels and the names of ports. */
function selectableFields(object: KubeObject): string {
  const { metadata, spec } = templateOf(object) ?? {}
  const ports = spec?.containers.flatMap(({ ports = [] }) => ports.map(({ name }) => name))
  return JSON.stringify([metadata?.labels, ports])
}

/**
 * The three-way merge of `kubectl apply`. Lists are replaced instead of merged, so that their indexes
 * still lead to the manifest's lines.
 */
function merge(live: unknown, applied: unknown, desired: unknown): unknown {
  if (!isPlainObject(live) || !isPlainObject(desired)) return desired
  const isKept = (field: string) =>
    Object.hasOwn(desired, field) || fieldOf(applied, field) === undefined
  return Object.fromEntries([
    ...Object.entries(live).filter(([field]) => isKept(field)),
    ...Object.entries(desired).map(([field, value]) => [
      field,
      merge(fieldOf(live, field), fieldOf(applied, field), value),
    ]),
  ])
}
