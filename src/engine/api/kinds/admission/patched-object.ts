import { jsonEqual } from '../../../std/json-equal'
import { semanticEqual } from '../../machinery/semantic-equal'
import { internalErrorStatus } from '../../machinery/status'
import type { KubeObject } from '../../object'
import type { FieldValidation } from '../../schema/decode'
import { decodeAs, type KindRef, strategyOfResource } from '../custom-kind'
import { goShape } from '../go-shape'
import type { AdmissionAttributes } from './attributes'
import { reject, type StepResult } from './context'
import { hasResourceKind } from './matching'

/**
 * Returns an object as kube-apiserver serializes it for webhooks and policies. JSON patches rely on
 * the empty structs in this form, such as a container's `resources: {}`.
 */
export function serializedForm({ kind }: AdmissionAttributes, object: KubeObject): KubeObject {
  return goShape(kind.group, kind.version, kind.kind, object)
}

/**
 * Decodes and defaults the result of a webhook's or a policy's patch. Unknown fields are dropped
 * silently by default, as upstream does for webhooks.
 */
export function decodePatched(
  attributes: AdmissionAttributes,
  body: unknown,
  fieldValidation: FieldValidation = 'Ignore',
): StepResult {
  const { resource, kind } = attributes
  const isOwnKind = hasResourceKind(attributes)
  const type: KindRef = isOwnKind ? resource : { ...resource, ...kind, custom: undefined }
  const decoded = decodeAs(type, { body, fieldValidation })
  if (!decoded.ok) {
    const { message = '' } = decoded.status
    return reject(internalErrorStatus(message.replace(/^.*? cannot be handled as a \w+: /, '')))
  }
  const object = withMetadata(decoded.object)
  return { ok: true, object: isOwnKind ? strategyOfResource(resource).defaults(object) : object }
}

/** Whether a patch has left the request's object as it was. */
export function isSameObject(attributes: AdmissionAttributes, patched: KubeObject): boolean {
  const { resource, object } = attributes
  if (resource.custom) return jsonEqual(object, patched)
  const serialize = (it: KubeObject) => serializedForm(attributes, it)
  return object !== undefined && semanticEqual(serialize(object), serialize(patched))
}

export function withMetadata(object: KubeObject): KubeObject {
  return object.metadata === undefined ? { ...(object as object), metadata: { name: '' } } : object
}
