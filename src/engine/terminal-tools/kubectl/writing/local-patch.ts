import type { KubeObject } from '../../../api/object'
import { applyJsonPatch } from '../../../api/patch/json-patch'
import { applyMergePatch } from '../../../api/patch/merge-patch'
import { applyStrategicPatch } from '../../../api/patch/strategic-patch'
import { structOfKind } from '../../../api/schema/schema'
import { CliFailure } from '../../cobra/failure'
import type { PatchFlavor } from './writing'

/** Applies a patch on the client, without the API server. kubectl's `getPatchedJSON`. */
export function patchLocally<T extends KubeObject>(
  type: Exclude<PatchFlavor, 'apply'>,
  object: T,
  patch: unknown,
): T {
  if (type === 'merge') return applyMergePatch(object, patch) as T
  if (type === 'json') {
    const patched = applyJsonPatch(object, patch)
    if (patched.ok) return patched.value as T
    throw new CliFailure(patched.error)
  }
  const struct = typeOfObject(object)
  if (!struct) {
    const { apiVersion = '', kind = '' } = object
    const name = `${apiVersion}, Kind=${kind}`
    throw new CliFailure(
      `strategic merge patch is not supported for ${name} locally, try --type merge`,
    )
  }
  const patched = applyStrategicPatch(struct, object, patch)
  if (patched.ok) return patched.value as T
  throw new CliFailure(patched.error)
}

/** Returns the schema of an object's kind. Undefined if the kind is not built in. */
export function typeOfObject({ apiVersion = '', kind = '' }: KubeObject) {
  const slash = apiVersion.indexOf('/')
  const group = slash < 0 ? '' : apiVersion.slice(0, slash)
  return structOfKind(group, apiVersion.slice(slash + 1), kind)
}
