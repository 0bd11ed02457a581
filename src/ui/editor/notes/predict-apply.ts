// Predicts Apply from the page's tables. Even a dry run would reach webhooks and the audit log.
import { lastApplied, withLastAppliedText } from '#engine/api/apply/last-applied'
import { semanticEqual } from '#engine/api/machinery/semantic-equal'
import { apiVersionOf, controllerOf, type KubeObject, type ResourceRef } from '#engine/api/object'
import type { ApplyEffect } from '#engine/lab/explanations/apply-effect'
import { childAt, fieldOf } from '#engine/std/plain-object'
import { isImmutableError } from '#manifest/parse/field-path'
import { formatList } from '../../base/words'
import { configEffect } from '../../kinds/workloads/config-effect'
import {
  type FieldEffect,
  type WorkloadUpdate,
  workloadEffects,
} from '../../kinds/workloads/workload-effects'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { accessKeyOf, accessTo, isComplete } from '../../session/objects/kind-access'
import { findListed, otherNamespacesOf } from '../../session/objects/listed-objects'
import { customKindFor } from '../../session/objects/object-path'
import { BUILT_IN_RESOURCES } from '../../session/objects/other-kinds'
import type { Session } from '../../session/owners/session'
import { applyLocally, type EffectPath, editedFields } from './local-apply'

const EFFECTS_MAX = 5
const UNKNOWN: FieldEffect = { text: 'not applied' }

/** Returns each manifest's effects: none if it has no edit, or if the page doesn't list its kind. */
export async function predictApply(
  session: Session,
  manifests: readonly KubeObject[],
): Promise<readonly (readonly ApplyEffect[])[]> {
  return manifests.map((manifest) => {
    const ref = customKindFor(manifest) ?? BUILT_IN_RESOURCES.get(manifest.kind ?? '')
    if (!ref || (session.attachment && ref.kind === 'Secret')) return []
    const live = findListed(session.cluster, manifest)
    const unknown = [{ path: ['kind'], ...UNKNOWN }]
    if (!live)
      return isListed(session.cluster, ref.kind, manifest)
        ? [creationEffect(session.cluster, manifest)]
        : []
    try {
      return predictUpdate(session, ref, { live, manifest })
    } catch {
      // Validation can fail on a half-typed object. The API server would return 500 (rule P12).
      return unknown
    }
  })
}

/** After a change of kubectl's namespace, the text's object may exist, but in another namespace. */
function creationEffect(cluster: ClusterStore, manifest: KubeObject): ApplyEffect {
  const others = otherNamespacesOf(cluster, manifest)
  if (others.length === 0) return { path: ['kind'], ...UNKNOWN }
  const { name, namespace } = manifest.metadata
  return {
    path: ['kind'],
    text: `${UNKNOWN.text} in ${namespace}`,
    detail: `${manifest.kind} ${name} exists in ${formatList(others)}. Apply creates another one in ${namespace}.`,
  }
}

function isListed(cluster: ClusterStore, kind: string, object: KubeObject): boolean {
  const ref = customKindFor(object) ?? BUILT_IN_RESOURCES.get(kind)
  if (!ref || !cluster.listedKinds.get().includes(accessKeyOf(ref))) return false
  return isComplete(accessTo(cluster.access.get(), ref), object.metadata.namespace)
}

function predictUpdate(
  { cluster, attachment }: Session,
  ref: ResourceRef,
  { live, manifest }: { live: KubeObject; manifest: KubeObject },
): readonly ApplyEffect[] {
  const text = withLastAppliedText(manifest, undefined)
  const applied = lastApplied(live)
  if (semanticEqual(text, applied)) return []
  if (manifest.apiVersion !== apiVersionOf(ref))
    return applied ? [{ path: ['kind'], ...UNKNOWN }] : []
  const { object: next, refusal } = applyLocally(ref, live, text)
  if (semanticEqual(next, live)) return []
  const unedited = applied && next ? applyLocally(ref, live, applied).object : applied
  const fields = editedFields([text, applied, unedited ?? live, next ?? text]).filter(
    (field) => field.join('.') !== 'metadata.annotations',
  )
  if (fields.length === 0) return []
  const { resourceVersion = live.metadata.resourceVersion } = manifest.metadata
  const isCertain =
    resourceVersion === live.metadata.resourceVersion &&
    !hasAdmission(cluster, /^Mutating/, ref.resource)
  // A real cluster's version may have other fields and rules.
  if (refusal && isCertain && !attachment) {
    const effect = refusalEffect(refusal, fields)
    const others = fields
      .filter((path) => path !== effect.path)
      .map((path) => ({ path, ...UNKNOWN }))
    return [effect, ...others]
      .slice(0, EFFECTS_MAX)
      .map((one) => ({ ...one, path: writtenPart(manifest, one.path) }))
  }
  const isKnown =
    isCertain &&
    !refusal &&
    !customKindFor(live) &&
    !controllerOf(live) &&
    !live.metadata.deletionTimestamp &&
    ['Pod', 'ReplicaSet'].every((kind) => isListed(cluster, kind, live))
  const effects = next && isKnown ? fieldEffects({ cluster, live, next }, fields) : []
  return fields
    .map((field, i) => ({
      path: writtenPart(manifest, field),
      ...withCondition(effects[i] ?? UNKNOWN, { cluster, live }, ref),
    }))
    .sort((a, b) => Number(a.text === UNKNOWN.text) - Number(b.text === UNKNOWN.text))
    .slice(0, EFFECTS_MAX)
}

