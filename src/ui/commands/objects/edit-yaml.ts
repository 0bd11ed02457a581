import type { KubeObject } from '#engine/api/object'
import { LAST_APPLIED } from '../../kinds/objects/last-applied'
import { kindTitle } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import { getApiObject } from '../requests'
import { openObjectText } from './object-text'

/** Opens the object's current state in an editor tab, like `kubectl edit`. */
export async function editYaml(session: Session, path: string, subject: Subject): Promise<void> {
  const object = await getApiObject(session, path)
  if (!object) return
  const { stringify } = await import('yaml')
  const name = kindTitle(subject).toLowerCase().replace(/\s+/g, '-')
  // kubectl reads YAML 1.1, in which an unquoted `on` or `y` is a boolean.
  const yaml = stringify(withoutBookkeeping(object), { compat: 'yaml-1.1' })
  openObjectText(session, `${name}.yaml`, yaml)
}

/** Removes the fields that users don't edit: `managedFields` and the last-applied annotation. */
function withoutBookkeeping(object: KubeObject): KubeObject {
  const { managedFields: _fields, annotations, ...metadata } = object.metadata
  const { [LAST_APPLIED]: _copy, ...otherAnnotations } = annotations ?? {}
  const annotationsField =
    Object.keys(otherAnnotations).length > 0 ? { annotations: otherAnnotations } : {}
  return { ...object, metadata: { ...metadata, ...annotationsField } } as KubeObject
}
