// A custom resource can have the name of a built-in kind, and fields of any shape.

import type { KubeObject } from '../../api/object'
import { definitionOfKind } from '../../api/schema/schema'
import type { Fields } from '../../std/plain-object'

export function isCustomObject({ apiVersion = '', kind = '' }: KubeObject): boolean {
  const [group = '', version = ''] = apiVersion.split('/')
  return group.includes('.') && definitionOfKind(group, version, kind) === undefined
}

/** Reduces a custom resource's status to the conventional fields that have the conventional types. */
export function withConventionalStatus(object: KubeObject): KubeObject {
  const { conditions, phase, readyReplicas } = fieldsOf((object as { status?: unknown }).status)
  const status = {
    conditions: (Array.isArray(conditions) ? conditions : []).filter(isCondition),
    phase: typeof phase === 'string' ? phase : undefined,
    readyReplicas: typeof readyReplicas === 'number' ? readyReplicas : undefined,
  }
  return { ...object, status } as KubeObject
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {}
}

function isCondition(value: unknown): boolean {
  const { type, status, reason = '', message = '' } = fieldsOf(value)
  return [type, status, reason, message].every((field) => typeof field === 'string')
}
