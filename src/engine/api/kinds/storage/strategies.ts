import type {
  CSIPersistentVolumeSource,
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  PersistentVolumeSpec,
  PersistentVolumeStatus,
  Volume,
} from '../../generated/core-v1'
import type { CSIDriver, StorageClass } from '../../generated/storage-v1'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  Path,
  required,
} from '../../machinery/field'
import { isQualifiedName } from '../../machinery/names'
import { canonicalQuantity } from '../../machinery/quantity'
import { semanticEqual } from '../../machinery/semantic-equal'
import {
  checkOneOf,
  checkOptionalOneOf,
  FIELD_IMMUTABLE,
  isPositiveQuantity,
  reportInvalid,
} from '../checks'
import { fillEmpty, fillUnset, put } from '../copy-on-write'
import { checkNoBacksteps } from '../pod/paths'
import { validateNodeSelector } from '../pod/validate-affinity'
import { volumeDefaults } from '../pod/volume-defaults'
import { SOURCE_CHECKS } from '../pod/volume-sources'
import { type KindStrategy, strategyOf } from '../strategy'
import { checkClaimStatus, checkClaimUpdate } from './claim-update'
import { checkDriverName } from './drivers'
import { checkAccessModes, checkClassName, VOLUME_MODES, validateClaimSpec } from './validate-claim'
import { checkVolumeUpdate, sourceKeys } from './volume-update'

const SPEC = Path.of('spec')
const RECLAIM_POLICIES = ['Delete', 'Recycle', 'Retain']
const BINDING_MODES = ['Immediate', 'WaitForFirstConsumer']
const FS_GROUP_POLICIES = ['File', 'None', 'ReadWriteOnceWithFSType']
const LIFECYCLES = ['Ephemeral', 'Persistent']
const VOLUME_MODE_DEFAULTS = { volumeMode: 'Filesystem' }

/** The PersistentVolumeClaim strategy (`pkg/registry/core/persistentvolumeclaim`). */
export const claimStrategy: KindStrategy<PersistentVolumeClaim> = strategyOf<PersistentVolumeClaim>(
  {
    revalidateMetadata: true,
    hasStatus: true,
    defaults(claim) {
      const next = put(claim, 'spec', fillUnset(claim.spec ?? {}, VOLUME_MODE_DEFAULTS))
      return put(next, 'status', fillEmpty(next.status ?? {}, { phase: 'Pending' }))
    },
    prepareForCreate: (claim) => ({
      ...claim,
      spec: normalizeDataSources(claim.spec),
      status: { phase: 'Pending' },
    }),
    validate: (claim, errors) => validateClaimSpec(claim.spec, SPEC, errors),
    validateUpdate(next, old, errors) {
      if (next.spec !== old.spec) validateClaimSpec(next.spec, SPEC, errors)
      checkClaimUpdate(next, old, errors)
    },
    validateStatusUpdate: (next, _, errors) => checkClaimStatus(next, errors),
  },
)

/**
 * Copies `dataSource` to `dataSourceRef`, or the reverse, if a claim sets only one of them
 * (upstream's `NormalizeDataSources`).
 */
function normalizeDataSources(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  if (spec.dataSource && !spec.dataSourceRef) return { ...spec, dataSourceRef: spec.dataSource }
  const ref = spec.dataSourceRef
  if (!ref || spec.dataSource || ref.namespace) return spec
  const isSupportedKind = ref.kind === 'PersistentVolumeClaim' || ref.kind === 'VolumeSnapshot'
  return isSupportedKind ? { ...spec, dataSource: ref } : spec
}

/** The PersistentVolume strategy (`pkg/registry/core/persistentvolume`). */
export const volumeStrategy: KindStrategy<PersistentVolume> = strategyOf<PersistentVolume>({
  namespaced: false,
  hasStatus: true,
  defaults(volume) {
    let spec = fillEmpty(volume.spec ?? {}, { persistentVolumeReclaimPolicy: 'Retain' })
    spec = fillUnset(spec, VOLUME_MODE_DEFAULTS)
    spec = sourceDefaults(spec)
    const next = put(volume, 'spec', spec)
    return put(next, 'status', fillEmpty(next.status ?? {}, { phase: 'Pending' }))
  },
  prepareForCreate: (volume) => ({ ...volume, status: pendingStatus(volume) }),
  prepareForStatusUpdate: withPhaseTransitionTime,
  validate: (volume, errors) => validateVolume(volume.spec, errors),
  validateUpdate(next, old, errors) {
    if (next.spec === old.spec) return
    validateVolume(next.spec, errors)
    checkVolumeUpdate(next.spec, old.spec, errors)
  },
})

function pendingStatus(volume: PersistentVolume): PersistentVolumeStatus {
  return { phase: 'Pending', lastPhaseTransitionTime: volume.metadata.creationTimestamp }
}

