import type { KubeObject } from '../../../api/object'
import type { KustomizeResource } from './build'
import type { Kustomization } from './kustomization'

type Pairs = { readonly [key: string]: string }
type Parts = { readonly [field: string]: unknown }

/** The kinds that get a `spec.selector.matchLabels` even if they had none. */
const selecting = ['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet']
const bySimpleSelector = ['Service', 'ReplicationController']

/**
 * Applies `labels`, `commonLabels` and `commonAnnotations`: kustomize's `LabelTransformer` and
 * `AnnotationsTransformer`.
 */
export function withLabels(
  all: readonly KustomizeResource[],
  own: Kustomization,
): readonly KustomizeResource[] {
  const rules = [
    ...(own.labels ?? []),
    ...(own.commonLabels
      ? [{ pairs: own.commonLabels, includeSelectors: true, includeTemplates: true }]
      : []),
  ]
  const { commonAnnotations } = own
  return all.map((one) => {
    let { object } = one
    for (const { pairs = {}, includeSelectors = false, includeTemplates = false } of rules) {
      object = withMetadata(object, 'labels', pairs, includeSelectors || includeTemplates)
      if (includeSelectors) object = withSelector(object, pairs)
    }
    if (commonAnnotations) object = withMetadata(object, 'annotations', commonAnnotations, true)
    return { ...one, object }
  })
}

function withMetadata(
  object: KubeObject,
  field: 'labels' | 'annotations',
  pairs: Pairs,
  hasTemplates: boolean,
): KubeObject {
  const metadata = { ...object.metadata, [field]: { ...object.metadata[field], ...pairs } }
  const whole = { ...object, metadata } as KubeObject
  return hasTemplates ? (inTemplates(whole, field, pairs) as KubeObject) : whole
}

/** Adds labels or annotations to every `template` and `jobTemplate` under `spec`, recursively. */
function inTemplates(object: object, field: string, pairs: Pairs): object {
  const { spec } = object as Parts
  if (typeof spec !== 'object' || spec === null) return object
  const changed = Object.entries(spec).map(([name, part]) => {
    if (name !== 'template' && name !== 'jobTemplate') return [name, part]
    const { metadata = {} } = part as { readonly metadata?: Parts }
    const before = metadata[field] as Pairs | undefined
    const template = { ...part, metadata: { ...metadata, [field]: { ...before, ...pairs } } }
    return [name, inTemplates(template, field, pairs)]
  })
  return { ...object, spec: Object.fromEntries(changed) }
}

function withSelector(object: KubeObject, pairs: Pairs): KubeObject {
  const { kind = '' } = object
  const { spec } = object as KubeObject & { readonly spec?: Parts }
  if (!spec) return object
  const selector = spec.selector as Parts | undefined
  if (bySimpleSelector.includes(kind)) {
    return { ...object, spec: { ...spec, selector: { ...selector, ...pairs } } } as KubeObject
  }
  if (!selecting.includes(kind) && !selector?.matchLabels) return object
  const matchLabels = { ...(selector?.matchLabels as Pairs | undefined), ...pairs }
  return { ...object, spec: { ...spec, selector: { ...selector, matchLabels } } } as KubeObject
}
