import type { StatefulSet, StatefulSetSpec } from '../../generated/apps-v1'
import type { PersistentVolumeClaim, PodTemplateSpec } from '../../generated/core-v1'
import { type FieldError, forbidden, invalid, required } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { checkNonNegative, checkOneOf, nameIsDNSLabel } from '../checks'
import { fillEmpty, fillUnset, mapField, mapItems, put } from '../copy-on-write'
import { validateControllerTemplate, validateWorkloadSelector } from '../pod/template'
import { validateClaimSpec } from '../storage/validate-claim'
import { type KindStrategy, strategyOf } from '../strategy'
import {
  checkAtMost100Percent,
  checkCollisionCount,
  checkIntOrPercent,
  isConvertibleSelector,
  isZero,
  SELECTOR,
  SPEC,
  TEMPLATE,
  templateWithDefaults,
  validateReplicaCounts,
} from './replicas'

const UPDATE = SPEC.child('updateStrategy')
const RETENTION = SPEC.child('persistentVolumeClaimRetentionPolicy')
const CLAIMS = SPEC.child('volumeClaimTemplates')
const RETENTION_DEFAULTS = { whenDeleted: 'Retain', whenScaled: 'Retain' }
const RETENTION_POLICIES = ['Delete', 'Retain']
const MUTABLE_FIELDS = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
] as const
const IMMUTABLE_SPEC_MESSAGE =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"

/**
 * The StatefulSet strategy (`pkg/registry/apps/statefulset`), with `SetDefaults_StatefulSet` and
 * `ValidateStatefulSet`.
 */
export const statefulSetStrategy: KindStrategy<StatefulSet> = strategyOf<StatefulSet>({
  hasStatus: true,
  hasGeneration: true,
  nameRule: nameIsDNSLabel,
  defaults: statefulSetDefaults,
  prepareForCreate: (object) => ({ ...object, status: { replicas: 0, availableReplicas: 0 } }),
  validate: (object, errors) => validateStatefulSet(object.spec, errors),
  validateUpdate(next, old, errors) {
    if (next.spec === old.spec) return
    validateStatefulSet(next.spec, errors)
    let reverted: StatefulSetSpec = next.spec
    for (const field of MUTABLE_FIELDS) reverted = put(reverted, field, old.spec[field])
    if (!semanticEqual(reverted, old.spec)) errors.push(forbidden(SPEC, IMMUTABLE_SPEC_MESSAGE))
  },
  validateStatusUpdate(next, old, errors) {
    validateReplicaCounts(
      next.status,
      [
        'replicas',
        'readyReplicas',
        'currentReplicas',
        'updatedReplicas',
        'availableReplicas',
        'observedGeneration',
        'collisionCount',
      ],
      errors,
    )
    checkCollisionCount(next.status, old.status, errors)
  },
})

function statefulSetDefaults(object: StatefulSet): StatefulSet {
  const input = object.spec ?? ({} as StatefulSetSpec)
  let spec = fillEmpty(input, { podManagementPolicy: 'OrderedReady' })
  spec = fillUnset(spec, { replicas: 1, revisionHistoryLimit: 10 })
  let update = spec.updateStrategy ?? {}
  if (!update.type) update = { rollingUpdate: {}, ...update, type: 'RollingUpdate' }
  if (update.type === 'RollingUpdate' && update.rollingUpdate) {
    update = put(update, 'rollingUpdate', fillUnset(update.rollingUpdate, { partition: 0 }))
  }
  spec = put(spec, 'updateStrategy', update)
  const retention = fillEmpty(spec.persistentVolumeClaimRetentionPolicy ?? {}, RETENTION_DEFAULTS)
  spec = put(spec, 'persistentVolumeClaimRetentionPolicy', retention)
  spec = put(spec, 'template', templateWithDefaults(spec.template))
  spec = mapField(spec, 'volumeClaimTemplates', (claims) => mapItems(claims, claimDefaults))
  return put(object, 'spec', spec)
}