/** Sets the time of a change of phase, unless the client has set another time itself. */
function withPhaseTransitionTime(
  next: PersistentVolume,
  old: PersistentVolume,
  now: string,
): PersistentVolume {
  const [sent, stored] = [next, old].map(({ status }) => status?.lastPhaseTransitionTime)
  const hasChanged = next.status?.phase !== old.status?.phase
  const time = sent !== undefined && sent !== stored ? sent : hasChanged ? now : stored
  return put(next, 'status', put(next.status ?? {}, 'lastPhaseTransitionTime', time))
}

function sourceDefaults(spec: PersistentVolumeSpec): PersistentVolumeSpec {
  let next = spec
  for (const key of sourceKeys(spec)) {
    if (key === 'local') continue
    const volume = { name: 'v', [key]: spec[key] } as unknown as Volume
    const after = volumeDefaults(volume) as unknown as Readonly<Record<string, unknown>>
    next = put(next, key, after[key] as never)
  }
  return next
}

function validateVolume(spec: PersistentVolumeSpec, errors: FieldError[]): void {
  const modes = SPEC.child('accessModes')
  if (!spec.accessModes?.length) errors.push(required(modes))
  checkAccessModes(spec.accessModes, modes, errors)
  checkCapacity(spec, errors)
  const policy = spec.persistentVolumeReclaimPolicy
  if (policy && !RECLAIM_POLICIES.includes(policy)) {
    errors.push(notSupported(SPEC.child('persistentVolumeReclaimPolicy'), policy, RECLAIM_POLICIES))
  }
  const affinity = spec.nodeAffinity
  if (affinity?.required) {
    validateNodeSelector(affinity.required, SPEC.child('nodeAffinity', 'required'), errors)
  } else if (affinity) {
    const detail = 'must specify required node constraints'
    errors.push(required(SPEC.child('nodeAffinity', 'required'), detail))
  }
  validateSources(spec, errors)
  if (spec.hostPath?.path === '/' && policy === 'Recycle') {
    const detail = "may not be 'recycle' for a hostPath mount of '/'"
    errors.push(forbidden(SPEC.child('persistentVolumeReclaimPolicy'), detail))
  }
  checkClassName(spec.storageClassName, SPEC.child('storageClassName'), errors)
  checkOptionalOneOf(spec.volumeMode, VOLUME_MODES, SPEC.child('volumeMode'), errors)
  const attributes = spec.volumeAttributesClassName
  if (attributes === undefined) return
  const at = SPEC.child('volumeAttributesClassName')
  if (attributes === '') errors.push(required(at, 'an empty string is disallowed'))
  checkClassName(attributes, at, errors)
  if (spec.csi) return
  errors.push(
    required(SPEC.child('csi'), 'has to be specified when using volumeAttributesClassName'),
  )
}

function checkCapacity(spec: PersistentVolumeSpec, errors: FieldError[]): void {
  const at = SPEC.child('capacity')
  const capacity = spec.capacity ?? {}
  const names = Object.keys(capacity)
  if (names.length === 0) errors.push(required(at))
  if (capacity.storage === undefined || names.length > 1) {
    errors.push(notSupported(at, spec.capacity ?? null, ['storage']))
  }
  for (const name of names) {
    if (isPositiveQuantity(capacity[name]!)) continue
    const detail = 'must be greater than zero'
    errors.push(invalid(at.key(name), canonicalQuantity(capacity[name]!), detail))
  }
}

function validateSources(spec: PersistentVolumeSpec, errors: FieldError[]): void {
  const keys = sourceKeys(spec)
  if (keys.length === 0) {
    errors.push(required(SPEC, 'must specify a volume type'))
    return
  }
  keys.forEach((key, i) => {
    if (i > 0) errors.push(forbidden(SPEC.child(key), 'may not specify more than 1 volume type'))
    else if (key === 'local') {
      if (!spec.local!.path) errors.push(required(SPEC.child('local', 'path')))
      else checkNoBacksteps(spec.local!.path, SPEC.child('local', 'path'), errors)
      if (spec.nodeAffinity) return
      errors.push(required(SPEC.child('nodeAffinity'), 'Local volume requires node affinity'))
    } else if (key === 'csi') checkCsiSource(spec.csi!, errors)
    else SOURCE_CHECKS[key as keyof Volume]?.(spec[key] as never, SPEC, errors, '')
  })
}