/** Shortens a path until the manifest has it. */
function writtenPart(manifest: KubeObject, path: EffectPath): EffectPath {
  if (path.length === 0) return ['kind']
  return path.reduce<unknown>(childAt, manifest) === undefined
    ? writtenPart(manifest, path.slice(0, -1))
    : path
}

function refusalEffect(
  { message = '', details }: NonNullable<ReturnType<typeof applyLocally>['refusal']>,
  fields: readonly EffectPath[],
): ApplyEffect {
  const unknownField = /unknown field "([^"]+)"/.exec(message)?.[1]
  const dotted = (field = '') => field.replace(/\[(.*?)\]/g, '.$1')
  const { causes = [] } = details ?? {}
  const cause =
    causes.find(({ field }) => fields.some((one) => one.join('.').startsWith(dotted(field)))) ??
    causes[0]
  const blamed = dotted(unknownField ?? cause?.field)
  const isImmutable = isImmutableError(cause?.message ?? message)
  const reason = unknownField ? 'unknown field' : isImmutable ? 'immutable' : 'invalid'
  const suspects =
    fields.length === 1 ? fields : fields.filter((field) => field.join('.').startsWith(blamed))
  const parent = blamed.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step))
  const path = suspects.length === 1 ? suspects[0]! : parent
  return { path, text: `will be refused: ${reason}`, detail: message, isRefused: true }
}

function fieldEffects(
  update: WorkloadUpdate,
  fields: readonly EffectPath[],
): (FieldEffect | undefined)[] {
  const { kind } = update.live
  const { rollout, scale } = workloadEffects(update)
  const effects = fields.map(([top, key = '']): FieldEffect | undefined => {
    if (top === 'metadata' || key === '') return undefined
    if (kind === 'ConfigMap' || kind === 'Secret') return configEffect(update, `${key}`)
    if (kind === 'CronJob' && key === 'jobTemplate') return { text: 'applies to new Jobs only' }
    if (key === 'replicas') return scale
    return /^(template|paused|updateStrategy)$/.test(`${key}`) ? rollout : undefined
  })
  // Apply also reverts drift, which has no edited line of its own.
  const index = Math.max(0, effects.findIndex(Boolean))
  const parts = [
    effects[index],
    ...[rollout, scale].filter((one) => !effects.includes(one)),
  ].filter((one) => one !== undefined)
  if (parts.length < 2) return effects.with(index, parts[0])
  const text = parts.map((part) => part.text).join(', ')
  return effects.with(index, { text, detail: parts.map((part) => part.detail).join(' ') })
}

/** Whether a webhook or an admission policy may match a resource. Selectors are ignored. */
function hasAdmission(
  cluster: WorkloadUpdate['cluster'],
  kinds: RegExp,
  resource: string,
): boolean {
  return cluster.policyObjects.all().some((object) => {
    if (!kinds.test(object.kind ?? '')) return false
    const rules = JSON.stringify(fieldOf(object, 'webhooks') ?? fieldOf(object, 'spec') ?? [])
    return rules.includes(`"${resource}"`) || /"resources":\[[^\]]*"\*/.test(rules)
  })
}

/** Qualifies an effect if admission may refuse the update or its new pods. */
function withCondition(
  effect: FieldEffect,
  { cluster, live }: Omit<WorkloadUpdate, 'next'>,
  { resource }: ResourceRef,
): FieldEffect {
  if (effect === UNKNOWN) return effect
  const conditional = { ...effect, text: `${effect.text}, if admitted` }
  if (hasAdmission(cluster, /^Validating/, resource)) return conditional
  if (!/adds|replaces/.test(effect.text)) return effect
  const { namespace = '' } = live.metadata
  const isHere = ({ metadata }: KubeObject) => metadata.namespace === namespace
  if (cluster.resourceQuotas.all().some(isHere))
    return { ...effect, text: `${effect.text}, if the quota allows` }
  const { labels } = cluster.namespaces.get(namespace)?.metadata ?? {}
  const isChecked =
    labels?.['pod-security.kubernetes.io/enforce'] ||
    cluster.limitRanges.all().some(isHere) ||
    hasAdmission(cluster, /^(Validating|Mutating)/, 'pods')
  return isChecked ? conditional : effect
}
