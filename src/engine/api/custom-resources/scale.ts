// The `scale` subresource of a custom resource: apiextensions-apiserver's `ScaleREST`, and the
// validation of the fields that it reads.

import { goValue } from '../../std/go-text'
import { fieldOf, isPlainObject } from '../../std/plain-object'
import type { CustomResourceSubresourceScale } from '../generated/apiextensions-v1'
import type { ScaleStatus } from '../generated/autoscaling-v1'
import { typeName } from '../json-path/evaluate'
import { type FieldError, invalid } from '../machinery/field'
import type { KubeObject } from '../object'

const namesOf = (path: string): string[] => path.replace(/^\./, '').split('.')

/** The value at a path of field names, such as `.spec.replicas`. Undefined if it is missing. */
export const valueAt = (object: unknown, path: string): unknown =>
  namesOf(path).reduce(fieldOf, object)

/** Reads and writes the fields that a CRD maps to a Scale. */
export interface ScaleFields {
  readonly specReplicasPath: string
  /** Undefined if the object doesn't set the field. */
  replicas(object: KubeObject): number | undefined
  status(object: KubeObject): ScaleStatus
  withReplicas(object: KubeObject, replicas: number): KubeObject
}

export function scaleFields(paths: CustomResourceSubresourceScale): ScaleFields {
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } = paths
  const numberAt = (object: KubeObject, path: string) => {
    const value = valueAt(object, path)
    return typeof value === 'number' ? value : undefined
  }
  return {
    specReplicasPath,
    replicas: (object) => numberAt(object, specReplicasPath),
    status(object) {
      const replicas = numberAt(object, statusReplicasPath) ?? 0
      const selector = labelSelectorPath && valueAt(object, labelSelectorPath)
      return selector && typeof selector === 'string' ? { replicas, selector } : { replicas }
    },
    withReplicas: (object, replicas) =>
      withValue(object, namesOf(specReplicasPath), replicas) as KubeObject,
  }
}

function withValue(parent: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value
  const inner = withValue(fieldOf(parent, name), rest, value)
  return { ...(isPlainObject(parent) ? parent : undefined), [name]: inner }
}

const accessorError = (path: string, value: unknown, expected: string): string =>
  `${path} accessor error: ${goValue(value)} is of the type ${typeName(value)}, expected ${expected}`

export function replicasErrors(object: KubeObject, path: string): FieldError[] {
  const value = valueAt(object, path) ?? 0
  if (typeof value !== 'number' || !Number.isInteger(value)) {
    return [invalid(path, 0, accessorError(path, value, 'int64'))]
  }
  if (value < 0) return [invalid(path, value, 'should be a non-negative integer')]
  return value < 2 ** 31 ? [] : [invalid(path, value, 'should be less than or equal to 2147483647')]
}

export function scaleStatusErrors(
  object: KubeObject,
  { statusReplicasPath, labelSelectorPath: path }: CustomResourceSubresourceScale,
): FieldError[] {
  const errors = replicasErrors(object, statusReplicasPath)
  const selector = (path && valueAt(object, path)) ?? ''
  if (path && typeof selector !== 'string') {
    errors.push(invalid(path, '', accessorError(path, selector, 'string')))
  }
  return errors
}