function checkCsiSource(csi: CSIPersistentVolumeSource, errors: FieldError[]): void {
  const at = SPEC.child('csi')
  checkDriverName(csi.driver, at.child('driver'), errors)
  if (!csi.volumeHandle) errors.push(required(at.child('volumeHandle')))
  for (const use of [
    'controllerPublish',
    'controllerExpand',
    'nodePublish',
    'nodeExpand',
  ] as const) {
    const secret = csi[`${use}SecretRef`]
    for (const field of ['name', 'namespace'] as const) {
      if (secret && !secret[field]) errors.push(required(at.child(`${use}SecretRef`, field)))
    }
  }
}

/** The StorageClass strategy (`pkg/registry/storage/storageclass`), with `ValidateStorageClass`. */
export const storageClassStrategy: KindStrategy<StorageClass> = strategyOf<StorageClass>({
  namespaced: false,
  defaults: (object) =>
    fillUnset(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  validate(object, errors) {
    const { provisioner } = object
    const at = Path.of('provisioner')
    if (!provisioner) errors.push(required(at))
    else reportInvalid(isQualifiedName(provisioner.toLowerCase()), provisioner, at, errors)
    for (const key of Object.keys(object.parameters ?? {})) {
      if (key !== '') continue
      errors.push(invalid(Path.of('parameters'), key, 'field can not be empty.'))
    }
    if (object.reclaimPolicy) checkReclaim(object.reclaimPolicy, errors)
    checkOneOf(object.volumeBindingMode, BINDING_MODES, Path.of('volumeBindingMode'), errors)
    checkAllowedTopologies(object, errors)
  },
  validateUpdate(next, old, errors) {
    for (const field of [
      'parameters',
      'provisioner',
      'reclaimPolicy',
      'volumeBindingMode',
    ] as const) {
      if (semanticEqual(next[field], old[field])) continue
      errors.push(invalid(Path.of(field), next[field] ?? null, FIELD_IMMUTABLE))
    }
    checkAllowedTopologies(next, errors)
  },
})

function checkAllowedTopologies({ allowedTopologies }: StorageClass, errors: FieldError[]): void {
  allowedTopologies?.forEach(({ matchLabelExpressions: requirements = [] }, i) => {
    requirements.forEach(({ key = '', values = [] }, j) => {
      const at = Path.of('allowedTopologies').index(i).child('matchLabelExpressions').index(j)
      if (values.length === 0) errors.push(required(at.child('values')))
      values.forEach((value, k) => {
        if (values.indexOf(value) < k) errors.push(duplicate(at.child('values').index(k), value))
      })
      reportInvalid(isQualifiedName(key), key, at.child('key'), errors)
      const isRepeated = requirements.slice(0, j).some((other) => other.key === key)
      if (isRepeated) errors.push(duplicate(at.child('key'), key))
    })
  })
}

function checkReclaim(policy: string, errors: FieldError[]): void {
  const allowed = ['Delete', 'Retain']
  if (allowed.includes(policy)) return
  errors.push(notSupported(Path.of('reclaimPolicy'), policy, allowed))
}

/** The CSIDriver strategy (`pkg/registry/storage/csidriver`), with `SetDefaults_CSIDriver`. */
export const csiDriverStrategy: KindStrategy<CSIDriver> = strategyOf<CSIDriver>({
  namespaced: false,
  allowUnconditionalUpdate: false,
  defaults(driver) {
    const input = driver.spec ?? {}
    const spec = fillUnset(input, {
      attachRequired: true,
      podInfoOnMount: false,
      storageCapacity: false,
      fsGroupPolicy: 'ReadWriteOnceWithFSType',
      requiresRepublish: false,
      seLinuxMount: false,
    })
    const modes = spec.volumeLifecycleModes?.length ? spec.volumeLifecycleModes : ['Persistent']
    return put(driver, 'spec', put(spec, 'volumeLifecycleModes', modes))
  },
  validate: validateDriver,
  validateUpdate(next, old, errors) {
    validateDriver(next, errors)
    const { attachRequired, volumeLifecycleModes } = next.spec
    // The misspelling is upstream's.
    if (attachRequired !== old.spec.attachRequired) {
      errors.push(invalid(SPEC.child('attachedRequired'), attachRequired, FIELD_IMMUTABLE))
    }
    if (semanticEqual(volumeLifecycleModes, old.spec.volumeLifecycleModes)) return
    errors.push(invalid(SPEC.child('volumeLifecycleModes'), volumeLifecycleModes, FIELD_IMMUTABLE))
  },
})

function validateDriver({ spec }: CSIDriver, errors: FieldError[]): void {
  const policy = spec?.fsGroupPolicy
  checkOptionalOneOf(policy, FS_GROUP_POLICIES, SPEC.child('fsGroupPolicy'), errors)
  spec?.volumeLifecycleModes?.forEach((mode) => {
    if (LIFECYCLES.includes(mode)) return
    errors.push(notSupported(SPEC.child('volumeLifecycleModes'), mode, LIFECYCLES))
  })
}
