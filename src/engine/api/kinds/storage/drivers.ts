// The strategies of the CSI kinds other than CSIDriver (`pkg/apis/storage/validation`).
import type {
  CSINode,
  CSINodeDriver,
  CSIStorageCapacity,
  VolumeAttachment,
  VolumeAttributesClass,
} from '../../generated/storage-v1'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  Path,
  required,
  tooLong,
} from '../../machinery/field'
import { isDNS1123Subdomain, isQualifiedName } from '../../machinery/names'
import { semanticEqual } from '../../machinery/semantic-equal'
import {
  checkDNSSubdomain,
  checkLabelSelector,
  FIELD_IMMUTABLE,
  isNegativeQuantity,
  reportInvalid,
} from '../checks'
import { put } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'

const SPEC = Path.of('spec')
const DRIVERS = SPEC.child('drivers')
const driverNameMax = 63
const nodeIdMax = 256

/** Checks that a CSI driver name is a DNS subdomain, ignoring case, of at most 63 characters. */
export function checkDriverName(name: string | undefined, path: Path, errors: FieldError[]): void {
  if (!name) {
    errors.push(required(path))
    return
  }
  if (name.length > driverNameMax) errors.push(tooLong(path, driverNameMax))
  reportInvalid(isDNS1123Subdomain(name.toLowerCase()), name, path, errors)
}

export const volumeAttachmentStrategy: KindStrategy<VolumeAttachment> =
  strategyOf<VolumeAttachment>({
    namespaced: false,
    hasStatus: true,
    allowUnconditionalUpdate: false,
    validate: validateAttachment,
    validateUpdate(next, old, errors) {
      validateAttachment(next, errors)
      if (semanticEqual(next.spec, old.spec)) return
      errors.push(invalid(SPEC, next.spec, FIELD_IMMUTABLE))
    },
  })

function validateAttachment({ spec }: VolumeAttachment, errors: FieldError[]): void {
  checkDriverName(spec?.attacher, SPEC.child('attacher'), errors)
  const { inlineVolumeSpec: inline, persistentVolumeName: name } = spec?.source ?? {}
  const source = SPEC.child('source')
  const exactlyOneMessage = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName'
  if (inline === undefined && name === undefined) errors.push(required(source, exactlyOneMessage))
  else if (inline !== undefined && name !== undefined)
    errors.push(forbidden(source, exactlyOneMessage))
  else if (name === '') {
    const detail = 'must specify non empty persistentVolumeName'
    errors.push(required(source.child('persistentVolumeName'), detail))
  }
  checkDNSSubdomain(spec?.nodeName ?? '', SPEC.child('nodeName'), errors)
  if (name !== undefined) checkDNSSubdomain(name, source.child('persistentVolumeName'), errors)
}

export const volumeAttributesClassStrategy: KindStrategy<VolumeAttributesClass> =
  strategyOf<VolumeAttributesClass>({
    namespaced: false,
    validate: validateAttributes,
    validateUpdate(next, old, errors) {
      for (const field of ['driverName', 'parameters'] as const) {
        if (semanticEqual(next[field], old[field])) continue
        errors.push(forbidden(field, `updates to ${field} are forbidden.`))
      }
      validateAttributes(next, errors)
    },
  })

function validateAttributes(attributes: VolumeAttributesClass, errors: FieldError[]): void {
  const { driverName, parameters = {} } = attributes
  const at = Path.of('driverName')
  if (!driverName) errors.push(required(at))
  else reportInvalid(isQualifiedName(driverName.toLowerCase()), driverName, at, errors)
  const names = Object.keys(parameters)
  if (names.includes('')) errors.push(invalid('parameters', '', 'field can not be empty.'))
  if (names.length > 0) return
  errors.push(required('parameters', 'must contain at least one key/value pair'))
}

export const csiNodeStrategy: KindStrategy<CSINode> = strategyOf<CSINode>({
  namespaced: false,
  allowUnconditionalUpdate: false,
  validate: ({ spec }, errors) => checkDrivers(spec?.drivers ?? [], errors),
  validateUpdate(next, old, errors) {
    checkDrivers(next.spec?.drivers ?? [], errors)
    for (const before of old.spec?.drivers ?? []) {
      const updated = next.spec?.drivers?.find(({ name }) => name === before.name)
      const immutablePart = (driver: CSINodeDriver) => put(driver, 'allocatable', undefined)
      if (!updated || semanticEqual(immutablePart(updated), immutablePart(before))) continue
      errors.push(invalid(DRIVERS, immutablePart(updated), FIELD_IMMUTABLE))
    }
  },
})

function checkDrivers(drivers: readonly CSINodeDriver[], errors: FieldError[]): void {
  drivers.forEach(({ name, nodeID = '', topologyKeys = [] }, i) => {
    const at = DRIVERS.index(i)
    checkDriverName(name, at.child('name'), errors)
    if (nodeID === '') errors.push(required(at.child('nodeID')))
    if (nodeID.length > nodeIdMax) {
      errors.push(invalid(at.child('nodeID'), nodeID, `must be ${nodeIdMax} characters or less`))
    }
    if (drivers.findIndex((driver) => driver.name === name) < i) {
      errors.push(duplicate(at.child('name'), name))
    }
    topologyKeys.forEach((key, j) => {
      if (key === '') errors.push(required(at))
      if (topologyKeys.indexOf(key) < j) errors.push(duplicate(at, key))
      reportInvalid(isQualifiedName(key), key, at, errors)
    })
  })
}

export const storageCapacityStrategy: KindStrategy<CSIStorageCapacity> =
  strategyOf<CSIStorageCapacity>({
    allowUnconditionalUpdate: false,
    validate({ nodeTopology, storageClassName, capacity }, errors) {
      if (nodeTopology) checkLabelSelector(nodeTopology, Path.of('nodeTopology'), errors)
      checkDNSSubdomain(storageClassName ?? '', Path.of('storageClassName'), errors)
      if (capacity === undefined || !isNegativeQuantity(capacity)) return
      errors.push(invalid('capacity', capacity, 'must be greater than or equal to 0'))
    },
    validateUpdate(next, old, errors) {
      for (const field of ['nodeTopology', 'storageClassName'] as const) {
        if (semanticEqual(next[field], old[field])) continue
        errors.push(invalid(field, next[field] ?? null, FIELD_IMMUTABLE))
      }
    },
  })
