// Client-side `kubectl apply` on a copy: `api/kinds/pipeline.ts` without admission or allocation.
import { lastApplied } from '#engine/api/apply/last-applied'
import { goShape } from '#engine/api/kinds/go-shape'
import { keepSystemMetadata } from '#engine/api/kinds/metadata'
import { strategyFor } from '#engine/api/kinds/registry'
import { invalidStatus } from '#engine/api/machinery/field'
import { semanticEqual } from '#engine/api/machinery/semantic-equal'
import { apiVersionOf, type KubeObject, type ResourceRef } from '#engine/api/object'
import { applyMergePatch } from '#engine/api/patch/merge-patch'
import { applyPatch, STRATEGIC_MERGE_PATCH } from '#engine/api/patch/patch'
import { threeWayMergePatch, threeWayPatch } from '#engine/api/patch/strategic-diff'
import { structOfKind } from '#engine/api/schema/schema'
import type { ApplyEffect } from '#engine/lab/explanations/apply-effect'
import { childAt, fieldOf, isPlainObject } from '#engine/std/plain-object'
import { BUILT_IN_RESOURCES } from '../../session/objects/other-kinds'

export type EffectPath = ApplyEffect['path']

interface LocalResult {
  /** Undefined if the patched object can't be decoded. */
  readonly object?: KubeObject
  readonly refusal?: ReturnType<typeof invalidStatus>
}

/** Merges a manifest into a live object. Only built-in kinds are defaulted and validated. */
export function applyLocally(ref: ResourceRef, live: KubeObject, manifest: unknown): LocalResult {
  const { group, version, kind } = ref
  const sides = { original: lastApplied(live), modified: manifest, current: live }
  const type = structOfKind(group, version, kind)
  if (!type || kind === 'CustomResourceDefinition') {
    return { object: applyMergePatch(live, threeWayMergePatch(sides)) as KubeObject }
  }
  const patched = applyPatch({
    contentType: STRATEGIC_MERGE_PATCH,
    patch: threeWayPatch(type, sides),
    original: live,
    type,
    fieldValidation: 'Strict',
  })
  if (!patched.ok) return { refusal: patched.status }
  const strategy = strategyFor(group, ref.resource, ref.namespaced)
  const metadata = keepSystemMetadata(patched.object.metadata, live.metadata)
  const defaulted = strategy.defaults({ ...patched.object, metadata }, live)
  const object = strategy.prepareForUpdate(goShape(group, version, kind, defaulted, live), live)
  // A Service's addresses are valid only after their allocation.
  const errors = strategy.validateUpdate(object, live)
  const refusal = invalidStatus(ref, live.metadata.name ?? '', errors)
  const needsAllocation =
    kind === 'Service' && /clusterIP|ipFamil|NodePort/.test(refusal.message ?? '')
  return errors.length === 0 || needsAllocation ? { object } : { object, refusal }
}

/** Adds the API server's defaults. Undefined for a custom kind, and for an older API version. */
export function withDefaults(object: KubeObject): KubeObject | undefined {
  const ref = BUILT_IN_RESOURCES.get(object.kind ?? '')
  if (!ref || object.apiVersion !== apiVersionOf(ref)) return undefined
  return strategyFor(ref.group, ref.resource, ref.namespaced).defaults(object)
}

/** A value in the text, in the last applied text, and as stored without and with the edit. */
type Versions = readonly unknown[]

/** Lists the fields, written or removed, whose edit changes the stored object. */
export function editedFields(versions: Versions, path: EffectPath = []): readonly EffectPath[] {
  const [text, applied, before, after] = versions
  if (semanticEqual(before, after) || semanticEqual(text, applied)) return []
  if (isPlainObject(text)) {
    const keys = Object.keys({ ...text, ...(isPlainObject(applied) ? applied : {}) })
    if (keys.length === 0 && before === undefined) return [path]
    return keys.flatMap((key) => {
      const storedKey = key === 'stringData' && path.length === 0 ? 'data' : key
      const children = versions.map((value, i) => fieldOf(value, i < 2 ? key : storedKey))
      return editedFields(children, [...path, key])
    })
  }
  if (!Array.isArray(text)) return [path]
  const fields = text.flatMap((item, index) => {
    const name = fieldOf(item, 'name')
    const items = versions.map((list) =>
      name && Array.isArray(list)
        ? list.find((other) => fieldOf(other, 'name') === name)
        : childAt(list, index),
    )
    return items[2] === undefined ? [[...path, index]] : editedFields(items, [...path, index])
  })
  return fields.length > 0 ? fields : [path]
}
