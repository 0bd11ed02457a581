// Applies one mutation of a policy: apiserver's `admission/plugin/policy/mutating/patch`.

import { goQuote } from '../../../std/go-text'
import { isPlainObject } from '../../../std/plain-object'
import { mergeConfiguration } from '../../apply/merge'
import { configurationError } from '../../apply/validate'
import type { Mutation } from '../../generated/admissionregistration-v1'
import type { AdmissionAttributes } from '../../kinds/admission/attributes'
import type { StepResult } from '../../kinds/admission/context'
import { hasResourceKind } from '../../kinds/admission/matching'
import { decodePatched, serializedForm } from '../../kinds/admission/patched-object'
import { structOfResource } from '../../kinds/custom-kind'
import type { KubeObject } from '../../object'
import { applyJsonPatch } from '../../patch/json-patch'
import { type FieldNode, structOfKind, type TypeNode } from '../../schema/schema'
import { toJson } from '../json-values'
import { CostLimitExceeded, CostMeter } from '../meter'
import { ErrorValue, isList, MapValue, type Value } from '../values'
import type { PolicyEvaluator } from './evaluator'

/** Returns the mutated object, or an error to which the policy's `failurePolicy` applies. */
export function applyMutation(
  { applyConfiguration, jsonPatch }: Mutation,
  evaluator: PolicyEvaluator,
  attributes: AdmissionAttributes,
): StepResult | string {
  const { value, error } = jsonPatch
    ? evaluator.evaluate(jsonPatch.expression ?? '', 'jsonPatch')
    : evaluator.evaluate(applyConfiguration?.expression ?? '', 'applyConfiguration')
  if (error !== undefined) return error
  let patch: unknown
  try {
    patch = toJson(value, new CostMeter())
  } catch (thrown) {
    if (thrown instanceof ErrorValue || thrown instanceof CostLimitExceeded) return thrown.message
    throw thrown
  }
  const roots = isList(value)
    ? value.map((operation) => (operation as MapValue).get('value'))
    : [value]
  const [mismatch] = roots.flatMap((root) =>
    root instanceof MapValue && root.type !== 'map' ? typeNameErrors(root, root.type) : [],
  )
  if (mismatch) return `type mismatch: ${mismatch}`
  const object = serializedForm(attributes, attributes.object as KubeObject)
  return jsonPatch ? patchObject(object, patch, attributes) : mergeObject(object, patch, attributes)
}

/** Checks that each struct is named after its path, such as `Object.spec.containers`. */
function typeNameErrors(value: Value, expected: string): readonly string[] {
  if (isList(value)) return value.flatMap((item) => typeNameErrors(item, expected))
  if (!(value instanceof MapValue)) return []
  const isStruct = value.type !== 'map'
  if (isStruct && value.type !== expected) {
    const names = `${goQuote(value.type)}, expected ${goQuote(expected)}`
    return [`unexpected type name ${names}, which matches field name path from root Object type`]
  }
  return value
    .keys()
    .flatMap((key) =>
      typeNameErrors(value.require(key), isStruct ? `${expected}.${key}` : expected),
    )
}

function patchObject(
  object: KubeObject,
  patch: unknown,
  attributes: AdmissionAttributes,
): StepResult | string {
  let patched: unknown = object
  for (const operation of patch as readonly { readonly op?: string }[]) {
    const result = applyJsonPatch(patched, [operation])
    if (!result.ok) {
      // A failed `test` cancels the patch. It is an error only if the field's parent is missing.
      const isCancelled = operation.op === 'test' && !result.error.includes('is missing path')
      return isCancelled ? { ok: true, object } : `JSON Patch: ${result.error}`
    }
    patched = result.value
  }
  return decodePatched(attributes, patched, attributes.resource.custom ? 'Ignore' : 'Strict')
}

function mergeObject(
  object: KubeObject,
  patch: unknown,
  attributes: AdmissionAttributes,
): StepResult | string {
  const { group, version, kind } = attributes.kind
  const type = hasResourceKind(attributes)
    ? structOfResource(attributes.resource)
    : structOfKind(group, version, kind)
  if (!type) return `error applying patch: no schema for kind ${kind}`
  const custom = hasResourceKind(attributes) ? attributes.resource.custom : undefined
  const invalid = configurationError(custom?.configurationType ?? type, patch)
  if (invalid)
    return `error applying patch: failed to convert patch object to typed object: ${invalid}`
  const paths = atomicPaths({ type, field: undefined, path: '' }, patch).join(', ')
  if (paths !== '') {
    return `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${paths}`
  }
  return decodePatched(attributes, mergeConfiguration(type, undefined, object, patch))
}

interface Position {
  readonly type: TypeNode
  readonly field: FieldNode | undefined
  readonly path: string
}

/** The paths of values that a merge would replace as a whole, dropping what the user wrote. */
function atomicPaths({ type, field, path }: Position, value: unknown): readonly string[] {
  if (type.kind === 'list' && Array.isArray(value)) {
    const inner = value.flatMap((item, i) =>
      atomicPaths({ type: type.items, field: undefined, path: `${path}[${i}]` }, item),
    )
    return field?.listType === 'map' || field?.listType === 'set' ? inner : [path, ...inner]
  }
  if ((type.kind !== 'struct' && type.kind !== 'map') || !isPlainObject(value)) return []
  const inner = Object.entries(value).flatMap(([key, child]) => {
    const childField =
      type.kind === 'struct' ? (type.fields.get(key) ?? type.otherFields) : undefined
    const childType = type.kind === 'map' ? type.values : childField?.type
    if (!childType) return []
    return atomicPaths({ type: childType, field: childField, path: `${path}.${key}` }, child)
  })
  return field?.isAtomic ? [path, ...inner] : inner
}
