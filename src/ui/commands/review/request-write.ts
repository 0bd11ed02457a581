// Expresses the page's direct API requests as kubectl commands, so that they can be reviewed.
import { requestInfo } from '#engine/api/machinery/request-info'
import type { KubeObject } from '#engine/api/object'
import { mergeDiff } from '#engine/api/patch/strategic-diff'
import type { ApiRequest } from '#engine/client/request'
import { objectArgs } from '../objects/object-args'
import type { ReviewedWrite } from './write'

const PATCH_TYPES: { readonly [contentType: string]: string } = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
}

/**
 * A PUT needs `base`, the version that the user edited. Undefined for a request that only Undo
 * sends, which a real cluster doesn't offer.
 */
export function writeOf(
  { method, path, contentType = '', body }: ApiRequest,
  base: KubeObject | undefined,
): ReviewedWrite | undefined {
  const patchArgs = (type: string, patch: unknown) => [
    'patch',
    ...objectArgs(path, true),
    `--type=${type}`,
    '-p',
    JSON.stringify(patch),
  ]
  if (method === 'PATCH') return { args: patchArgs(PATCH_TYPES[contentType] ?? 'strategic', body) }
  if (method === 'PUT' && base) {
    const edited = body as KubeObject
    return { args: patchArgs('merge', editPatch(base, edited)), edited }
  }
  if (method !== 'POST') return undefined
  const { namespace, subresource } = requestInfo(method, path)
  const args = [
    'create',
    ...(subresource ? [`--raw=${path}`] : []),
    ...(namespace ? ['-n', namespace] : []),
    '-f',
    '-',
  ]
  return { args, stdin: `${JSON.stringify(body, undefined, 2)}\n` }
}

/**
 * Like `kubectl edit`, sends only what the user changed, which leaves a Secret's hidden values alone.
 * Like a PUT, it fails if the object has changed since `base`.
 */
function editPatch(base: KubeObject, edited: KubeObject): object {
  const { managedFields: _fields, resourceVersion, ...metadata } = base.metadata
  const changed = { ...edited, metadata: { ...edited.metadata, resourceVersion } }
  return mergeDiff({ ...base, metadata }, changed)
}