function claimDefaults(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  let next = fillEmpty(claim, { apiVersion: 'v1', kind: 'PersistentVolumeClaim' })
  next = put(next, 'spec', fillUnset(next.spec ?? {}, { volumeMode: 'Filesystem' }))
  return put(next, 'status', fillEmpty(next.status ?? {}, { phase: 'Pending' }))
}

function validateStatefulSet(spec: StatefulSetSpec, errors: FieldError[]): void {
  const policy = spec.podManagementPolicy ?? ''
  if (policy !== 'OrderedReady' && policy !== 'Parallel') {
    const at = SPEC.child('podManagementPolicy')
    const detail = "must be 'OrderedReady' or 'Parallel'"
    errors.push(policy === '' ? required(at) : invalid(at, policy, detail))
  }
  validateUpdateStrategy(spec, errors)
  const retention = spec.persistentVolumeClaimRetentionPolicy
  checkOneOf(retention?.whenDeleted, RETENTION_POLICIES, RETENTION.child('whenDeleted'), errors)
  checkOneOf(retention?.whenScaled, RETENTION_POLICIES, RETENTION.child('whenScaled'), errors)
  checkNonNegative(spec.replicas, SPEC, 'replicas', errors)
  checkNonNegative(spec.minReadySeconds, SPEC, 'minReadySeconds', errors)
  checkNonNegative(spec.ordinals?.start, SPEC.child('ordinals'), 'start', errors)
  checkNonNegative(spec.revisionHistoryLimit, SPEC, 'revisionHistoryLimit', errors)
  validateWorkloadSelector(spec.selector, 'statefulset', SELECTOR, errors)
  if (isConvertibleSelector(spec.selector)) {
    const template = withClaimVolumes(spec.template, spec.volumeClaimTemplates ?? [])
    validateControllerTemplate(template, spec.selector, 'StatefulSet', TEMPLATE, errors)
  } else errors.push(invalid(SELECTOR, spec.selector, ''))
  spec.volumeClaimTemplates?.forEach((claim, i) => {
    validateClaimSpec(claim.spec, CLAIMS.index(i).child('spec'), errors)
  })
}

/** Adds a volume for each volume claim template, so that the pod template's mounts validate. */
function withClaimVolumes(
  template: PodTemplateSpec,
  claims: readonly PersistentVolumeClaim[],
): PodTemplateSpec {
  const declared = template.spec?.volumes ?? []
  const names = new Set(declared.map((volume) => volume.name))
  const added = claims
    .map((claim) => claim.metadata?.name ?? '')
    .filter((name) => name !== '' && !names.has(name))
    .map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  if (added.length === 0) return template
  const spec = template.spec ?? { containers: [] }
  return { ...template, spec: { ...spec, volumes: [...declared, ...added] } }
}

function validateUpdateStrategy(spec: StatefulSetSpec, errors: FieldError[]): void {
  const strategy = spec.updateStrategy ?? {}
  const rolling = strategy.rollingUpdate
  const at = UPDATE.child('rollingUpdate')
  switch (strategy.type ?? '') {
    case '':
      errors.push(required(UPDATE))
      return
    case 'OnDelete':
      if (rolling !== undefined) {
        const detail = "only allowed for updateStrategy 'RollingUpdate'"
        errors.push(invalid(at, rolling, detail))
      }
      return
    case 'RollingUpdate':
      if (!rolling) return
      checkNonNegative(rolling.partition, at, 'partition', errors)
      if (rolling.maxUnavailable === undefined) return
      checkIntOrPercent(rolling.maxUnavailable, at, 'maxUnavailable', errors)
      if (isZero(rolling.maxUnavailable)) {
        errors.push(invalid(at.child('maxUnavailable'), rolling.maxUnavailable, 'cannot be 0'))
      }
      checkAtMost100Percent(rolling.maxUnavailable, at.child('maxUnavailable'), errors)
      return
    default: {
      const badValue = { Type: strategy.type, RollingUpdate: null }
      errors.push(invalid(UPDATE, badValue, "must be 'RollingUpdate' or 'OnDelete'"))
    }
  }
}
