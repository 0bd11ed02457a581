// Finds the fields that refer to an object, a key or a port that doesn't exist.

import type { KubeObject } from '../../api/object'
import type { Cause } from '../../lab/diagnosis/causes'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import { partsOf } from '../references/parts'
import { WORKLOAD_TYPES } from '../references/pod-template'
import type { NameReference, Reference } from '../references/reference'
import { unusedClaim } from '../references/unused-claim'
import type { DiagnosisContext } from './context'

export interface BrokenReference {
  readonly cause: Cause
  readonly path: FieldPath
}

/** Whether a reference names an object without which the referring one doesn't work. */
export const isRequired = (reference: Reference): reference is NameReference & { name: string } =>
  'name' in reference && !!reference.name && !reference.isOptional && !reference.isWeak

/** Undefined if the target doesn't exist. */
export function targetOf(
  { objects }: DiagnosisContext,
  from: KubeObject,
  {
    type,
    name,
    namespace = from.metadata.namespace,
  }: Pick<NameReference, 'type' | 'name' | 'namespace'>,
): KubeObject | undefined {
  return objects.get(type, namespace ? `${namespace}/${name}` : `${name}`)
}

export function missingObject(context: DiagnosisContext, kind: string, name: string): Cause {
  const other = context.objects.list(kind).find(({ metadata }) => metadata.name === name)
  const elsewhere = other?.metadata.namespace
  return { type: 'missingObject', kind, name, ...(elsewhere && { elsewhere }) }
}

/**
 * Undefined if the reference works. If objects of the target's kind can't be listed, the reference counts as broken
 * only if `error`, the kubelet's latest message about the pod, reports that.
 */
export function brokenReference(
  context: DiagnosisContext,
  from: KubeObject,
  reference: Reference,
  error = '',
): BrokenReference | undefined {
  if (!isRequired(reference)) return undefined
  const { type, name, namespace = from.metadata.namespace, parts = [] } = reference
  const target = targetOf(context, from, reference)
  const isMissing = context.isListed(type, namespace)
    ? !target
    : error.includes(`${type.toLowerCase()} "${name}" not found`)
  if (isMissing) {
    const inNamespace = (kind: string) => context.objects.listIn(kind, namespace)
    const unused =
      type === 'PersistentVolumeClaim' &&
      unusedClaim([type, ...WORKLOAD_TYPES].flatMap(inNamespace))
    const cause = { ...missingObject(context, type, name), ...(unused && { unused }) }
    return { cause, path: reference.path }
  }
  for (const { noun, value, path } of parts) {
    const offered = target && partsOf(target, noun)
    const isNamed = error.includes(`key ${value} in ${type} `) || error.endsWith(`key: ${value}`)
    if (offered ? offered.includes(value) : !isNamed) continue
    const others = (offered ?? []).filter((other) => typeof other === typeof value).map(String)
    const owner = `${type} ${name}`
    return { cause: { type: 'missingPart', owner, noun, value: String(value), others }, path }
  }
  return undefined
}
