import { stringify } from 'yaml'
import type { Status } from '#engine/api/generated/meta-v1'
import type { KubeObject } from '#engine/api/object'
import { type Fields, omitUndefined } from '#engine/std/plain-object'
import { fieldChanges, pathText } from '../../marks/diff/field-changes'

const YAML_OPTIONS = { lineWidth: 0, aliasDuplicateObjects: false } as const

/**
 * Sorts an object's fields into the conventional order: `apiVersion`, `kind`, `metadata`, other
 * fields, `spec`, `status`.
 */
function orderFields(object: Fields): Fields {
  const { apiVersion, kind, metadata, spec, status, ...rest } = object
  const { name, namespace, labels, annotations, ...otherMetadata } = (metadata ?? {}) as Fields
  const orderedMetadata = omitUndefined({ name, namespace, labels, annotations, ...otherMetadata })
  const parts = { apiVersion, kind, metadata: orderedMetadata, ...rest, spec, status }
  return omitUndefined(parts)
}

function withoutManagedFields(object: KubeObject): Fields {
  const { managedFields: _hidden, ...metadata } = object.metadata
  return { ...object, metadata }
}

export interface YamlText {
  /** The YAML of all fields except `status`. */
  readonly main: string
  /** The YAML of the `status` field. Empty if the object has no status. */
  readonly status: string
}

/** Formats an object as YAML without `managedFields`, and returns its status separately. */
export function yamlText(object: KubeObject): YamlText {
  const { status, ...rest } = orderFields(withoutManagedFields(object)) as Fields
  return {
    main: stringify(rest, YAML_OPTIONS),
    status: status === undefined ? '' : stringify({ status }, YAML_OPTIONS),
  }
}

/**
 * Formats an object as YAML for editing, without `status` and `resourceVersion`. `updateBody` adds
 * them back.
 */
export function editableText(object: KubeObject): string {
  const { status: _status, ...rest } = orderFields(withoutManagedFields(object)) as Fields
  const { resourceVersion: _version, ...metadata } = rest.metadata as Fields
  return stringify({ ...rest, metadata }, YAML_OPTIONS)
}

/**
 * Builds the PUT body for an edited object by adding the `resourceVersion` and `status` of the
 * version that the edit is based on.
 */
export function updateBody(edited: Fields, base: KubeObject): Fields {
  const { status } = base as { status?: unknown }
  const { resourceVersion } = base.metadata
  const metadata = { ...(edited.metadata as Fields | undefined), resourceVersion }
  return status === undefined || 'status' in edited
    ? { ...edited, metadata }
    : { ...edited, metadata, status }
}

const SERVER_MANAGED_FIELDS = ['resourceVersion', 'managedFields', 'generation']
const SHOWN_MAX = 6

/**
 * Describes the changes to user-editable fields, such as `spec.replicas: 3 → 4`. Ignores the status
 * and server-managed metadata.
 */
export function changedFields(before: KubeObject, after: KubeObject): readonly string[] {
  const changes = fieldChanges(editableFields(before), editableFields(after)).map(
    ({ path, from, to }) => `${pathText(path)}: ${from} → ${to}`,
  )
  if (changes.length <= SHOWN_MAX) return changes
  return [...changes.slice(0, SHOWN_MAX), `and ${changes.length - SHOWN_MAX} more fields`]
}

function editableFields(object: KubeObject): Fields {
  const { status: _status, ...rest } = object as KubeObject & { status?: unknown }
  const metadata = Object.fromEntries(
    Object.entries(object.metadata).filter(([name]) => !SERVER_MANAGED_FIELDS.includes(name)),
  )
  return { ...rest, metadata }
}

/**
 * Formats a failed response as the API server's message, followed by its per-field causes if there
 * are several.
 */
export function errorMessagesOf(status: Status | undefined, code: number): readonly string[] {
  if (code === 0) return [`The API server didn't respond: ${status?.message ?? 'no connection'}.`]
  const causes = (status?.details?.causes ?? []).map(({ field, message }) =>
    field ? `${field}: ${message}` : (message ?? ''),
  )
  return [
    status?.message ?? `The API server responded with ${code}.`,
    ...(causes.length > 1 ? causes : []),
  ]
}

/** Formats an object's name as kubectl prints it, such as `deployment.apps/web`. */
export function kubectlName(object: KubeObject, group: string): string {
  const kind = (object.kind ?? '').toLowerCase()
  return `${kind}${group ? `.${group}` : ''}/${object.metadata.name}`
}

/** The name of an editor tab with the object's YAML. */
export function fileNameOf({ kind = 'object', metadata }: KubeObject): string {
  return `${kind.toLowerCase()}-${metadata.name}.yaml`
}
