import type { KubeObject } from '../../../api/object'
import type { KustomizeResource } from './build'
import type { Kustomization } from './kustomization'

type Pairs = { readonly [key: string]: string }
type Fields = { readonly [field: string]: unknown }

/**
 * The kinds for which kustomize creates `spec.selector.matchLabels`, if it is missing, when it adds
 * selector labels.
 */
const matchLabelsKinds = ['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet']
const mapSelectorKinds = ['Service', 'ReplicationController']

/**
 * Applies `labels`, `commonLabels` and `commonAnnotations`: kustomize's `LabelTransformer` and
 * `AnnotationsTransformer`.
 */
export function withLabels(
  all: readonly KustomizeResource[],
  kustomization: Kustomization,
): readonly KustomizeResource[] {
  const rules = [
    ...(kustomization.labels ?? []),
    ...(kustomization.commonLabels
      ? [{ pairs: kustomization.commonLabels, includeSelectors: true, includeTemplates: true }]
      : []),
  ]
  const { commonAnnotations } = kustomization
  return all.map((resource) => {
    let { object } = resource
    for (const { pairs = {}, includeSelectors = false, includeTemplates = false } of rules) {
      object = withMetadata(object, 'labels', pairs, includeSelectors || includeTemplates)
      if (includeSelectors) object = withSelector(object, pairs)
    }
    if (commonAnnotations) object = withMetadata(object, 'annotations', commonAnnotations, true)
    return { ...resource, object }
  })
}

function withMetadata(
  object: KubeObject,
  field: 'labels' | 'annotations',
  pairs: Pairs,
  includesTemplates: boolean,
): KubeObject {
  const metadata = { ...object.metadata, [field]: { ...object.metadata[field], ...pairs } }
  const updated = { ...object, metadata } as KubeObject
  return includesTemplates ? (withTemplateMetadata(updated, field, pairs) as KubeObject) : updated
}

/** Adds labels or annotations to every `template` and `jobTemplate` under `spec`, recursively. */
function withTemplateMetadata(object: object, field: string, pairs: Pairs): object {
  const { spec } = object as Fields
  if (typeof spec !== 'object' || spec === null) return object
  const changed = Object.entries(spec).map(([name, part]) => {
    if (name !== 'template' && name !== 'jobTemplate') return [name, part]
    const { metadata = {} } = part as { readonly metadata?: Fields }
    const before = metadata[field] as Pairs | undefined
    const template = { ...part, metadata: { ...metadata, [field]: { ...before, ...pairs } } }
    return [name, withTemplateMetadata(template, field, pairs)]
  })
  return { ...object, spec: Object.fromEntries(changed) }
}

function withSelector(object: KubeObject, pairs: Pairs): KubeObject {
  const { kind = '' } = object
  const { spec } = object as KubeObject & { readonly spec?: Fields }
  if (!spec) return object
  const selector = spec.selector as Fields | undefined
  if (mapSelectorKinds.includes(kind)) {
    return { ...object, spec: { ...spec, selector: { ...selector, ...pairs } } } as KubeObject
  }
  if (!matchLabelsKinds.includes(kind) && !selector?.matchLabels) return object
  const matchLabels = { ...(selector?.matchLabels as Pairs | undefined), ...pairs }
  return { ...object, spec: { ...spec, selector: { ...selector, matchLabels } } } as KubeObject
}
